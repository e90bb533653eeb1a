package live

import "net/netip"

// directWrite lets the goroutine that handles a packet or the timer write its first datagram itself, once it has released
// the member's lock. An idle member sends one datagram at a time, and would otherwise wake another thread for each.
type directWrite struct {
	// try writes a datagram unless that would block or fail. It is nil if the transport can't do so.
	try func(packet []byte, to netip.AddrPort) (written bool)

	allowed bool // the lock's holder will call unlockAndWrite
	pending bool

	// These belong to the goroutine that reserved the outbox.
	packet []byte
	to     netip.AddrPort
}

// keepForDirectWrite leaves a datagram to unlockAndWrite, and returns false if it must go through the outbox instead.
func (m *Member) keepForDirectWrite(packet []byte, to netip.AddrPort) bool {
	d := &m.direct
	if d.try == nil || !d.allowed || !m.outgoing.calls.reserve() {
		return false
	}
	d.pending, d.packet, d.to = true, append(d.packet[:0], packet...), to
	return true
}

// unlockAndWrite releases the member's lock, and then writes the pending datagram. It never waits for the socket:
// if the write doesn't succeed at once, the outbox repeats it ahead of all later datagrams.
func (m *Member) unlockAndWrite() {
	d := &m.direct
	pending, try := d.pending, d.try
	d.allowed, d.pending = false, false
	m.mu.Unlock()
	if !pending {
		return
	}
	var retry func()
	if !try(d.packet, d.to) {
		retry = func() { m.reportWrite(d.to, m.transport.WritePacket(d.packet, d.to)) }
	}
	m.outgoing.calls.resume(retry)
}
