package closedform_test

import (
	"math"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/internal/lab/closedform"
)

// Of two failed members, one has all its first alerts before the other's low-th: a sum over
// orders of 2k alerts.
func TestTwoFailuresAreCutApartAsOftenAsCounted(t *testing.T) {
	choose := func(n, k int) float64 {
		c := 1.0
		for i := range k {
			c *= float64(n-i) / float64(i+1)
		}
		return c
	}
	for high := 6; high <= 10; high++ {
		for low := 1; low <= 4; low++ {
			p := 0.0 // that the high-th alert of one is preceded by fewer than low of the other
			for i := range low {
				p += choose(high-1+i, i) * choose(20-high-i, 10-high) / choose(20, 10)
			}
			assert.InEpsilon(t, 2*p, closedform.EarlyCut(10, float64(high), float64(low), 2), 2e-3, "%d %d", high, low)
		}
	}
	assert.Zero(t, closedform.EarlyCut(10, 9, 3, 1))
	assert.True(t, math.IsNaN(closedform.EarlyCut(10, 3, 9, 2)))
}
