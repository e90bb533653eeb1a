package lab

import "github.com/swimlab/swimlab/internal/lab/define"

// warnOfScoredSuite returns a note if a definition is scored by any version of ideas/standard, and otherwise nothing.
func warnOfScoredSuite(d *define.Definition) []string {
	if d.Comparison == nil {
		return nil
	}
	for ; d != nil; d = d.Base() {
		if d.ID == "ideas/standard" {
			return []string{"The ideas/standard suite is superseded by ideas/detectors, which reports seconds and counts, " +
				"because a score depends on how the scenarios are averaged and can let a harmful detector win."}
		}
	}
	return nil
}
