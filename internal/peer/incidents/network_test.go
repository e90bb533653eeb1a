package incidents

import (
	"bytes"
	"io"
	"math/rand/v2"
	"net"
	"os"
	"sync"
	"syscall"
	"time"

	"github.com/hashicorp/memberlist"
)

// network connects hosts in memory. Its lock also guards the hosts' faults.
type network struct {
	latency time.Duration

	mu    sync.Mutex
	hosts map[string]*host
	loss  float64 // of datagrams, and of attempts to connect
}

// host is a machine, which outlives the processes on it.
type host struct {
	net     *network
	ip      net.IP
	process *socket // nil if none runs

	cutOff, noUDP bool
	off           bool // without a process it is silent; otherwise it refuses connections
	// Until stalled, nothing enters or leaves the process. If it blocks, a goroutine that sends waits that long, as in
	// the Lifeguard paper. If not, the goroutine goes on and its datagram waits.
	stalled time.Time
	blocks  bool
}

const port = 7946

func (n *network) change(f func()) {
	n.mu.Lock()
	defer n.mu.Unlock()
	f()
}

// state is a copy of a host that can be read without the lock.
func (h *host) state() (now host) {
	h.net.change(func() { now = *h })
	return now
}

func (h *host) wait() { time.Sleep(time.Until(h.state().stalled)) }

func (h *host) address() *net.TCPAddr { return &net.TCPAddr{IP: h.ip, Port: port} }

// route finds the host at an address, and draws whether a packet gets there.
func (h *host) route(address string) (to host, arrives bool) {
	h.net.change(func() {
		to = *h.net.hosts[address]
		arrives = h.cutOff == to.cutOff && rand.Float64() >= h.net.loss
	})
	return to, arrives
}

// socket is the [memberlist.Transport] of one process.
type socket struct {
	*host
	packets chan *memberlist.Packet
	streams chan net.Conn
	closed  chan struct{}
	once    sync.Once
}

func (h *host) listen() *socket {
	s := &socket{host: h, packets: make(chan *memberlist.Packet, 256), streams: make(chan net.Conn, 128), closed: make(chan struct{})}
	h.net.change(func() { h.process = s })
	return s
}

func (s *socket) isClosed() bool { return s.state().process != s }

func (s *socket) FinalAdvertiseAddr(string, int) (net.IP, int, error) { return s.ip, port, nil }
func (s *socket) PacketCh() <-chan *memberlist.Packet                 { return s.packets }
func (s *socket) StreamCh() <-chan net.Conn                           { return s.streams }

func (s *socket) Shutdown() error {
	s.once.Do(func() {
		s.net.change(func() { s.process = nil })
		close(s.closed)
	})
	return nil
}

// deliver puts something into a process's queue when it has arrived and the process runs, unless the queue is full.
func deliver[T any](to host, leaves time.Time, queue chan T, what T) {
	time.AfterFunc(max(time.Until(leaves), 0)+to.net.latency, func() {
		to.process.wait()
		select {
		case queue <- what:
		default:
		}
	})
}

func (s *socket) WriteTo(b []byte, address string) (time.Time, error) {
	from := s.state()
	if from.blocks {
		s.wait()
	}
	if to, arrives := s.route(address); arrives && to.process != nil && !from.noUDP && !to.noUDP && !s.isClosed() {
		packet := &memberlist.Packet{Buf: bytes.Clone(b), From: &net.UDPAddr{IP: s.ip, Port: port}, Timestamp: time.Now().Add(s.net.latency)}
		deliver(to, from.stalled, to.process.packets, packet)
	}
	return time.Now(), nil
}

func (s *socket) DialTimeout(address string, timeout time.Duration) (net.Conn, error) {
	s.wait()
	to, arrives := s.route(address)
	failure := &net.OpError{Op: "dial", Net: "tcp", Addr: to.address(), Err: os.ErrDeadlineExceeded}
	if !arrives || to.process == nil && to.off || s.isClosed() {
		time.Sleep(timeout)
		return nil, failure
	}
	if time.Sleep(2 * s.net.latency); to.process == nil {
		failure.Err = os.NewSyscallError("connect", syscall.ECONNREFUSED)
		return nil, failure
	}
	forth, back := make(chan []byte, 16), make(chan []byte, 16)
	deliver[net.Conn](to, time.Now(), to.process.streams, &stream{here: to.process, there: s, in: forth, out: back})
	return &stream{here: s, there: to.process, in: back, out: forth}, nil
}

// stream is one end of a connection. As over TCP, a write ends at once even if nobody reads.
type stream struct {
	here, there *socket
	in, out     chan []byte // nil ends the stream
	unread      []byte
	deadline    time.Time
}

func (s *stream) timeout(op string) error {
	return &net.OpError{Op: op, Net: "tcp", Source: s.LocalAddr(), Addr: s.RemoteAddr(), Err: os.ErrDeadlineExceeded}
}

func (s *stream) send(b []byte) {
	if s.here.state().cutOff == s.there.state().cutOff && !s.here.isClosed() {
		select {
		case s.out <- b:
		default:
		}
	}
}

func (s *stream) Write(b []byte) (int, error) {
	if s.here.wait(); time.Now().After(s.deadline) {
		return 0, s.timeout("write")
	}
	s.send(append([]byte{}, b...))
	return len(b), nil
}

func (s *stream) Read(b []byte) (int, error) {
	if len(s.unread) == 0 {
		select {
		case s.unread = <-s.in:
		case <-time.After(time.Until(s.deadline)):
			return 0, s.timeout("read")
		case <-s.here.closed:
			return 0, net.ErrClosed
		}
		if s.here.wait(); s.unread == nil {
			return 0, io.EOF
		}
	}
	n := copy(b, s.unread)
	s.unread = s.unread[n:]
	return n, nil
}

func (s *stream) Close() error                       { s.send(nil); return nil }
func (s *stream) LocalAddr() net.Addr                { return s.here.address() }
func (s *stream) RemoteAddr() net.Addr               { return s.there.address() }
func (s *stream) SetDeadline(t time.Time) error      { s.deadline = t; return nil }
func (s *stream) SetReadDeadline(t time.Time) error  { return s.SetDeadline(t) }
func (s *stream) SetWriteDeadline(t time.Time) error { return s.SetDeadline(t) }

// checkHealth connects to a host from an address that no member has, and resets the connection.
func (h *host) checkHealth() {
	to, checker := h.state(), &socket{host: &host{net: h.net, ip: net.IPv4(10, 9, 0, 1)}}
	deliver[net.Conn](to, time.Now(), to.process.streams, resetStream{&stream{here: to.process, there: checker}})
}

type resetStream struct{ *stream }

func (s resetStream) Read([]byte) (int, error) {
	reset := os.NewSyscallError("read", syscall.ECONNRESET)
	return 0, &net.OpError{Op: "read", Net: "tcp", Source: s.LocalAddr(), Addr: s.RemoteAddr(), Err: reset}
}
