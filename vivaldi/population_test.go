package vivaldi

import (
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestPopulationRaisesShortRTTsAsANodeDoes(t *testing.T) {
	config := Paper(Euclidean(2))
	config.MinRTT = time.Millisecond
	population, err := NewPopulation(config, 2, rand.New(rand.NewPCG(1, 2)))
	require.NoError(t, err)
	node, err := NewNode(config, rand.New(rand.NewPCG(1, 2)))
	require.NoError(t, err)

	require.NoError(t, node.Update(new(population.Coordinate(1)), population.ErrorEstimate(1), time.Microsecond))
	require.NoError(t, population.Update(0, 1, time.Microsecond))

	assert.Equal(t, node.Coordinate(), population.Coordinate(0))
}
