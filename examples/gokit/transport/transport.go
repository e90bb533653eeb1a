// Package transport connects hashicorp/memberlist, and any library that is built on it, to the simulated network.
package transport

import (
	"net"
	"strconv"
	"time"

	"github.com/hashicorp/memberlist"

	"github.com/swimlab/swimlab/examples/gokit"
)

// backlog is how many packets or connections can wait for memberlist. Like a socket, the transport drops the rest.
const backlog = 64

// Attach sets the name, transport, and log of a configuration. It also turns off compression,
// which allocates too much to run without garbage collection.
func Attach(m *gokit.Member, config *memberlist.Config) {
	t := transport{m, make(chan *memberlist.Packet, backlog), make(chan net.Conn, backlog)}
	m.OnPacket = func(data []byte, from *net.UDPAddr) {
		offer(t.packets, &memberlist.Packet{Buf: data, From: from, Timestamp: time.Now()})
	}
	m.OnConn = func(c net.Conn) { offer(t.accepted, c) }
	config.Name, config.Transport, config.LogOutput = strconv.Itoa(m.ID), t, m.Log
	config.EnableCompression = false
}

func offer[T any](queue chan<- T, value T) {
	select {
	case queue <- value:
	default:
	}
}

// transport implements [memberlist.Transport].
type transport struct {
	member   *gokit.Member
	packets  chan *memberlist.Packet
	accepted chan net.Conn
}

func (t transport) FinalAdvertiseAddr(string, int) (net.IP, int, error) {
	return t.member.Addr().IP, t.member.Addr().Port, nil
}

func (t transport) PacketCh() <-chan *memberlist.Packet { return t.packets }
func (t transport) StreamCh() <-chan net.Conn           { return t.accepted }
func (t transport) Shutdown() error                     { return nil }

func (t transport) WriteTo(data []byte, to string) (time.Time, error) {
	return time.Now(), t.member.Send(to, data)
}

func (t transport) DialTimeout(to string, _ time.Duration) (net.Conn, error) {
	return t.member.Dial(to)
}
