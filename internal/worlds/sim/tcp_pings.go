package sim

import (
	"slices"
	"time"

	"github.com/swimlab/swimlab/internal/shell"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/swim"
)

// This file has the connections of the TCP pings that layers follow. They take the same random numbers as other
// TCP pings, so following them changes no message.

// connID names a connection by its ends and the number of its ping.
type connID struct{ from, to, seq uint32 }

// conn is a connection that a layer follows.
type conn struct {
	connID
	life  uint16 // of the process that opened it
	state swim.ConnState
	// hasOwnTimeout says that a layer has changed how long it stays open.
	hasOwnTimeout bool
}

// follow returns the connection of a message that is being sent; nil unless that is a TCP ping which a layer follows.
func (c *Cluster) follow(s *slot, to uint32) *conn {
	attached := shell.AttachmentOf(&s.message)
	if attached == nil || attached.KeepOpen == 0 {
		return nil
	}
	k := &conn{connID{s.from, to, s.message.Seq}, c.members[s.from].lives, swim.ConnDialing, attached.KeepOpen != c.scenario.System.StreamTimeout}
	c.conns = append(c.conns, k)
	dialing := min(c.scenario.System.StreamTimeout, attached.KeepOpen)
	closes := s.written + attached.KeepOpen
	c.at(s.written+dialing, func() {
		c.advance(k, swim.ConnFailed)
		if k.state == swim.ConnEstablished {
			c.at(closes, func() { c.advance(k, swim.ConnClosed) })
		}
	})
	return k
}

// dial draws how long a followed ping takes to arrive, and has the other host answer the handshake.
func (c *Cluster) dial(k *conn) (delay time.Duration, lost string) {
	hosts := c.links.Hosts
	if lost = c.links.Stream(k.from, k.to); lost != "" {
		if hosts.Firewall == "reject" {
			c.at(c.now+c.links.distance(swim.ID(k.from), swim.ID(k.to))/2, func() { c.advance(k, swim.ConnRefused) })
		}
		return 0, lost
	}
	there, back, again := c.links.Travel(k.from, k.to), c.links.Travel(k.to, k.from), c.links.Travel(k.from, k.to)
	var resent time.Duration
	if c.links.LossHarmsStreams {
		resent = c.resend(segmentTimeout, func() bool { return c.links.LosesSegment(k.from, k.to) })
	}
	opening := c.handshakeDelay(k.from, k.to)
	if opening == never {
		return 0, lostOnStream
	}
	if c.acceptsNoMore(k.to) {
		return 0, atFullQueue
	}
	c.at(c.now+opening+there, func() {
		if answer := c.answerToHandshake(k.to); answer != swim.ConnDialing {
			c.at(c.now+back, func() { c.advance(k, answer) })
		}
	})
	if resent == never {
		return 0, lostOnStream
	}
	return opening + there + back + again + resent, ""
}

// answerToHandshake is what a member's host makes of a connection now; ConnDialing if it is silent.
func (c *Cluster) answerToHandshake(id uint32) swim.ConnState {
	m, hosts := &c.members[id], c.links.Hosts
	switch {
	case hosts.Proxy:
		return swim.ConnEstablished
	case !m.up && hosts.Crash == "process", m.up && m.node.Stopped():
		return swim.ConnRefused
	case !m.up, m.paused > 0 && hosts.Stall == "machine":
		return swim.ConnDialing
	}
	return swim.ConnEstablished
}

const atFullQueue = "lost at a full accept queue"

// acceptsNoMore says whether a member's accept queue is full. Connections that their openers have closed stay in it.
func (c *Cluster) acceptsNoMore(id uint32) bool {
	m, hosts := &c.members[id], &c.links.Hosts
	if hosts.AcceptQueue == 0 || hosts.Proxy || m.waiting == nil {
		return false
	}
	waiting := 0
	for _, slot := range m.inbox {
		if c.slots[slot].message.Stream {
			waiting++
		}
	}
	return waiting >= hosts.AcceptQueue
}

// closeConnsTo has the kernel of a process that has crashed close its connections.
func (c *Cluster) closeConnsTo(id uint32) {
	if c.links.Hosts.Crash != "process" || c.links.Hosts.Proxy {
		return
	}
	for _, k := range c.conns {
		if k.to == id && c.links.Stream(k.from, id) == "" {
			c.at(c.now+c.links.distance(swim.ID(k.from), swim.ID(id))/2, func() { c.advance(k, swim.ConnClosed) })
		}
	}
}

// advance takes a connection to a state if that can follow its present one, and tells its opener.
func (c *Cluster) advance(k *conn, to swim.ConnState) {
	from := swim.ConnDialing
	if to == swim.ConnClosed {
		from = swim.ConnEstablished
	}
	if k.state != from {
		return
	}
	k.state = to
	if to != swim.ConnEstablished {
		c.conns = slices.DeleteFunc(c.conns, func(other *conn) bool { return other == k })
	}
	c.tellOfConn(*k)
}

// tellOfConn tells a member of its connection. One that is held back hears of it later, after its timers have fired.
func (c *Cluster) tellOfConn(k conn) {
	switch m := &c.members[k.from]; {
	case !m.up || m.lives != k.life:
	case m.heldBack():
		m.conns = append(m.conns, k)
	default:
		m.swim().layers.SetConnState(swim.ID(k.to), k.seq, k.state)
		c.flush(k.from, noProbe)
	}
}

// tellOfConns tells a member what became of its connections while it was held back.
func (c *Cluster) tellOfConns(id uint32) {
	m := &c.members[id]
	conns := m.conns
	m.conns = nil
	for _, k := range conns {
		c.tellOfConn(k)
	}
}

// connOf is the open connection that a member reads a ping or an ack from; nil unless a layer follows it.
func (c *Cluster) connOf(s *slot, reader uint32) *conn {
	id := connID{s.from, reader, s.message.Seq}
	switch {
	case !s.message.Stream || s.message.Kind != swim.Ping && s.message.Kind != swim.Ack:
		return nil
	case s.message.Kind == swim.Ack:
		id.from, id.to = reader, s.from
	}
	if at := slices.IndexFunc(c.conns, func(k *conn) bool { return k.connID == id }); at >= 0 {
		return c.conns[at]
	}
	return nil
}

// handleOnConn has a member read a ping or an ack if a layer follows its connection, and says whether one does.
// Such a message is in time for as long as the connection is open.
func (c *Cluster) handleOnConn(id, slot uint32) bool {
	s := &c.slots[slot]
	k := c.connOf(s, id)
	isFollowed := s.message.Stream && shell.AttachmentOf(&s.message) != nil
	if asked := (connID{id, s.from, s.message.Seq}); s.message.Stream && s.message.Kind == swim.Ack {
		isFollowed = c.answered[asked]
		delete(c.answered, asked)
	}
	switch {
	case k == nil && isFollowed:
		c.pass(scenario.Lost, id, s, "not read before the TCP connection timed out")
		c.release(slot)
	case k == nil:
		return false
	case k.from != id:
		if k.hasOwnTimeout {
			c.answered[k.connID] = true
		}
		c.readFromConn(id, slot)
	default:
		c.advance(k, swim.ConnEstablished) // a machine that was stalled accepts it as it goes on
		c.readFromConn(id, slot)
		c.advance(k, swim.ConnClosed)
	}
	return true
}

func (c *Cluster) readFromConn(id, slot uint32) {
	c.onConn = true
	c.handle(id, slot)
	c.onConn = false
}
