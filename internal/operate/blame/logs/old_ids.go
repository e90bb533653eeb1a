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

// explainFailedPings keeps the pings of an old ID from counting as a firewall problem or a wrong address. Only the first
// and last of the pings that an agent logs have a time, and both must come within seconds of its suspecting such an ID.
func (n *narrator) explainFailedPings(writers []*writer) {
	isUnexplained := map[*tally]bool{}
	for _, w := range writers {
		for _, e := range w.entries {
			if e.line.sign != fallbackFailed && (e.line.sign != strayPing || n.names.recreated[bare(e.name)] == nil) {
				continue
			}
			isLate := e.line.sign == strayPing && !n.names.recreated[bare(e.name)].wasJustReplaced(e.at)
			if isLate || !slices.ContainsFunc(n.missedOldIDs[w.name], func(at int64) bool { return abs(at-e.at) <= startup }) {
				isUnexplained[e.tally] = true
			}
			e.tally.isOfOldID = !isUnexplained[e.tally]
		}
	}
}

// wasJustReplaced reports whether a container has a successor that started at most two minutes before a given time. The
// others declare an old ID dead by then, so later pings mean that something keeps it alive.
func (c *container) wasJustReplaced(at int64) bool {
	return c.next != nil && at-c.next.first <= 2*minute
}

// suspectsOldID reports whether a line in which a member seems to suspect itself is about the ID of its previous process.
// A later ID must have appeared by then, and be the writer's, if its lines give one.
func (w *writer) suspectsOldID(e entry, names *roster) bool {
	old := names.recreated[bare(e.name)]
	if old == nil {
		return names.isReplaced(e.name, e.at)
	}
	isKnown := false
	for _, name := range w.ownNames {
		if own := names.recreated[bare(name)]; own != nil {
			if isKnown = true; old.first < own.first && own.first <= e.at {
				return true
			}
		}
	}
	return !isKnown && old.next != nil && old.next.first <= e.at
}
