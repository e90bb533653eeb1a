//go:build unix

package live

import (
	"net/netip"
	"syscall"
)

// peeker returns a function that waits for the next datagram and says whether it is shorter than p. The datagram stays
// in the socket. Errors are left to the read that follows.
func (t *sockets) peeker() func(p []byte) (fits bool) {
	raw, err := t.udp.SyscallConn()
	if err != nil {
		return nil
	}
	var buf []byte
	var fits bool
	peek := func(fd uintptr) (done bool) {
		for {
			n, _, err := syscall.Recvfrom(int(fd), buf, syscall.MSG_PEEK)
			if err != syscall.EINTR {
				fits = err == nil && n < len(buf)
				return err != syscall.EAGAIN
			}
		}
	}
	return func(p []byte) bool {
		buf = p
		return raw.Read(peek) != nil || fits
	}
}

// nonblockingWriter returns a function that writes a datagram if the kernel takes it at once. The caller must
// pass any other datagram to WritePacket.
func (t *sockets) nonblockingWriter() func(p []byte, to netip.AddrPort) (written bool) {
	raw, err := t.udp.SyscallConn()
	if err != nil {
		return nil
	}
	return func(p []byte, to netip.AddrPort) (written bool) {
		var address syscall.Sockaddr
		switch ip := to.Addr(); {
		case ip.Is4():
			address = &syscall.SockaddrInet4{Port: int(to.Port()), Addr: ip.As4()}
		case ip.Is6() && ip.Zone() == "":
			address = &syscall.SockaddrInet6{Port: int(to.Port()), Addr: ip.As16()}
		default:
			return false
		}
		// raw.Write would wait behind a Member.Send that is blocked on a full buffer.
		err := raw.Control(func(fd uintptr) { written = syscall.Sendto(int(fd), p, 0, address) == nil })
		return err == nil && written
	}
}
