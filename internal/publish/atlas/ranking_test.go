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
			predicted, measured := a.Nearest(host, m.Len())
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

func TestOneSpikeDoesNotSpoilTheRanking(t *testing.T) {
	const racks, inRack, between = 3, 300 * time.Microsecond, 1500 * time.Microsecond
	for _, spike := range []time.Duration{between, 200 * time.Millisecond, time.Second} {
		m, err := datasets.FromFunc(12, func(i, j int) time.Duration {
			switch {
			case i+j == 1:
				return spike
			case i%racks == j%racks:
				return inRack
			}
			return between
		})
		require.NoError(t, err)
		a, err := Embed(t.Context(), m, Ranking)
		require.NoError(t, err)
		assert.Less(t, a.Error(), 0.1, spike)
		for host := range m.Len() {
			predicted, _ := a.Nearest(host, 1)
			assert.Equal(t, inRack, predicted[0].Measured, "host %d, with a spike of %v", host, spike)
		}
	}
}
