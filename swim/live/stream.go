package live

import (
	"errors"
	"fmt"
	"io"
	"net"
	"net/netip"
	"sync"
	"time"

	"github.com/swimlab/swimlab/swim"
	"github.com/swimlab/swimlab/swim/live/guard"
	"github.com/swimlab/swimlab/swim/live/wire"
)

// accept serves streams, as many as there are places for. The others wait with the system, which
// bounds their number.
func (m *Member) accept() {
	defer m.work.Done()
	var trouble error
	for {
		for m.isFull() && m.pause(time.Millisecond) {
		}
		conn, err := m.transport.Accept()
		if m.closed.Err() == nil {
			trouble = m.troubled(trouble, err)
		}
		if err != nil {
			if m.closed.Err() != nil {
				return
			}
			if !m.pause(10 * time.Millisecond) {
				return
			}
			continue
		}
		l := m.track(conn, true)
		if l == nil {
			return
		}
		go func() {
			defer m.untrack(l)
			m.serve(l)
		}()
	}
}

// track has Shutdown end a stream and wait for its goroutine; nil if it has begun.
func (m *Member) track(conn net.Conn, inbound bool) *link {
	_ = conn.SetDeadline(time.Now().Add(m.cfg.StreamTimeout))
	if tcp, is := conn.(interface{ SetWriteBuffer(bytes int) error }); is {
		_ = tcp.SetWriteBuffer(sendBuffer)
	}
	m.mu.Lock()
	if m.isEnd {
		m.mu.Unlock()
		_ = conn.Close()
		return nil
	}
	defer m.mu.Unlock()
	m.work.Add(1)
	l := &link{Conn: conn, m: m, inbound: inbound, since: m.now()}
	l.active()
	m.links[l] = struct{}{}
	if inbound {
		m.serving++
	}
	return l
}

func (m *Member) untrack(l *link) {
	_ = l.Close()
	m.mu.Lock()
	delete(m.links, l)
	m.lent -= max(l.held, share) - share
	m.answers.drop(l)
	if l.inbound {
		m.serving--
	}
	m.mu.Unlock()
	m.work.Done()
}

// serve answers the one message that a stream brings.
func (m *Member) serve(l *link) {
	in, err := m.env.ReadRequest(l)
	l.active()
	if err != nil {
		if !errors.Is(err, io.EOF) && m.closed.Err() == nil { // or nothing was said, or the member ends
			m.refuseStream(l, err)
		}
		return
	}
	l.isRead.Store(true)
	var body []byte
	switch {
	case in.Type == wire.TypePushPull:
		body = m.answerList(&in.PushPull, l)
		in.PushPull = wire.PushPull{}
		l.keepOnly(body)
	case in.Type == wire.TypeUser && m.cfg.Application != nil:
		l.inUse.Store(true)
		m.enterStream()
		m.mu.Unlock()
		m.cfg.Application.Receive(in.User.Data)
	default:
		body = m.answerStream(in)
	}
	if in.Type == wire.TypePing { // a stall may have used the deadline up, and a patient prober still waits for the ack
		_ = l.SetWriteDeadline(time.Now().Add(m.cfg.StreamTimeout))
	}
	if body != nil {
		m.reply(l, m.env, body)
	}
}

func (m *Member) reply(l *link, env *wire.Envelope, body []byte) {
	b, err := body, error(nil)
	if env.Wraps() {
		if l.isRead.Load() { // Otherwise, this is a short refusal, which must go out even if there is no room.
			err = l.Lend(len(body), true)
		}
		if err == nil {
			b, err = env.AppendAnswer(nil, body)
		}
		l.dropList()
	}
	if err == nil {
		_, err = l.Write(b)
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	m.stats.streams.out += uint64(len(b))
	if err != nil {
		m.stats.sendErrors++
	}
}

// enterStream takes the lock for what a stream has brought, and returns the time.
func (m *Member) enterStream() time.Duration {
	m.mu.Lock()
	m.passBlock()
	m.stats.streams.in++
	return m.now()
}

// answerStream gives the answer to a stream that brought no list; nil is none.
func (m *Member) answerStream(in *wire.Incoming) []byte {
	now := m.enterStream()
	defer m.mu.Unlock()
	switch in.Type {
	case wire.TypePing:
		if len(in.Ping.Node) > 0 && string(in.Ping.Node) != m.cfg.Name || m.node.Stopped() {
			m.refuseAbout(guard.NotForUs, in.Ping.Node)
			return nil
		}
		m.wasPingedOverStream(now)
		if m.layers != nil && !m.layersAck(&in.Ping) {
			return nil
		}
		return (&wire.Ack{SeqNo: in.Ping.SeqNo}).Append(nil)
	case wire.TypeUser:
		m.userMessage(in.User.Data, now)
		m.settle(now)
	default:
		m.refuse(guard.Unread)
	}
	return nil
}

// answerList takes in another's list and gives the answer; nil is none, since this member has left. The answer has
// Serf's and the application's state from before the exchange, as memberlist's does. Its rows are from after it, so
// that members that join at the same time learn of each other.
func (m *Member) answerList(theirs *wire.PushPull, l *link) []byte {
	now := m.enterStream()
	m.allow(l.got)
	m.noteGuest(theirs) // before one that was lost returns
	err := m.merge(theirs, routine.origin(), now)
	m.fundRetries(netip.AddrPort{}, l.got, now)
	if errors.Is(err, errOtherGroup) { // the answer would have them join this one
		m.mu.Unlock()
		return refusalOf(err)
	}
	m.settle(m.now())
	m.awaitJoining(theirs, now)
	m.noteGuest(theirs) // a new one has a handle only now
	missed := m.confirmMissedLeaves(theirs, now)
	own, relays := m.listFor(theirs, missed, l, m.now()), m.sawState
	if err == nil {
		m.mergeSerf(theirs, routine, m.now())
		m.settle(m.now())
	}
	m.mu.Unlock()
	switch {
	case err != nil || own.message == nil:
	case m.cfg.Application != nil:
		return m.answerWithState(&own, theirs, l)
	case relays:
		return m.answerWithRelayedState(&own, theirs, l)
	}
	return own.message
}

// awaitJoining waits for the ack of whoever joins alone, without the lock: it is then on the lists of all
// who join after it, and gossip need not tell them.
func (m *Member) awaitJoining(p *wire.PushPull, arrived time.Duration) {
	if p.Nodes != 1 {
		return
	}
	since := arrived - m.cfg.Protocol.GossipInterval // a ping that recent is not sent again
	for row := range p.Rows() {
		m.waitWhile(125*time.Millisecond, func() bool { return m.awaitsAck(unmap(row.Addr), since) })
	}
}

// waitWhile polls a condition until it is false or limit has passed. It releases the lock between the polls.
func (m *Member) waitWhile(limit time.Duration, holds func() bool) {
	for wait := time.Millisecond; holds() && limit > 0; wait, limit = 2*wait, limit-wait {
		m.mu.Unlock()
		time.Sleep(min(wait, limit))
		m.mu.Lock()
	}
}

// atATime is how many rows of a list are read until others may have the lock.
const atATime = 1000

// merge takes in another's list. Rows that no member here can be are passed over
// one by one; memberlist refuses the list for one of them, and so one odd member
// stops every exchange of a group.
func (m *Member) merge(p *wire.PushPull, via origin, now time.Duration) error {
	if err := m.keepApart(p, now); err != nil {
		return err
	}
	// Most lists have no new peer, so the second pass over the rows waits until a ping needs its result.
	m.allowance.coversNames = sync.OnceValue(func() bool { return m.affordsNamedPings(p) })
	defer func() { m.allowance.coversNames = nil }()
	via.firstHand = p.Join && p.Nodes == 1
	var odd error
	good, rows := 0, 0
	for row := range p.Rows() {
		if rows++; rows%atATime == 0 {
			left := m.allowance
			m.settle(now)
			m.mu.Unlock()
			m.mu.Lock()
			now, m.allowance = m.now(), left
		}
		if v := wire.ParseVersions(row.Vsn); !v.Valid() || !m.understands(v) {
			m.refuseAbout(guard.OtherVersions, row.Name)
			if odd == nil {
				odd = otherVersions{fmt.Errorf("live: %s uses incompatible protocol versions %v; the %v family uses %v", row.Name, v.Bytes(), m.cfg.Family, m.versions)}
			}
			continue
		}
		good++
		a := wire.Alive{Incarnation: row.Incarnation, Node: row.Name, Addr: row.Addr, Meta: row.Meta, Vsn: row.Vsn}
		switch row.State {
		case wire.StateAlive:
			m.handleAlive(via, &a, now)
		case wire.StateSuspect:
			m.pingSuspectThatLeft(&a, now)
			fallthrough
		case wire.StateDead:
			m.accusation(via, row.Name, nil, row.Incarnation, swim.Suspect, now)
		case wire.StateLeft:
			m.accusation(via, row.Name, row.Name, row.Incarnation, swim.Left, now)
		default:
			m.refuse(guard.NotValid)
		}
	}
	if good == 0 && odd != nil {
		return odd
	}
	m.stats.exchanges++
	return nil
}

// mergeSerf takes in Serf's part of a push/pull whose list was merged.
func (m *Member) mergeSerf(p *wire.PushPull, why purpose, now time.Duration) {
	if why != listsOnly {
		m.arrival.noteSync(now)
		m.serf.Merge(p.UserState, why == joining)
		m.serf.Repair(p.UserState, now)
	}
}

// otherVersions is an error that errors.Is takes for wire.Incompatible.
type otherVersions struct{ error }

func (otherVersions) Unwrap() error { return wire.Incompatible }
