package logs

import (
	"cmp"
	"maps"
	"slices"

	"github.com/swimlab/swimlab/internal/operate/blame"
	"github.com/swimlab/swimlab/internal/operate/blame/envelope"
)

// An agent that is named after its container gets a new name whenever the container is recreated. This file tells such
// a series of names from containers that run side by side and advertise the same address.

// container is what the logs tell about an agent that is named after its container's ID.
type container struct {
	id, address string
	// first is when it appears, alive is when it last wrote a line or came back, and gone is when it first failed or left.
	first, alive, gone int64
	hasLog             bool
	next               *container // at its address
}

// findRecreated returns, by ID, the containers that followed each other at an address without overlapping.
// entries must be grouped by stream.
func findRecreated(entries []entry) map[string]*container {
	all := map[string]*container{}
	for _, e := range entries {
		isListing := e.kind == blame.Returned || e.kind == blame.Failed || e.kind == blame.Left
		if isListing && e.address != "" && all[e.name] == nil && !e.line.namesEngine && isDockerID(e.name) {
			all[e.name] = &container{id: e.name, address: e.address}
		}
	}
	if len(all) < 2 {
		return nil
	}
	for len(entries) > 0 {
		n := 1
		for n < len(entries) && entries[n].from == entries[0].from {
			n++
		}
		dateContainers(all, &writer{entries: slices.Clone(entries[:n])})
		entries = entries[n:]
	}
	series := map[string][]*container{}
	byAge := func(a, b *container) int { return cmp.Or(cmp.Compare(a.first, b.first), cmp.Compare(a.id, b.id)) }
	for _, c := range slices.SortedFunc(maps.Values(all), byAge) {
		series[c.address] = append(series[c.address], c)
	}
	recreated := map[string]*container{}
	for _, containers := range series {
		isOneMember := len(containers) > 1
		for i, next := range containers[1:] {
			isOneMember = isOneMember && containers[i].endsBefore(next)
			containers[i].next = next
		}
		for _, c := range containers {
			if isOneMember {
				recreated[c.id] = c
			}
		}
	}
	return recreated
}

// dateContainers adds the times that one log gives for the containers. It may reorder the log's entries.
func dateContainers(all map[string]*container, w *writer) {
	adoptZone(w.entries)
	ordered := orient(w.entries)
	markUnannouncedStarts(all, w.entries)
	var author *container
	isOut := map[*container]bool{}
	for i, e := range w.entries {
		if name, _ := w.nameAt(i, ordered); name != "" {
			author = all[bare(name)]
		}
		if e.known == envelope.Untimed {
			continue
		}
		if author != nil {
			author.first, author.alive, author.hasLog = earlier(author.first, e.at), max(author.alive, e.at), true
		}
		c := all[e.name]
		if c == nil {
			continue
		}
		c.first = earlier(c.first, e.at)
		if e.kind == blame.Failed || e.kind == blame.Left {
			c.gone, isOut[c] = earlier(c.gone, e.at), true
		} else if e.kind == blame.Returned && isOut[c] {
			c.alive = max(c.alive, e.at)
		}
	}
}

// markUnannouncedStarts finds the containers that wrote a log which lacks the lines of a start. A new process lists
// itself, and then members that the log has listed already, so the earlier containers at its address wrote the rest.
func markUnannouncedStarts(all map[string]*container, entries []entry) {
	listed := map[member]bool{}
	var previous entry
	for _, e := range entries {
		who := member{e.pool(), e.name}
		if e.kind == blame.Failed || e.kind == blame.Left {
			delete(listed, who)
		}
		if e.kind != blame.Returned || e.line.again {
			continue
		}
		if listed[who] {
			self := all[previous.name]
			isNewProcess := self != nil && previous.name != e.name && e.at-previous.at <= startup
			for other := range listed {
				if c := all[other.name]; isNewProcess && c != nil && c != self && c.address == self.address {
					c.hasLog = true
				}
			}
			if clear(listed); isNewProcess {
				listed[member{previous.pool(), previous.name}] = true
			}
		}
		listed[who], previous = true, e
	}
}

// earlier returns the earlier of two times, the first of which may be unset.
func earlier(known, at int64) int64 { return min(cmp.Or(known, at), at) }

// endsBefore reports whether a container had stopped when the next one appeared.
func (c *container) endsBefore(next *container) bool {
	if c.alive > next.first {
		return false
	}
	// The others may take a minute to notice. That proves nothing if both appeared together.
	isMissedLate := c.gone-next.first <= minute && next.first-c.first > startup
	return c.hasLog || c.gone != 0 && (c.gone <= next.first || isMissedLate)
}

// followContainer emits a restart if an agent lists a recreated container under a new ID. It returns false for a line
// about an earlier ID, which the agent may go on suspecting although the member runs.
func (n *narrator) followContainer(v view, e blame.Event, in *entry) bool {
	c, latest := n.names.recreated[bare(in.name)], n.containers[v]
	switch {
	case c == nil || c == latest:
	case latest != nil && c.first < latest.first:
		return false
	case in.kind == blame.Returned:
		if n.containers[v] = c; latest != nil && e.Subject != e.Observer {
			n.add(e, blame.Started, e.Subject, "was restarted")
		}
	}
	return true
}
