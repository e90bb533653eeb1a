package lockfile

import (
	"strings"

	"github.com/swimlab/swimlab/internal/lab/judge"
)

// Caveats recovers an outcome's caveats from its reason. They have no keys of their own, because older releases reject a
// lockfile with unknown keys.
func (o Outcome) Caveats() (c judge.Caveats) {
	doubt, isLacking := strings.CutPrefix(o.Reason, judge.LackPrefix)
	if !isLacking {
		_, doubt, _ = strings.Cut(o.Reason, judge.DoubtPrefix)
	}
	c.Doubt, _, _ = strings.Cut(doubt, ". ")
	if at := strings.Index(o.Reason, judge.OmittedPrefix); at >= 0 {
		c.Omitted = o.Reason[at:]
	}
	return c
}
