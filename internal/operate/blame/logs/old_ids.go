package logs

import (
	"slices"

	"github.com/swimlab/swimlab/internal/operate/blame"
)

// When a member restarts at once under a new ID, the others go on probing its old ID until they declare it dead.

// skipOldID takes a line about such an ID only as a sign that its writer runs.
func (n *narrator) skipOldID(e blame.Event, in *entry) {
	if in.kind == blame.Accused {
		n.missedOldIDs[e.Observer] = append(n.missedOldIDs[e.Observer], in.at)
	}
	n.add(e, blame.Known, e.Observer, "")
}

// explainFailedPings keeps the pings of an old ID from counting as a firewall problem. Only the first and last of an
// agent's failed pings have a time, and both must come just before it suspects such an ID.
func (n *narrator) explainFailedPings(writers []*writer) {
	isUnexplained := map[*tally]bool{}
	for _, w := range writers {
		for _, e := range w.entries {
			if e.line.sign != fallbackFailed {
				continue
			}
			if !slices.ContainsFunc(n.missedOldIDs[w.name], func(at int64) bool { return abs(at-e.at) <= startup }) {
				isUnexplained[e.tally] = true
			}
			e.tally.isOfOldID = !isUnexplained[e.tally]
		}
	}
}
