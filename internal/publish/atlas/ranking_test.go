package atlas

import (
	"math"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/datasets"
)

// regions returns hosts in regions of the given sizes, which lie on a jittered grid, at least 30 ms apart. Within a region,
// host i has an access link of 50·(i+1) µs, so that each host has one nearest neighbor.
func regions(t *testing.T, seed uint64, sizes ...int) *datasets.Matrix {
	t.Helper()
	rng := rand.New(rand.NewPCG(seed, 0))
	type host struct{ x, y, link float64 } // in ms
	var hosts []host
	for region, cell := range rng.Perm(12)[:len(sizes)] {
		x, y := 70*float64(cell%4)+40*rng.Float64(), 70*float64(cell/4)+40*rng.Float64()
		for i := range sizes[region] {
			hosts = append(hosts, host{x, y, 0.05 * float64(i+1)})
		}
	}
	m, err := datasets.FromFunc(len(hosts), func(i, j int) time.Duration {
		a, b := hosts[i], hosts[j]
		return time.Duration((math.Hypot(a.x-b.x, a.y-b.y) + a.link + b.link) * float64(time.Millisecond))
	})
	require.NoError(t, err)
	return m
}

func TestRankingPutsOwnDataCenterFirst(t *testing.T) {
	isLocal := func(n Near) bool { return n.Measured < 5*time.Millisecond }
	for seed, sizes := range [][]int{{20, 3, 3, 2, 2}, {18, 2, 2}, {10, 5, 3, 2, 2, 2, 2}, {5, 5, 5, 5}, {6, 2, 2}, {2, 2}, {2, 1}} {
		m := regions(t, uint64(seed), sizes...)
		a, err := Embed(t.Context(), m, Ranking)
		require.NoError(t, err)
		for host := range m.Len() {
			predicted, measured := a.Rank(host)
			if !slices.EqualFunc(predicted, measured, func(p, m Near) bool { return isLocal(p) == isLocal(m) }) {
				t.Errorf("regions of %v: host %d ranks another region ahead of its own", sizes, host)
			}
		}
	}
}

// Settings that suit several data centers must not cost accuracy on one LAN, or among a few scattered hosts.
func TestRankingFitsOneLANAndScatteredHosts(t *testing.T) {
	for hosts := 3; hosts <= 10; hosts++ {
		for name, sizes := range map[string][]int{"one LAN": {hosts}, "scattered": slices.Repeat([]int{1}, hosts)} {
			a, err := Embed(t.Context(), regions(t, uint64(hosts), sizes...), Ranking)
			require.NoError(t, err)
			assert.Less(t, a.Error(), 0.1, "%s, %d hosts", name, hosts)
		}
	}
}

// Coordinates can't fit these RTTs, which must not affect the measured ranking.
func TestMeasuredRankingHoldsWhereCoordinatesFail(t *testing.T) {
	const us, ms = time.Microsecond, time.Millisecond
	for name, c := range map[string]struct {
		rtt  func(low, high int) time.Duration
		want []time.Duration // from node 0
	}{
		"a remote site beside anycast addresses": {func(low, high int) time.Duration {
			if low == 0 && high > 3 {
				return 150 * ms
			}
			return ms + time.Duration(high)*us
		}, []time.Duration{1001 * us, 1002 * us, 1003 * us, 150 * ms}},
		"two erratic hosts in another rack": {func(low, high int) time.Duration {
			switch {
			case high >= 10:
				return time.Duration(1+(low*37+high*11)%90) * ms
			case low/4 == high/4:
				return 150 * us
			}
			return 600 * us
		}, []time.Duration{150 * us, 150 * us, 150 * us, 600 * us}},
	} {
		m, err := datasets.FromFunc(12, func(i, j int) time.Duration { return c.rtt(min(i, j), max(i, j)) })
		require.NoError(t, err)
		a, err := Embed(t.Context(), m, Ranking)
		require.NoError(t, err)
		_, measured := a.Rank(0)
		for i, want := range c.want {
			assert.Equal(t, want, measured[i].Measured, name)
		}
	}
}
