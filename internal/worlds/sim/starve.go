package sim

import (
	"slices"
	"time"

	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// cpuBacklog is the slow handling of messages of a member that is short of processor
// time: one after the other, while the process runs.
type cpuBacklog struct {
	// loads are those that it carries now. The hardest of them counts.
	loads []*load
	// left is what the message at hand still takes; 0 before work
	// on it has begun.
	left time.Duration
	// sending: that message, or else the last, is one of the outbox.
	sending bool
	// done is when it will be handled; never while nobody works on it.
	done time.Duration
}

// load is what a fault makes of the handling of messages.
type load struct {
	perMessage, perSend     time.Duration // to read one and to send one; 0 for no time
	perUpdate, dialWait     time.Duration // these and the switches are those of [scenario.SlowFault]
	sendFirst, streamsApart bool
	perCore                 int // members that share a core
	backlog                 int // datagrams that may wait; 0 for any number
}

// load is the one under which reading takes longest; the zero load if the member has none.
func (m *member) load() *load {
	hardest := &noLoad
	if m.cpuBacklog != nil {
		for _, l := range m.cpuBacklog.loads {
			if l.perMessage > hardest.perMessage {
				hardest = l
			}
		}
	}
	return hardest
}

var noLoad load

// delays says whether a message that takes this load some time waits for its turn.
func (l *load) delays(cost time.Duration, s *slot) bool {
	return cost > 0 && !(l.streamsApart && s.message.Stream)
}

// isFull says whether the member's inbox has no room for another datagram.
func (m *member) isFull() bool {
	if m.cpuBacklog == nil {
		return false
	}
	return slices.ContainsFunc(m.cpuBacklog.loads, func(l *load) bool {
		return l.backlog > 0 && len(m.inbox) >= l.backlog
	})
}

// starve lets a process stall and run by turns, and handle messages slowly while
// it runs. idle ends the latter.
func (c *Cluster) starve(id uint32, f *scenario.CPUFault) (idle func()) {
	idle = c.occupy(id, &load{perMessage: f.PerMessage, backlog: f.Backlog})
	end := c.now + f.For
	// However short the times drawn, virtual time must pass.
	draw := func(d scenario.Distribution) time.Duration { return max(d.Sample(c.faults.Rng), 1) }
	var stall func()
	stall = c.inThisLife(id, func() {
		if c.now >= end || !c.members[id].up {
			return
		}
		c.pause(id)
		c.at(min(c.now+draw(f.Stall), end), c.inThisLife(id, func() {
			c.resume(id)
			c.at(c.now+draw(f.Run), stall)
		}))
	})
	stall()
	return idle
}

// occupy has a member take time over each message. idle ends that: what is left in
// the inbox then takes no time.
func (c *Cluster) occupy(id uint32, mine *load) (idle func()) {
	m := &c.members[id]
	if m.cpuBacklog == nil {
		m.cpuBacklog = &cpuBacklog{done: never}
	}
	m.makeRoom()
	m.cpuBacklog.loads = append(m.cpuBacklog.loads, mine)
	return func() {
		if !m.up {
			return
		}
		m.cpuBacklog.loads = slices.DeleteFunc(m.cpuBacklog.loads, func(l *load) bool { return l == mine })
		if len(m.cpuBacklog.loads) == 0 {
			m.cpuBacklog = nil
		}
		c.sendOutbox(id)
		c.readInbox(id)
	}
}

// queueUp puts a message that has arrived into the inbox, or loses it where there
// is no room. A stream has a buffer of its own, and its sender waits.
func (c *Cluster) queueUp(id, slot uint32) {
	m := &c.members[id]
	if m.isFull() && !c.slots[slot].message.Stream {
		c.pass(scenario.Lost, id, &c.slots[slot], "lost in a full buffer")
		c.release(slot)
		return
	}
	c.pass(scenario.Waiting, id, &c.slots[slot], "")
	m.inbox = append(m.inbox, slot)
	c.work(id)
}

// work begins or goes on with the first message of the inbox or outbox, if the member can
// and has not begun already.
func (c *Cluster) work(id uint32) {
	m := &c.members[id]
	l, cost := m.cpuBacklog, m.load()
	if cost.perMessage == 0 || m.heldBack() || l.done != never || len(m.inbox)+len(m.outbox) == 0 {
		return
	}
	if l.left == 0 {
		l.left = cost.perMessage
		if l.sending = len(m.outbox) > 0 && (len(m.inbox) == 0 || !l.sending || cost.sendFirst); l.sending {
			l.left = cost.perSend
		} else {
			l.left += cost.perUpdate * time.Duration(len(c.slots[m.inbox[0]].message.Updates))
		}
		l.left *= time.Duration(1 + c.atWorkBeside(id, cost.perCore))
	}
	l.done = c.now + l.left
	c.queue.push(l.done, id, workEvent)
}

// finishWork sends or handles the message that a member has spent its time on.
func (c *Cluster) finishWork(id uint32) {
	m := &c.members[id]
	l := m.cpuBacklog
	if l == nil || l.done != c.now {
		return // it was interrupted
	}
	l.left, l.done = 0, never
	switch { // the box is empty if the load under which this began has ended
	case l.sending && len(m.outbox) > 0:
		h := m.outbox[0]
		m.outbox = slices.Delete(m.outbox, 0, 1)
		c.transmit(h.slot, h.to)
	case !l.sending && len(m.inbox) > 0:
		slot := m.inbox[0]
		m.inbox = m.inbox[1:]
		c.handle(id, slot)
	}
	c.work(id)
}

// readStreams handles the streams that wait in the inbox, ahead of its datagrams.
func (c *Cluster) readStreams(id uint32) {
	m := &c.members[id]
	var streams []uint32
	m.inbox = slices.DeleteFunc(m.inbox, func(slot uint32) bool {
		if c.slots[slot].message.Stream {
			streams = append(streams, slot)
		}
		return c.slots[slot].message.Stream
	})
	for _, slot := range streams {
		c.handle(id, slot)
	}
}

// delayDial keeps an overdue probe from noticing its connection while the member is at work.
func (c *Cluster) delayDial(m *member) {
	if wait := m.load().dialWait; wait > 0 && m.blocked == 0 && len(m.inbox)+len(m.outbox) > 0 && m.swim() != nil {
		m.swim().DelayDial(m.time(c.now), wait)
	}
}

// atWorkBeside counts the members on the same core that are in the midst of a message.
func (c *Cluster) atWorkBeside(id uint32, perCore int) (n int) {
	if perCore == 0 {
		return 0
	}
	first := int(id) / perCore * perCore
	for i := first; i < min(first+perCore, len(c.members)); i++ {
		if l := c.members[i].cpuBacklog; l != nil && l.done != never {
			n++
		}
	}
	return n
}

// rest interrupts the work on a message; work goes on with what is left of it.
func (c *Cluster) rest(id uint32) {
	if l := c.members[id].cpuBacklog; l != nil && l.done != never {
		l.left, l.done = l.done-c.now, never
	}
}
