package sim

import (
	"unsafe"

	"github.com/swimlab/swimlab/internal/worlds/sim/roster"
)

// This file makes groups fast whose members do not all fit a processor's cache. It changes no result.

const (
	crowd     = 4096 // members from which a group is that large
	cacheLine = 64   // bytes

	// So many events come due together, on average. Few are sorted sooner; in a crowd the
	// processor should fetch many members at once.
	eventsPerBucket      = 8
	crowdEventsPerBucket = 64
)

// rosterMember keeps a member and its list in one piece of memory.
type rosterMember struct {
	swimMember
	list roster.Table
}

// readAhead reads the members whose turn comes next, and remembers nothing of it. Each is far away
// in memory, and in a loop that does nothing else the processor fetches many in the time of one.
func (c *Cluster) readAhead(next []event) {
	seen := c.seen
	for _, e := range next {
		seen += byte(c.members[e.node].deadline)
	}
	if p, is := c.detector.(*swimProtocol); is && p.founders != nil {
		for _, e := range next {
			moved := e.what&kindMask == timerEvent && c.members[e.node].deadline > e.at // the protocol is not called
			if !moved && int(e.node) < len(p.founders) {
				seen += touch(&p.founders[e.node])
			}
		}
	}
	c.seen = seen
}

// touch reads a byte of every cache line of a member.
func touch(m *rosterMember) (sum byte) {
	bytes := (*[unsafe.Sizeof(*m)]byte)(unsafe.Pointer(m))
	for i := 0; i < len(bytes); i += cacheLine {
		sum += bytes[i]
	}
	return sum + bytes[len(bytes)-1]
}
