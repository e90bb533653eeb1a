package live

import (
	"errors"
	"net/netip"
	"slices"
	"time"

	"github.com/swimlab/swimlab/internal/shell"
	"github.com/swimlab/swimlab/swim"
	"github.com/swimlab/swimlab/swim/live/wire"
)

// compoundBytes is what a compound of two takes beside its parts: the sizer takes
// it and the head's length off once, and counts the length of every update.
const compoundBytes = 2 + 2

// send puts a message of the core's on its way.
func (m *Member) send(s *swim.Send, now time.Duration) {
	msg := &s.Message
	switch {
	case msg.Kind == swim.PushPullReply:
		m.list = m.listOf(append(slices.Clip(m.shown(msg.Updates, m.asking)), m.missed...), m.asking.Join)
	case msg.Kind == swim.PushPull && s.To == stranger:
		m.list = m.listOf(m.shown(msg.Updates, nil), true)
	case msg.Kind == swim.PushPull:
		m.exchangeWith(s.To, m.shown(msg.Updates, nil))
	case msg.Kind == swim.Ack && msg.Stream: // the core answers a TCP ping only if there are layers
		m.layers.ackTCPPing(s.To, msg.Seq)
	case msg.Kind == swim.Ping && msg.Stream && shell.AttachmentOf(msg) != nil:
		m.followedPing(s.To, msg.Seq, shell.AttachmentOf(msg).KeepOpen)
	case msg.Kind == swim.Ping && msg.Stream:
		m.pingOverStream(s.To, msg.Seq, m.kindOfProbe(msg.Seq, now))
	default:
		m.sendDatagram(s, now)
	}
}

func (m *Member) sendDatagram(s *swim.Send, now time.Duration) {
	to := m.dir.at(s.To)
	if to == nil {
		return // forgotten meanwhile
	}
	msg := &s.Message
	attached := shell.AttachmentOf(msg)
	if m.layers != nil && (msg.Kind == swim.Ping || msg.Kind == swim.PingReq) {
		m.layers.asked.add(msg.Seq, msg.Target, msg.Kind == swim.PingReq)
	}
	m.writer.Reset()
	switch msg.Kind {
	case swim.Ping:
		m.flights[m.flown%len(m.flights)] = flight{msg.Seq, s.To, now}
		m.flown++
		m.body = (&wire.Ping{SeqNo: msg.Seq + m.seqBase, Node: to.name(), Source: m.advertise, SourceNode: m.name}).Append(m.body[:0])
	case swim.PingReq:
		target := m.dir.at(msg.Target)
		if target == nil {
			return
		}
		m.body = (&wire.IndirectPing{
			SeqNo: msg.Seq + m.seqBase, Target: target.addr(), Node: target.name(), Nack: msg.Nack && to.vsn.UnderstandsNack(),
			Source: m.advertise, SourceNode: m.name,
		}).Append(m.body[:0])
	case swim.Ack:
		ack := wire.Ack{SeqNo: msg.Seq}
		if msg.Target == self {
			ack.Payload = m.coordinate(s.To)
		}
		m.body = ack.Append(m.body[:0])
	case swim.Nack:
		m.body = (&wire.Nack{SeqNo: msg.Seq}).Append(m.body[:0])
	case swim.Gossip:
		m.body = m.body[:0]
		if attached.OnMessage() != "" {
			m.body = (&wire.Nack{}).Append(m.body)
		}
	default:
		return
	}
	m.body = wire.AppendLayerPayloads(m.body, attached.OnMessage())
	m.writer.Add(m.body)
	for _, u := range msg.Updates {
		m.body = wire.AppendLayerPayloads(m.appendUpdate(m.body[:0], u), attached.OnUpdate(u))
		m.writer.Add(m.body)
	}
	m.gossip.fill(m.writer)
	m.sealTo(to.addr(), msg.Kind, now)
}

// sealTo sends what the writer holds.
func (m *Member) sealTo(to netip.AddrPort, kind swim.Kind, now time.Duration) {
	if packet := m.seal(to, kind, now); packet != nil {
		m.write(packet, to)
	}
}

// seal counts and returns the datagram that the writer holds. It returns nil if there is none, or if Faults took it.
func (m *Member) seal(to netip.AddrPort, kind swim.Kind, now time.Duration) []byte {
	packet, err := m.writer.Seal(false)
	if err != nil || packet == nil {
		return nil
	}
	m.stats.sent[kind].add(len(packet))
	if m.faults.active && m.faults.take(m, packet, to, now) {
		return nil
	}
	return packet
}

// write queues a datagram. The transport is never called with the lock held, because even a UDP socket blocks
// when packets that wait for ARP have filled its buffer.
func (m *Member) write(packet []byte, to netip.AddrPort) {
	if m.keepForDirectWrite(packet, to) {
		return
	}
	kept := copied(packet)
	write := func() { m.reportWrite(to, m.transport.WritePacket(kept, to)) }
	if !m.outgoing.send(to, write, func() { m.reportWrite(to, errBacklog) }) {
		m.notSent(to, errBacklog)
	}
}

// reportWrite counts and logs a write's error, if there is one. The lock is not held.
func (m *Member) reportWrite(to netip.AddrPort, err error) {
	if err != nil {
		m.mu.Lock()
		defer m.mu.Unlock()
		m.notSent(to, err)
	}
}

var errBacklog = errors.New("Transport.WritePacket does not keep up")

func (m *Member) notSent(to netip.AddrPort, err error) {
	m.stats.sendErrors++
	if now := m.now(); m.logs != nil && !m.isEnd && now >= m.logs.nextSendError {
		m.logs.nextSendError = now + refusalsEvery
		m.log.Warn("cannot send", "addr", to.String(), "error", err)
	}
}

// appendUpdate appends an update. What the core calls an update of a member
// is all that is known of it.
func (m *Member) appendUpdate(b []byte, u swim.Update) []byte {
	p := m.dir.at(u.Member)
	if p == nil || !m.spreads(u) {
		return b
	}
	switch u.State {
	case swim.Alive:
		a := alive(p, u.Incarnation, m.versionsOf(u.Member))
		return a.Append(b)
	case swim.Suspect:
		return (&wire.Suspect{Incarnation: u.Incarnation, Node: p.name(), From: m.dir.name(u.From)}).Append(b)
	case swim.Faulty:
		return (&wire.Dead{Incarnation: u.Incarnation, Node: p.name(), From: m.dir.name(u.From)}).Append(b)
	case swim.Left:
		return (&wire.Dead{Incarnation: u.Incarnation, Node: p.name(), From: p.name()}).Append(b)
	}
	return b
}

func alive(p *peer, incarnation uint32, versions []byte) wire.Alive {
	return wire.Alive{Incarnation: incarnation, Node: p.name(), Addr: p.announced(), Meta: p.meta(), Vsn: versions}
}

// versionsOf is a member's Vsn. Nearly all have this member's own.
func (m *Member) versionsOf(id swim.ID) []byte {
	if v := m.dir.peers[id].vsn; v != m.dir.peers[self].vsn {
		return v.Bytes()
	}
	return m.versions
}

// sizer measures updates for the core, [swim.Sizer].
type sizer struct {
	m *Member
	// kinds are the sizes of messages without the names of others.
	kinds [swim.PushPullReply + 1]int
	body  []byte
}

const partBytes = 2 // the length of a part in a compound

func newSizer(m *Member) *sizer {
	const most = 1<<32 - 1
	s := &sizer{m: m}
	wide := netip.AddrPortFrom(netip.IPv6LinkLocalAllNodes(), 1<<16-1)
	s.kinds[swim.Ping] = len((&wire.Ping{SeqNo: most, Source: m.advertise, SourceNode: m.name}).Append(nil))
	s.kinds[swim.PingReq] = len((&wire.IndirectPing{SeqNo: most, Target: wide, Nack: true, Source: m.advertise, SourceNode: m.name}).Append(nil))
	s.kinds[swim.Ack] = len((&wire.Ack{SeqNo: most, Payload: make([]byte, wire.CoordinateSize)}).Append(nil))
	s.kinds[swim.Nack] = len((&wire.Nack{SeqNo: most}).Append(nil))
	return s
}

// MessageBytes is the size of a message without updates, with the longest name that
// is known for its target.
func (s *sizer) MessageBytes(k swim.Kind) int {
	const header = 4 // what a name adds beside itself, at most
	n := s.kinds[k]
	if k == swim.Ping || k == swim.PingReq {
		n += header + s.m.dir.longest
	}
	return n
}

// UpdateBytes is what one update takes in a compound.
func (s *sizer) UpdateBytes(u swim.Update) int {
	s.body = s.m.appendUpdate(s.body[:0], u)
	return partBytes + len(s.body)
}

// list is this member's part in a push/pull.
type list struct {
	header  wire.PushPullHeader
	rows    []byte // they lie in message
	message []byte // with Serf's state, if there is Serf; nil: there is no list
	// before is, in a join, what the member knew before it asked any seed.
	before acquaintances
}

// with is the message with an application's state.
func (l *list) with(state []byte) []byte {
	if len(state) == 0 {
		return l.message
	}
	header := l.header
	header.UserStateLen = len(state)
	return slices.Concat(header.Append(nil), l.rows, state)
}

// takeList takes the list that the core has just had made, if it has.
func (m *Member) takeList() list {
	made := m.list
	m.list = list{}
	return made
}

// listOf is a list of members as a push/pull has it.
func (m *Member) listOf(updates []swim.Update, join bool) list {
	return m.listWith(updates, join, m.serf.State())
}

// listWith is listOf with the given state in place of Serf's.
func (m *Member) listWith(updates []swim.Update, join bool, user []byte) list {
	const room = 64 // for the header, which counts the rows
	b, n := make([]byte, room, room+128*len(updates)+len(user)), 0
	for _, u := range updates {
		p := m.dir.at(u.Member)
		if p == nil {
			continue
		}
		if len(b) > m.cfg.Limits.StreamBytes/2 { // others must be able to read it, who have the same limits
			break
		}
		n++
		b = (&wire.Row{Name: p.name(), Addr: p.announced(), Meta: p.meta(), Incarnation: u.Incarnation, State: wire.ListedAs(u.State), Vsn: m.versionsOf(u.Member)}).Append(b)
	}
	header := wire.PushPullHeader{Nodes: n, UserStateLen: len(user), Join: join}
	head, end := header.Append(nil), len(b)
	b = append(b, user...)
	copy(b[room-len(head):], head)
	return list{header: header, rows: b[room:end], message: b[room-len(head):]}
}
