package live

import (
	"bytes"
	"net/netip"
	"slices"
	"time"

	"github.com/swimlab/swimlab/swim"
	"github.com/swimlab/swimlab/swim/live/wire"
)

// A member that refutes its death must ack a ping before it is listed again (see claim.go). Its refutation is gossiped
// only a few times, so under packet loss it would often stay out until the next sync. We therefore keep the refutation
// and repeat the ping. To prevent amplification, each retry is paid for with received bytes: those of the messages that
// carry the refutation, and of the packets that come from the member's address. The returning member helps by
// repeating its acks.
//
// Retries help only if pings are lost. A stalled member gets them all, so they just lengthen its backlog. We therefore
// stop when a member stays silent for maxSilentRetries pings, and send none to a member that has recently acked late.
//
// Rejected alternatives:
//
//   - Trusting an address that has answered before. Forged gossip could put dead members back on the list.
//   - Retrying without counting bytes. An attacker could use the retries to amplify traffic.
//   - Withholding the death from gossip. This alone doesn't shorten the time that members are missing.
//
// The choice rests on ten members at 60% packet loss, so that case of the benchmark in internal/peer isn't an independent test.

const (
	maxReturning      = 64                    // refutations that are kept at a time
	maxRetryCredit    = 2 << 10               // bytes that one of them can save up
	refutationPeriods = 30                    // protocol periods for which one is kept
	retryEvery        = 10 * time.Millisecond // The death keeps spreading meanwhile, so a gossip interval's pings go out early.
	extraAcks         = 2
	repeatAcksUpTo    = 2 * (1 + extraAcks) // acks per peer and second. More pings than that are probably a backlog.
	slowPeriods       = 300                 // protocol periods without retries after a late ack
	maxSilentRetries  = 8                   // At 60% packet loss, this many pings get an ack 95% of the time.
)

// refutation is a removed member's latest update that it is alive at its old address.
type refutation struct {
	claim
	name        []byte
	incarnation uint32
	credit      int // bytes that retries may still send
	retries     int
	silentFor   int  // retries since the last packet from the member
	isInMessage bool // the message that is being read carries it
}

// returning holds the refutations that wait for an ack.
type returning struct {
	waiting  []refutation
	next     time.Duration // when to retry; 0 if no refutation has credit
	ownUntil time.Duration // until when peers may keep this member's own refutation

	slowUntil map[swim.ID]time.Duration // peers that get no retries, because they acked late
}

func (r *returning) deadline() time.Duration {
	if r.next == 0 {
		return never
	}
	return r.next
}

// isRetrying reports whether a refutation waits for an ack from an address.
func (r *returning) isRetrying(addr netip.AddrPort) bool {
	return slices.ContainsFunc(r.waiting, func(kept refutation) bool { return kept.addr == addr })
}

// endRetries forgets a refutation whose ping was acked. Its member may still be rejected, for example by a layer.
// Each ack would then pay for another ping, and acked pings don't count toward maxPings.
func (r *returning) endRetries(alive []byte) {
	r.waiting = slices.DeleteFunc(r.waiting, func(kept refutation) bool { return bytes.Equal(kept.alive, alive) })
}

func (m *Member) refutationLifetime() time.Duration {
	return refutationPeriods * m.cfg.Protocol.ProtocolPeriod
}

// noteProof records that a peer has acked a ping that was sent at some earlier time.
func (m *Member) noteProof(id swim.ID, sent, now time.Duration) {
	m.dir.at(id).heard = now
	if now-sent > m.cfg.Protocol.PingTimeout {
		m.returning.slowUntil[id] = now + slowPeriods*m.cfg.Protocol.ProtocolPeriod
	}
}

// keepRefutation remembers an unproven update about a removed member, if that member has answered at the address before.
func (m *Member) keepRefutation(kind swim.Kind, a *wire.Alive, id swim.ID, now time.Duration) {
	p := m.dir.at(id)
	if p.heard == 0 || unmap(a.Addr) != p.addr() || now < m.returning.slowUntil[id] {
		return
	}
	m.dropStaleRefutations(now)
	i := slices.IndexFunc(m.returning.waiting, func(r refutation) bool { return string(r.name) == string(a.Node) })
	if i < 0 {
		if i = len(m.returning.waiting); i == maxReturning {
			return
		}
		m.returning.waiting = append(m.returning.waiting, refutation{name: copied(a.Node)})
	}
	r := &m.returning.waiting[i]
	r.isInMessage = true
	if a.Incarnation >= r.incarnation {
		r.claim, r.incarnation = claim{kind: kind, alive: a.Append(nil), addr: p.addr(), at: now}, a.Incarnation
	}
}

// dropStaleRefutations forgets those that have expired, or whose member has returned, moved, or been removed again.
func (m *Member) dropStaleRefutations(now time.Duration) {
	m.returning.waiting = slices.DeleteFunc(m.returning.waiting, func(r refutation) bool {
		id, known := m.dir.find(r.name)
		if !known || m.hasEnded() || now-r.at > m.refutationLifetime() {
			return true
		}
		p := m.dir.at(id)
		return m.node.Lookup(id).State.InGroup() || p.addr() != r.addr || p.since > r.at
	})
}

// fundRetries shares what is left of a message's allowance among the refutations that it concerns.
// from isn't valid for a membership list.
func (m *Member) fundRetries(from netip.AddrPort, size int, now time.Duration) {
	var concerned []*refutation
	for i := range m.returning.waiting {
		if r := &m.returning.waiting[i]; r.isInMessage || r.addr == from {
			concerned = append(concerned, r)
		}
	}
	for _, r := range concerned {
		share := min(m.allowance.bytes, m.allowance.work, size)/len(concerned) - m.env.Overhead() // The first ping was charged only for its body.
		r.credit, r.isInMessage = min(r.credit+max(share, 0), maxRetryCredit), false
		if r.addr == from {
			r.silentFor = 0
		}
		m.scheduleRetry(now)
	}
}

func (m *Member) scheduleRetry(now time.Duration) {
	m.returning.next = min(m.returning.deadline(), now+retryEvery)
}

// pingReturning repeats the ping for each refutation that can pay for it, within the limit of maxPings per address.
func (m *Member) pingReturning(now time.Duration) {
	if now < m.returning.deadline() {
		return
	}
	m.returning.next = 0
	m.dropStaleRefutations(now)
	for i := range m.returning.waiting {
		r := &m.returning.waiting[i]
		c := claim{seq: m.rng.Uint32(), kind: r.kind, alive: r.alive, addr: r.addr, at: now}
		form := pingForm{withName: r.retries%4 == 2, withAddress: r.retries%4 == 3} // Each costs up to twice as much.
		m.body = m.appendChallenge(m.body[:0], &c, r.name, form)
		cost := len(m.body) + m.env.Overhead()
		if cost > r.credit || r.silentFor >= maxSilentRetries {
			continue
		}
		m.scheduleRetry(now)
		if recent, _, _ := m.countChallenges(&c); recent < maxPings {
			r.credit -= cost
			r.retries++
			r.silentFor++
			m.sendChallenge(c)
		}
	}
}

// repeatAck sends extra acks if a known peer is verifying this member after a refutation. Unlike a probe, such a ping
// usually lacks its sender's name or address. Each extra ack counts toward maxAnswers, in place of a much longer one with gossip.
func (m *Member) repeatAck(ping *query, asker *peer, now time.Duration) {
	if len(ping.asker) > 0 && ping.source.IsValid() || now >= m.returning.ownUntil || m.node.Stopped() {
		return
	}
	m.body = (&wire.Ack{SeqNo: ping.seq}).Append(m.body[:0])
	for range extraAcks {
		if asker.answers < repeatAcksUpTo && asker.takesUpdates(now) {
			m.writer.Reset()
			m.writer.Add(m.body)
			m.sealTo(asker.addr(), swim.Ack, now)
		}
	}
}
