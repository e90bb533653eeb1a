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
		m.reply(l, refusal(err))
		return
	}
	var body []byte
	switch {
	case in.Type == wire.TypePushPull:
		body = m.answerList(&in.PushPull, l)
	case in.Type == wire.TypeUser && m.cfg.Application != nil:
		m.enterStream()
		m.mu.Unlock()
		m.cfg.Application.Receive(in.User.Data)
	default:
		body = m.answerStream(in)
	}
	if body != nil {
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

// enterStream takes the lock for what a stream has brought, and returns the time.
func (m *Member) enterStream() time.Duration {
	m.mu.Lock()
	for m.faults.blocked && !m.isEnd {
		m.unblocked.Wait()
	}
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
			m.refuse(guard.NotForUs)
			return nil
		}
		m.wasPingedOverStream(now)
		return (&wire.Ack{SeqNo: in.Ping.SeqNo}).Append(nil)
	case wire.TypeUser:
		m.userMessage(in.User.Data, now)
		m.settle(now)
	default:
		m.stats.refused[guard.Unread]++
	}
	return nil
}

// answerList takes in another's list and gives the answer; nil is none, since this member has left.
func (m *Member) answerList(theirs *wire.PushPull, l *link) []byte {
	now := m.enterStream()
	m.allow(l.got)
	err := m.merge(theirs, false, now)
	if err != nil {
		m.log.Warn("list refused", "from", l.RemoteAddr(), "error", err)
	}
	if errors.Is(err, errOtherGroup) { // the answer would have them join this one
		m.mu.Unlock()
		return refusal(err)
	}
	m.settle(m.now())
	m.awaitJoining(theirs)
	own, relays := m.listFor(theirs, m.now()), m.sawState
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

func refusal(err error) []byte { return (&wire.ErrorResponse{Text: []byte(err.Error())}).Append(nil) }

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
func (m *Member) listFor(theirs *wire.PushPull, now time.Duration) list {
	if now < m.shareUntil {
		return m.shared
	}
	m.asking = theirs
	m.node.Handle(now, stranger, &swim.Message{Kind: swim.PushPull, Stream: true}, &m.out)
	m.settle(now)
	m.asking = nil
	own := m.takeList()
	if len(own.message) > longList && (!m.cfg.Visitor || own.header.Nodes > 1) { // a visitor's short list serves no joining member
		m.shared, m.shareUntil = own, now+10*(m.now()-now)
	}
	return own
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
	m.serf.Repair(p.UserState, now)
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
		if m.serf.HasLeft(id) || m.cfg.Visitor && m.node.GroupSize() > 1 { // a visitor seeks only its own way back
			return
		}
		if p.vsn.UnderstandsStreamPing() {
			name = p.name()
		}
	}
	to, own := p.addr(), m.listOf(updates, false)
	m.stream(func(ctx context.Context) {
		if name != nil && !m.isAt(ctx, to, name) {
			return
		}
		if err := m.exchange(ctx, to, &own, false); err != nil {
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
func (m *Member) ask(ctx context.Context, to netip.AddrPort, message []byte) (in *wire.Incoming, err error) {
	err = m.request(ctx, to, message, func(l *link) (err error) {
		in, err = m.env.ReadAnswer(l)
		return err
	})
	switch {
	case errors.Is(err, wire.TooLarge):
		return nil, fmt.Errorf("%w (Limits.StreamBytes)", err)
	case err != nil:
		return nil, err
	case in.Type == wire.TypeError:
		return nil, refused(in.Error.Text)
	}
	return in, nil
}

// request opens a stream, says one thing, and closes the stream after then has returned.
func (m *Member) request(ctx context.Context, to netip.AddrPort, message []byte, then func(*link) error) error {
	b, err := m.env.AppendRequest(nil, message)
	if err != nil {
		return err
	}
	if err := m.opens(ctx, to); err != nil {
		return err
	}
	conn, err := m.transport.Dial(ctx, to)
	if err != nil {
		m.mu.Lock()
		m.stats.sendErrors++
		m.mu.Unlock()
		return err
	}
	l := m.track(conn, false)
	if l == nil {
		return net.ErrClosed
	}
	defer m.untrack(l)
	defer context.AfterFunc(ctx, func() { _ = conn.Close() })()
	if _, err := l.Write(b); err != nil {
		return unanswered(ctx, err)
	}
	m.mu.Lock()
	m.stats.streams.out += uint64(len(b))
	m.mu.Unlock()
	if err := then(l); err != nil {
		return unanswered(ctx, err)
	}
	return nil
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
func (m *Member) exchange(ctx context.Context, to netip.AddrPort, own *list, vouched bool) error {
	app, message := m.cfg.Application, own.message
	if app != nil {
		message = own.with(app.State(own.header.Join))
	}
	theirs, err := m.askForList(ctx, to, message)
	if err != nil {
		return err
	}
	row := m.ownRow(theirs)
	m.mu.Lock()
	now := m.now()
	m.allowance = 4 * maxAllowance // it was asked for
	if err = m.merge(theirs, vouched, now); err == nil {
		m.listedBy(to, row, now)
		m.noteState(to, theirs)
	}
	m.settle(m.now())
	m.mu.Unlock()
	if err == nil && app != nil && len(theirs.UserState) > 0 {
		app.Merge(theirs.UserState, own.header.Join)
	}
	return err
}

func (m *Member) askForList(ctx context.Context, to netip.AddrPort, message []byte) (*wire.PushPull, error) {
	in, err := m.ask(ctx, to, message)
	if err != nil {
		return nil, err
	}
	if in.Type != wire.TypePushPull {
		return nil, fmt.Errorf("answered with %v; want its list", in.Type)
	}
	return &in.PushPull, nil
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
