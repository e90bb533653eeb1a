package rfcrules

import (
	"slices"

	"github.com/swimlab/swimlab/swim"
)

// The rules in RFC.md's section "Joining and leaving".

// Until its welcome, a new member repeats its join to the seed, and to one active member.
func (m *member) aNewcomerAsksInEveryPeriod() {
	if m.joining {
		join := m.sends(swim.Join, m.seed).Message
		m.require(slices.Equal(join.Updates, []swim.Update{{Member: m.id, Incarnation: m.incarnation, From: m.id, State: swim.Alive}}), "wrong join")
		if len(m.left.Sends) > 0 && m.left.Sends[0].Message.Kind == swim.Join {
			m.require(m.peers[m.sends(swim.Join, swim.Nobody).To].State.InGroup(), "a join to a member that isn't active")
		}
	}
}

// A welcome restarts the timers of suspicions, and starts a new period unless a probe is waiting for its ack.
func (m *member) aWelcomeRestartsSuspicions() {
	if !m.joining || m.n() == 1 {
		return
	}
	if m.joining, m.paceTick = false, m.now; !m.probe.open {
		m.periodEnds = m.now // the next probe starts at once
	}
	for id := range m.peers {
		if p := &m.peers[id]; p.State == swim.Suspect {
			p.since, p.n = m.now, m.n()
		}
	}
}

// A member that leaves queues that update. One that is still joining stops at once.
func (m *member) aLeaverSaysSo() {
	if m.joining || m.leaving {
		m.stop()
		return
	}
	m.leaving = true
	m.enqueue(swim.Update{Member: m.id, Incarnation: m.incarnation, From: m.id, State: swim.Left}, true)
}

// A member that leaves stops when the update has reached its limit, or no active peer remains.
func (m *member) aLeaverStopsWhenTheWordIsOut() bool {
	if m.leaving && !m.stopped && (m.n() == 1 || !slices.ContainsFunc(m.queue, func(q queued) bool { return q.Member == m.id })) {
		m.stop()
	}
	return m.stopped
}

func (m *member) stop() {
	m.stopped = true
	m.reports(swim.Stopped, m.id)
}

// A tombstone is deleted at the start of the first period after its time is up.
func (m *member) tombstonesAreReapedOnTime() {
	for m.reportsNext(swim.Reaped) {
		id := m.left.Events[0].Member
		m.require(m.peers[id].State >= swim.Faulty && m.now-m.peers[id].since >= max(m.cfg.ReapAfter, m.cfg.GossipToTheDead), "%d is reaped early", id)
		m.reports(swim.Reaped, id)
		m.peers[id] = peer{} // and whatever names it goes too, because its ID may be reused
		m.queue = slices.DeleteFunc(m.queue, func(q queued) bool { return q.Member == id || q.From == id })
		m.relays = slices.DeleteFunc(m.relays, func(r relay) bool { return r.origin == id || r.target == id })
	}
	for id := range m.peers {
		m.require(m.peers[id].State < swim.Faulty || m.cfg.ReapAfter == 0 || m.now-m.peers[id].since < m.cfg.ReapAfter, "%d isn't reaped", id)
	}
}
