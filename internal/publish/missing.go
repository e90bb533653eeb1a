package publish

import (
	"maps"
	"slices"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/publish/figures"
	"github.com/swimlab/swimlab/internal/publish/report"
)

// previewOf returns the outcome of the stored results if the experiment has yet to run on this machine, and else nil.
func previewOf(project *lab.Project, o *figures.Outcome) *figures.Outcome {
	if len(o.Missing) == 0 {
		return nil
	}
	// Without a preview, the page shows the command, which reports the error. One damaged file mustn't cost the whole report.
	preview, err := figures.Preview(project, o)
	if err != nil {
		return nil
	}
	return preview
}

// describePreview is the origin of a page that shows a preview.
func describePreview(p *run.Plan) string {
	return "This page is drawn from stored results, which haven't been checked on this machine. To check them, run `" + p.Command() + "`."
}

// listMissing says why each absent or incomplete figure and table is so. Those that only need a run get the same reason.
func listMissing(o *figures.Outcome) (missing []report.Missing) {
	for _, name := range slices.Sorted(maps.Keys(o.Missing)) {
		reason := o.Missing[name]
		if cell := slices.Index(o.Evidence().Absent, reason); cell >= 0 && o.Plan.Cells[cell].Source == run.Computed && !o.Plan.Overridden {
			reason = "the trials haven't run on this machine. To run them, use `" + o.Plan.Command() + "`"
		}
		missing = append(missing, report.Missing{Names: []string{name}, Reason: reason})
	}
	return missing
}
