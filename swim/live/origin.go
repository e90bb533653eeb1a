package live

import (
	"net/netip"
	"time"

	"github.com/swimlab/swimlab/swim"
)

// origin describes how an update reached this member, which determines whether its address must be verified.
type origin struct {
	kind   swim.Kind // Gossip for a datagram, PushPullReply for a row of a list
	trust  trust
	sender netip.AddrPort // the datagram's source address; not valid for a list
	// firstHand is true for the only row of a join's list, which is the sender's own and so can't be late gossip.
	firstHand bool

	payloads string // the layers' payloads that were attached to the update
	admitted bool   // the layers have passed the update on
}

// trust is the evidence that a member lives at the address in an update.
type trust uint8

const (
	hearsay trust = iota // none: anybody may have said it
	vouched              // the update came from a seed that the application passed to Join
	proven               // the member has acked a ping at that address
)

// purpose is why a push/pull takes place.
type purpose uint8

const (
	routine   purpose = iota // a periodic sync, a reconnection, or any push/pull that a peer started
	joining                  // Join waits for it: Serf's events up to now count as old
	lateJoin                 // the member has joined this cluster before, and events since then must not count as old
	listsOnly                // it leaves out Serf's events and the application's state
)

// origin returns how far to trust the membership entries from a push/pull
// with this purpose. Only those from a seed that this member is joining are
// exempt from address verification.
func (p purpose) origin() origin {
	if p == joining || p == lateJoin {
		return origin{kind: swim.PushPullReply, trust: vouched}
	}
	return origin{kind: swim.PushPullReply}
}

// asker identifies the peer that sent a ping or ping-req. The request must either come from that peer's
// address or give it as the reply address, as happens behind source NAT. Both can be forged, so the caller
// must reply to the address in the membership list.
func (m *Member) asker(q *query, now time.Duration) (swim.ID, bool) {
	from, named := m.inbound.from, unmap(q.source)
	id, known := m.findAsker(q, now)
	switch {
	case !known || id == self:
		return swim.Nobody, false
	case m.dir.at(id).addr() == from:
		return id, true
	case m.dir.at(id).addr() != named || m.mayBeMadeUp(id):
		return swim.Nobody, false
	}
	m.noteTranslated(id, from)
	return id, true
}

// findAsker looks up a request's sender by name. If the request has no name, it searches by address, which
// is rate-limited because it scans the whole list.
func (m *Member) findAsker(q *query, now time.Duration) (swim.ID, bool) {
	if len(q.asker) > 0 {
		return m.dir.find(q.asker)
	}
	if !m.limits.relays.Take(now) {
		return swim.Nobody, false
	}
	id, known := m.dir.byAddr(m.inbound.from)
	if !known && q.source.IsValid() {
		return m.dir.byAddr(unmap(q.source))
	}
	return id, known
}

// mayBeMadeUp reports whether a removed member could be forged, because it never acked or answered a Join.
// Its address may then belong to a third party.
func (m *Member) mayBeMadeUp(id swim.ID) bool {
	return !m.trusts && m.dir.at(id).heard == 0 && !m.node.Lookup(id).State.InGroup()
}

// noteJoinAnswer treats a seed's address as verified because it answered a Join. This member then tries to
// reconnect to the seed even if it is declared dead before its first ack. Otherwise, a crash or partition
// just after a Join would split the cluster permanently.
func (m *Member) noteJoinAnswer(at netip.AddrPort, now time.Duration) {
	if id := m.peerAt(at); id != swim.Nobody {
		m.dir.at(id).heard = max(now, 1)
	} else {
		m.company.unlistedContact = at
	}
}
