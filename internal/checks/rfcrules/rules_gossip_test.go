package rfcrules

import (
	"math"
	"slices"

	"github.com/swimlab/swimlab/swim"
)

// The rules in RFC.md's section "Gossip".

// enqueue replaces any queued update about the same member, and resets its count.
func (m *member) enqueue(u swim.Update, own bool) {
	if m.cfg.Dissemination == swim.Infection {
		m.queue = slices.Insert(slices.DeleteFunc(m.queue, func(q queued) bool { return q.Member == u.Member }), 0, queued{u, 0})
	} else if m.cfg.Dissemination == swim.Multicast && own {
		m.require(slices.Equal(m.sends(swim.Gossip, swim.Nobody).Message.Updates, []swim.Update{u}), "wrong multicast")
	}
}

// fillsThePacket reports whether updates are as many queued ones as fit, lowest count first and then newest.
func (m *member) fillsThePacket(updates []swim.Update, room int, except swim.ID) bool {
	want := slices.DeleteFunc(slices.Clone(m.queue), func(q queued) bool { return q.Member == except })
	slices.SortStableFunc(want, func(a, b queued) int { return a.count - b.count })
	if room = min(room, len(want)); !m.cfg.Balanced {
		want = want[:room]
	}
	return len(updates) == room && len(slices.DeleteFunc(want, func(q queued) bool { return !slices.Contains(updates, q.Update) })) == room
}

// carries checks the updates on a message, including the Buddy System's, and counts their transmission.
func (m *member) carries(s swim.Send, buddy bool) swim.Message {
	updates, room, told := s.Message.Updates, m.cfg.MaxUpdates, swim.Nobody
	if p := &m.peers[s.To]; buddy && p.State == swim.Suspect {
		m.require(len(updates) > 0 && updates[0] == swim.Update{Member: s.To, Incarnation: p.Incarnation, From: m.id, State: swim.Suspect}, "the suspect isn't told")
		updates, room, told = updates[1:], room-1, s.To
	}
	if s.Message.Stream || told == s.To && m.cfg.SuspicionWithoutGossip {
		room, told = 0, swim.Nobody
	}
	if !m.fillsThePacket(updates, room, told) {
		m.require(false, "the %v to %d doesn't match the queue %v", s.Message.Kind, s.To, m.queue)
	}
	for i := len(m.queue) - 1; i >= 0; i-- {
		if q := &m.queue[i]; q.Member == told || slices.Contains(updates, q.Update) {
			if q.count++; float64(q.count) >= m.cfg.RetransmitMult*math.Ceil(m.log(m.n()+1)) {
				m.queue = slices.Delete(m.queue, i, i+1)
			}
		}
	}
	return s.Message
}

// log is the logarithm in the formulas for retransmissions and timeouts.
func (m *member) log(n int) float64 {
	if m.cfg.Log10 {
		return math.Log10(float64(n))
	}
	return math.Log(float64(n))
}

// An update leaves the queue only at its limit, or when a newer one replaces it.
func (m *member) anUpdateIsQueuedUntilItsLimit() {
	if m.node.Queued() != len(m.queue) {
		m.require(false, "%d updates are queued, but should be %v", m.node.Queued(), m.queue)
	}
}

// Gossip goes to distinct active members and recent tombstones, and to the tombstones first. A push/pull goes to an
// active member, or reconnects to a dead one. These timers have random offsets, so the rule checks only what they sent.
func (m *member) gossipAndListsGoToTheRightMembers() {
	for told := []swim.ID(nil); len(m.left.Sends) > 0 && m.left.Sends[0].To != swim.Nobody; m.left.Sends = m.left.Sends[1:] {
		s := m.left.Sends[0]
		switch p := &m.peers[s.To]; {
		case s.Message.Kind == swim.Gossip && len(m.queue) > 0 && m.fillsThePacket(s.Message.Updates, m.cfg.MaxUpdates, swim.Nobody):
			listens := p.State.InGroup() || m.isRecent(p) && !(p.State == swim.Left && m.cfg.NoGossipToLeft)
			m.require(listens && !m.joining && !slices.Contains(told, s.To) && len(told) < m.cfg.GossipNodes, "gossip to %d", s.To)
			isAfterAnActiveMember := len(told) > 0 && m.peers[told[len(told)-1]].State.InGroup()
			m.require(p.State.InGroup() || !isAfterAnActiveMember, "gossip to the tombstone %d comes after %v", s.To, told)
			told = append(told, s.To)
			m.carries(s, false)
		case s.Message.Kind == swim.PushPull && m.isMyList(s):
			reconnects := m.cfg.ReconnectInterval > 0 && (p.State == swim.Faulty || p.State == swim.Unknown && s.To == m.seed)
			m.require(reconnects || p.State.InGroup() && !m.joining, "push/pull with %d", s.To)
		default:
			return
		}
	}
}
