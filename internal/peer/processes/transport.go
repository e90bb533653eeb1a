package main

import (
	"log"
	"net"
	"sync/atomic"
	"time"

	"github.com/hashicorp/memberlist"
)

// gatedTransport is the library's own transport behind a gate. While the gate is shut, a
// goroutine waits before it sends and after it has received, as in Lifeguard's experiments.
type gatedTransport struct {
	memberlist.Transport
	*gate
	leastDial  time.Duration // a dial may take so long, whatever the library allows it
	read, sent atomic.Int64

	packets chan *memberlist.Packet
	streams chan net.Conn
}

// listen binds a free port of 127.0.0.1.
func listen(logger *log.Logger) (*gatedTransport, error) {
	t := &gatedTransport{gate: newGate(), packets: make(chan *memberlist.Packet), streams: make(chan net.Conn)}
	var err error
	for range 10 { // a port that is free for TCP may be taken for UDP
		if t.Transport, err = memberlist.NewNetTransport(&memberlist.NetTransportConfig{BindAddrs: []string{"127.0.0.1"}, Logger: logger}); err == nil {
			break
		}
	}
	if err != nil {
		return nil, err
	}
	go func() {
		for p := range t.Transport.PacketCh() {
			t.pass()
			t.read.Add(1)
			t.packets <- p
		}
	}()
	go func() {
		for c := range t.Transport.StreamCh() {
			t.streams <- gatedConn{c, t.gate}
		}
	}()
	return t, nil
}

func (t *gatedTransport) PacketCh() <-chan *memberlist.Packet { return t.packets }
func (t *gatedTransport) StreamCh() <-chan net.Conn           { return t.streams }

func (t *gatedTransport) WriteTo(b []byte, addr string) (time.Time, error) {
	t.pass()
	t.sent.Add(1)
	return t.Transport.WriteTo(b, addr)
}

func (t *gatedTransport) DialTimeout(addr string, timeout time.Duration) (net.Conn, error) {
	t.pass()
	if t.leastDial > 0 {
		timeout = max(timeout, t.leastDial)
	}
	c, err := t.Transport.DialTimeout(addr, timeout)
	if err != nil {
		return nil, err
	}
	return gatedConn{c, t.gate}, nil
}

type gatedConn struct {
	net.Conn
	gate *gate
}

func (c gatedConn) Write(b []byte) (int, error) {
	c.gate.pass()
	return c.Conn.Write(b)
}

func (c gatedConn) Read(b []byte) (int, error) {
	n, err := c.Conn.Read(b)
	if n > 0 {
		c.gate.pass()
	}
	return n, err
}
