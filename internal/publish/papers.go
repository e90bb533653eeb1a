package publish

import (
	"cmp"
	"slices"

	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/scorecard"
)

// PapersFirst splits plans into those that reproduce a scored figure or table
// of the main papers (see [scorecard.IsMain]), with their controls, and the
// rest. A plan with overridden parameters belongs to the rest.
func PapersFirst(plans []*run.Plan) (papers, rest []*run.Plan) {
	var experiments []string
	for _, line := range scorecard.Of(run.DefinitionsOf(plans), nil) {
		if scorecard.IsMain(line.Paper) && line.IsScored() {
			experiments = append(experiments, line.Experiments...)
		}
	}
	for _, p := range plans {
		if d := cmp.Or(p.Definition.ControlOf(), p.Definition); slices.Contains(experiments, d.ID) && !p.Overridden {
			papers = append(papers, p)
		} else {
			rest = append(rest, p)
		}
	}
	return papers, rest
}
