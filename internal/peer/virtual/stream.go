package virtual

import (
	"io"
	"net"
	"os"
	"time"
)

// stream is one end of a connection. As over TCP, what is written waits in the
// receiver's buffer, so a write ends at once even if nobody reads; and what was
// written before the sender gave up can still be read. Its endpoint's lock guards it.
type stream struct {
	opener        *endpoint
	local, remote *endpoint
	other         *stream

	arrived       []byte
	ended         bool      // nothing more will arrive
	closed        bool      // this end is
	coming        []func()  // what is on its way here, in order
	last          time.Time // when the last of it arrives: nothing overtakes
	readDeadline  time.Time
	writeDeadline time.Time
}

// longestRetransmission is later than any of memberlist's deadlines.
const longestRetransmission = 15 * time.Minute

// Write implements [net.Conn].
func (s *stream) Write(b []byte) (int, error) {
	s.local.count(len(b))
	if !s.local.pass() {
		return 0, net.ErrClosed
	}
	s.local.mu.Lock()
	late := isPast(s.writeDeadline)
	s.local.mu.Unlock()
	if late {
		return 0, os.ErrDeadlineExceeded
	}
	sent := append([]byte(nil), b...)
	s.local.net.mu.Lock()
	resent := s.local.net.links.DataDelay(uint32(s.local.id), uint32(s.remote.id), len(b), longestRetransmission)
	s.local.net.mu.Unlock()
	s.later(min(resent, longestRetransmission), func() { s.other.arrived = append(s.other.arrived, sent...) })
	return len(b), nil
}

func isPast(deadline time.Time) bool { return !deadline.IsZero() && !time.Now().Before(deadline) }

// later has something happen at the other end once it has travelled there. Two timers of one
// instant may fire in either order; what they bring may not.
func (s *stream) later(resent time.Duration, f func()) {
	accepter := s.remote
	if s.local != s.opener {
		accepter = s.local
	}
	if !s.local.net.connects(s.opener, accepter) {
		return
	}
	there, at := s.other, time.Now().Add(resent+s.local.net.latency(s.local, s.remote))
	s.remote.change(func() {
		if at.Before(there.last) {
			at = there.last
		}
		there.last = at
		there.coming = append(there.coming, f)
	})
	time.AfterFunc(time.Until(at), func() {
		s.remote.change(func() {
			next := there.coming[0]
			there.coming = there.coming[1:]
			next()
		})
	})
}

// Read implements [net.Conn]. A member whose messages are held back receives
// them, and gets no further with them.
func (s *stream) Read(b []byte) (int, error) {
	e := s.local
	e.mu.Lock()
	defer e.mu.Unlock()
	for !s.closed && len(s.arrived) == 0 && !s.ended && !isPast(s.readDeadline) {
		e.changed.Wait()
	}
	switch {
	case s.closed:
		return 0, net.ErrClosed
	case len(s.arrived) > 0:
		n := copy(b, s.arrived)
		s.arrived = s.arrived[n:]
		if !e.until(e.isOpen) {
			return 0, net.ErrClosed
		}
		return n, nil
	case s.ended:
		return 0, io.EOF
	}
	return 0, os.ErrDeadlineExceeded
}

// Close implements [net.Conn].
func (s *stream) Close() error {
	s.local.change(func() { s.closed = true })
	s.later(0, func() { s.other.ended = true })
	return nil
}

// LocalAddr implements [net.Conn].
func (s *stream) LocalAddr() net.Addr { return &net.TCPAddr{IP: s.local.ip, Port: port} }

// RemoteAddr implements [net.Conn].
func (s *stream) RemoteAddr() net.Addr { return &net.TCPAddr{IP: s.remote.ip, Port: port} }

// SetDeadline implements [net.Conn].
func (s *stream) SetDeadline(t time.Time) error {
	_ = s.SetReadDeadline(t)
	return s.SetWriteDeadline(t)
}

// SetReadDeadline implements [net.Conn].
func (s *stream) SetReadDeadline(t time.Time) error {
	s.local.change(func() { s.readDeadline = t })
	if !t.IsZero() {
		time.AfterFunc(time.Until(t), func() { s.local.change(func() {}) }) // a reader that waits looks again
	}
	return nil
}

// SetWriteDeadline implements [net.Conn].
func (s *stream) SetWriteDeadline(t time.Time) error {
	s.local.change(func() { s.writeDeadline = t })
	return nil
}
