package vivaldi

import (
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// Ten peers are replaced one by one, as in a deploy.
func TestMemoryFollowsThePeersAndNotTheLimit(t *testing.T) {
	const size = 10
	config := Serf()
	config.Decay.Neighbours = 4096
	m := newMember(t, config)
	place := somewhere(rand.New(rand.NewPCG(1, 1)), config.Space)
	for peer := range 1000 {
		m.Forget(peer - size)
		require.NoError(t, m.Update(time.Duration(peer)*time.Second, peer, &place, 0.3, 20*ms))
	}
	assert.LessOrEqual(t, cap(m.filter.peers.entries), 2*size)
	assert.LessOrEqual(t, cap(m.filter.samples), 2*size*config.Filter.Window)
	assert.LessOrEqual(t, cap(m.neighbours.samples), 2*size)
	assert.Len(t, m.filter.peers.slots, size, "no present peer was dropped")
}

func TestDistanceToAnUnknownOrForeignCoordinateIsUnknown(t *testing.T) {
	m := newMember(t, Serf())
	own := m.Coordinate()
	assert.Less(t, m.Distance(&own), time.Second)
	for _, other := range []Coordinate{{}, {Dimensions: 2}, {Dimensions: own.Dimensions, Radius: 0.05}} {
		assert.Equal(t, Unknown, m.Distance(&other), "%v", other)
		assert.Equal(t, Unknown, m.node.Distance(&other), "%v", other)
	}
}
