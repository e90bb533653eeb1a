package curves

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
)

const attacked = "system: {protocol: vivaldi, pattern: random, attack: {kind: disorder, share: 0.3}}\nnetwork: {dataset: 'synthetic-internet:64'}\n"

func TestSparseErrorsLieBetweenTheirNeighbors(t *testing.T) {
	for name, c := range map[string]struct {
		setup, metric, sparse, exact string
		xs                           []float64
	}{
		"before an attack": {attacked, "honest_error_over_time", "samples: 1001, attack_after: 500", "samples: %[1]d, attack_after: %[2]d", []float64{10, 25}},
		"during an attack": {attacked, "honest_error_over_time", "samples: 1001, attack_after: 500", "samples: %[1]d, attack_after: 500", []float64{505, 510}},
		"a long trial":     {vivaldi, "error_over_time_ms", "duration: 5000s", "duration: %[1]ds", []float64{10, 25}},
	} {
		curve, _ := simulate(t, 1, c.setup, "", c.sparse, c.metric)
		for _, x := range c.xs {
			short, _ := simulate(t, 1, c.setup, "", fmt.Sprintf(c.exact, int(x), int(x)-1), c.metric)
			before, after := curve.Neighbors(x)
			truth := valueAt(t, short, x)
			assert.InDelta(t, (before+after)/2, truth, max(before-after, after-before)/2+0.1*truth, "%s at %v", name, x)
			assert.Greater(t, max(valueAt(t, curve, x)/truth, truth/valueAt(t, curve, x)), 1.1, "%s: a line misses the error at %v", name, x)
		}
	}
}

func TestDenseErrorsAndPointsAreExact(t *testing.T) {
	curve, _ := simulate(t, 1, attacked, "", "samples: 1001, attack_after: 500", "honest_error_over_time")
	for _, x := range []float64{51, 425, 500, 925} {
		before, after := curve.Neighbors(x)
		assert.Equal(t, []float64{valueAt(t, curve, x), valueAt(t, curve, x)}, []float64{before, after}, x)
	}
}

func TestAveragesOfErrorsLieBetweenThoseOnBothSides(t *testing.T) {
	curve, _ := simulate(t, 1, vivaldi, "", "samples: 1000", "sample_error_over_time")
	before, after := curve.Neighbors(18)
	assert.Equal(t, []float64{valueAt(t, curve, 30), valueAt(t, curve, 10)}, []float64{before, after})
}
