package atlas

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/datasets"
)

// Every site also pings an address such as 8.8.8.8, through which all sites seem to be a few milliseconds apart.
func TestAnycastAddressDoesNotSpoilTheRanking(t *testing.T) {
	for _, count := range []int{4, 8, 12} {
		sites := regions(t, uint64(count), slices.Repeat([]int{1}, count)...)
		m, err := datasets.FromFunc(count+1, func(i, j int) time.Duration {
			if max(i, j) == count {
				return time.Millisecond + time.Duration(min(i, j))*100*time.Microsecond
			}
			rtt, _ := sites.RTT(i, j)
			return rtt
		})
		require.NoError(t, err)
		a, err := Embed(t.Context(), m, Ranking)
		require.NoError(t, err)
		ignored, _ := a.Spikes()
		assert.Zero(t, ignored, "%d sites", count)
		isAnycast := func(n Near) bool { return n.Node == m.Name(count) }
		for site := range count {
			predicted, measured := a.Nearest(site, count)
			pick, best := slices.DeleteFunc(predicted, isAnycast)[0], slices.DeleteFunc(measured, isAnycast)[0]
			assert.LessOrEqual(t, pick.Measured, best.Measured*3/2, "site %d of %d", site, count)
		}
	}
}

func TestSpikesAreCountedOnlyWhereTheyAreIgnored(t *testing.T) {
	m, err := datasets.FromFunc(4, func(i, j int) time.Duration {
		if i+j == 1 {
			return time.Second
		}
		return time.Millisecond
	})
	require.NoError(t, err)
	for want, space := range map[int]Space{0: Flat, 2: Ranking} {
		a, err := Embed(t.Context(), m, space)
		require.NoError(t, err)
		ignored, all := a.Spikes()
		assert.Equal(t, []int{want, 12}, []int{ignored, all})
	}
}
