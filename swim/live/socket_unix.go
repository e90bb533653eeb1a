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
	isIPv6 := isIPv6Socket(raw)
	return func(p []byte, to netip.AddrPort) (written bool) {
		address := socketAddress(to, isIPv6)
		if address == nil {
			return false
		}
		// raw.Write would wait behind a Member.Send that is blocked on a full buffer.
		err := raw.Control(func(fd uintptr) { written = syscall.Sendto(int(fd), p, 0, address) == nil })
		return err == nil && written
	}
}

// isIPv6Socket is also true of the dual-stack socket that Go opens for 0.0.0.0.
func isIPv6Socket(raw syscall.RawConn) (is bool) {
	_ = raw.Control(func(fd uintptr) {
		bound, _ := syscall.Getsockname(int(fd))
		_, is = bound.(*syscall.SockaddrInet6)
	})
	return is
}

// socketAddress returns an address of the socket's own family, or nil if there is none. On an IPv6 socket, macOS and
// FreeBSD accept an IPv4 address only in its mapped form.
func socketAddress(to netip.AddrPort, isIPv6Socket bool) syscall.Sockaddr {
	switch ip := to.Addr(); {
	case isIPv6Socket && ip.IsValid() && ip.Zone() == "":
		return &syscall.SockaddrInet6{Port: int(to.Port()), Addr: ip.As16()}
	case ip.Is4():
		return &syscall.SockaddrInet4{Port: int(to.Port()), Addr: ip.As4()}
	}
	return nil
}
