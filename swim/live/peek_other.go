//go:build !unix

package live

// peeker is nil: this system's sockets do not show a datagram before it is read.
func (t *sockets) peeker() func(p []byte) (fits bool) { return nil }
