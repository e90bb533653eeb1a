package run

import (
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
)

// LacksData reports whether every configuration of an experiment is [Unavailable]. It is false if the definition can't be
// expanded. Unlike [Runner.Lookup], it stops at the first configuration that can be computed or read.
func (l *Runner) LacksData(d *define.Definition) bool {
	// Expanding a large sweep is slow. A world takes its dataset from the key network.dataset, so a definition needs none
	// unless it has that word. The text includes what the definition inherits, but not what the user changed for this call.
	if !l.Changed() && !strings.Contains(d.Text(), "dataset") {
		return false
	}
	p, err := l.Outline(d)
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
