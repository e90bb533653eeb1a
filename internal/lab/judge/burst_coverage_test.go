package judge

import (
	"math/rand/v2"
	"testing"

	"github.com/stretchr/testify/assert"
)

// mistakes is a source of false positives. Each wrong verdict stays in one list, or spreads to a number of them.
type mistakes struct {
	verdicts, spreading float64 // per trial, and the fraction that spreads
	least, most         int     // lists that a spreading verdict reaches
	stormy              float64 // the fraction of trials with ten times as many verdicts
}

func (m mistakes) draw(r *rand.Rand) []float64 {
	rate, total := m.verdicts, 0
	if r.Float64() < m.stormy {
		rate *= 10
	}
	for range int(poisson(rate)(r)[0]) {
		if total++; r.Float64() < m.spreading {
			total += m.least - 1 + r.IntN(m.most-m.least+1)
		}
	}
	return []float64{float64(total)}
}

func (m mistakes) mean() float64 {
	return m.verdicts * (1 + 9*m.stormy) * (1 + m.spreading*(float64(m.least+m.most)/2-1))
}

// The populations, the seed, and the limit of 90% were fixed before the first run.
// The allowance for clumps was added after two of them, whose mistakes spread only part of the way, were covered in 83% to 87%.
func TestIntervalsOfCountsThatSpreadCoverTheTruth(t *testing.T) {
	if testing.Short() {
		t.Skip("computes thousands of intervals")
	}
	const members, sets, quiet, loud = 64, 200, "mean(where(false_positives, {n: 10}))", "mean(where(false_positives, {n: 20}))"
	for _, c := range []struct {
		name             string
		quiet, loud      mistakes
		breaksAssumption bool
	}{
		{"none spreads", mistakes{0.3, 0, 1, 1, 0}, mistakes{12, 0, 1, 1, 0}, false},
		{"1% spreads in both", mistakes{1, 0.01, 63, 63, 0}, mistakes{10, 0.01, 63, 63, 0}, false},
		{"10% spreads in both", mistakes{0.3, 0.1, 63, 63, 0}, mistakes{3, 0.1, 63, 63, 0}, false},
		{"all spread", mistakes{0.03, 1, 63, 63, 0}, mistakes{0.5, 1, 63, 63, 0}, false},
		{"refutations stop the spread midway", mistakes{0.5, 0.1, 5, 40, 0}, mistakes{5, 0.1, 5, 40, 0}, false},
		{"spreads to a quarter at most", mistakes{0.2, 0.3, 8, 16, 0}, mistakes{2, 0.3, 8, 16, 0}, false},
		{"stormy trials", mistakes{0.4, 0.03, 63, 63, 0.05}, mistakes{4, 0.03, 63, 63, 0.05}, false},
		{"equal configurations", mistakes{2, 0.02, 63, 63, 0}, mistakes{2, 0.02, 63, 63, 0}, false},
		{"only the quiet one spreads", mistakes{0.3, 0.1, 63, 63, 0}, mistakes{12, 0, 1, 1, 0}, true},
	} {
		p := truePopulation{metric: "false_positives", cells: []draw{c.quiet.draw, c.loud.draw}}
		truths := []float64{c.quiet.mean(), c.loud.mean(), c.quiet.mean() / c.loud.mean()}
		for _, trials := range []int{10, 30, 100} {
			random, covered := rand.New(rand.NewPCG(2027, uint64(trials))), [3]int{}
			for range sets {
				e, _ := p.sample(random, trials)
				for i := range e.Plan.Cells {
					e.Plan.Cells[i].Spec.System["members"] = members
				}
				for k, source := range []string{quiet, loud, quiet + " / " + loud} {
					got := judgedOn(t, e, bounded("at_most", source, 1))
					low, _ := got.Low.(float64)
					high, _ := got.High.(float64)
					covered[k] += int(truth(got.Measured == nil || low <= truths[k] && truths[k] <= high))
				}
			}
			t.Logf("%s, %d trials: quiet, loud, and their ratio are covered in %v of %d sets", c.name, trials, covered, sets)
			if !c.breaksAssumption {
				assert.GreaterOrEqual(t, min(covered[0], covered[1], covered[2]), sets*9/10, "%s, %d trials", c.name, trials)
			}
		}
	}
}
