//go:build unix

package live

import "syscall"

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
