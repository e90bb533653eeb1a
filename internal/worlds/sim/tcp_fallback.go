package sim

import (
	"time"

	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/swim"
)

// With system.await_fallback, a TCP ping has the three steps of memberlist's sendPingAndWaitForAck: dial, write,
// and read. A member can be blocked between the dial and the write, or right after the read. memberlist's probeNode
// waits for these steps without a timeout, so an ack that was read in time counts however long the block lasts.
// Without the key, a probe doesn't wait for its TCP ping past the end of the probe interval.
//
// The dial takes one round trip, and the ping and ack take another. A TCP ack doesn't end the probe interval early.
// A member that a slow fault blocks can still read the ack in time, but a paused process can't. If the fault sets
// dial_wait, a member spends up to that long on its backlog before it writes the ping.

// dialPoll is how often to check whether a busy member has noticed that its dial succeeded (see dial_wait).
const dialPoll = 100 * time.Microsecond

// isAwaited reports whether a message is a TCP ping or ack, as selected by kind, of a prober that uses await_fallback.
func (c *Cluster) isAwaited(slot uint32, kind swim.Kind, prober uint32) bool {
	if m := &c.slots[slot].message; !m.Stream || m.Kind != kind {
		return false
	}
	m := c.members[prober].swim()
	return m != nil && m.awaitsFallback
}

// dialThenWrite sends a TCP ping. The handshake takes two thirds of the delay, and then the sender must be free to write.
func (c *Cluster) dialThenWrite(slot, to uint32, delay time.Duration) {
	s := &c.slots[slot]
	from, seq, life := s.from, s.message.Seq, c.members[s.from].lives
	s.copies++
	established := c.now + delay - delay/3
	var write func()
	write = func() {
		switch m := &c.members[from]; {
		case !m.up || m.lives != life:
			c.pass(scenario.Lost, to, &c.slots[slot], "not sent before the crash")
			c.release(slot)
		case m.heldBack():
			c.blockProbe(from, seq)
			m.pings = append(m.pings, write)
		case c.now-established < m.load().dialWait && len(m.inbox)+len(m.outbox) > 0:
			c.at(c.now+dialPoll, write)
		default:
			c.arrive(slot, to, delay/3)
			c.release(slot)
		}
	}
	c.at(established, write)
}

// writePings retries the TCP pings that a member couldn't write while it was blocked or paused.
func (c *Cluster) writePings(id uint32) {
	m := &c.members[id]
	pings := m.pings
	m.pings = nil
	for _, write := range pings {
		write()
	}
}

// blockProbe makes a blocked member's open probe wait for the end of the block, and reports whether it did.
// It does nothing to a paused process, which can't read an ack in time.
func (c *Cluster) blockProbe(id, seq uint32) bool {
	m := &c.members[id]
	if m.paused > 0 || !m.swim().BlockOnStream(m.time(c.now), seq) {
		return false
	}
	c.schedule(id)
	return true
}
