package run

import (
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
)

// LacksData reports whether every configuration of an experiment is [Unavailable]. It is false if the definition can't be
// expanded. Unlike [Runner.Lookup], it stops at the first configuration that can be computed or read.
func (l *Runner) LacksData(d *define.Definition, r Request) bool {
	if !mayNeedData(d, r) {
		return false
	}
	p, err := l.Outline(d, r)
	if err != nil {
		return false
	}
	for _, c := range p.Cells {
		if l.findDatasets(p, &c) != nil || len(c.Missing) == 0 || l.findSource(p, &c) != nil || !c.Unavailable() {
			return false
		}
	}
	return true
}

// mayNeedData saves expanding a large sweep, which is slow. A world takes its dataset from the key network.dataset, so a
// definition needs none unless it has that word. The text includes what the definition inherits.
func mayNeedData(d *define.Definition, r Request) bool {
	return r.Changed() || strings.Contains(d.Text(), "dataset")
}

// ListMissingData returns the datasets that aren't installed, of those configurations for which needsData is true. A
// command downloads them before it plans, because a plan's cache keys include their checksums. Planning reports any error.
func (l *Runner) ListMissingData(d *define.Definition, r Request, needsData func(Cell) bool) (names []string) {
	if !mayNeedData(d, r) {
		return nil
	}
	p, err := l.Outline(d, r)
	if err != nil {
		return nil
	}
	for _, c := range p.Cells {
		if l.findDatasets(p, &c) == nil && len(c.Missing) > 0 && l.findSource(p, &c) == nil && needsData(c) {
			names = append(names, c.Missing...)
		}
	}
	return names
}
