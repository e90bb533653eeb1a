package live

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/netip"
	"os"
	"slices"
	"syscall"
	"time"

	"github.com/swimlab/swimlab/swim"
	"github.com/swimlab/swimlab/swim/live/wire"
)

// This file handles outgoing TCP connections. A connection to a dead host hangs until it times out, so
// push/pulls, pings, and application messages have separate concurrency limits.

// exchangeWith starts a background push/pull that the protocol has requested, either a periodic sync or an
// attempt to reconnect to a dead member. It skips the push/pull if Limits.Outbound of them are already
// running.
func (m *Member) exchangeWith(id swim.ID, updates []swim.Update) {
	p := m.dir.at(id)
	if p == nil || m.isEnd {
		return
	}
	to, mustAck := p.addr(), false
	if !m.node.Lookup(id).State.InGroup() {
		if m.mayBeMadeUp(id) && !slices.Contains(m.company.seeds, to) {
			to = m.company.unlistedContact // Its own address is unverified, but it may be behind this seed address.
		}
		if !to.IsValid() || !m.seeks(id) {
			return
		}
		mustAck = p.vsn.UnderstandsStreamPing()
	}
	select {
	case m.outbound <- struct{}{}:
	default:
		m.stats.streams.dropped++
		return
	}
	name, own := p.name(), m.listOf(updates, false)
	m.stream(func(ctx context.Context) {
		defer func() { <-m.outbound }()
		if mustAck && !m.isAt(ctx, to, name) {
			return
		}
		if err := m.exchange(ctx, to, &own, routine, func() {}); err != nil && m.closed.Err() == nil {
			m.log.Warn("push/pull failed", "member", string(name), "addr", to.String(), "error", err)
		}
	})
}

// probeKind distinguishes the probes that can be in progress at the same time.
type probeKind uint8

const (
	regularProbe probeKind = iota
	lastProbe              // Witnesses' final probe of a suspect, before it is declared dead
	probeKinds
)

// kindOfProbe returns the kind of probe that a TCP ping belongs to. A last probe sends its UDP and TCP
// pings at the same instant, whereas a regular probe first waits for the UDP ack.
func (m *Member) kindOfProbe(seq uint32, now time.Duration) probeKind {
	if slices.ContainsFunc(m.flights[:], func(f flight) bool { return f.seq == seq && f.at == now }) {
		return lastProbe
	}
	return regularProbe
}

// pingOverStream sends a TCP fallback ping in the background, in case UDP is blocked. It cancels the
// previous TCP ping of the same kind, whose probe has ended.
func (m *Member) pingOverStream(id swim.ID, seq uint32, kind probeKind) {
	p := m.dir.at(id)
	if p == nil || !p.vsn.UnderstandsStreamPing() || m.isEnd {
		return
	}
	if m.endStreamPing[kind] != nil {
		m.endStreamPing[kind]()
	}
	to := p.addr()
	ping := (&wire.Ping{SeqNo: seq + m.seqBase, Node: p.name(), Source: m.advertise, SourceNode: m.name}).Append(nil)
	m.endStreamPing[kind] = m.stream(func(ctx context.Context) {
		in, err := m.ask(ctx, to, ping)
		if err != nil || in.Type != wire.TypeAck || in.Ack.SeqNo != seq+m.seqBase {
			return
		}
		m.mu.Lock()
		defer m.mu.Unlock()
		m.ackedOverStream(id, seq)
		m.settle(m.now())
	})
}

// stream runs f in a goroutine, with a context that ends after StreamTimeout or at Shutdown. The caller
// must hold the lock, and must have checked that Shutdown hasn't begun.
func (m *Member) stream(f func(context.Context)) context.CancelFunc {
	ctx, cancel := context.WithTimeout(m.closed, m.cfg.StreamTimeout)
	m.work.Go(func() {
		defer cancel()
		m.waitWhileBlocked()
		f(ctx)
	})
	return cancel
}

// connect opens a TCP connection and passes it to use. It closes the connection when use returns or ctx ends.
func (m *Member) connect(ctx context.Context, to netip.AddrPort, use func(*link) error) error {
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
	return use(l)
}

// say writes a connection's only request, with the configured label, compression, and encryption.
func (m *Member) say(ctx context.Context, l *link, message []byte) error {
	b, err := m.env.AppendRequest(nil, message)
	if err != nil {
		return err
	}
	if _, err := l.Write(b); err != nil {
		return m.explainStreamError(ctx, err)
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	m.stats.streams.out += uint64(len(b))
	return nil
}

// ask sends one request over a new TCP connection, and returns the reply.
func (m *Member) ask(ctx context.Context, to netip.AddrPort, message []byte) (in *wire.Incoming, err error) {
	err = m.connect(ctx, to, func(l *link) (err error) {
		in, err = m.askOn(ctx, l, message)
		return err
	})
	return in, err
}

// askOn sends a request on an open TCP connection, and reads the reply. An
// error response from the peer is returned as an error.
func (m *Member) askOn(ctx context.Context, l *link, message []byte) (*wire.Incoming, error) {
	if err := m.say(ctx, l, message); err != nil {
		return nil, err
	}
	in, err := m.env.ReadAnswer(l)
	switch {
	case errors.Is(err, wire.TooLarge):
		return nil, fmt.Errorf("%w (Limits.StreamBytes of %s)", err, m.cfg.Name)
	case err != nil:
		return nil, m.explainStreamError(ctx, err)
	case in.Type == wire.TypeError:
		return nil, refused(in.Error.Text)
	}
	return in, nil
}

var errClosedUnanswered = errors.New("closed without an answer")

// explainStreamError rewords a timeout or an early close on an established connection, so that users see
// its likely cause.
func (m *Member) explainStreamError(ctx context.Context, err error) error {
	switch {
	case ctx.Err() != nil, errors.Is(err, os.ErrDeadlineExceeded):
		// The connection's own deadline may expire just before the context's.
		return fmt.Errorf("connected, but no answer came in time: %w", cmp.Or(ctx.Err(), context.DeadlineExceeded))
	case errors.Is(err, io.EOF), errors.Is(err, io.ErrClosedPipe), errors.Is(err, syscall.ECONNRESET), errors.Is(err, syscall.EPIPE):
		own := "none"
		if m.cfg.Label != "" {
			own = fmt.Sprintf("%q", m.cfg.Label)
		}
		return fmt.Errorf("%w, as memberlist does if the labels differ (this member has %s): %w", errClosedUnanswered, own, err)
	}
	return err
}

// exchange runs a push/pull with an address, and merges the reply. In a join, the reply's members are
// accepted without address verification. Once the connection is open, exchange calls connected, and only
// then asks the application for its state.
func (m *Member) exchange(ctx context.Context, to netip.AddrPort, own *list, why purpose, connected func()) error {
	app := m.cfg.Application
	if why == listsOnly {
		app = nil
	}
	var theirs *wire.PushPull
	var tooLarge error
	var received int
	err := m.connect(ctx, to, func(l *link) (err error) {
		connected()
		message := own.message
		if app != nil {
			message = own.with(app.State(own.header.Join))
		}
		tooLarge = m.checkOwnSize(len(message))
		theirs, err = listIn(m.askOn(ctx, l, message))
		received = l.got
		return err
	})
	if err != nil {
		if tooLarge != nil {
			err = fmt.Errorf("%w; %w", tooLarge, err)
		}
		if isTooLarge(err) {
			m.reportTooLarge(to, err)
		}
		return err
	}
	row, forSerf := m.ownRow(theirs), why
	if why == joining && own.before.isRejoin(to, theirs, m.cfg.Name) {
		forSerf = lateJoin
	}
	m.mu.Lock()
	now := m.now()
	m.allowRequested(received)
	err = m.merge(theirs, why.origin(), now)
	m.fundRetries(netip.AddrPort{}, received, now)
	if err == nil {
		m.mergeSerf(theirs, forSerf, now)
		m.listedBy(to, row, now)
		m.noteState(to, theirs)
		if why.origin().trust == vouched {
			m.noteJoinAnswer(to, now)
		}
		if why == joining {
			m.noteContact(to, now)
			m.arrival.noteAnswer(to, theirs, now)
		}
	}
	m.settle(m.now())
	callsMerge := err == nil && app != nil && len(theirs.UserState) > 0 && !m.isEnd
	if callsMerge { // Shutdown must wait for it, but a Join runs in the caller's goroutine.
		m.work.Add(1)
		defer m.work.Done()
	}
	m.mu.Unlock()
	if callsMerge {
		app.Merge(theirs.UserState, own.header.Join)
	}
	return err
}

// listIn extracts the membership list from the results of ask or askOn. Any other type of reply is an error.
func listIn(in *wire.Incoming, err error) (*wire.PushPull, error) {
	if err != nil {
		return nil, err
	}
	if in.Type != wire.TypePushPull {
		return nil, fmt.Errorf("answered with %v; expected its membership list", in.Type)
	}
	return &in.PushPull, nil
}
