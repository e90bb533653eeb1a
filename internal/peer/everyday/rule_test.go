package everyday

import (
	"fmt"
	"math"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/internal/trial"
)

// The rule: two worlds differ in a scenario if, for any quantity, all three of these hold.
//
//   - One mean is more than twice the other.
//   - The means are more than three standard errors of their difference apart, so chance is unlikely.
//   - The means are further apart than the quantity's floor, so that 0.1 s against 0.3 s doesn't count.
const (
	trials         = 30 // in each world
	factor         = 2
	standardErrors = 3
)

// A quantity is what the rule compares. of returns false if a trial has no value.
type quantity struct {
	name  string
	floor float64
	of    func(trial.Observations) (float64, bool)
}

var quantities = []quantity{
	// Both shares are needed, because 100% against 40% is a factor of two in one, and 100% against 60% in the other.
	{"share of trials whose lists agree at the end", 0.25, func(o trial.Observations) (float64, bool) { return float64(len(o.Samples["agreement"])), true }},
	{"share of trials whose lists differ at the end", 0.25, func(o trial.Observations) (float64, bool) { return float64(1 - len(o.Samples["agreement"])), true }},
	metric("agreement", 1),
	metric("absence_s", 1),
	metric("false_removals", 1),
	metric("removal", 1),
	metric("messages_sent", 1),
}

// metric is the mean of a metric's values in a trial.
func metric(name string, floor float64) quantity {
	return quantity{name, floor, func(o trial.Observations) (float64, bool) {
		mean, _ := meanAndVariance(o.Samples[name])
		return mean, len(o.Samples[name]) > 0
	}}
}

// meanAndVariance returns the mean of the values, and the variance of that mean.
func meanAndVariance(values []float64) (mean, variance float64) {
	n := float64(len(values))
	for _, x := range values {
		mean += x / n
	}
	for _, x := range values {
		variance += (x - mean) * (x - mean) / (n - 1) / n
	}
	return mean, variance
}

func (q quantity) collect(all []trial.Observations) (values []float64) {
	for _, o := range all {
		if x, has := q.of(o); has {
			values = append(values, x)
		}
	}
	return values
}

// findDifferences applies the rule, and describes each quantity that differs.
func findDifferences(ours, theirs []trial.Observations) (differences []string) {
	const fewestValues = 5 // with fewer, the standard error means little
	for _, q := range quantities {
		xs, ys := q.collect(ours), q.collect(theirs)
		if min(len(xs), len(ys)) < fewestValues {
			continue
		}
		x, xVariance := meanAndVariance(xs)
		y, yVariance := meanAndVariance(ys)
		if max(x, y) > factor*min(x, y) && math.Abs(x-y) > max(q.floor, standardErrors*math.Sqrt(xVariance+yVariance)) {
			differences = append(differences, fmt.Sprintf("%s: %.3g against %.3g", q.name, x, y))
		}
	}
	return differences
}

func TestRuleNeedsALargeCertainAndRelevantDifference(t *testing.T) {
	absences := func(values ...float64) (all []trial.Observations) {
		for i := range trials {
			all = append(all, trial.Observations{Samples: map[string][]float64{"absence_s": {values[i%len(values)]}}})
		}
		return all
	}
	assert.Len(t, findDifferences(absences(1, 2), absences(3, 4)), 1)
	assert.Len(t, findDifferences(absences(3, 4), absences(0)), 1)
	assert.Empty(t, findDifferences(absences(10), absences(19)), "less than a factor of two")
	assert.Empty(t, findDifferences(absences(0.1), absences(0.9)), "below the floor")
	assert.Empty(t, findDifferences(absences(1), absences(0, 0, 0, 0, 0, 0, 0, 0, 0, 90)), "two outliers")
}
