package vivaldi_test

import (
	"math"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/vivaldi"
)

// layout is hosts in regions that are at least 25 ms apart. The hosts of one region are 1 ms apart.
type layout struct {
	region []int             // by host
	rtt    [][]time.Duration // between regions
}

// drawLayout places regions of the given sizes. Each route is up to 30% longer than a straight line, so no space fits exactly.
func drawLayout(rng *rand.Rand, sizes []int) layout {
	var l layout
	var sites [][2]float64 // in ms
	for len(sites) < len(sizes) {
		site := [2]float64{250 * rng.Float64(), 120 * rng.Float64()}
		if !slices.ContainsFunc(sites, func(s [2]float64) bool { return math.Hypot(s[0]-site[0], s[1]-site[1]) < 25 }) {
			sites = append(sites, site)
		}
	}
	for a, size := range sizes {
		l.region = append(l.region, slices.Repeat([]int{a}, size)...)
		l.rtt = append(l.rtt, slices.Repeat([]time.Duration{time.Millisecond}, len(sizes)))
		for b := range a {
			ms := math.Hypot(sites[a][0]-sites[b][0], sites[a][1]-sites[b][1]) * (1 + 0.3*rng.Float64())
			l.rtt[a][b] = time.Duration(ms * float64(time.Millisecond))
			l.rtt[b][a] = l.rtt[a][b]
		}
	}
	return l
}

// embed returns each host's application coordinate after 600 samples of random peers, with up to 5% of jitter.
func (l layout) embed(t *testing.T, config vivaldi.MemberConfig, rng *rand.Rand) []vivaldi.Located[int] {
	t.Helper()
	members := make([]*vivaldi.Member[int], len(l.region))
	for i := range members {
		m, err := vivaldi.NewMember[int](config, rng)
		require.NoError(t, err)
		members[i] = m
	}
	for round := range 600 {
		for i, m := range members {
			j := (i + 1 + rng.IntN(len(members)-1)) % len(members)
			place := members[j].Coordinate()
			rtt := time.Duration(float64(l.rtt[l.region[i]][l.region[j]]) * (1 + 0.05*rng.Float64()))
			if err := m.Update(time.Duration(round)*time.Second, j, &place, members[j].ErrorEstimate(), rtt); err != nil {
				require.ErrorIs(t, err, vivaldi.ErrOutlier)
			}
		}
	}
	hosts := make([]vivaldi.Located[int], len(members))
	for i, m := range members {
		hosts[i] = vivaldi.Located[int]{ID: i, Coordinate: m.ApplicationCoordinate()}
	}
	return hosts
}

// countMisrouted counts the hosts that rank a host of another region ahead of one of their own.
func (l layout) countMisrouted(hosts []vivaldi.Located[int]) (count int) {
	for i, host := range hosts {
		isRemote := func(r vivaldi.Ranked[int]) bool { return l.region[r.ID] != l.region[i] }
		ranked := vivaldi.Rank(host.Coordinate, hosts)
		rest := ranked[slices.IndexFunc(ranked, isRemote):]
		if slices.ContainsFunc(rest, func(r vivaldi.Ranked[int]) bool { return r.ID != i && !isRemote(r) }) {
			count++
		}
	}
	return count
}

// The README advises two settings for data centers, and warns against Recommended.
func TestAdvisedSettingsRankOwnDataCenterFirst(t *testing.T) {
	variant := vivaldi.Recommended()
	variant.Outliers = vivaldi.OutlierConfig{}
	variant.Space = vivaldi.Euclidean(4).WithHeight()
	variant.UnitVector = vivaldi.EuclideanNorm

	percentMisrouted := func(config vivaldi.MemberConfig) float64 {
		misrouted, hosts := 0, 0
		for seed, sizes := range slices.Repeat([][]int{{20, 8, 6, 4, 2}, {24, 3, 3}, {12, 6, 4, 3, 3, 2, 2}, {6, 6, 6, 6}}, 2) {
			rng := rand.New(rand.NewPCG(uint64(seed), 0))
			l := drawLayout(rng, sizes)
			misrouted += l.countMisrouted(l.embed(t, config, rng))
			hosts += len(l.region)
		}
		return 100 * float64(misrouted) / float64(hosts)
	}
	assert.Less(t, percentMisrouted(vivaldi.Serf()), 1.0, "Serf")
	assert.Less(t, percentMisrouted(variant), 1.0, "the README's variant of Recommended")
	assert.Greater(t, percentMisrouted(vivaldi.Recommended()), 5.0, "Recommended, so these layouts show the problem")
}
