package lab

import "github.com/swimlab/swimlab/internal/lab/define"

// warnOfSupersededSuite returns a note if a definition is or extends a superseded benchmark suite, and otherwise nothing.
func warnOfSupersededSuite(d *define.Definition) []string {
	// The current suite takes its scenarios from the old one, so the search ends there.
	for ; d != nil && d.ID != "ideas/detectors"; d = d.Base() {
		switch {
		case d.ID == "ideas/standard":
			return []string{"The ideas/standard suite is superseded by ideas/detectors, which reports seconds and counts, " +
				"because a ratio to a baseline depends on how the scenarios are averaged and can make a harmful detector look good."}
		case d.ID == "ideas/coordinates" && d.Version == 1:
			return []string{"This suite is superseded by ideas/coordinates@2, because version 1 measures error only at the end of a trial, " +
				"and all of its attackers claim the same error."}
		}
	}
	return nil
}
