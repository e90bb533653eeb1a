package live

import (
	"net/netip"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestDirectWriteKeepsTheOrderAndRunsWithoutTheLock(t *testing.T) {
	for _, bufferIsFull := range []bool{false, true} {
		transport, err := Listen("127.0.0.1:0")
		require.NoError(t, err)
		t.Cleanup(func() { _ = transport.Close() })
		socket := transport.(*sockets)
		write := socket.nonblockingWriter()
		if write == nil {
			t.Skip("this system has no direct writes")
		}
		m := &Member{transport: transport, outgoing: outbox{serial: true}}
		var results []bool
		m.direct.try = func(packet []byte, to netip.AddrPort) bool {
			require.True(t, m.mu.TryLock())
			defer m.mu.Unlock()
			results = append(results, !bufferIsFull && write(packet, to))
			return results[0]
		}

		m.mu.Lock()
		m.direct.allowed = true
		packet := []byte{0}
		for packet[0] = range byte(3) {
			m.write(packet, socket.Addr())
		}
		m.unlockAndWrite()

		assert.Equal(t, []bool{!bufferIsFull}, results)
		require.NoError(t, socket.udp.SetReadDeadline(time.Now().Add(time.Minute)))
		for want := range byte(3) {
			_, _, err := socket.ReadPacket(packet)
			require.NoError(t, err)
			assert.Equal(t, want, packet[0])
		}
	}
}

func TestDirectWriteDoesNotWaitBehindABlockedWrite(t *testing.T) {
	m := joinOverSockets(t)
	write := m.transport.(*sockets).nonblockingWriter()
	if write == nil {
		t.Skip("this system has no direct writes")
	}
	blockWrites(t, m)
	require.Eventually(t, func() bool { return write([]byte{0}, m.Addr()) }, time.Minute, time.Millisecond)
}
