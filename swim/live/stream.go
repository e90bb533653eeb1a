package live

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/netip"
	"os"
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
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.isEnd {
		_ = conn.Close()
		return nil
	}
	m.work.Add(1)
	l := &link{Conn: conn, m: m, inbound: inbound, since: m.now()}
	l.active()
	m.links[l] = struct{}{}
	_ = conn.SetDeadline(time.Now().Add(m.cfg.StreamTimeout))
	if tcp, is := conn.(interface{ SetWriteBuffer(bytes int) error }); is {
		_ = tcp.SetWriteBuffer(sendBuffer)
	}
	return l
}

func (m *Member) untrack(l *link) {
	_ = l.Close()
	m.mu.Lock()
	delete(m.links, l)
	m.lent -= max(l.held, share) - share
	m.mu.Unlock()
	m.work.Done()
}

// serve answers the one message that a stream brings.
func (m *Member) serve(l *link) {
	in, err := m.env.ReadRequest(l)
	l.active()
	if err != nil {
		if errors.Is(err, io.EOF) {
			return // nothing was said
		}
		m.mu.Lock()
		m.unread(err)
		m.mu.Unlock()
		m.reply(l, (&wire.ErrorResponse{Text: []byte(err.Error())}).Append(nil))
		return
	}
	if body := m.answerStream(in, l); body != nil {
		m.reply(l, body)
	}
}

func (m *Member) reply(l *link, body []byte) {
	b, err := body, error(nil)
	if m.env.Wraps() {
		if err = l.Lend(len(body), true); err == nil {
			b, err = m.env.AppendAnswer(nil, body)
		}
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

// answerStream gives the answer to what a stream has brought; nil is none.
func (m *Member) answerStream(in *wire.Incoming, l *link) []byte {
	m.mu.Lock()
	defer m.mu.Unlock()
	for m.faults.blocked && !m.isEnd {
		m.unblocked.Wait()
	}
	now := m.now()
	m.stats.streams.in++
	switch in.Type {
	case wire.TypePing:
		if len(in.Ping.Node) > 0 && string(in.Ping.Node) != m.cfg.Name || m.node.Stopped() {
			m.refuse(guard.NotForUs)
			return nil
		}
		m.wasPingedOverStream(now)
		return (&wire.Ack{SeqNo: in.Ping.SeqNo}).Append(nil)
	case wire.TypePushPull:
		m.allow(l.got)
		if err := m.merge(&in.PushPull, false, now); err != nil {
			m.log.Warn("list refused", "from", l.RemoteAddr(), "error", err)
			if errors.Is(err, errOtherGroup) { // the answer would have them join this one
				return (&wire.ErrorResponse{Text: []byte(err.Error())}).Append(nil)
			}
		}
		m.settle(m.now())
		m.awaitJoining(&in.PushPull)
		now = m.now()
		defer m.settle(now)
		return m.listFor(&in.PushPull, now) // nil: it has left
	case wire.TypeUser:
		m.userMessage(in.User.Data, now)
		m.settle(now)
	default:
		m.stats.refused[guard.Unread]++
	}
	return nil
}

// awaitJoining waits for the ack of whoever joins alone, without the lock: it is then on the lists of all
// who join after it, and gossip need not tell them.
func (m *Member) awaitJoining(p *wire.PushPull) {
	if p.Nodes != 1 {
		return
	}
	m.mu.Unlock()
	defer m.mu.Lock()
	for row := range p.Rows() {
		for wait := time.Millisecond; wait < 100*time.Millisecond; wait *= 2 {
			if x, _ := m.Lookup(string(row.Name)); x.State.InGroup() {
				return
			}
			time.Sleep(wait)
		}
	}
}

// longList is how many bytes make a list that takes longer to make than to ask for.
const longList = 64 << 10

// listFor is the answer to another's list, also for those whose own is refused: they find out by
// it. It is made under the lock, for whoever asks;
// so a long one serves all for ten times as long as it took to make.
func (m *Member) listFor(theirs *wire.PushPull, now time.Duration) []byte {
	if now < m.shareUntil {
		return m.shared
	}
	m.joinEcho = theirs.Join
	m.node.Handle(now, stranger, &swim.Message{Kind: swim.PushPull, Stream: true}, &m.out)
	m.settle(now)
	list := m.takeList()
	if len(list) > longList {
		m.shared, m.shareUntil = list, now+10*(m.now()-now)
	}
	return list
}

// atATime is how many rows of a list are read until others may have the lock.
const atATime = 1000

// merge takes in another's list. Rows that no member here can be are passed over
// one by one; memberlist refuses the list for one of them, and so one odd member
// stops every exchange of a group. Where the list is vouched for, nobody on it need prove its address.
func (m *Member) merge(p *wire.PushPull, vouched bool, now time.Duration) error {
	if err := m.keepApart(p, now); err != nil {
		return err
	}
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
			m.refuse(guard.OtherVersions)
			if odd == nil {
				odd = otherVersions{fmt.Errorf("live: %s speaks versions %v; want such as the %v family's %v", row.Name, v.Bytes(), m.cfg.Family, m.versions)}
			}
			continue
		}
		good++
		switch row.State {
		case wire.StateAlive:
			m.vouched = vouched
			m.handleAlive(swim.PushPullReply, &wire.Alive{Incarnation: row.Incarnation, Node: row.Name, Addr: row.Addr, Meta: row.Meta, Vsn: row.Vsn}, now)
			m.vouched = false
		case wire.StateSuspect, wire.StateDead:
			m.accusation(swim.PushPullReply, row.Name, nil, row.Incarnation, swim.Suspect, now)
		case wire.StateLeft:
			m.accusation(swim.PushPullReply, row.Name, row.Name, row.Incarnation, swim.Left, now)
		default:
			m.refuse(guard.NotValid)
		}
	}
	if good == 0 && odd != nil {
		return odd
	}
	m.serf.Merge(p.UserState, vouched)
	m.stats.exchanges++
	return nil
}

// otherVersions is an error that errors.Is takes for wire.Incompatible.
type otherVersions struct{ error }

func (otherVersions) Unwrap() error { return wire.Incompatible }

// exchangeWith exchanges lists with a member, as the core wants it from time to
// time. A stream that finds no room among the outbound ones is left out.
func (m *Member) exchangeWith(id swim.ID, updates []swim.Update) {
	p := m.dir.at(id)
	if p == nil {
		return
	}
	var name []byte
	if !m.node.Lookup(id).State.InGroup() {
		if !m.trusts && p.heard == 0 {
			return // its address may be made up
		}
		if p.vsn.UnderstandsStreamPing() {
			name = p.name()
		}
	}
	to, list := p.addr(), m.listOf(updates, false)
	m.stream(func(ctx context.Context) {
		if name != nil && !m.isAt(ctx, to, name) {
			return
		}
		if err := m.exchange(ctx, to, list, false); err != nil {
			m.log.Debug("push/pull", "with", to, "error", err)
		}
	})
}

// stream has f use a stream, if there are not too many. The lock is held.
func (m *Member) stream(f func(context.Context)) {
	if m.isEnd {
		return
	}
	select {
	case m.outbound <- struct{}{}:
	default:
		m.stats.streams.dropped++
		return
	}
	m.work.Add(1)
	go func() {
		defer m.work.Done()
		defer func() { <-m.outbound }()
		ctx, cancel := context.WithTimeout(m.closed, m.cfg.StreamTimeout)
		defer cancel()
		m.waitWhileBlocked()
		f(ctx)
	}()
}

// ask opens a stream, says one thing and hears the answer.
func (m *Member) ask(ctx context.Context, to netip.AddrPort, message []byte) (*wire.Incoming, error) {
	b, err := m.env.AppendRequest(nil, message)
	if err != nil {
		return nil, err
	}
	if err := m.opens(ctx, to); err != nil {
		return nil, err
	}
	conn, err := m.transport.Dial(ctx, to)
	if err != nil {
		m.mu.Lock()
		m.stats.sendErrors++
		m.mu.Unlock()
		return nil, err
	}
	l := m.track(conn, false)
	if l == nil {
		return nil, net.ErrClosed
	}
	defer m.untrack(l)
	defer context.AfterFunc(ctx, func() { _ = conn.Close() })()
	if _, err := l.Write(b); err != nil {
		return nil, unanswered(ctx, err)
	}
	m.mu.Lock()
	m.stats.streams.out += uint64(len(b))
	m.mu.Unlock()
	in, err := m.env.ReadAnswer(l)
	switch {
	case err != nil:
		return nil, unanswered(ctx, err)
	case in.Type == wire.TypeError:
		return nil, refused(in.Error.Text)
	}
	return in, nil
}

// unanswered says what an error of a stream that was opened comes to.
func unanswered(ctx context.Context, err error) error {
	switch {
	case ctx.Err() != nil, errors.Is(err, os.ErrDeadlineExceeded):
		return errors.New("connected, but no answer came in time")
	case errors.Is(err, io.EOF):
		return errors.New("closed without an answer")
	}
	return err
}

// refused is what the other says who could not make anything of what was said.
type refused string

func (e refused) Error() string { return "refused: " + string(e) }

// exchange exchanges lists with whoever is at an address. Where the application has asked for it,
// their list is taken at its word.
func (m *Member) exchange(ctx context.Context, to netip.AddrPort, list []byte, vouched bool) error {
	in, err := m.ask(ctx, to, list)
	if err != nil {
		return err
	}
	if in.Type != wire.TypePushPull {
		return fmt.Errorf("answered with %v; want its list", in.Type)
	}
	own := m.ownRow(&in.PushPull)
	m.mu.Lock()
	defer m.mu.Unlock()
	now := m.now()
	m.allowance = 4 * maxAllowance // it was asked for
	if err = m.merge(&in.PushPull, vouched, now); err == nil {
		m.listedBy(to, own, now)
	}
	m.settle(m.now())
	return err
}

// pingOverStream pings a target that did not answer in time where datagrams may
// not get through.
func (m *Member) pingOverStream(id swim.ID, seq uint32) {
	p := m.dir.at(id)
	if p == nil || !p.vsn.UnderstandsStreamPing() {
		return
	}
	to := p.addr()
	ping := (&wire.Ping{SeqNo: seq + m.seqBase, Node: p.name(), Source: m.advertise, SourceNode: m.name}).Append(nil)
	m.stream(func(ctx context.Context) {
		in, err := m.ask(ctx, to, ping)
		if err != nil || in.Type != wire.TypeAck || in.Ack.SeqNo != seq+m.seqBase {
			return
		}
		m.mu.Lock()
		defer m.mu.Unlock()
		now := m.now()
		m.reaches(now)
		m.node.Handle(now, id, &swim.Message{Kind: swim.Ack, Seq: seq, Target: id, Stream: true}, &m.out)
		m.settle(now)
	})
}
