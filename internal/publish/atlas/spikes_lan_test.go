package atlas

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/datasets"
)

// lanRTT returns the RTT between two hosts of a LAN with two racks.
func lanRTT(i, j int) time.Duration {
	return time.Duration(300+600*((i+j)%2)+10*(i+j)) * time.Microsecond
}

func between(random *rand.Rand, low, high time.Duration) time.Duration {
	return low + time.Duration(random.Int64N(int64(high-low)+1))
}

func TestSpikesOfOneErraticHostStayIgnored(t *testing.T) {
	const hosts = 10
	for what, c := range map[string]struct {
		low, high time.Duration
		isSpike   func(from, to int) bool
	}{
		"to half of the hosts":     {20 * time.Millisecond, 100 * time.Millisecond, func(from, to int) bool { return from+to > 4 }},
		"to most hosts":            {20 * time.Millisecond, 100 * time.Millisecond, func(from, to int) bool { return from+to > 2 }},
		"after one retransmission": {200 * time.Millisecond, 204 * time.Millisecond, func(from, to int) bool { return from+to > 5 }},
	} {
		for seed := range uint64(4) {
			random, spikes := rand.New(rand.NewPCG(seed, 0)), 0
			m, err := datasets.FromFunc(hosts, func(i, j int) time.Duration {
				if i != j && min(i, j) == 0 && c.isSpike(i, j) {
					spikes++
					return lanRTT(i, j) + between(random, c.low, c.high)
				}
				return lanRTT(i, j)
			})
			require.NoError(t, err)
			assert.Equal(t, spikes, countRTTs(m)[0]-countRTTs(withoutSpikes(m))[0], "%s, seed %d", what, seed)
		}
	}
}

// With one slow direction in at most one pair, the host looks like a remote site beside anycast addresses.
func TestEqualSpikesInASmallLANStayIgnoredIfTheyGoOneWay(t *testing.T) {
	const hosts = 6
	for oneWay, wantIgnored := range map[int]int{0: 0, 1: 0, 2: 6} {
		m, err := datasets.FromFunc(hosts, func(i, j int) time.Duration {
			if i != j && (min(i, j) == 0 && i+j <= 2 || i == 0 && j <= 2+oneWay) {
				return lanRTT(i, j) + 200*time.Millisecond
			}
			return lanRTT(i, j)
		})
		require.NoError(t, err)
		assert.Equal(t, wantIgnored, countRTTs(m)[0]-countRTTs(withoutSpikes(m))[0], "%d pairs with one slow direction", oneWay)
	}
}

// Only the remote site has many RTTs that look like spikes, because each host of the LAN has just one route to it.
func TestOneRemoteSiteBesideAnycastAddressesKeepsItsRoutes(t *testing.T) {
	for _, c := range []struct {
		hosts, anycast int
		jitter         time.Duration
		isMirrored     bool // the table repeats each RTT for the opposite direction
	}{
		{3, 1, 2 * time.Millisecond, false}, {3, 1, 2 * time.Millisecond, true},
		{9, 1, 2 * time.Millisecond, false}, {9, 1, 10 * time.Millisecond, true},
		{9, 3, 2 * time.Millisecond, true}, {9, 6, 2 * time.Millisecond, false},
		{9, 1, 150 * time.Millisecond, false},
	} {
		t.Run(fmt.Sprintf("%+v", c), func(t *testing.T) {
			random, remote := rand.New(rand.NewPCG(1, 0)), c.hosts
			m, err := datasets.FromFunc(c.hosts+1+c.anycast, func(i, j int) time.Duration {
				switch {
				case min(i, j) > remote, i > remote && !c.isMirrored:
					return 0
				case max(i, j) > remote:
					return 2 * time.Millisecond
				case max(i, j) == remote:
					return 80*time.Millisecond + between(random, 0, c.jitter)
				}
				return lanRTT(i, j)
			})
			require.NoError(t, err)
			assert.Equal(t, countRTTs(m), countRTTs(withoutSpikes(m)))
		})
	}
}

func TestRemoteSiteKeepsItsRoutesDespiteOneWaySpikes(t *testing.T) {
	const remote, anycast = 12, 13
	m, err := datasets.FromFunc(anycast+1, func(i, j int) time.Duration {
		switch {
		case i == anycast:
			return 0
		case j == anycast:
			return 2 * time.Millisecond
		case i == remote && j < 3:
			return 120 * time.Millisecond
		case max(i, j) == remote:
			return 20 * time.Millisecond
		}
		return lanRTT(i, j)
	})
	require.NoError(t, err)
	assert.Equal(t, countRTTs(m), countRTTs(withoutSpikes(m)))
}

// RTTs of 40 to 80 ms are real routes to cities that are up to 16 ms apart, but can't be to the hosts of one LAN.
func TestUnequalRTTsAreRoutesOnlyIfTheirEndsAreFarApart(t *testing.T) {
	const hosts, remote, anycast = 6, 6, 7
	for step, wantIgnored := range map[time.Duration]int{3 * time.Millisecond: 0, 10 * time.Microsecond: 2 * hosts} {
		m, err := datasets.FromFunc(anycast+1, func(i, j int) time.Duration {
			switch max(i, j) {
			case anycast:
				return 2 * time.Millisecond
			case remote:
				return time.Duration(40+8*min(i, j)) * time.Millisecond
			}
			return time.Millisecond + step*time.Duration(max(i-j, j-i))
		})
		require.NoError(t, err)
		assert.Equal(t, wantIgnored, countRTTs(m)[remote]-countRTTs(withoutSpikes(m))[remote], "hosts %v apart", step)
	}
}

func TestNodeThatLosesMostOfItsRTTsIsNamed(t *testing.T) {
	const hosts = 8
	for slow, isNamed := range map[int]bool{0: false, 1: false, 3: false, 4: true, 6: true} {
		m, err := datasets.FromFunc(hosts, func(i, j int) time.Duration {
			if i != j && min(i, j) == 0 && i+j <= slow {
				return time.Duration(20+10*(i+j)) * time.Millisecond
			}
			return lanRTT(i, j)
		})
		require.NoError(t, err)
		a, err := Embed(t.Context(), m, Ranking)
		require.NoError(t, err)
		var want []string
		if isNamed {
			want = []string{m.Name(0)}
		}
		assert.Equal(t, want, a.MostlySpikes(), "slow to %d hosts", slow)
	}
}
