package figures

import (
	"context"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/labtest"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/toy"
	"github.com/swimlab/swimlab/internal/trial"
)

// newLab sets up a lab over a repository with the toy world.
func newLab(t testing.TB, root string, change func(*labtest.Options)) *labtest.Fixture {
	t.Helper()
	c := labtest.Options{
		Config:  run.Config{Root: root, Worlds: []trial.World{toy.World{}}, Sources: run.Sources(toy.NewCode()), Workers: 2, Program: "test"},
		Request: run.Request{Profile: define.Standard},
	}
	if change != nil {
		change(&c)
	}
	return labtest.Open(c)
}

// diceLab is a lab with the dice experiment alone, and its plan.
func diceLab(t *testing.T, change func(*labtest.Options)) (*labtest.Fixture, *run.Plan) {
	t.Helper()
	l := newLab(t, toy.Repository(t, map[string]string{"dice/wait.yaml": toy.Definition}), change)
	definitions, err := l.Discover()
	require.NoError(t, err)
	p, err := l.Plan(definitions[0])
	require.NoError(t, err)
	return l, p
}

func runAll(t *testing.T, l *labtest.Fixture, plans ...*run.Plan) *toy.Progress {
	t.Helper()
	watch := &toy.Progress{}
	require.NoError(t, l.Runner.Run(context.Background(), plans, watch))
	return watch
}
