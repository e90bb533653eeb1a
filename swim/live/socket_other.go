//go:build !unix

package live

import "net/netip"

// peeker returns nil, because peeking at a UDP packet is implemented only for Unix.
func (t *sockets) peeker() func(p []byte) (fits bool) { return nil }

// nonblockingWriter returns nil, because it too is implemented only for Unix.
func (t *sockets) nonblockingWriter() func(p []byte, to netip.AddrPort) (written bool) { return nil }
