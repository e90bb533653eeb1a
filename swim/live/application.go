package live

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"net"
	"net/netip"
	"slices"
	"sync"
	"syscall"

	"github.com/swimlab/swimlab/swim"
	"github.com/swimlab/swimlab/swim/live/guard"
	"github.com/swimlab/swimlab/swim/live/wire"
)

// Application lets your program exchange its own messages and state through the cluster, like
// memberlist's Delegate. Set it in [Config].Application. It requires the [Plain] family.
//
// Its methods must be safe for concurrent use. They may call any [Member] method except Shutdown,
// which waits for them to return. Unless the cluster uses encryption, their input can come from
// anyone who can reach the member.
type Application interface {
	// Receive is called with each message that arrives from another member's application, and may
	// retain the slice. The same broadcast can arrive several times. Broadcasts aren't forwarded
	// automatically, so to reach the whole cluster, call [Member.Broadcast] for each one that you
	// haven't seen before. Before you reply from inside Receive, read [Member.SendStream].
	Receive(message []byte)
	// State returns the application state to send in a push/pull exchange, or nil to send none.
	// Peers use it to catch up on broadcasts that they missed. The argument join is true if either
	// member is joining the cluster.
	State(join bool) []byte
	// Merge is called with the result of the peer's State method during a push/pull exchange,
	// unless that result is empty.
	Merge(state []byte, join bool)
}

// Broadcast queues an application message for gossip. It is sent as many times as a membership
// update, except that Protocol.RetransmitMinMembers doesn't apply, so by default it is sent half as
// often below ten members. Recipients don't forward it automatically (see [Application]). If key
// isn't empty, the message replaces any queued broadcast with the same key. A member that has no
// peers discards the message.
//
// Broadcast requires the [Plain] family. The message must be small enough for memberlist to forward
// in one UDP packet: 1,395 bytes by default, or less with encryption or a label. Broadcast returns
// an error if the message is too large, or if the queue is full of unsent broadcasts.
func (m *Member) Broadcast(key string, message []byte) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	if err := m.checkCanSend(); err != nil {
		return err
	}
	now := m.now()
	if err := m.queueOwn(key, message, now); err != nil {
		return fmt.Errorf("live: broadcast: %w", err)
	}
	m.arm(now)
	return nil
}

// Send sends a message to the named member's [Application] in one UDP packet, which may be lost. It
// requires the [Plain] family. It returns an error if the recipient isn't in the cluster or the
// message doesn't fit. For larger messages, use [Member.SendStream]. Send waits while the socket's
// buffer is full.
func (m *Member) Send(to string, message []byte) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	addr, err := m.recipient(to)
	if err != nil {
		return err
	}
	m.writer.Reset()
	if !m.writer.Add(wire.AppendUser(nil, message)) {
		return fmt.Errorf("live: to %s: %d bytes don't fit in a UDP packet; send at most %d, or use SendStream", to, len(message), m.largestMessage())
	}
	now := m.now()
	packet := m.seal(addr, swim.Gossip, now)
	m.arm(now) // Faults may have delayed it
	if packet == nil {
		return nil
	}
	if _, isSocket := m.transport.(*sockets); !isSocket {
		m.write(packet, addr)
		return nil
	}
	// The caller waits for the socket. Otherwise, a fast sender would fill the queue that the protocol's packets use.
	packet = copied(packet)
	m.mu.Unlock()
	defer m.mu.Lock()
	m.reportWrite(addr, m.transport.WritePacket(packet, addr))
	return nil
}

// SendStream sends a message to the named member's [Application] over TCP. It requires the [Plain]
// family, and the message must be smaller than the recipient's Limits.StreamBytes. The protocol has
// no acknowledgment, so a nil error means only that the message was written, and that no refusal came.
//
// A recipient can lack the memory for a message of more than 15 KiB (8 KiB with [Config].Compress). For
// such a message, SendStream waits until the recipient's Receive has returned, and returns an error if the
// recipient refuses the message, or if ctx is canceled first. If the recipient stays silent until the timeout or
// ctx's deadline, it returns nil.
//
// At most Limits.Outbound long messages to the same recipient are in flight at once, and as many short
// ones. Further calls of that kind wait, without delaying other messages. SendStream gives up when ctx is
// done or [Config].StreamTimeout expires.
//
// Receive can send a short reply directly. Send a long reply from its own goroutine, or two members'
// calls of Receive can wait for each other until the timeout.
func (m *Member) SendStream(ctx context.Context, to string, message []byte) error {
	m.mu.Lock()
	addr, err := m.recipient(to)
	m.mu.Unlock()
	if err != nil {
		return err
	}
	isLong := len(message) > m.longestShortMessage()
	err = m.inTurn(ctx, lane{addr, isLong}, func(ctx context.Context) error {
		return m.connect(ctx, addr, func(l *link) error {
			err := m.say(ctx, l, (&wire.UserMessage{Data: message}).Append(nil))
			if !isLong {
				return err
			}
			return cmp.Or(m.awaitRefusal(ctx, l), err) // A refusal also explains a write that failed.
		})
	})
	if err != nil {
		return fmt.Errorf("live: to %s at %v: %w", to, addr, err)
	}
	return nil
}

// longestShortMessage is the size up to which a message fits the memory that each TCP connection has for itself.
func (m *Member) longestShortMessage() int {
	if m.cfg.Compress {
		return share / 4 // Compression can make a message half as long again.
	}
	const envelope = 1 << 10  // covers the label and the headers
	return share/2 - envelope // Decryption takes a second copy.
}

// awaitRefusal waits until the recipient of a message closes the connection, or time runs out. It returns an error if
// the recipient didn't take the message, or if the wait was cut short.
func (m *Member) awaitRefusal(ctx context.Context, l *link) error {
	in, err := m.env.ReadAnswer(l)
	switch {
	case err == nil && in.Type == wire.TypeError:
		return refused(in.Error.Text)
	case err != nil && l.got > 0: // Only a refusal is ever sent back, but the recipient may have other keys.
		return fmt.Errorf("refused for a reason that can't be read: %w", err)
	case errors.Is(err, syscall.ECONNRESET):
		return fmt.Errorf("closed before the whole message was read: %w", err)
	case errors.Is(err, io.EOF):
	case m.closed.Err() != nil:
		return net.ErrClosed
	case errors.Is(ctx.Err(), context.Canceled):
		return ctx.Err()
	}
	return nil
}

func (m *Member) checkCanSend() error {
	switch {
	case m.serf != nil:
		return fmt.Errorf("live: %s: the %v family reserves application messages for Serf; use UserEvent or Ask, or set Family to Plain", m.cfg.Name, m.cfg.Family)
	case m.hasEnded():
		return net.ErrClosed
	}
	return nil
}

// recipient returns the address for an application message to the named
// member. It fails if that member isn't in the cluster, or if this member
// can't send such messages.
func (m *Member) recipient(name string) (netip.AddrPort, error) {
	if err := m.checkCanSend(); err != nil {
		return netip.AddrPort{}, err
	}
	id, known := m.dir.find([]byte(name))
	if !known || !m.node.Lookup(id).State.InGroup() {
		return netip.AddrPort{}, fmt.Errorf("live: the cluster has no member named %q", name)
	}
	return m.dir.at(id).addr(), nil
}

// lane keeps short messages from waiting behind long ones, whose Receive may be waiting to reply.
type lane struct {
	to     netip.AddrPort
	isLong bool
}

// turns limits the application's concurrent TCP connections in one lane.
type turns struct {
	places  chan struct{}
	callers int // callers that hold a slot or are waiting for one
}

// inTurn waits for a free connection slot in the lane, and then calls f. The wait and the call share
// one StreamTimeout.
func (m *Member) inTurn(ctx context.Context, to lane, f func(context.Context) error) error {
	ctx, cancel := context.WithTimeout(ctx, m.cfg.StreamTimeout)
	defer cancel()
	defer context.AfterFunc(m.closed, cancel)()
	places := m.countCaller(to, +1)
	defer m.countCaller(to, -1)
	select {
	case places <- struct{}{}:
	case <-ctx.Done():
		return ctx.Err()
	}
	defer func() { <-places }()
	m.waitWhileBlocked()
	return f(ctx)
}

// countCaller adds more (1 or -1) to the number of callers in a lane, and returns the lane's
// semaphore. The entry is deleted when its last caller is done.
func (m *Member) countCaller(to lane, more int) chan struct{} {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.sending == nil {
		m.sending = map[lane]turns{}
	}
	t := m.sending[to]
	if t.callers == 0 {
		t.places = make(chan struct{}, m.cfg.Limits.Outbound)
	}
	if t.callers += more; t.callers > 0 {
		m.sending[to] = t
	} else {
		delete(m.sending, to)
	}
	return t.places
}

// mailbox queues the application's incoming UDP messages, so that a slow Receive doesn't delay acks.
type mailbox struct {
	messages [][]byte
	bytes    int // size of the queued messages and those being delivered; 0 if deliver isn't running
}

const messageOverhead = 32

// receiveLater queues a copy of a message for Application.Receive, which is called in order and without the
// lock. It drops the message if the mailbox is full.
func (m *Member) receiveLater(data []byte) {
	size := len(data) + messageOverhead
	if m.mailbox.bytes+size > m.cfg.Limits.StreamBytes/4 {
		m.refuse(guard.TooMany)
		return
	}
	if m.mailbox.bytes == 0 {
		m.work.Go(m.deliver)
	}
	m.mailbox = mailbox{append(m.mailbox.messages, copied(data)), m.mailbox.bytes + size}
}

// deliver passes queued UDP messages to Application.Receive in order, until
// the mailbox is empty or the member shuts down. It releases the lock during
// the calls, so that a slow application doesn't delay acks.
func (m *Member) deliver() {
	m.mu.Lock()
	defer m.mu.Unlock()
	for m.mailbox.bytes > 0 && !m.isEnd {
		messages, size := m.mailbox.messages, m.mailbox.bytes
		m.mailbox.messages = nil
		m.mu.Unlock()
		for _, message := range messages {
			if m.closed.Err() == nil {
				m.cfg.Application.Receive(message)
			}
		}
		m.mu.Lock()
		m.mailbox.bytes -= size
	}
}

// answerWithState builds a push/pull reply that includes the application's state, and then passes the
// peer's state to Application.Merge. To bound memory, only one reply at a time may exist outside the shared
// TCP budget.
func (m *Member) answerWithState(own *list, theirs *wire.PushPull, l *link) []byte {
	m.stating <- struct{}{}
	counted := sync.OnceFunc(func() { <-m.stating })
	defer counted()
	answer := own.with(m.cfg.Application.State(theirs.Join))
	if l.lendAtOnce(len(answer)) { // then a slow Merge holds up nobody else
		counted()
	}
	if len(theirs.UserState) > 0 {
		m.cfg.Application.Merge(theirs.UserState, theirs.Join)
	}
	*theirs = wire.PushPull{}
	l.release()
	return m.reserveAnswer(own, answer, l)
}

// reserveAnswer counts a push/pull reply against the memory limit that TCP
// connections share. It returns the reply, or an error response if there is
// no room. A reply over this member's Limits.StreamBytes is reported, but
// still sent if memory allows, because the peer's limit may be higher.
func (m *Member) reserveAnswer(own *list, answer []byte, l *link) []byte {
	size := len(answer)
	if err := m.checkOwnSize(size); err != nil {
		m.reportTooLarge(l.remote(), err)
		if m.env.Wraps() || size > 2*m.cfg.Limits.StreamBytes { // wrapping takes a second copy
			return refusalOf(err)
		}
	}
	if size > len(own.message) {
		if err := l.Lend(size, true); err != nil {
			return refusalOf(err) // the asker tries again
		}
	}
	return answer
}

// noteState records whether a peer's push/pull reply contained application state. A member without an
// Application uses this to choose the peers whose state it relays.
func (m *Member) noteState(from netip.AddrPort, theirs *wire.PushPull) {
	if m.serf != nil || m.cfg.Application != nil || !m.sawState && len(theirs.UserState) == 0 {
		return
	}
	if id, known := m.dir.byAddr(from); known {
		m.sawState, m.dir.at(id).stateful = true, len(theirs.UserState) > 0
	}
}

var errNoState = errors.New("this member doesn't run the application and can't reach a member that does; join through a member that runs it")

// answerWithRelayedState builds the push/pull reply of a member that has no Application, although its peers
// do. It forwards the requester's state to such a peer, and replies with that peer's state. It doesn't
// cache the state, which would go stale.
func (m *Member) answerWithRelayedState(own *list, theirs *wire.PushPull, l *link) []byte {
	switch {
	case theirs.Nodes == 0: // a relayed request, which goes no further
		return refusalOf(errNoState)
	case !theirs.Join && len(theirs.UserState) == 0:
		return own.message
	case l.Lend(len(theirs.UserState), true) != nil: // memory for the forwarded copy
		return nil
	}
	request := list{header: wire.PushPullHeader{Join: theirs.Join}}
	request.message = request.header.Append(nil)
	instances := m.stateSources(theirs)
	for _, to := range instances {
		var answer *wire.PushPull
		err := m.inTurn(m.closed, lane{to: to}, func(ctx context.Context) (err error) {
			ctx, cancel := context.WithTimeout(ctx, m.cfg.StreamTimeout/(maxRelayTries+1)) // the asker waits for one time-out
			defer cancel()
			answer, err = listIn(m.ask(ctx, to, request.with(theirs.UserState)))
			return err
		})
		if err != nil {
			answer = &wire.PushPull{}
		}
		m.mu.Lock()
		m.noteState(to, answer)
		m.mu.Unlock()
		if err == nil {
			*theirs = wire.PushPull{}
			l.release()
			return m.reserveAnswer(own, own.with(answer.UserState), l)
		}
	}
	if m.cfg.Visitor && theirs.Join && len(instances) > 0 {
		return refusalOf(errNoState)
	}
	return own.message
}

const maxRelayTries = 3

// stateSources picks up to maxRelayTries peers to ask for application state on a requester's behalf. Peers
// that are known to have state come first.
func (m *Member) stateSources(asker *wire.PushPull) []netip.AddrPort {
	m.mu.Lock()
	defer m.mu.Unlock()
	joining := m.loneMember(asker)
	var known, others []netip.AddrPort
	for _, id := range m.some(m.node.GroupSize()) {
		switch p := m.dir.at(id); {
		case id == joining:
		case p.stateful:
			known = append(known, p.addr())
		default:
			others = append(others, p.addr())
		}
	}
	all := slices.Concat(known, others)
	return all[:min(len(all), maxRelayTries)]
}
