package frontier

import (
	"math"
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestBestStaysWithinBothLimits(t *testing.T) {
	settings := []Point{{0, 0, 0}, {1, 0, -2}, {0, 1, -4}, {-1, -1, 100}}
	assert.Equal(t, Match{Count: 0, Setting: 0}, Best(settings, 0, 0))
	assert.Equal(t, Match{Count: -1.5, Setting: 1}, Best(settings, 0.75, 0))
	assert.Equal(t, Match{Count: -4, Setting: 2}, Best(settings, 5, 5))
}

func TestBudgetOutsideTheRangeIsNotComparedWithAnExtremeSetting(t *testing.T) {
	settings := []Point{{0, 0, 0}, {0.2, 0.2, -3}}
	assert.Equal(t, Match{Count: -3, Setting: 1, OverBudget: true}, Best(settings, -1, 1), "faster than every setting")
	assert.Equal(t, Match{Count: -3, Setting: 1, OverBudget: true}, Best(settings, 1, -1), "cheaper than every setting")
}

func TestBestAgreesWithAnExhaustiveSearchOfWeights(t *testing.T) {
	rng := rand.New(rand.NewPCG(1, 1))
	for range 50 {
		p := []Point{{0, 0, 1}} // always within the limits
		for range 3 {
			p = append(p, Point{rng.Float64(), rng.Float64(), rng.Float64()})
		}
		const steps = 50.0
		lowest := math.Inf(1)
		for a := 0.0; a <= steps; a++ {
			for b := 0.0; a+b <= steps; b++ {
				for c := 0.0; a+b+c <= steps; c++ {
					var sum Point
					for i, w := range []float64{steps - a - b - c, a, b, c} {
						sum = Point{sum.Delay + w*p[i].Delay/steps, sum.Cost + w*p[i].Cost/steps, sum.Count + w*p[i].Count/steps}
					}
					if sum.Delay <= 0.4 && sum.Cost <= 0.3 {
						lowest = min(lowest, sum.Count)
					}
				}
			}
		}
		best := Best(p, 0.4, 0.3).Count
		assert.LessOrEqual(t, best, lowest+1e-9)
		assert.InDelta(t, lowest, best, 0.03)
	}
}

func TestBaselineDoesNotJumpAtTheEdgeOfItsRange(t *testing.T) {
	settings := []Point{{0, 1, 10}, {1, 0, 10}, {1, 1, 0}}
	outside, inside := Best(settings, 0.5, 0.499), Best(settings, 0.5, 0.501)
	assert.True(t, outside.OverBudget && !outside.NearEdge)
	assert.True(t, inside.NearEdge && !inside.OverBudget)
	assert.InDelta(t, 10-20*slack, inside.Count, 1e-9)
	assert.InDelta(t, inside.Count, outside.Count, 1e-9)

	roomy := Best(settings, 0.8, 0.8)
	assert.False(t, roomy.NearEdge)
	assert.InDelta(t, 4, roomy.Count, 1e-9)
}
