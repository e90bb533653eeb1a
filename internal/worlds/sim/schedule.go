package sim

import (
	"time"

	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// environment is the cluster as the schedule of its faults sees it: a [scenario.Environment] and a
// [scenario.Blocker].
type environment struct{ *Cluster }

func (c environment) Now() time.Duration { return c.now }

func (c environment) At(t time.Duration, f func()) { c.at(t, f) }

func (c environment) Start(id, replaces uint32, how *scenario.RestartFault) bool {
	if id == replaces {
		c.restart(id, how)
		return true
	}
	if c.links.host != nil && replaces != scenario.Nobody {
		c.links.host[id] = c.links.host[replaces]
	}
	c.members[id] = c.newMember(id)
	c.startLayers(id)
	return true
}

func (c environment) Join(id, contact uint32) {
	m := &c.members[id]
	if moved := c.moveOf(contact); moved != nil {
		moved.held[id] = moved.address // it is given the address
	}
	if contact != scenario.Nobody {
		m.node.Join(m.time(c.now), contact, &c.out)
		c.followUpRestart(id, contact)
	} else if first, is := m.node.(loneStarter); is {
		first.StartAlone(m.time(c.now), &c.out)
	} else {
		m.node.Start(m.time(c.now))
	}
	c.flush(id, noProbe)
}

// Redirect implements [scenario.Redirector]. A member program gets its contact only when it starts.
func (c environment) Redirect(id, contact uint32) {
	m, redirects := c.members[id].node.(redirected)
	if !redirects {
		return
	}
	if moved := c.moveOf(contact); moved != nil {
		moved.held[id] = moved.address
	}
	m.Redirect(contact)
}

// redirected is a member that can send its next request to join to another contact.
type redirected interface{ Redirect(contact uint32) }

// loneStarter is a member that needs more than Start to begin a new cluster after all others have stopped.
type loneStarter interface {
	StartAlone(now time.Duration, out *scenario.Output)
}

func (c environment) Leave(id uint32) {
	m := &c.members[id]
	m.node.Leave(m.time(c.now), &c.out)
	c.flush(id, noProbe)
}

// Crash ends a process; what it had yet to read or send is gone.
func (c environment) Crash(id uint32) {
	m := &c.members[id]
	m.up = false
	m.makeRoom()
	for _, slot := range m.inbox {
		c.pass(scenario.Lost, id, &c.slots[slot], "not read before the crash")
		c.release(slot)
	}
	for _, h := range m.outbox {
		c.pass(scenario.Lost, h.to, &c.slots[h.slot], "not sent before the crash")
		c.release(h.slot)
	}
	m.inbox, m.outbox, m.cpuBacklog = nil, nil, nil
	c.writePings(id) // discards them, now that the member is down
	c.closeConnsTo(id)
}

func (c environment) Impair(id uint32, f *scenario.Fault) (relieve func()) {
	return c.impair(id, f)
}

// inThisLife returns f, which does nothing once the member's process was started again.
func (c *Cluster) inThisLife(id uint32, f func()) func() {
	life := c.members[id].lives
	return func() {
		if c.members[id].lives == life {
			f()
		}
	}
}

func (c *Cluster) impair(id uint32, f *scenario.Fault) (relieve func()) {
	switch {
	case f.Behave != nil:
		return c.behave(id, f.Behave)
	case f.Clock != nil:
		speed := f.Clock.Speed
		if speed == 0 {
			speed = 1
		}
		return c.disturb(id, f.Clock.Jump, speed)
	case f.Pause != nil && f.Pause.Suspend:
		c.pause(id)
		wake := c.disturb(id, 0, 0)
		return func() { wake(); c.resume(id) }
	case f.Pause != nil:
		c.pause(id)
		return func() { c.resume(id) }
	case f.CPU != nil:
		return c.starve(id, f.CPU)
	case f.Slow == nil:
		panic(f.Unsupported())
	case f.Slow.PerMessage > 0 || f.Slow.Backlog > 0:
		return c.occupy(id, &load{
			perMessage: f.Slow.PerMessage, perSend: f.Slow.PerSend, perUpdate: f.Slow.PerUpdate, dialWait: f.Slow.DialWait,
			perCore: f.Slow.PerCore, backlog: f.Slow.Backlog, sendFirst: f.Slow.SendFirst, streamsApart: f.Slow.StreamsApart,
		})
	}
	return func() {}
}

func (c environment) Rule(begin, end []*scenario.Rule) { c.links.Rule(begin, end) }

// isRunning says whether a member's process is up and its protocol has not ended.
func (c *Cluster) isRunning(id uint32) bool {
	m := &c.members[id]
	return m.up && !m.node.Stopped()
}

// running lists the members whose protocol is running.
func (c *Cluster) running() []uint32 { return c.log.Running() }
