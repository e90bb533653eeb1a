package lab_test

import (
	"testing"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/labtest"
	"github.com/swimlab/swimlab/internal/lab/run"
)

// styles are some of those that figures know.
var styles = []string{"swim", "lifeguard"}

// newLab sets up a project over a repository with the toy world.
func newLab(t testing.TB, root string, change func(*labtest.Options)) *labtest.Fixture {
	t.Helper()
	return labtest.New(t, root, func(o *labtest.Options) {
		if o.Styles = styles; change != nil {
			change(o)
		}
	})
}

// parse reads a definition and checks it whole.
func parse(text string, curves map[string]bool) (*define.Definition, error) {
	d, err := define.Parse("experiments/dice/wait.yaml", []byte(text))
	if err != nil {
		return nil, err
	}
	return d, lab.Open(run.Config{Root: "no such directory"}, lab.Options{Styles: styles}).WithCurves(curves).Check(d)
}
