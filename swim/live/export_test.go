package live

import (
	"context"
	"errors"
	"net/netip"
	"testing"
)

// Resolve has every name stand for these addresses until the test ends. The test must not run in parallel.
func Resolve(t *testing.T, addrs ...netip.Addr) {
	ResolveBy(t, func() []netip.Addr { return addrs })
}

// ResolveBy is Resolve with addresses that may change.
func ResolveBy(t *testing.T, addrs func() []netip.Addr) {
	before := lookup
	lookup = func(context.Context, string) ([]netip.Addr, error) { return addrs(), nil }
	t.Cleanup(func() { lookup = before })
}

// ResolveNothing has every lookup fail until the test ends. The test must not run in parallel.
func ResolveNothing(t *testing.T) {
	before := lookup
	lookup = func(context.Context, string) ([]netip.Addr, error) { return nil, errors.New("no such host") }
	t.Cleanup(func() { lookup = before })
}

// NotesOfFollowers is for how many members the followers have a change waiting.
func NotesOfFollowers(m *Member) (n int) {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, f := range m.followers {
		n += len(f.changes)
	}
	return n
}

// WithLock calls f while it holds the member's lock.
func WithLock(m *Member, f func()) {
	m.mu.Lock()
	defer m.mu.Unlock()
	f()
}
