package lab

import "github.com/swimlab/swimlab/internal/lab/define"

// WithCurves returns a project whose worlds have only these metrics.
func (l *Project) WithCurves(curves map[string]bool) *Project {
	other := *l
	other.curves = func() map[string]bool { return curves }
	return &other
}

func (l *Project) Check(d *define.Definition) error { return l.check(d) }

// DiscoverOnce is [Catalog.Discover], with the same values that the searches for names return.
func (c Catalog) DiscoverOnce() ([]*define.Definition, error) {
	return c.discover(c.Root, c.readOnce, anyFile)
}

var CheckUnits = checkUnits
