package virtual

import (
	"fmt"
	"math/bits"
	"math/rand/v2"
	"net"
	"os"
	"slices"
	"sync"
	"time"

	"github.com/hashicorp/memberlist"

	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// port is the same at every member; they differ in their addresses.
const port = 7946

// network carries the datagrams and streams of a group in memory.
type network struct {
	members int
	onSent  func(from, bytes int)

	mu        sync.Mutex // guards what follows
	links     scenario.Links
	byAddress map[string]*endpoint
}

func newNetwork(section scenario.Network, rng *rand.Rand) *network {
	return &network{links: scenario.Links{Network: section, Rng: rng}, byAddress: map[string]*endpoint{}}
}

// latency draws the time that a part of a stream is on its way.
func (n *network) latency(from, to *endpoint) time.Duration {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.links.Travel(uint32(from.id), uint32(to.id))
}

// datagram draws when a datagram arrives, and a copy of it; never if it is lost.
func (n *network) datagram(from, to *endpoint, bytes int) []time.Duration {
	n.mu.Lock()
	defer n.mu.Unlock()
	takes, again, lost := n.links.Datagram(uint32(from.id), uint32(to.id), bytes)
	switch {
	case lost != "":
		return nil
	case again == scenario.Never:
		return []time.Duration{takes}
	}
	return []time.Duration{takes, again}
}

// connects says whether a stream works that one member opens to another.
func (n *network) connects(opener, other *endpoint) bool {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.links.Stream(uint32(opener.id), uint32(other.id)) == ""
}

// rule has some rules hold from now on and others no longer.
func (n *network) rule(begin, end []*scenario.Rule) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.links.Rule(begin, end)
}

// instant is the time that reading a datagram takes at least in virtual time, which
// passes only when everybody waits, so that each datagram is wholly handled before the
// next is read. Without it, of a backlog all pings are answered before the first suspicion
// is looked at, because the library hands those to another goroutine, which does not
// get its turn: no ack would then carry the refutation, as some do on real processors.
// With it no refutation overtakes a suspicion in a backlog, as many do there, where
// the handling goroutine takes them first: in real time memberlist has a third of the
// false positives under Lifeguard (agreement/loopback-slow-members).
const instant = time.Nanosecond

// endpoint is a member's interface to the network: the transport of its memberlist. Its
// messages pass a gate on their way out and in. Shut, the gate holds up whoever wants to
// pass: a goroutine of the library that wants to send waits at it, and does nothing else
// meanwhile.
type endpoint struct {
	net  *network
	id   int
	ip   net.IP
	peer Peer

	packets chan *memberlist.Packet
	streams chan net.Conn
	gone    chan struct{} // closed when the member has ended: then nothing passes

	mu      sync.Mutex           // guards what follows, and what has arrived of the streams
	changed sync.Cond            // one of these
	shut    int                  // how many faults shut the gate now
	waiting []*memberlist.Packet // arrived and not read: the socket's buffer
	held    int                  // their size as the kernel accounts for it
	accepts []*stream            // connections that are established and not accepted
	dropped int                  // datagrams that found no room
}

var _ memberlist.Transport = (*endpoint)(nil)

// attach makes the endpoint of the next member.
func (n *network) attach(p Peer) *endpoint {
	id := n.members
	n.members++
	return n.listen(id, net.IPv4(10, byte(id>>16), byte(id>>8), byte(id)).To4(), p)
}

// attachAgain makes the endpoint of a member that is started again, at its old address or at another.
func (n *network) attachAgain(old *endpoint, elsewhere bool) *endpoint {
	ip := slices.Clone(old.ip)
	if elsewhere {
		ip[0]++
	}
	return n.listen(old.id, ip, old.peer)
}

func (n *network) listen(id int, ip net.IP, p Peer) *endpoint {
	e := &endpoint{
		net: n, id: id, ip: ip, peer: p,
		packets: make(chan *memberlist.Packet), streams: make(chan net.Conn), gone: make(chan struct{}),
	}
	e.changed.L = &e.mu
	n.mu.Lock()
	n.byAddress[e.address()] = e
	n.mu.Unlock()
	go e.readPackets()
	go e.acceptStreams()
	return e
}

// at is whoever listens at an address; nil if nobody ever has.
func (n *network) at(address string) *endpoint {
	n.mu.Lock()
	defer n.mu.Unlock()
	return n.byAddress[address]
}

func (e *endpoint) address() string { return fmt.Sprintf("%s:%d", e.ip, port) }

// change changes the endpoint, and has those that wait look again.
func (e *endpoint) change(f func()) {
	e.mu.Lock()
	defer e.mu.Unlock()
	f()
	e.changed.Broadcast()
}

// close shuts the gate, open ends that, and remove ends all waiting for good.
func (e *endpoint) close() { e.change(func() { e.shut++ }) }
func (e *endpoint) open()  { e.change(func() { e.shut-- }) }
func (e *endpoint) remove() {
	e.change(func() {
		if !e.isGone() {
			close(e.gone)
		}
	})
}

func (e *endpoint) isGone() bool {
	select {
	case <-e.gone:
		return true
	default:
		return false
	}
}

// until waits for something with the endpoint locked; false if the member has ended.
func (e *endpoint) until(something func() bool) bool {
	for !e.isGone() && !something() {
		e.changed.Wait()
	}
	return !e.isGone()
}

func (e *endpoint) isOpen() bool { return e.shut == 0 }

// pass waits until the gate is open; false if the member has ended.
func (e *endpoint) pass() bool {
	e.mu.Lock()
	defer e.mu.Unlock()
	return e.until(e.isOpen)
}

func (e *endpoint) count(bytes int) {
	if !e.isGone() {
		e.net.onSent(e.id, bytes)
	}
}

// FinalAdvertiseAddr implements [memberlist.Transport].
func (e *endpoint) FinalAdvertiseAddr(string, int) (net.IP, int, error) { return e.ip, port, nil }

// WriteTo implements [memberlist.Transport].
func (e *endpoint) WriteTo(b []byte, addr string) (time.Time, error) {
	e.count(len(b))
	wanted := time.Now()
	if !e.pass() {
		return time.Time{}, net.ErrClosed
	}
	if e.peer.ResumeTime > 0 && time.Since(wanted) > 0 {
		time.Sleep(e.peer.ResumeTime)
	}
	now := time.Now()
	there := e.net.at(addr)
	if there == nil {
		return now, nil
	}
	for _, takes := range e.net.datagram(e, there, len(b)) {
		time.AfterFunc(takes, func() { there.change(func() { there.arrive(b, e) }) })
	}
	return now, nil
}

// arrive puts a datagram into the socket's buffer, if there is room.
func (e *endpoint) arrive(b []byte, from *endpoint) {
	switch room := e.peer.ReceiveBuffer; {
	case e.isGone():
	case room > 0 && e.held >= room: // the kernel refuses what comes after the limit is passed
		e.dropped++
	default:
		e.held += accounted(len(b))
		e.waiting = append(e.waiting, &memberlist.Packet{Buf: b, From: &net.UDPAddr{IP: from.ip, Port: port}, Timestamp: time.Now()})
	}
}

// accounted is what Linux counts against a socket's buffer for a datagram: its
// bookkeeping, and the block of memory that holds headers, payload and more
// bookkeeping.
func accounted(payload int) int {
	const skb, headers, shared = 256, 64, 320
	return skb + 1<<bits.Len(uint(payload+headers+shared-1))
}

// next waits for what arrives in a queue, takes the first and holds it at the gate; false
// if the member has ended.
func next[T any](e *endpoint, queue *[]T) (first T, ok bool) {
	e.mu.Lock()
	defer e.mu.Unlock()
	if !e.until(func() bool { return len(*queue) > 0 }) {
		return first, false
	}
	first = (*queue)[0]
	*queue = slices.Delete(*queue, 0, 1)
	if p, is := any(first).(*memberlist.Packet); is {
		e.held -= accounted(len(p.Buf))
	}
	return first, e.until(e.isOpen)
}

// readPackets is the loop that reads the socket: one datagram after the other.
func (e *endpoint) readPackets() {
	for {
		p, ok := next(e, &e.waiting)
		if !ok {
			return
		}
		if took := e.peer.leastReadTime(); took > 0 {
			time.Sleep(took)
		}
		select {
		case e.packets <- p:
		case <-e.gone:
			return
		}
	}
}

// acceptStreams is the loop that accepts connections.
func (e *endpoint) acceptStreams() {
	for {
		s, ok := next(e, &e.accepts)
		if !ok {
			return
		}
		select {
		case e.streams <- s:
		case <-e.gone:
			return
		}
	}
}

// PacketCh implements [memberlist.Transport].
func (e *endpoint) PacketCh() <-chan *memberlist.Packet { return e.packets }

// StreamCh implements [memberlist.Transport].
func (e *endpoint) StreamCh() <-chan net.Conn { return e.streams }

// DialTimeout implements [memberlist.Transport]. The kernel of a
// member that is held back still takes the connection; that of a crashed one, a
// machine that is gone, answers nothing.
func (e *endpoint) DialTimeout(addr string, timeout time.Duration) (net.Conn, error) {
	if !e.pass() {
		return nil, net.ErrClosed
	}
	there := e.net.at(addr)
	known := there != nil
	if !known {
		there = e // nobody is as far away as oneself
	}
	roundTrip := e.net.latency(e, there) + e.net.latency(there, e)
	e.net.mu.Lock()
	resent := e.net.links.HandshakeDelay(uint32(e.id), uint32(there.id), timeout)
	e.net.mu.Unlock()
	if timeout-roundTrip < resent || !known || there.isGone() || !e.net.connects(e, there) {
		time.Sleep(max(timeout, 0))
		return nil, &net.OpError{Op: "dial", Net: "tcp", Err: os.ErrDeadlineExceeded}
	}
	time.Sleep(roundTrip + resent)
	here, beyond := &stream{opener: e, local: e, remote: there}, &stream{opener: e, local: there, remote: e}
	here.other, beyond.other = beyond, here
	there.change(func() { there.accepts = append(there.accepts, beyond) })
	return here, nil
}

// Shutdown implements [memberlist.Transport].
func (e *endpoint) Shutdown() error {
	e.remove()
	return nil
}
