package live

import (
	"net/netip"
	"slices"
	"time"

	"github.com/swimlab/swimlab/swim"
	"github.com/swimlab/swimlab/swim/live/guard"
	"github.com/swimlab/swimlab/swim/live/wire"
)

// This file passes incoming UDP packets and updates through the layers before the member acts on them.

// part is one message of a datagram.
type part struct {
	kind wire.Type
	body []byte
}

func (p part) isProbe() bool {
	return p.kind == wire.TypePing || p.kind == wire.TypeIndirectPing || p.kind == wire.TypeAck || p.kind == wire.TypeNack
}

// heldDatagram is an incoming UDP packet that the layers haven't passed on yet.
type heldDatagram struct {
	from  netip.AddrPort
	size  int
	head  *part // its ping, ping-req, ack or nack; nil for gossip
	parts []part
	seen  swim.Packet // what the layers were given
}

// receiveThroughLayers gives an incoming UDP packet to the layers' Receive hooks. If they pass it on,
// readHeld processes it.
func (m *Member) receiveThroughLayers(reader *wire.PacketReader, b []byte) {
	d := &heldDatagram{from: m.inbound.from, size: len(b)}
	err := reader.Read(b, func(t wire.Type, body []byte) {
		switch p := (part{t, copied(body)}); {
		case !p.isProbe():
			d.parts = append(d.parts, p)
		case d.head == nil:
			d.head = &p
		default: // no member sends two, and the second must not get past the layers
			m.refuse(guard.TooMany)
		}
	})
	if err != nil {
		m.unread(err)
	}
	if d.head == nil && d.parts == nil {
		return
	}
	var payloads string
	if d.head != nil {
		payloads = wire.LayerPayloads(d.head.body)
	}
	if d.seen, err = m.packetOf(d, payloads); err != nil {
		m.unread(err)
		return
	}
	m.layers.Receive(d.seen, payloads, func(passed swim.Packet) {
		m.layers.passed = append(m.layers.passed, func() { m.readHeld(d, passed) })
	})
}

// packetOf converts a UDP packet to the swim.Packet that layers see, and infers its sender and target. It
// doesn't change the protocol's state.
func (m *Member) packetOf(d *heldDatagram, payloads string) (p swim.Packet, err error) {
	p = swim.Packet{Peer: swim.Nobody, Message: swim.Message{Kind: swim.Gossip, Target: self}}
	in := &m.inbound
	switch {
	case d.head == nil:
	case d.head.kind == wire.TypePing:
		err = in.ping.Decode(d.head.body)
		p.Kind, p.Seq, p.Peer = swim.Ping, in.ping.SeqNo, m.namedPeer(in.ping.SourceNode, d.from, in.ping.Source)
	case d.head.kind == wire.TypeIndirectPing:
		err = in.indirect.Decode(d.head.body)
		p.Kind, p.Seq, p.Nack = swim.PingReq, in.indirect.SeqNo, in.indirect.Nack
		p.Peer = m.namedPeer(in.indirect.SourceNode, d.from, in.indirect.Source)
		p.Target, _ = m.dir.find(in.indirect.Node)
	case d.head.kind == wire.TypeAck:
		err = in.ack.Decode(d.head.body)
		p.Kind, p.Seq = swim.Ack, in.ack.SeqNo-m.seqBase
		p.Target = m.layers.asked.targetOf(p.Seq)
	default:
		err = in.nack.Decode(d.head.body)
		if in.nack.SeqNo == 0 && payloads != "" { // it only carries the payloads of gossip
			d.head = nil
			break
		}
		p.Kind, p.Seq = swim.Nack, in.nack.SeqNo-m.seqBase
		p.Target = m.layers.asked.targetOf(p.Seq)
	}
	if p.Peer == swim.Nobody {
		p.Peer = m.peerAt(d.from)
		if p.Kind == swim.Ack && p.Target != swim.Nobody && m.namedPeer(m.dir.name(p.Target), d.from) == p.Target {
			p.Peer = p.Target // and not a member that had its address before
		}
	}
	// Behind source NAT, the address doesn't identify the sender. An ack must still be from the target if no
	// indirect probers were asked, or if it has a coordinate, which indirect probers don't forward.
	if p.Peer == swim.Nobody && p.Kind == swim.Ack && (len(in.ack.Payload) > 0 || !m.layers.asked.hasHelpers(p.Seq)) {
		p.Peer = p.Target
	}
	return p, err
}

// namedPeer returns the peer with the given name if its address is one of those given, and Nobody otherwise.
func (m *Member) namedPeer(name []byte, addresses ...netip.AddrPort) swim.ID {
	id, known := m.dir.find(name)
	if known && id != self && slices.ContainsFunc(addresses, func(a netip.AddrPort) bool { return unmap(a) == m.dir.at(id).addr() }) {
		return id
	}
	return swim.Nobody
}

// peerAt returns the peer at an address, or Nobody. If there are several, it prefers one that is alive, and
// then one that is suspected.
func (m *Member) peerAt(addr netip.AddrPort) swim.ID {
	found := swim.Nobody
	for i := range m.dir.peers {
		id, p := swim.ID(i), &m.dir.peers[i]
		if p.port != addr.Port() || p.text == nil || id == self || p.addr() != addr {
			continue
		}
		switch state := m.node.Lookup(id).State; {
		case state == swim.Alive:
			return id
		case found == swim.Nobody || m.node.Lookup(found).State != swim.Suspect:
			found = id
		}
	}
	return found
}

// readHeld processes and answers an incoming UDP packet once the layers have
// let it through. d is the packet as it arrived, and passed has the layers'
// edits to its ping, ping-req, ack or nack.
func (m *Member) readHeld(d *heldDatagram, passed swim.Packet) {
	in := &m.inbound
	from := in.from
	defer func() { in.from = from }()
	in.from, in.now, in.waiting = d.from, m.now(), 0
	m.allow(d.size)
	var q query
	if d.head != nil {
		m.message(d.head.kind, d.head.body)
		q = in.queries[0]
	}
	for _, p := range d.parts {
		m.message(p.kind, p.body)
	}
	m.changeQuery(&q, d.seen, passed)
	m.answer(&q)
	m.fundRetries(d.from, d.size, in.now)
}

// changeQuery applies the layers' edits, the differences between seen and passed, to a decoded ping,
// ping-req, ack, or nack. The edited message then goes through the same checks and rate limits as any
// other.
func (m *Member) changeQuery(q *query, seen, passed swim.Packet) {
	q.kind, q.seq, q.nack = probeTypes[passed.Kind], passed.Seq, passed.Nack
	if passed.Kind == swim.Ack || passed.Kind == swim.Nack {
		q.seq += m.seqBase
	}
	if passed.Kind != seen.Kind || passed.Target != seen.Target {
		q.node = m.dir.name(passed.Target)
		if p := m.dir.at(passed.Target); p != nil {
			q.target = p.addr()
		}
	}
	if p := m.dir.at(passed.Peer); p != nil && passed.Peer != seen.Peer {
		q.asker, q.source = p.name(), p.addr()
	}
}

// probeTypes maps packet kinds to wire types. Gossip maps to a type that Member.answer ignores.
var probeTypes = map[swim.Kind]wire.Type{
	swim.Ping: wire.TypePing, swim.PingReq: wire.TypeIndirectPing, swim.Ack: wire.TypeAck, swim.Nack: wire.TypeNack, swim.Gossip: wire.TypeCompound,
}

// proposeAlive gives an alive update to the layers' Apply hooks. The update's address and metadata are
// stored only if they pass it on.
func (m *Member) proposeAlive(via origin, a *wire.Alive, u swim.Update) {
	encoded := a.Append(nil)
	m.layers.Propose(u, via.payloads, func(passed swim.Update) {
		if passed.Member != u.Member || passed.State != swim.Alive {
			m.handle(via, passed, m.now())
			return
		}
		var a wire.Alive
		if a.Decode(encoded[1:]) == nil { // We encoded it above, so this can't fail.
			a.Incarnation, via.admitted = passed.Incarnation, true
			m.handleAlive(via, &a, m.now())
		}
	})
}

// reapUnadmitted makes room in a full table of peers by deleting one that a
// layer has kept out of the membership list. It returns that peer's ID, or
// Nobody if there is none.
func (m *Member) reapUnadmitted() swim.ID {
	for _, id := range m.dir.byName {
		if m.node.Lookup(id).State == swim.Unknown {
			m.node.Reap(id)
			return id
		}
	}
	return swim.Nobody
}

// askedRing remembers the targets of recent pings and ping-reqs by sequence number, because acks and nacks
// don't name their target on the wire.
type askedRing struct {
	asked [256]struct {
		seq       uint32
		target    swim.ID
		isPingReq bool
	}
	count uint64
}

// add remembers the target of an outgoing ping or ping-req, because its ack
// or nack won't name the target. A full ring overwrites its oldest entry.
func (r *askedRing) add(seq uint32, target swim.ID, isPingReq bool) {
	at := &r.asked[r.count%uint64(len(r.asked))]
	at.seq, at.target, at.isPingReq = seq, target, isPingReq
	r.count++
}

// targetOf returns the target of the request with this sequence number, or Nobody if it isn't in the ring.
func (r *askedRing) targetOf(seq uint32) swim.ID {
	for _, a := range r.asked[:min(r.count, uint64(len(r.asked)))] {
		if a.seq == seq {
			return a.target
		}
	}
	return swim.Nobody
}

// hasHelpers reports whether a ping-req with this sequence number was sent to an indirect prober.
func (r *askedRing) hasHelpers(seq uint32) bool {
	for _, a := range r.asked[:] {
		if a.seq == seq && a.isPingReq {
			return true
		}
	}
	return false
}

// forget removes a member from the ring before its ID is reused.
func (r *askedRing) forget(id swim.ID) {
	for i := range r.asked {
		if r.asked[i].target == id {
			r.asked[i].target = swim.Nobody
		}
	}
}

// settleThroughLayers carries out the protocol's pending output for a member with layers. It also processes
// the packets that the layers have passed on, until none remain.
func (m *Member) settleThroughLayers(now time.Duration) {
	for l := m.layers; ; now = m.now() {
		l.Flush()
		m.act(now)
		if len(l.passed) == 0 || m.isEnd {
			return
		}
		next := l.passed[0]
		l.passed = slices.Delete(l.passed, 0, 1)
		next()
	}
}
