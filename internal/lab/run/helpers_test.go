package run

import (
	"context"
	"io/fs"
	"os"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/toy"
	"github.com/swimlab/swimlab/internal/trial"
)

// options are a runner's settings, and the request that a test makes of it.
type options struct {
	Config
	Request
}

// finder is a Runner that finds definitions, and plans them for one request.
type finder struct {
	*Runner
	Request
}

func open(o options) finder { return finder{New(o.Config), o.Request} }

func (f finder) Plan(d *define.Definition) (*Plan, error) { return f.Runner.Plan(d, f.Request) }

func (f finder) Lookup(d *define.Definition) (*Plan, error) { return f.Runner.Lookup(d, f.Request) }

func (f finder) Discover() ([]*define.Definition, error) {
	files, err := fs.Glob(os.DirFS(f.Root), "experiments/*/*.yaml")
	if err != nil {
		return nil, err
	}
	var definitions []*define.Definition
	for _, file := range files {
		d, err := define.Read(f.Root, file)
		if err != nil {
			return nil, err
		}
		definitions = append(definitions, d)
	}
	return definitions, nil
}

// newLab sets up a runner over a repository with the toy world.
func newLab(t testing.TB, root string, change func(*options)) finder {
	t.Helper()
	c := options{
		Config:  Config{Root: root, Worlds: []trial.World{toy.World{}}, Sources: Sources(toy.NewCode()), Workers: 2, Program: "test"},
		Request: Request{Profile: define.Standard},
	}
	if change != nil {
		change(&c)
	}
	return open(c)
}

// diceLab is a runner with the dice experiment alone, and its plan.
func diceLab(t *testing.T, change func(*options)) (finder, *Plan) {
	t.Helper()
	l := newLab(t, toy.Repository(t, map[string]string{"dice/wait.yaml": toy.Definition}), change)
	definitions, err := l.Discover()
	require.NoError(t, err)
	p, err := l.Plan(definitions[0])
	require.NoError(t, err)
	return l, p
}

func runAll(t *testing.T, l finder, plans ...*Plan) *toy.Progress {
	t.Helper()
	watch := &toy.Progress{}
	require.NoError(t, l.Run(context.Background(), plans, watch))
	return watch
}
