package live

import (
	"slices"
	"time"

	"github.com/swimlab/swimlab/swim"
	"github.com/swimlab/swimlab/swim/live/wire"
)

// A visitor (Config.Visitor) runs the whole protocol for itself, and so sees what a member sees. What it concludes
// stays with it. Others hear only of the visitor itself, and what members have just said of themselves.

// spreads says whether an update may go into a datagram.
func (m *Member) spreads(u swim.Update) bool {
	return !m.cfg.Visitor || u.From == u.Member && (u.State == swim.Alive || u.State == swim.Left)
}

// source is whose word an update is that a member is alive or has left. To a visitor, what it finds in a list is
// nobody's: it may be old, and passed on it could bring back a member that the others have dropped.
func (m *Member) source(kind swim.Kind, id swim.ID) swim.ID {
	if m.cfg.Visitor && kind != swim.Gossip {
		return swim.Nobody
	}
	return id
}

// shown are the rows that go into a push/pull; asker is the list that they answer, if any. A visitor shows its own
// row, which is the first. A member that joins through it gets the live members too, and the end of its own former
// life, which it must refute.
func (m *Member) shown(rows []swim.Update, asker *wire.PushPull) []swim.Update {
	switch {
	case !m.cfg.Visitor:
		return rows
	case asker == nil || !asker.Join || asker.Nodes > 1 && m.cfg.RefuseMerge:
		return rows[:1]
	}
	joining := m.loneMember(asker)
	return slices.DeleteFunc(slices.Clone(rows), func(u swim.Update) bool { return u.State != swim.Alive && u.Member != joining })
}

// loneMember is the member whose list has no other row; Nobody if the list has more, or the member is unknown.
func (m *Member) loneMember(list *wire.PushPull) swim.ID {
	id := swim.Nobody
	if list.Nodes == 1 {
		for row := range list.Rows() {
			id, _ = m.dir.find(row.Name)
		}
	}
	return id
}

// mostTold is the largest group whose members a visitor tells one by one. Larger ones repeat an update more often.
const mostTold = 128

// tellEach has a visitor say to each member that it is here, or has left. Its visit may be over before a push/pull
// reaches whom gossip has missed; that member would not answer its query, or would declare it failed.
func (m *Member) tellEach(state swim.State, now time.Duration) {
	if !m.cfg.Visitor || m.node.Stopped() || m.node.GroupSize() > mostTold {
		return
	}
	own := swim.Update{Member: self, Incarnation: m.node.Lookup(self).Incarnation, From: self, State: state}
	for _, id := range m.some(mostTold) {
		m.sendDatagram(&swim.Send{To: id, Message: swim.Message{Kind: swim.Gossip, Updates: []swim.Update{own}}}, now)
	}
}

// doubts are the members that a visitor suspects by its own probe. They never hear of it and cannot refute, so
// the visitor pings them every protocol period, and an ack clears them.
type doubts struct {
	members []swim.ID
	next    time.Duration
}

func (d *doubts) deadline() time.Duration {
	if len(d.members) == 0 {
		return never
	}
	return d.next
}

func (m *Member) doubt(id swim.ID, now time.Duration) {
	if m.cfg.Visitor && !slices.Contains(m.doubts.members, id) {
		m.doubts = doubts{append(m.doubts.members, id), now}
	}
}

func (m *Member) pingDoubted(now time.Duration) {
	d := &m.doubts
	if now < d.deadline() {
		return
	}
	d.next = now + m.cfg.Protocol.ProtocolPeriod
	d.members = slices.DeleteFunc(d.members, func(id swim.ID) bool { return m.node.Stopped() || m.node.Lookup(id).State != swim.Suspect })
	for _, id := range d.members {
		// The core pings for whoever asks; the ack that it passes on to Nobody goes nowhere.
		m.node.Handle(now, swim.Nobody, &swim.Message{Kind: swim.PingReq, Target: id}, &m.out)
	}
}
