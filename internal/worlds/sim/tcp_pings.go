package sim

import (
	"slices"
	"time"

	"github.com/swimlab/swimlab/internal/shell"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/swim"
)

// This file simulates the connection states (dialing, established, refused, and so on) of TCP pings. It does so only
// for pings that a layer follows, which means that the layer has asked to see those states. They draw the same random
// numbers as other TCP pings, so following a ping doesn't change any message.

// connID identifies a connection by its two members and its ping's sequence number.
type connID struct{ from, to, seq uint32 }

// conn is the connection of a TCP ping whose state changes are reported to the sender's layers.
type conn struct {
	connID
	life  uint16 // the sender's restart count when it dialed
	state swim.ConnState
	// hasOwnTimeout says that a layer has changed how long it stays open.
	hasOwnTimeout bool
}

// follow starts tracking the connection of an outgoing TCP ping, and schedules its timeouts. It returns nil unless a
// layer has asked to see that connection's state.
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

// dial simulates a tracked connection's handshake, and schedules the resulting state change. It returns how long the
// ping takes to arrive, or the reason why it's lost.
func (c *Cluster) dial(k *conn) (delay time.Duration, lost string) {
	hosts := c.links.Hosts
	if lost = c.links.Stream(k.from, k.to); lost != "" {
		if hosts.Firewall == "reject" {
			c.at(c.now+c.links.distance(swim.ID(k.from), swim.ID(k.to))/2, func() { c.advance(k, swim.ConnRefused) })
		}
		return 0, lost
	}
	there, back, again := c.links.Travel(k.from, k.to), c.links.Travel(k.to, k.from), c.links.Travel(k.from, k.to)
	resent := c.links.DataDelay(k.from, k.to, 0, c.scenario.System.StreamTimeout)
	opening := c.links.HandshakeDelay(k.from, k.to, c.scenario.System.StreamTimeout)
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

// answerToHandshake returns the state that a new connection to a member would reach now: established, refused, or still
// dialing if the host doesn't respond.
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

// acceptsNoMore reports whether a member's accept queue is full. A connection stays in the queue even after the dialer
// closes it.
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

// closeConnsTo closes the tracked connections to a crashed member, as its kernel would. It does nothing if the whole
// machine crashed, or if a proxy holds the connections.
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

// advance moves a connection to a new state, and notifies the member that dialed it. It ignores invalid transitions,
// such as a dial timeout after the connection was established.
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

// tellOfConn reports a connection's state to the layers of the process that dialed it. If that process is paused or
// blocked, the report waits until it resumes and its overdue timers have fired.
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

// tellOfConns reports the connection state changes that a member missed while it was paused or blocked.
func (c *Cluster) tellOfConns(id uint32) {
	m := &c.members[id]
	conns := m.conns
	m.conns = nil
	for _, k := range conns {
		c.tellOfConn(k)
	}
}

// connOf returns the tracked connection on which reader receives a TCP ping or ack, or nil if it's untracked or has
// ended.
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

// handleOnConn delivers a TCP ping or ack whose connection is tracked, or drops it if that connection has ended. It
// returns false for any other message, which the caller must handle.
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
		c.advance(k, swim.ConnEstablished) // a stalled machine completes the handshake only when it resumes
		c.readFromConn(id, slot)
		c.advance(k, swim.ConnClosed)
	}
	return true
}

// readFromConn delivers a message regardless of system.stream_timeout, because its connection is known to be open.
func (c *Cluster) readFromConn(id, slot uint32) {
	c.onConn = true
	c.handle(id, slot)
	c.onConn = false
}
