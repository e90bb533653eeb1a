package live

import (
	"bytes"
	"context"
	"math"
	"net/netip"
	"slices"
	"time"

	"github.com/swimlab/swimlab/swim"
	"github.com/swimlab/swimlab/swim/live/guard"
	"github.com/swimlab/swimlab/swim/live/wire"
)

// Where anybody can speak, an update that somebody is alive is a claim: who is taken for a
// member is probed, gossiped to and asked for its list. So a member that is not in the group
// yet, or no more, must ack a ping at its address first. Made-up names never come into the
// group, displace nobody from the list and take no turns from those who are probed. A third
// party whose address is claimed gets one ping that is shorter than the claim.

// claim is an update that waits for its member's ack.
type claim struct {
	seq       uint32
	kind      swim.Kind
	firstHand bool   // see origin
	alive     []byte // the encoded message
	addr      netip.AddrPort
	at        time.Duration
}

const (
	// maxClaims is how many claims wait at a time. A newer one takes the place of the oldest.
	// Whoever lost its place, or whose ping or ack was lost, is heard of again, by gossip and by
	// push/pulls.
	maxClaims = 1024 - maxReturning
	// maxPings is how many pings an address gets for different claims in a round of gossip.
	maxPings = 4
	// maxNames is how many members of the group may be at one address. A process has one name, but one that is
	// restarted may take another while the former is not yet declared faulty.
	maxNames = 3
)

// isProven says whether an update's member is known to live at its address; where whoever can
// speak is trusted, it is. If not, it is pinged, and the update taken in with the ack.
func (m *Member) isProven(via origin, a *wire.Alive, addr netip.AddrPort, trusted bool, now time.Duration) bool {
	if via.trust == proven && !m.trusts && m.isCrowded(addr) {
		m.refuse(guard.TooMany)
		return false
	}
	if via.trust != hearsay || trusted {
		return true
	}
	m.refuse(guard.Unproven)
	m.challenge(via, a, addr, now)
	return false
}

// isCrowded says whether an address has all the members that it may have.
func (m *Member) isCrowded(addr netip.AddrPort) bool {
	ip, names := addr.Addr().As16(), 0
	for i := range m.dir.peers {
		if p := &m.dir.peers[i]; p.ip == ip && p.port == addr.Port() && m.node.Lookup(swim.ID(i)).State.InGroup() {
			names++
		}
	}
	return names >= maxNames
}

// challenge pings the address in an update, and has the update taken in with the ack.
func (m *Member) challenge(via origin, a *wire.Alive, addr netip.AddrPort, now time.Duration) {
	c := claim{m.rng.Uint32(), via.kind, via.firstHand, a.Append(nil), addr, now}
	recent, unanswered, isRepeat := m.countChallenges(&c)
	if recent >= maxPings || isRepeat {
		return // that ping, or enough of them, is on its way
	}
	// The second try has an address and no name, because a peer that gets a cut name doesn't look the address up.
	form := pingForm{withAddress: unanswered%2 == 1, withName: unanswered%4 != 1 && !m.returning.isRetrying(addr)}
	if unanswered == 0 && m.allowance.coversNames != nil && !m.allowance.coversNames() {
		form.withName = false // A peer that requires the name gets it with the third try.
	}
	m.body = m.appendChallenge(m.body[:0], &c, a.Node, form)
	if m.affords(len(m.body), len(m.appendChallenge(nil, &c, a.Node, pingForm{}))) {
		m.sendChallenge(c)
	}
}

// countChallenges counts the open pings to a new claim's address, within the last gossip interval and before it.
// isRepeat reports whether a recent one is for the same update.
func (m *Member) countChallenges(c *claim) (recent, older int, isRepeat bool) {
	for i := range m.claims {
		switch x := &m.claims[i]; {
		case x.addr != c.addr:
		case c.at-x.at >= m.cfg.Protocol.GossipInterval:
			older++
		default:
			recent++
			isRepeat = isRepeat || bytes.Equal(x.alive, c.alive)
		}
	}
	return recent, older, isRepeat
}

// sendChallenge sends the ping in m.body, and keeps its claim for the ack.
func (m *Member) sendChallenge(c claim) {
	if len(m.claims) < maxClaims {
		m.claims = append(m.claims, c)
	} else {
		m.claims[m.nextClaim] = c
		m.nextClaim = (m.nextClaim + 1) % maxClaims
	}
	m.writer.Reset()
	m.writer.Add(m.body)
	m.sealTo(c.addr, swim.Ping, c.at)
}

// pingForm is what a claim's ping says about its sender. A ping that says nothing is the shortest.
type pingForm struct {
	// withAddress asks for the ack at the advertised address, because some gateways pass nothing back.
	withAddress bool
	// withName is for memberlist's RequireNodeNames, with which it can't ack an anonymous ping.
	withName bool
}

// appendChallenge appends the ping for a claim. The ping stays shorter than the claim: it leaves out an address that
// doesn't fit, and cuts the name to the room that remains.
func (m *Member) appendChallenge(b []byte, c *claim, name []byte, form pingForm) []byte {
	ping := wire.Ping{SeqNo: c.seq, Node: name}
	excess := func() int { return len(ping.Append(b)) - len(b) - (len(c.alive) - 1) }
	if form.withAddress {
		if ping.Source = m.advertise; excess() > 0 {
			ping.Source = netip.AddrPort{}
		}
	}
	if form.withName {
		ping.SourceNode = m.name
		ping.SourceNode = m.name[:max(len(m.name)-max(excess(), 0), 0)]
	}
	return ping.Append(b)
}

// awaitsAck says whether a claim for an address has been waiting since the given time or later.
func (m *Member) awaitsAck(addr netip.AddrPort, since time.Duration) bool {
	return slices.ContainsFunc(m.claims, func(c claim) bool { return c.addr == addr && c.at >= since })
}

// proves takes in the claim that an ack proves, and says whether there is one.
func (m *Member) proves(seq uint32, now time.Duration) bool {
	for i, c := range m.claims {
		if c.alive != nil && c.seq == seq {
			m.claims[i] = claim{}
			m.returning.endRetries(c.alive)
			var a wire.Alive
			if a.Decode(c.alive[1:]) == nil { // it was written here
				m.handleAlive(origin{kind: c.kind, trust: proven, firstHand: c.firstHand}, &a, now)
				if id, known := m.dir.find(a.Node); known && m.dir.at(id).addr() == c.addr {
					m.noteProof(id, c.at, now)
				}
			}
			return true
		}
	}
	return false
}

// allowance is what the packet or list that is being read may still have sent to addresses that have not acked.
type allowance struct {
	// bytes prevents amplification: no more is sent than was received. A compressed list can be much shorter than
	// its claims, so it isn't enough that each ping is shorter than its claim.
	bytes int
	// work keeps a long list from holding up the member. It counts pings without their sender's name and address,
	// because a member with a long name would otherwise verify fewer peers.
	work int
	// coversNames reports whether bytes is enough to name this member in every ping that a list calls for. If it isn't,
	// first pings leave the name out, so that more peers get one. It is nil unless a list is being read.
	coversNames func() bool
}

const (
	minAllowance = 32
	maxAllowance = 16 << 10 // of work
)

func (m *Member) allow(received int) {
	size := max(received, minAllowance)
	m.allowance = allowance{bytes: size, work: min(size, maxAllowance)}
}

// allowRequested is allow for a list that this member asked for, which may trigger more pings.
func (m *Member) allowRequested(received int) {
	const most = 4 * maxAllowance
	m.allowance = allowance{bytes: max(received, most), work: most}
}

// affords says whether a message of some size may be sent to an address that has not acked, and counts it.
func (m *Member) affords(size, work int) bool {
	if !m.allowance.spend(size, work) {
		m.stats.refused[guard.TooMany]++ // not logged: an honest list with many new members exceeds it, too
		return false
	}
	return true
}

// spend deducts a message from the allowance, or returns false if it doesn't fit.
func (a *allowance) spend(size, work int) bool {
	if size > a.bytes || work > a.work {
		return false
	}
	a.bytes, a.work = a.bytes-size, a.work-work
	return true
}

// affordsNamedPings reports whether the allowance has the bytes for a named ping to each peer in a list that
// isn't in the group, or to as many of them as the limit on work allows. It spends nothing.
func (m *Member) affordsNamedPings(p *wire.PushPull) bool {
	left, c := m.allowance, claim{seq: math.MaxUint32}
	for row := range p.Rows() {
		if id, known := m.dir.find(row.Name); row.State != wire.StateAlive || known && m.node.Lookup(id).State.InGroup() {
			continue
		}
		c.alive = (&wire.Alive{Incarnation: row.Incarnation, Node: row.Name, Addr: row.Addr, Meta: row.Meta, Vsn: row.Vsn}).Append(c.alive[:0])
		work := len(m.appendChallenge(nil, &c, row.Name, pingForm{}))
		if !left.spend(len(m.appendChallenge(nil, &c, row.Name, pingForm{withName: true})), work) {
			return work > left.work
		}
	}
	return true
}

// isAt says whether a member that was declared faulty is at its address again, and not another, whose
// group this member's list would make one with its own.
func (m *Member) isAt(ctx context.Context, to netip.AddrPort, name []byte) bool {
	in, err := m.ask(ctx, to, (&wire.Ping{Node: name, Source: m.advertise, SourceNode: m.name}).Append(nil))
	return err == nil && in.Type == wire.TypeAck
}
