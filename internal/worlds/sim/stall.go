package sim

import (
	"time"

	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// pause stops a process; pauses nest.
func (c *Cluster) pause(id uint32) {
	m := &c.members[id]
	m.makeRoom()
	m.paused++
	if m.paused == 1 {
		c.tell(id, scenario.Paused, "")
	}
	c.rest(id)
}

// resume ends a pause.
func (c *Cluster) resume(id uint32) {
	if m := &c.members[id]; m.paused > 0 { // it was not started again meanwhile
		m.paused--
		c.goOn(id)
	}
}

// blocker is a member whose tasks wait in their midst where they want to send and
// cannot. Another member knows nothing of a block: its messages leave later.
type blocker interface {
	BlockSends()
	UnblockSends(now time.Duration, out *scenario.Output)
}

// Block holds a member's messages back while its timers go on.
func (c environment) Block(id uint32) {
	m := &c.members[id]
	m.makeRoom()
	m.blocked++
	if m.blocked == 1 && m.node != nil {
		c.tell(id, scenario.Blocked, "")
		if b, is := m.node.(blocker); is {
			b.BlockSends()
			m.deadline = m.when(m.node.Deadline(), c.now)
			m.sendsBlocked = true
		}
		c.rest(id)
	}
}

func (c environment) Unblock(id uint32) {
	if m := &c.members[id]; m.blocked > 0 {
		m.blocked--
		c.goOn(id)
	}
}

// goOn lets a process do what it can again, if it can: the timers that came due
// fire; and unless a block remains, what it could not send leaves before that,
// and what waited is read after it. So the failure detector of a member that was
// blocked judges, and gossips its judgement, before the member reads what has come
// meanwhile. In an agent there is a task for each, and none waits for another; but
// to judge it has three messages to send, while reading half a minute's backlog
// takes it a system call and the decoding of some twenty updates for each of some
// hundred datagrams. Were it to read first, it would accuse nobody who has refuted
// that, and have a fifth fewer false positives (agreement/slow-members).
func (c *Cluster) goOn(id uint32) {
	m := &c.members[id]
	if m.paused > 0 || !m.up {
		return
	}
	if !m.heldBack() {
		c.tell(id, scenario.Resumed, "")
	}
	due := m.timerDue
	m.timerDue = false
	c.sendOutbox(id)
	switch {
	case m.sendsBlocked && m.blocked == 0:
		m.sendsBlocked = false
		m.node.(blocker).UnblockSends(m.time(c.now), &c.out)
	case due:
		m.node.Tick(m.time(c.now), &c.out)
	}
	c.flush(id, noProbe)
	c.writeLists(id)
	c.writePings(id)
	c.tellOfConns(id)
	c.readInbox(id)
}

// heldBack says whether a member's messages wait.
func (m *member) heldBack() bool { return m.paused > 0 || m.blocked > 0 }

// sendOutbox sends what waited, in the order in which it was written.
func (c *Cluster) sendOutbox(id uint32) {
	m := &c.members[id]
	if m.heldBack() || m.load().perSend > 0 { // which makes it work like reading
		return
	}
	for _, h := range m.outbox {
		c.transmit(h.slot, h.to)
	}
	m.outbox = m.outbox[:0]
}

// readInbox handles the messages that waited, in the order of their arrival: all of
// them at once, or one after the other if each takes the member time. At once means
// that a suspicion which the backlog confirms ends only when all of it is read, its
// refutation, too. In an agent one task reads and another handles, refutations first,
// which comes to the same: unmodified memberlist in real time has as few false
// positives under Lifeguard. If each message is wholly handled before the next is
// read, as by PerMessage of a nanosecond and by memberlist in virtual time, there are
// two to ten times as many (agreement/loopback-slow-members).
func (c *Cluster) readInbox(id uint32) {
	m := &c.members[id]
	switch {
	case m.heldBack():
		return
	case m.load().perMessage > 0:
		if m.load().streamsApart {
			c.readStreams(id)
		}
		c.work(id)
		return
	}
	for _, slot := range m.inbox {
		c.handle(id, slot)
	}
	m.inbox = m.inbox[:0]
}
