package serve

import (
	"net"
	"time"
)

// A reader that takes nothing of a response for so long is cut off. Whoever reads slowly
// keeps its connection, and makes nobody else wait: a replay is made before it is sent.
const patience = 30 * time.Second

// patientListener gives connections on which each part of a response has patience for itself.
type patientListener struct{ net.Listener }

func (l patientListener) Accept() (net.Conn, error) {
	c, err := l.Listener.Accept()
	return patientConn{c}, err
}

type patientConn struct{ net.Conn }

// Write implements [net.Conn].
func (c patientConn) Write(p []byte) (n int, err error) {
	const part = 64 << 10
	for len(p) > 0 && err == nil {
		if err = c.SetWriteDeadline(time.Now().Add(patience)); err != nil {
			return n, err
		}
		var wrote int
		wrote, err = c.Conn.Write(p[:min(len(p), part)])
		n, p = n+wrote, p[wrote:]
	}
	return n, err
}
