package paper

import (
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/labtest"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/publish/figures"
)

func plansOf(outcomes []*figures.Outcome) []*run.Plan {
	plans := make([]*run.Plan, len(outcomes))
	for i, o := range outcomes {
		plans[i] = o.Plan
	}
	return plans
}

// write publishes outcomes.
func write(l *labtest.Fixture, definitions []*define.Definition, outcomes []*figures.Outcome) error {
	_, _, err := Write(l.Project, definitions, plansOf(outcomes), figures.Evaluator(l.Project))
	l.Project = l.Reopen()
	return err
}
