package rfcrules

import (
	"github.com/swimlab/swimlab/swim"
)

// The rules in RFC.md's section "Ordering updates".

// replaces is the table of conditions under which an update replaces an entry.
func (m *member) replaces(u swim.Update, e swim.Entry) bool {
	switch i, j := u.Incarnation, e.Incarnation; {
	case e.State == swim.Unknown:
		return u.State == swim.Alive || m.isPaper()
	case m.isPaper():
		return e.State.InGroup() && (i > j || !u.State.InGroup() || i == j && u.State > e.State)
	case u.State == swim.Alive:
		return i > j
	default:
		return i >= j && (e.State == swim.Alive || e.State == swim.Suspect && u.State != swim.Suspect)
	}
}

// apply is the pseudocode of the same name. own is true if this member would multicast the update.
func (m *member) apply(u swim.Update, own bool) {
	switch p := &m.peers[u.Member]; {
	case u.Member == m.id:
		m.anAccusedMemberRefutes(u)
	case m.replaces(u, p.Entry):
		m.eachChangeIsReported(u, p.State)
		p.Entry, p.since, p.pingedAt = swim.Entry{Incarnation: max(u.Incarnation, p.Incarnation), State: u.State}, m.now, 0
		if p.n, p.authors = m.n(), nil; u.From != swim.Nobody {
			p.authors = []swim.ID{u.From}
		}
		if !m.isPaper() || m.in.Kind != swim.Welcome {
			m.enqueue(u, own)
		}
	case u.State == swim.Suspect && p.State == swim.Suspect && u.Incarnation >= p.Incarnation:
		m.eachAuthorConfirmsOnce(u, p)
	}
}

// Each change of a member's state causes one event.
func (m *member) eachChangeIsReported(u swim.Update, was swim.State) {
	if !was.InGroup() && u.State.InGroup() {
		m.reports(swim.Joined, u.Member)
		for id := range m.peers {
			m.peers[id].waited-- // it may be inserted ahead of anybody
		}
		m.peers[u.Member].waited, m.peers[u.Member].bound = 0, 2*m.n()+1
	}
	if u.State == swim.Suspect || was == swim.Suspect || was == swim.Alive && u.State != swim.Alive {
		m.reports([]swim.EventKind{swim.Alive: swim.Cleared, swim.Suspected, swim.DeclaredFaulty, swim.Departed}[u.State], u.Member)
	}
}

// A member answers bad news about itself, or news from an earlier process, with the next incarnation.
func (m *member) anAccusedMemberRefutes(u swim.Update) {
	switch {
	case m.leaving:
	case m.isPaper() && !u.State.InGroup():
		m.reports(swim.Excluded, m.id)
		m.stop()
	case u.Incarnation > m.incarnation || u.Incarnation == m.incarnation && u.State != swim.Alive:
		m.incarnation = u.Incarnation + 1
		m.score(+1)
		m.reports(swim.Refuted, m.id)
		m.enqueue(swim.Update{Member: m.id, Incarnation: m.incarnation, From: m.id, State: swim.Alive}, true)
	}
}

// Nothing but apply changes the membership list or the incarnation.
func (m *member) theListAndIncarnationAreAsApplied() {
	m.require(m.node.Incarnation() == m.incarnation, "incarnation %d, not %d", m.node.Incarnation(), m.incarnation)
	for id := range swim.ID(maxMembers) {
		if got := m.node.Lookup(id); id != m.id && got != m.peers[id].Entry {
			m.require(false, "lists %d as %v, not %v", id, got, m.peers[id].Entry)
		}
	}
}
