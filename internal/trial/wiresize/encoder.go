package wiresize

import (
	"fmt"
	"slices"

	"github.com/swimlab/swimlab/internal/shell"
	"github.com/swimlab/swimlab/swim"
	"github.com/swimlab/swimlab/swim/live/wire"
)

// Encoder finds how many bytes messages are whose contents are known, by having the live
// member's codec write them, and compress them if members do.
type Encoder struct {
	program program
	// buddy says whether pings of suspects lead with their suspicion.
	buddy    bool
	members  []identity
	versions []byte
	// coordinate is that of a member; nil if acks carry none.
	coordinate func(id uint32) wire.Coordinate
	serfState  []byte

	envelope *wire.Envelope
	packet   *wire.PacketWriter
	message  []byte // the one last encoded
	wrapped  []byte // the same as it goes over a stream
	ack      []byte // payload

	// gossip is the last that was sent, and its size: members gossip the same to several
	// others at once.
	gossip      []swim.Update
	gossipBytes int
}

// Encoder is for what a group of so many members says; nil if the section gives sizes and
// not contents. buddy says whether pings of suspects lead with their suspicion, coordinate
// what a member's acks carry where they carry one.
func (w Wire) Encoder(members int, buddy bool, coordinate func(id uint32) wire.Coordinate) *Encoder {
	p, named := programs[w.Contents]
	if !named {
		return nil
	}
	if !w.CarriesCoordinates() {
		coordinate = nil
	}
	e := newEncoder(p, w.Compress, members, coordinate)
	e.buddy = buddy
	return e
}

// newEncoder is of groups of so many members.
func newEncoder(p program, compress bool, members int, coordinate func(id uint32) wire.Coordinate) *Encoder {
	e := &Encoder{program: p, members: p.identities(members), versions: p.versions.Bytes(), coordinate: coordinate}
	var err error
	if e.envelope, err = wire.NewEnvelope(wire.Options{Compress: compress}); err == nil {
		e.packet, err = e.envelope.NewPacketWriter(wire.MaxPacket - wire.ChecksumBytes)
	}
	must(err)
	if p.serf {
		e.serfState = serfState(e.members)
	}
	return e
}

// must is for errors of the codec that no message of a member can cause.
func must(err error) {
	if err != nil {
		panic(fmt.Sprintf("wiresize: %v", err))
	}
}

// Bytes is the size of a message that a member sends.
func (e *Encoder) Bytes(from uint32, m *swim.Message) int {
	switch {
	case isList(m.Kind):
		return e.stream(e.appendList(e.message[:0], m))
	case m.Stream:
		return e.stream(e.appendProbe(e.message[:0], from, m))
	case m.Kind != swim.Gossip, shell.AttachmentOf(m) != nil:
		return e.datagram(from, m)
	}
	if !slices.Equal(m.Updates, e.gossip) {
		e.gossip, e.gossipBytes = append(e.gossip[:0], m.Updates...), e.datagram(from, m)
	}
	return e.gossipBytes
}

func (e *Encoder) stream(message []byte) int {
	var err error
	e.message = message
	e.wrapped, err = e.envelope.AppendRequest(e.wrapped[:0], message)
	must(err)
	return len(e.wrapped)
}

// datagram is the size of a message with its updates.
func (e *Encoder) datagram(from uint32, m *swim.Message) int {
	e.packet.Reset()
	attached := shell.AttachmentOf(m)
	if payload := attached.OnMessage(); m.Kind != swim.Gossip || payload != "" { // the payload of gossip travels on a nack
		e.message = wire.AppendLayerPayloads(e.appendProbe(e.message[:0], from, m), payload)
		e.packet.Add(e.message)
	}
	for i := range m.Updates {
		e.message = wire.AppendLayerPayloads(e.appendUpdate(e.message[:0], &m.Updates[i]), attached.OnUpdate(m.Updates[i]))
		e.packet.Add(e.message)
	}
	packet, err := e.packet.Seal(false)
	must(err)
	n := len(packet)
	if m.Kind == swim.Gossip || e.tellsSuspect(from, m) {
		n += wire.ChecksumBytes
	}
	return n
}

// tellsSuspect says whether a ping leads with the suspicion of its target: that goes
// to a member that memberlist has looked up, and so with a checksum.
func (e *Encoder) tellsSuspect(from uint32, m *swim.Message) bool {
	if !e.buddy || m.Kind != swim.Ping || len(m.Updates) == 0 {
		return false
	}
	u := m.Updates[0]
	return u.State == swim.Suspect && u.Member == m.Target && uint32(u.From) == from
}

// appendProbe appends a message of the failure detector.
func (e *Encoder) appendProbe(b []byte, from uint32, m *swim.Message) []byte {
	var source identity
	if e.program.source {
		source = e.members[from]
	}
	switch m.Kind {
	case swim.Ping:
		ping := wire.Ping{SeqNo: m.Seq, Node: e.members[m.Target].name, Source: source.addr, SourceNode: source.name}
		return ping.Append(b)
	case swim.PingReq:
		target := &e.members[m.Target]
		ping := wire.IndirectPing{SeqNo: m.Seq, Target: target.addr, Node: target.name, Nack: m.Nack, Source: source.addr, SourceNode: source.name}
		return ping.Append(b)
	case swim.Ack:
		ack := wire.Ack{SeqNo: m.Seq}
		// A helper's relayed ack and an ack over a stream have no payload.
		if e.coordinate != nil && uint32(m.Target) == from && !m.Stream {
			c := e.coordinate(from)
			e.ack = c.Append(e.ack[:0])
			ack.Payload = e.ack
		}
		return ack.Append(b)
	default:
		nack := wire.Nack{SeqNo: m.Seq}
		return nack.Append(b)
	}
}

// appendUpdate appends an update as a message of its own.
func (e *Encoder) appendUpdate(b []byte, u *swim.Update) []byte {
	of := &e.members[u.Member]
	switch u.State {
	case swim.Alive:
		alive := wire.Alive{Incarnation: u.Incarnation, Node: of.name, Addr: of.addr, Meta: of.meta, Vsn: e.versions}
		return alive.Append(b)
	case swim.Suspect:
		suspect := wire.Suspect{Incarnation: u.Incarnation, Node: of.name, From: e.author(u)}
		return suspect.Append(b)
	}
	dead := wire.Dead{Incarnation: u.Incarnation, Node: of.name, From: e.author(u)}
	return dead.Append(b)
}

// author is the name of who says so: of a leave, and where nobody is known, the member itself.
func (e *Encoder) author(u *swim.Update) []byte {
	if u.State == swim.Left || u.From == swim.Nobody {
		return e.members[u.Member].name
	}
	return e.members[u.From].name
}

// appendList appends a list of members, with Serf's state behind it.
func (e *Encoder) appendList(b []byte, m *swim.Message) []byte {
	head := wire.PushPullHeader{Nodes: len(m.Updates), UserStateLen: len(e.serfState), Join: m.Kind == swim.Join || m.Kind == swim.Welcome}
	b = head.Append(b)
	for i := range m.Updates {
		u := &m.Updates[i]
		of := &e.members[u.Member]
		row := wire.Row{Name: of.name, Addr: of.addr, Meta: of.meta, Incarnation: u.Incarnation, State: wire.ListedAs(u.State), Vsn: e.versions}
		b = row.Append(b)
	}
	return append(b, e.serfState...)
}

// serfState is what Serf adds to a push/pull in a group whose members joined
// one after another and in which nothing has happened since: the logical times of
// their joins, which Serf sends in any order and we in theirs, and a buffer of 512
// events, all empty.
func serfState(members []identity) []byte {
	const events = 512
	state := wire.SerfPushPull{LTime: uint64(len(members)), EventLTime: 1, QueryLTime: 1, EventBuffer: events}
	for i := range members {
		state.StatusLTimes = append(state.StatusLTimes, wire.NodeTime{Node: members[i].name, LTime: uint64(i + 1)})
	}
	return state.Append(nil)
}
