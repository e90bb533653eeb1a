// Package labtest sets up projects for tests, each with the one request that the test makes of it.
package labtest

import (
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/toy"
	"github.com/swimlab/swimlab/internal/trial"
)

// Options are a project's settings, and a request.
type Options struct {
	run.Config
	run.Request
	lab.Options
}

// Fixture is a project with a request.
type Fixture struct{ lab.Catalog }

// Open returns the fixture with exactly these options.
func Open(o Options) *Fixture { return &Fixture{lab.Open(o.Config, o.Options).Catalog(o.Request)} }

// New returns a fixture with the toy world and the standard profile. change may be nil.
func New(t testing.TB, root string, change func(*Options)) *Fixture {
	t.Helper()
	o := Options{Request: run.Standard}
	o.Config = run.Config{Root: root, Worlds: []trial.World{toy.World{}}, Sources: run.Sources(toy.NewCode()), Workers: 2, Program: "test"}
	if change != nil {
		change(&o)
	}
	return Open(o)
}

// Dice returns a fixture with the toy experiment alone, and its plan.
func Dice(t *testing.T, change func(*Options)) (*Fixture, *run.Plan) {
	t.Helper()
	f := New(t, toy.Repository(t, map[string]string{"dice/wait.yaml": toy.Definition}), change)
	definitions, err := f.Discover()
	require.NoError(t, err)
	p, err := f.Plan(definitions[0])
	require.NoError(t, err)
	return f, p
}

// Plan is [lab.Project.Plan] with the fixture's request.
func (f *Fixture) Plan(d *define.Definition) (*run.Plan, error) { return f.Project.Plan(d, f.Request) }

// Lookup is [run.Runner.Lookup] with the fixture's request.
func (f *Fixture) Lookup(d *define.Definition) (*run.Plan, error) {
	return f.Runner.Lookup(d, f.Request)
}

// Outline is [run.Runner.Outline] with the fixture's request.
func (f *Fixture) Outline(d *define.Definition) (*run.Plan, error) {
	return f.Runner.Outline(d, f.Request)
}

// RunAll runs the trials that the plans lack.
func (f *Fixture) RunAll(t testing.TB, plans ...*run.Plan) *toy.Progress {
	t.Helper()
	watch := &toy.Progress{}
	require.NoError(t, f.Runner.Run(t.Context(), plans, watch))
	return watch
}

// ClaimsOf returns the claims of [lab.Project.Evaluate].
func (f *Fixture) ClaimsOf(plans []*run.Plan) ([]judge.Claim, error) {
	results, err := f.Evaluate(plans)
	return results.Claims(), err
}

// RecallClaims returns the claims of [lab.Project.Recall], from the trials or else the lockfile.
func (f *Fixture) RecallClaims(definitions []*define.Definition) ([]judge.Claim, error) {
	results, err := f.Recall(definitions, f.Request, lab.TrialsOrLockfile)
	return results.Claims(), err
}
