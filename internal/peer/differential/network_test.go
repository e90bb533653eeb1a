package differential

import (
	"bytes"
	"context"
	"net"
	"net/netip"
	"sync"
	"sync/atomic"
	"time"

	"github.com/hashicorp/memberlist"

	"github.com/swimlab/swimlab/swim/live"
)

// network is swim/live's network in memory, with cuts and pauses.
type network struct {
	live.Network
	sent atomic.Int64 // bytes of datagrams
	nat  bool         // source addresses are translated, and what is sent to a translated address is passed back

	mu     sync.Mutex
	cutOff map[netip.AddrPort]bool // the other side of a cut
	paused map[netip.AddrPort]time.Time
}

func newNetwork(latency time.Duration) *network {
	n := &network{paused: map[netip.AddrPort]time.Time{}}
	n.Latency = func(_, _ netip.AddrPort) time.Duration { return latency }
	return n
}

// cut parts these addresses from all others; none heals the cut.
func (n *network) cut(side ...netip.AddrPort) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.cutOff = map[netip.AddrPort]bool{}
	for _, a := range side {
		n.cutOff[a] = true
	}
}

// pause holds back what a member sends and gets. Its timers go on, as those of a starved process do.
func (n *network) pause(a netip.AddrPort, d time.Duration) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.paused[a] = time.Now().Add(d)
}

// way says how long a message is held back, and whether it arrives.
func (n *network) way(from, to netip.AddrPort) (wait time.Duration, open bool) {
	n.mu.Lock()
	defer n.mu.Unlock()
	return max(time.Until(n.paused[from]), time.Until(n.paused[to]), 0), n.cutOff[from] == n.cutOff[to]
}

// host is a [live.Transport] in the network.
type host struct {
	live.Transport
	net *network
	// acceptedInPauses has the kernel of a paused member accept this host's connections. Otherwise it is silent.
	acceptedInPauses bool
}

// listen gives a host at an address, or at a new one if that is not valid.
func (n *network) listen(at netip.AddrPort) host {
	if at.IsValid() {
		return host{Transport: n.ListenAt(at), net: n}
	}
	return host{Transport: n.Listen(), net: n}
}

// translate maps the network's 10.0.x.y to a gateway's 10.1.x.y, and back.
func translate(a netip.AddrPort) netip.AddrPort {
	ip := a.Addr().As4()
	ip[1] ^= 1
	return netip.AddrPortFrom(netip.AddrFrom4(ip), a.Port())
}

func (h host) ReadPacket(p []byte) (int, netip.AddrPort, error) {
	n, from, err := h.Transport.ReadPacket(p)
	if err == nil && h.net.nat {
		from = translate(from)
	}
	return n, from, err
}

func (h host) WritePacket(p []byte, to netip.AddrPort) error {
	if h.net.nat && to.Addr().As4()[1] == 1 {
		to = translate(to)
	}
	h.net.sent.Add(int64(len(p)))
	switch wait, open := h.net.way(h.Addr(), to); {
	case !open:
	case wait > 0:
		p = bytes.Clone(p)
		time.AfterFunc(wait, func() { _ = h.Transport.WritePacket(p, to) })
	default:
		return h.Transport.WritePacket(p, to)
	}
	return nil
}

func (h host) Dial(ctx context.Context, to netip.AddrPort) (net.Conn, error) {
	wait, open := h.net.way(h.Addr(), to)
	if !open {
		wait = time.Hour
	}
	if open && wait > 0 && h.acceptedInPauses {
		return h.dialPaused(to, wait), nil
	}
	if wait > 0 {
		select {
		case <-time.After(wait):
		case <-ctx.Done():
			return nil, ctx.Err()
		}
	}
	return h.Transport.Dial(ctx, to)
}

// sockets is a host as memberlist wants it.
type sockets struct {
	host
	long    bool // it announces 16 bytes, as memberlist does that is bound to 0.0.0.0
	packets chan *memberlist.Packet
	streams chan net.Conn
	done    chan struct{}
}

func newSockets(h host, long bool) *sockets {
	s := &sockets{h, long, make(chan *memberlist.Packet), make(chan net.Conn), make(chan struct{})}
	go func() {
		for b := make([]byte, 4096); ; {
			n, from, err := h.ReadPacket(b)
			if err != nil {
				return
			}
			select {
			case s.packets <- &memberlist.Packet{Buf: bytes.Clone(b[:n]), From: net.UDPAddrFromAddrPort(from), Timestamp: time.Now()}:
			case <-s.done:
			}
		}
	}()
	go func() {
		for {
			conn, err := h.Accept()
			if err != nil {
				return
			}
			select {
			case s.streams <- conn:
			case <-s.done:
				_ = conn.Close()
			}
		}
	}()
	return s
}

func (s *sockets) FinalAdvertiseAddr(string, int) (net.IP, int, error) {
	ip := net.IP(s.Addr().Addr().AsSlice())
	if s.long {
		ip = ip.To16()
	}
	return ip, int(s.Addr().Port()), nil
}

func (s *sockets) isClosed() bool {
	select {
	case <-s.done:
		return true
	default:
		return false
	}
}

func (s *sockets) WriteTo(b []byte, address string) (time.Time, error) {
	to, err := netip.ParseAddrPort(address)
	if err == nil && !s.isClosed() {
		err = s.WritePacket(b, to)
	}
	return time.Now(), err
}

func (s *sockets) DialTimeout(address string, timeout time.Duration) (net.Conn, error) {
	to, err := netip.ParseAddrPort(address)
	if err != nil {
		return nil, err
	}
	ctx, cancel := context.WithTimeout(context.Background(), timeout)
	defer cancel()
	conn, err := s.Dial(ctx, to)
	if err == nil && s.isClosed() { // a process that has crashed meanwhile says nothing
		_ = conn.Close()
		return nil, net.ErrClosed
	}
	return conn, err
}

func (s *sockets) WriteToAddress(b []byte, a memberlist.Address) (time.Time, error) {
	return s.WriteTo(b, a.Addr)
}

func (s *sockets) DialAddressTimeout(a memberlist.Address, timeout time.Duration) (net.Conn, error) {
	return s.DialTimeout(a.Addr, timeout)
}

func (s *sockets) PacketCh() <-chan *memberlist.Packet { return s.packets }
func (s *sockets) StreamCh() <-chan net.Conn           { return s.streams }

func (s *sockets) Shutdown() error {
	close(s.done)
	return s.Close()
}
