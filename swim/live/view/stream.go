package view

import (
	"context"
	"crypto/tls"
	"fmt"
	"io"
	"net"
	"sync/atomic"
	"time"

	"github.com/hashicorp/raft"

	"github.com/swimlab/swimlab/swim/live"
)

// raftStream is the first byte of Raft's streams. memberlist's messages begin with others.
const raftStream = 'R'

// shared is a member's transport on which Raft has streams, too. The member reads the first byte of
// every stream, within its limits for strangers. If that is Raft's, the stream ends for the member and goes on here.
type shared struct {
	live.Transport
	tls     *tls.Config // nil: Raft's streams are plain
	streams chan net.Conn
	closed  context.Context
}

// Accept implements [live.Transport].
func (t *shared) Accept() (net.Conn, error) {
	conn, err := t.Transport.Accept()
	if err != nil {
		return nil, err
	}
	return &inbound{Conn: conn, t: t}, nil
}

type inbound struct {
	net.Conn
	t       *shared
	isKnown bool
	isRafts atomic.Bool
}

func (c *inbound) Read(p []byte) (int, error) {
	if c.isKnown || len(p) == 0 {
		return c.Conn.Read(p)
	}
	n, err := c.Conn.Read(p[:1])
	if c.isKnown = n > 0; !c.isKnown || p[0] != raftStream {
		return n, err
	}
	c.isRafts.Store(true)
	_ = c.SetDeadline(time.Time{})
	conn := c.t.track(c.Conn)
	if c.t.tls != nil {
		conn = tls.Server(conn, c.t.tls)
	}
	select {
	case c.t.streams <- conn:
	case <-c.t.closed.Done(): // which ends it
	}
	return 0, io.EOF
}

func (c *inbound) Close() error {
	if c.isRafts.Load() {
		return nil
	}
	return c.Conn.Close()
}

// SetWriteBuffer lets the member bound what the system keeps for it.
func (c *inbound) SetWriteBuffer(bytes int) error {
	if tcp, is := c.Conn.(*net.TCPConn); is {
		return tcp.SetWriteBuffer(bytes)
	}
	return nil
}

// tracked is a stream that ends with the server: Raft leaves those open that it waits on.
type tracked struct {
	net.Conn
	forget func() bool
}

func (t *shared) track(conn net.Conn) net.Conn {
	return &tracked{conn, context.AfterFunc(t.closed, func() { _ = conn.Close() })}
}

func (c *tracked) Close() error {
	c.forget()
	return c.Conn.Close()
}

// layer is Raft's half of the transport, a [raft.StreamLayer]. A server's address is its name.
type layer struct {
	*shared
	member *live.Member
	close  context.CancelFunc
	label  string // the member's
}

// Accept implements [net.Listener].
func (l *layer) Accept() (net.Conn, error) {
	select {
	case conn := <-l.streams:
		return &screened{Conn: conn, self: addressee{l.label, l.member.Name()}}, nil
	case <-l.closed.Done():
		return nil, net.ErrClosed
	}
}

// Dial implements [raft.StreamLayer]: the group knows where a server is.
func (l *layer) Dial(name raft.ServerAddress, timeout time.Duration) (net.Conn, error) {
	p, known := l.member.Lookup(string(name))
	if !known {
		return nil, fmt.Errorf("view: server %s has not joined the cluster", name)
	}
	ctx, cancel := context.WithTimeout(l.closed, timeout)
	defer cancel()
	conn, err := l.Transport.Dial(ctx, p.Addr)
	if err != nil {
		return nil, err
	}
	conn = l.track(conn)
	_ = conn.SetDeadline(time.Now().Add(timeout))
	if _, err := conn.Write([]byte{raftStream}); err != nil {
		_ = conn.Close()
		return nil, err
	}
	if l.tls != nil {
		its := l.tls.Clone()
		its.ServerName = string(name)
		conn = tls.Client(conn, its)
	}
	if err := greet(conn, addressee{l.label, string(name)}); err != nil {
		_ = conn.Close()
		return nil, fmt.Errorf("view: can't reach server %s at %v: %w", name, p.Addr, err)
	}
	_ = conn.SetDeadline(time.Time{})
	return conn, nil
}

// Close implements [net.Listener]. The member has the transport still.
func (l *layer) Close() error {
	l.close()
	return nil
}

// Addr implements [net.Listener].
func (l *layer) Addr() net.Addr { return serverName(l.member.Name()) }

type serverName string

func (serverName) Network() string  { return "member" }
func (n serverName) String() string { return string(n) }
