package vivaldi_test

import (
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/shell"
	"github.com/swimlab/swimlab/vivaldi"
)

// Two layers that each halve the move give a quarter of the time step, and both see the filtered RTT.
func TestMovesMultiplyAndSeeTheFilteredRTT(t *testing.T) {
	config := vivaldi.MemberConfig{Config: vivaldi.Paper(vivaldi.Euclidean(2)), Filter: vivaldi.MovingPercentile(4, 0, 8)}
	rng := rand.New(rand.NewPCG(1, 1))
	layered, err := vivaldi.NewMember[int](config, rng)
	require.NoError(t, err)
	config.Cc /= 4
	plain, err := vivaldi.NewMember[int](config, rng)
	require.NoError(t, err)
	stack := shell.NewCoordinateStack(layered, shell.CoordinateHost{NewRand: func(string) *rand.Rand { return rng }})
	halve := func(s vivaldi.Sample, from, to vivaldi.Coordinate) vivaldi.Coordinate {
		assert.Equal(t, 20*time.Millisecond, s.RTT)
		to.Vec[0] = (from.Vec[0] + to.Vec[0]) / 2
		return to
	}
	for _, name := range []string{"a", "b"} {
		_, err := stack.Add(name, func(*vivaldi.Env) (vivaldi.Layer, error) { return vivaldi.Layer{Move: halve}, nil })
		require.NoError(t, err)
	}
	peer := vivaldi.Coordinate{Dimensions: 2, Vec: [vivaldi.MaxDimensions]float64{0.1}}
	for _, rtt := range []time.Duration{20 * time.Millisecond, 90 * time.Millisecond} {
		_, _, err := stack.Update(0, vivaldi.Sample{Peer: 1, Coordinate: peer, ErrorEstimate: 1, RTT: rtt})
		require.NoError(t, err)
		require.NoError(t, plain.Update(0, 1, &peer, 1, rtt))
	}
	assert.InDelta(t, plain.Coordinate().Vec[0], layered.Coordinate().Vec[0], 1e-12)
}
