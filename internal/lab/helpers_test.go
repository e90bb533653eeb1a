package lab

import (
	"testing"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/lockfile"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/toy"
	"github.com/swimlab/swimlab/internal/trial"
)

// styles are some of those that figures know.
var styles = []string{"swim", "lifeguard"}

// newLab sets up a lab over a repository with the toy world.
func newLab(t testing.TB, root string, change func(*run.Config)) *Lab {
	t.Helper()
	c := run.Config{Root: root, Worlds: []trial.World{toy.World{}}, Sources: run.Sources(toy.NewCode()), Profile: define.Standard, Workers: 2, Program: "test"}
	if change != nil {
		change(&c)
	}
	l := New(c, styles)
	return l
}

// parse reads a definition and checks it whole.
func parse(text string, curves map[string]bool) (*define.Definition, error) {
	d, err := define.Parse("experiments/dice/wait.yaml", []byte(text))
	if err != nil {
		return nil, err
	}
	l := &Lab{
		Runner: &run.Runner{}, styles: styles, curves: func() map[string]bool { return curves },
		Lock:     func() (*lockfile.Lock, error) { return &lockfile.Lock{}, nil },
		lockFile: func() *lockfile.File { return lockfile.Open("no such directory") },
	}
	return d, l.check(d)
}
