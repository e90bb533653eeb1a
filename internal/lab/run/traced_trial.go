package run

import (
	"context"

	"github.com/swimlab/swimlab/internal/trial"
)

// MeasureTraced runs the trial that [Runner.Trace] tells, and keeps no result. It fails if a run would reject
// the trial, for example because a fault found too few members.
func (l *Runner) MeasureTraced(ctx context.Context, p *Plan, number int) (trial.Observations, error) {
	cell, spec, err := l.FirstTrial(p, number)
	if err != nil {
		return trial.Observations{}, err
	}
	seen, err := runTrial(ctx, p.World, spec)
	if err == nil {
		err = checkObservations(spec.Measure, p.Curves, seen)
	}
	if err != nil {
		return seen, &TrialError{p.Definition.Address(), cell, number, err}
	}
	return seen, nil
}
