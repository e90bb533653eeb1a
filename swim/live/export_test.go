package live

import (
	"context"
	"net/netip"
	"testing"
)

// Resolve has every name stand for these addresses until the test ends. The test must not run in parallel.
func Resolve(t *testing.T, addrs ...netip.Addr) {
	before := lookup
	lookup = func(context.Context, string) ([]netip.Addr, error) { return addrs, nil }
	t.Cleanup(func() { lookup = before })
}
