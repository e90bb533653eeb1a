package live

import (
	"context"
	"net/netip"
	"testing"
	"time"

	"github.com/stretchr/testify/require"
)

// blockWrites makes writes to a member's UDP socket wait, as a full send buffer does, until unblock or the end of the test.
func blockWrites(t *testing.T, m *Member) (unblock func()) {
	ctx, cancel := context.WithCancel(t.Context())
	raw, err := m.transport.(*sockets).udp.SyscallConn()
	require.NoError(t, err)
	blocked := make(chan struct{})
	go func() {
		_ = raw.Write(func(uintptr) bool {
			close(blocked)
			<-ctx.Done()
			return true
		})
	}()
	<-blocked
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.direct.try != nil {
		m.direct.try = func([]byte, netip.AddrPort) bool { return false }
	}
	return cancel
}

// joinOverSockets returns a member on the loopback interface that has joined a second one, named b.
func joinOverSockets(t *testing.T) *Member {
	start := func(name string) *Member {
		cfg := LAN(name)
		cfg.Family, cfg.Bind = Plain, "127.0.0.1:0"
		m, err := Start(cfg)
		require.NoError(t, err)
		t.Cleanup(func() { _ = m.Shutdown() })
		return m
	}
	a, b := start("a"), start("b")
	_, err := a.Join(t.Context(), b.Addr().String())
	require.NoError(t, err)
	return a
}

func TestBlockedSocketDoesNotFreezeTheMember(t *testing.T) {
	a := joinOverSockets(t)
	before := a.Traffic()
	blockWrites(t, a)
	go func() { _ = a.Send("b", make([]byte, 1000)) }()
	require.Eventually(t, func() bool {
		sent := a.Traffic() // It takes the lock, and counts the packets that wait.
		return sent.BytesOut > before.BytesOut+1000 && sent.PacketsOut > before.PacketsOut+3
	}, time.Minute, 10*time.Millisecond)
}

func TestLeaveWaitsUntilItsPacketsAreWritten(t *testing.T) {
	a := joinOverSockets(t)
	unblock := blockWrites(t, a)
	ctx, cancel := context.WithCancel(t.Context())
	defer cancel()
	go func() {
		<-a.stopped
		time.AfterFunc(100*time.Millisecond, cancel)
	}()
	require.ErrorIs(t, a.Leave(ctx), context.Canceled)
	unblock()
	require.NoError(t, a.Leave(t.Context()))
}
