package serf

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"net"
	"slices"
	"time"

	"github.com/swimlab/swimlab/swim/live/guard"
	"github.com/swimlab/swimlab/swim/live/wire"
)

// history holds the recent user events. They are sent in push/pulls, so that peers recover the events that gossip lost.
type history struct {
	events []wire.SerfEvent
	bytes  int
}

const (
	// eventOverhead is what an event takes beside its name and payload, in memory and in a push/pull.
	eventOverhead = 64
	// repairsPerEvent is the rate limit for events from push/pulls, as a multiple of the limit for gossip. It
	// is higher because those events arrive all at once and aren't forwarded.
	repairsPerEvent = 16
)

func sizeOf(e wire.SerfEvent) int { return eventOverhead + len(e.Name) + len(e.Payload) }

// add stores a copy of an event, and evicts earlier ones until the history fits in most bytes.
func (h *history) add(e wire.SerfEvent, clock uint64, most int) {
	e.Name, e.Payload = bytes.Clone(e.Name), bytes.Clone(e.Payload)
	h.events, h.bytes = append(h.events, e), h.bytes+sizeOf(e)
	h.evict(clock, most)
}

// evict removes events from the front while the history is larger than most bytes, or Serf's agents would reject them as old.
func (h *history) evict(clock uint64, most int) {
	for len(h.events) > 0 && (h.bytes > most || h.events[0].LTime+Window < clock) {
		h.bytes -= sizeOf(h.events[0])
		h.events[0], h.events = wire.SerfEvent{}, h.events[1:]
	}
}

// sorted returns the events that Serf's agents still accept, the oldest first.
func (h *history) sorted(clock uint64) []wire.SerfEvent {
	slices.SortFunc(h.events, func(a, b wire.SerfEvent) int { return cmp.Compare(a.LTime, b.LTime) })
	h.evict(clock, h.bytes)
	return h.events
}

// UserEvent broadcasts a named event to the cluster, including this member. If coalesce is true,
// Serf agents may deliver only the latest of several events with the same name.
//
// UserEvent passes the encoded message to queue, which must schedule it for gossip. If queue fails,
// UserEvent returns the error, wrapped, and doesn't deliver the event locally. It also fails if
// name is empty or the member has stopped.
func (n *Node) UserEvent(name string, payload []byte, coalesce bool, queue func(message []byte) error) error {
	e := wire.SerfEvent{LTime: max(n.eventClock, 1), Name: []byte(name), Payload: payload}
	raw := Encode(&UserEvent{LTime: e.LTime, Name: name, Payload: payload, CC: coalesce})
	switch {
	case n.host.Ended():
		return net.ErrClosed
	case name == "":
		return errors.New(`live: the event has no name; pass a name, such as "deploy"`)
	}
	if err := queue(raw); err != nil {
		return fmt.Errorf("live: event %s: %w", name, err)
	}
	n.deliver(e, eventID(e.LTime, e.Name, e.Payload))
	return nil
}

// heardEvent handles a user event from gossip. It delivers and forwards the event if it is new and within
// the rate limit.
func (n *Node) heardEvent(x *UserEvent, data []byte, now time.Duration) {
	e := wire.SerfEvent{LTime: x.LTime, Name: []byte(x.Name), Payload: x.Payload}
	id := eventID(e.LTime, e.Name, e.Payload)
	if !n.admitGossip(&n.seenEvents, id, n.eventClock, &n.events, now) {
		return
	}
	n.deliver(e, id)
	if !n.cfg.WithholdEvents {
		n.passOn(data)
	}
}

// repairEvents delivers the user events in a peer's push/pull that this
// member missed in gossip. It skips old and oversized events, and stops at
// the rate limit.
func (n *Node) repairEvents(h *wire.SerfHistory, now time.Duration) {
	budget := maxRepairs
	for e := range h.Events() {
		if budget--; budget < 0 {
			return
		}
		id := eventID(e.LTime, e.Name, e.Payload)
		if _, timely := n.isTimely(n.eventClock, n.seenEvents.firstInSync, e.LTime); !timely || sizeOf(e) > maxEvent || n.seenEvents.has(id) {
			continue
		}
		if !n.repairs.Take(now) {
			n.host.Refuse(guard.TooMany)
			return
		}
		n.deliver(e, id)
	}
}

// deliver passes a new user event to the application. It also advances the
// event clock, and remembers the event to detect duplicates.
func (n *Node) deliver(e wire.SerfEvent, id messageID) {
	witness(&n.eventClock, e.LTime)
	n.seenEvents.add(id, n.eventClock)
	n.history.add(e, n.eventClock, cmp.Or(n.cfg.EventBytes, 1<<20))
	n.saveClocks()
	n.host.UserEvent(string(e.Name), bytes.Clone(e.Payload))
}
