package process

import (
	"fmt"
	"net"
	"time"
)

// loopbackTimeout only passes if a firewall drops packets silently.
const loopbackTimeout = 5 * time.Second

// CheckLoopback returns an error unless "udp" or "tcp" works on 127.0.0.1. Members would take a blocked interface for
// each other's failure.
func CheckLoopback(protocol string) error {
	try := sendToSelf
	if protocol == "tcp" {
		try = connectToSelf
	}
	if err := try(); err != nil {
		return fmt.Errorf("the loopback interface (127.0.0.1) is down or blocked: %w; bring it up, and allow UDP and TCP on it in the firewall", err)
	}
	return nil
}

func sendToSelf() error {
	socket, err := net.ListenPacket("udp", "127.0.0.1:0")
	if err != nil {
		return err
	}
	defer socket.Close()
	if _, err := socket.WriteTo([]byte{0}, socket.LocalAddr()); err != nil {
		return err
	}
	_ = socket.SetReadDeadline(time.Now().Add(loopbackTimeout)) // It fails only on a closed socket.
	_, _, err = socket.ReadFrom(make([]byte, 1))
	return err
}

func connectToSelf() error {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return err
	}
	defer listener.Close()
	conn, err := net.DialTimeout("tcp", listener.Addr().String(), loopbackTimeout)
	if err != nil {
		return err
	}
	return conn.Close()
}
