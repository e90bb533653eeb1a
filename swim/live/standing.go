package live

import (
	"errors"
	"fmt"
	"net/netip"
	"time"

	"github.com/swimlab/swimlab/swim"
	"github.com/swimlab/swimlab/swim/live/guard"
	"github.com/swimlab/swimlab/swim/live/wire"
)

// How a member finds out whether it is one. Members that list it ping it and repeat its updates, and
// each list that it is given has a row on it, or none.

// standing is what a member knows of that.
type standing struct {
	listed   bool
	pinged   time.Duration // when a member last pinged this one, by datagram
	streamed time.Duration // and over a stream; 0: never
	answered time.Duration // when one last answered it
	expects  time.Duration // since when it has had reason to expect a ping, and got none; 0: it has none
	cutOff   bool          // Unreached was said, and none has pinged it since
	disputed time.Duration // since when lists have it otherwise; 0: they do not
	missing  int           // lists in a row that it was not on
	retell   time.Duration // when it asks for its place again; 0: never
}

const (
	// unreachedAfter is for how many protocol periods nobody pings a member until it takes that for a fault.
	// It is pinged once in a period on average, and not for 20 by chance once in e^20.
	unreachedAfter = 20
	// retellEvery is how often a member asks for its place that the others have at another address.
	retellEvery = 10 * time.Second
)

// isListed takes in that somebody lists this member as it is; self if that is not known.
func (m *Member) isListed(by swim.ID, now time.Duration) {
	s := &m.standing
	if s.listed || s.cutOff || m.hasEnded() {
		return
	}
	x := Event{Kind: Listed, Member: m.cfg.Name, Incarnation: m.node.Incarnation(), Addr: m.advertise}
	if by != self {
		x.By = string(m.dir.name(by))
	}
	if s.disputed > 0 {
		x.Delay = now - s.disputed
		s.expects = now // until now nobody had a reason to ping it
	}
	s.listed, s.disputed, s.missing, s.retell = true, 0, 0, 0
	m.publish(x, now)
}

// listedBy takes in this member's own row on the list of whoever is at an address; nil if there is none.
// That list was made before the other read this member's own, so that once is nothing. One
// that has been told and does not list it ignores it, as Consul's agents do whose data
// centre, segment or id is not theirs; they say so to nobody. In a large group the same
// member is asked seldom: there several lists in a row are as good.
func (m *Member) listedBy(to netip.AddrPort, own *wire.Row, now time.Duration) {
	const inARow = 3
	id, ok := m.dir.byAddr(to)
	if !ok || id == self {
		return
	}
	p, s := m.dir.at(id), &m.standing
	s.wasAnswered(now, m.cfg.Protocol.ProtocolPeriod)
	s.expectPing(now)
	told := p.told
	p.told = true
	x := Event{Kind: Unlisted, Member: m.cfg.Name, By: string(p.name())}
	switch {
	case own == nil:
		if s.missing++; !told && s.missing < inARow {
			return
		}
	case unmap(own.Addr) != m.advertise:
		x.Addr, x.Incarnation, x.State = unmap(own.Addr), own.Incarnation, own.State.Of()
		s.retell = now + retellEvery
		p.told = false // it refused; once it has forgotten the old row, it has to be told again
	default:
		s.missing = 0
		if s.listed { // isListed ends a dispute only if the member wasn't listed
			s.disputed = 0
		}
		if own.State == wire.StateAlive {
			m.isListed(id, now)
		}
		return // or it refutes
	}
	if s.disputed == 0 {
		s.disputed = now
	}
	x.Delay = now - s.disputed
	if now-s.pinged > 3*m.cfg.Protocol.ProtocolPeriod { // or the others have it
		s.listed = false
	}
	m.stats.unlisted++
	m.publish(x, now)
}

// askForPlace has the others hear of this member again while they have it at another address: who was
// told once, and refused, would take it only with the next push/pull.
func (m *Member) askForPlace(now time.Duration) {
	if s := &m.standing; s.retell > 0 && now >= s.retell {
		s.retell = now + retellEvery
		m.announceAgain(now)
		if s.listed || m.node.GroupSize() == 1 { // isListed won't end this. The next list that disagrees starts it again.
			s.retell = 0
		}
	}
}

// wasPinged takes in a member's ping.
func (m *Member) wasPinged(by swim.ID, now time.Duration) {
	s := &m.standing
	if s.cutOff {
		s.listed = false // so that the end of it is told
	}
	s.pinged, s.expects, s.cutOff = now, now, false
	m.isListed(by, now)
}

// wasPingedOverStream takes in the ping that members try after a datagram went unanswered.
func (m *Member) wasPingedOverStream(now time.Duration) {
	m.standing.streamed = now
	m.standing.expectPing(now)
	m.isListed(self, now)
}

// expectPing takes in a sign that others list this member or are about to: it has exchanged lists, has
// refuted, or was pinged over a stream. Silence says nothing about the network without such a sign,
// since others answer a member that they have declared failed, and do not ping it.
func (s *standing) expectPing(now time.Duration) {
	if s.expects == 0 {
		s.expects = now
	}
}

// mayHaveBeenAway forgets those signs: the member may have been declared failed since, unheard.
func (s *standing) mayHaveBeenAway() { s.expects = 0 }

// wasAnswered takes in an answer. If it is the first for long, the member was paused or cut off.
func (s *standing) wasAnswered(now, period time.Duration) {
	if now-s.answered > unreachedAfter/2*period {
		s.mayHaveBeenAway()
	}
	s.answered = now
}

// reaches is called when a member has answered this one, and says so if none pings it.
func (m *Member) reaches(now time.Duration) {
	s := &m.standing
	s.wasAnswered(now, m.cfg.Protocol.ProtocolPeriod)
	quiet, limit := now-s.expects, unreachedAfter*m.cfg.Protocol.ProtocolPeriod
	if s.expects == 0 || s.disputed > 0 || quiet < limit {
		return
	}
	s.listed = s.streamed > 0 && now-s.streamed < limit
	if s.cutOff {
		return
	}
	s.cutOff = true
	m.publish(Event{Kind: Unreached, Member: m.cfg.Name, Addr: m.advertise, Delay: quiet}, now)
}

// ownRow is this member's row on a list, as it says; nil if there is none.
func (m *Member) ownRow(p *wire.PushPull) *wire.Row {
	for row := range p.Rows() {
		if string(row.Name) == m.cfg.Name {
			return &row
		}
	}
	return nil
}

var errOtherGroup = errors.New("another group's")

// keepApart looks whether a list is another group's: it has several members, and none but this one
// itself is on this one's list. To take it in makes one group of two.
func (m *Member) keepApart(p *wire.PushPull, now time.Duration) error {
	if p.Nodes < 2 || len(m.dir.byName) < 2 {
		return nil // who joins
	}
	var first wire.Row
	rows := 0
	for row := range p.Rows() {
		if id, known := m.dir.find(row.Name); known && id != self {
			return nil // as a rule the first
		}
		if rows++; rows == atATime {
			break
		}
		if (first.Name == nil || unmap(first.Addr) == m.Addr()) && string(row.Name) != m.cfg.Name { // rather not who had this address before
			first = row
		}
	}
	err := fmt.Errorf("%w: %s and %d more, none of them among this one's %d", errOtherGroup, first.Name, p.Nodes-1, len(m.dir.byName))
	if m.limits.otherGroups.Take(now) {
		m.publish(Event{Kind: OtherGroup, Member: string(first.Name), Addr: unmap(first.Addr)}, now)
	}
	if m.cfg.RefuseMerge {
		m.refuse(guard.OtherGroup)
		return err
	}
	return nil
}
