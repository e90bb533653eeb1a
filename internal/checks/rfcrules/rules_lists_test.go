package rfcrules

import (
	"github.com/swimlab/swimlab/swim"
)

// The rules in RFC.md's section "Exchanging lists".

// isMyList reports whether a message has this member's entry, the active members, the recent tombstones, and the
// receiver's entry.
func (m *member) isMyList(s swim.Send) bool {
	var got, want [maxMembers]swim.Entry
	for _, u := range s.Message.Updates {
		got[u.Member] = swim.Entry{Incarnation: u.Incarnation, State: u.State}
	}
	for id := range swim.ID(maxMembers) {
		if p := &m.peers[id]; p.State.InGroup() || m.isRecent(p) || id == s.To || m.cfg.ReapAfterPass {
			want[id] = p.Entry
		}
	}
	if want[m.id] = (swim.Entry{Incarnation: m.incarnation, State: swim.Alive}); m.leaving {
		want[m.id].State = swim.Left
	}
	return got == want
}

// A long-dead member that others call alive is pinged, at most once per period.
func (m *member) theLongDeadArePingedOnHearsay(u swim.Update) {
	p := &m.peers[u.Member]
	if u.State == swim.Alive && p.Entry == (swim.Entry{Incarnation: u.Incarnation, State: swim.Faulty}) && !m.isRecent(p) &&
		m.cfg.ReconnectInterval > 0 && (p.pingedAt == 0 || m.now-p.pingedAt >= m.cfg.ProtocolPeriod) {
		p.pingedAt = m.now
		m.sends(swim.Ping, u.Member) // it carries no updates
	}
}

// An ack to that ping deletes the tombstone and nothing else, and the member is alive again.
func (m *member) anAckRestoresAPingedTombstone() {
	if p := &m.peers[m.from]; p.State == swim.Faulty && p.pingedAt > 0 {
		alive := swim.Update{Member: m.from, Incarnation: p.Incarnation, From: m.from, State: swim.Alive}
		*p = peer{}
		m.apply(alive, false)
	}
}
