package publish

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/toy"
	"github.com/swimlab/swimlab/internal/publish/draw/figure"
	"github.com/swimlab/swimlab/internal/publish/figures"
	"github.com/swimlab/swimlab/internal/trial"
)

// newLab sets up a lab over a repository with the toy world.
func newLab(t testing.TB, root string, change func(*run.Config)) *lab.Lab {
	t.Helper()
	c := run.Config{Root: root, Worlds: []trial.World{toy.World{}}, Sources: run.Sources(toy.NewCode()), Profile: define.Standard, Workers: 2, Program: "test"}
	if change != nil {
		change(&c)
	}
	return lab.New(c, figure.Keys())
}

// diceLab is a lab with the dice experiment alone, and its plan.
func diceLab(t *testing.T, change func(*run.Config)) (*lab.Lab, *run.Plan) {
	t.Helper()
	l := newLab(t, toy.Repository(t, map[string]string{"dice/wait.yaml": toy.Definition}), change)
	definitions, err := l.Discover()
	require.NoError(t, err)
	p, err := l.Plan(definitions[0])
	require.NoError(t, err)
	return l, p
}

func runAll(t *testing.T, l *lab.Lab, plans ...*run.Plan) *toy.Progress {
	t.Helper()
	watch := &toy.Progress{}
	require.NoError(t, l.Run(context.Background(), plans, watch))
	return watch
}

func plansOf(outcomes []*figures.Outcome) []*run.Plan {
	plans := make([]*run.Plan, len(outcomes))
	for i, o := range outcomes {
		plans[i] = o.Plan
	}
	return plans
}

// write publishes outcomes.
func write(l *lab.Lab, definitions []*define.Definition, outcomes []*figures.Outcome) error {
	_, _, err := Write(l, definitions, plansOf(outcomes), figures.Evaluator(l))
	return err
}
