package figures

import (
	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/notes"
)

// Preview returns what the report shows of an experiment before a run has confirmed its stored results, given the outcome
// without them. It has no claims, and is nil if there are no such results.
func Preview(project *lab.Project, confirmed *Outcome) (*Outcome, error) {
	p := confirmed.Plan
	loaded, err := project.Runner.LoadUnconfirmed(p)
	if loaded == nil {
		return nil, err
	}
	o, err := outcomeWithQuotes(loaded, confirmed.results.quotes)
	if err != nil {
		return nil, err
	}
	o.Notes = append(notes.OfResults(project.Runner, o.Evidence(), nil), notes.OfPlan(project.Runner, p)...)
	if o.Numbers, err = o.results.Numbers(); err != nil {
		return nil, err
	}
	o.Pictures, err = o.results.pictures(project)
	return o, err
}
