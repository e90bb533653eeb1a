package judge

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/internal/lab/define"
)

func TestSmallSampleRefutesOnlyTheNearSideOfATail(t *testing.T) {
	for _, c := range []struct {
		kind, measured string
		bound          float64 // The values are 1 to 30.
		want           Verdict
	}{
		{"at_most", "quantile(v, 0.99)", 0.5, NotReproduced},
		{"at_most", "quantile(v, 0.99)", 27.5, NotReproduced}, // Three of 30 have a probability of 0.3%,
		{"at_most", "quantile(v, 0.99)", 28.5, Undecided},     // and two of 3.6%.
		{"at_most", "quantile(v, 0.99)", 99, Undecided},
		{"at_least", "quantile(v, 0.99)", 99, Undecided},
		{"at_least", "quantile(v, 0.01)", 99, NotReproduced},
		{"at_least", "quantile(v, 0.01)", 3.5, NotReproduced},
		{"at_least", "quantile(v, 0.01)", 2.5, Undecided},
		{"at_most", "quantile(v, 0.01)", 0.5, Undecided},
		{"at_most", "1000 * quantile(v, 0.99)", 500, NotReproduced},
		{"at_least", "10 - quantile(v, 0.99)", 9.5, NotReproduced},
		{"at_most", "10 - quantile(v, 0.99)", -99, Undecided},
	} {
		got := judgedOn(t, rising(30, 30), define.ClaimSpec{Kind: c.kind, Measured: c.measured, Published: numbers(c.bound)})
		assert.Equal(t, c.want, got.Verdict, "%v: %s", c, got.Reason)
	}
	fewLargeTrials := slices.Repeat([][]float64{slices.Repeat([]float64{3}, 47)}, 5)
	assert.Equal(t, NotReproduced, judgeCondition(t, resultsOf([]float64{10}, [][][]float64{fewLargeTrials}), "quantile(v, 0.99) < 1").Verdict)
	assert.Equal(t, NotReproduced, judgeCondition(t, rising(30, 30), "quantile(v, 0.99) < 0.5").Verdict)
	assert.Equal(t, Undecided, judgeCondition(t, rising(30, 30), "quantile(v, 0.99) > 99").Verdict)
}

func TestValuesOfOneTrialCountOnceAgainstATail(t *testing.T) {
	trials := make([][]float64, 10)
	for i := range trials {
		trials[i] = []float64{1, 1, 1}
	}
	trials[0] = []float64{9, 9, 9}
	spec := define.ClaimSpec{Kind: "at_most", Measured: "quantile(v, 0.99)", Published: numbers(5)}
	assert.Equal(t, Undecided, judgedOn(t, resultsOf([]float64{10}, [][][]float64{trials}), spec).Verdict)
}

func TestScatterDecidesAnyStatisticButAThinTail(t *testing.T) {
	var values []float64
	for i := range 30 {
		values = append(values, float64(100+i))
	}
	for _, c := range []struct {
		measured string
		bound    float64
		want     Verdict
	}{
		{"quantile(v, 0.99)", 999, Undecided},
		{"quantile(v, 0.99)", 10, NotReproduced},
		{"quantile(v, 0.99)", 99, Undecided}, // within the scatter
		{"quantile(v, 0.01)", 10, Undecided},
		{"quantile(v, 0.9)", 999, Reproduced},
		{"median(v)", 999, Reproduced},
		{"max(v)", 999, Reproduced},
	} {
		spec := define.ClaimSpec{Kind: "at_most", Measured: c.measured, Published: numbers(c.bound), Scatter: tolerance(t, "10%")}
		got := judgedOn(t, resultsOf([]float64{10}, [][][]float64{{values}}), spec)
		assert.Equal(t, c.want, got.Verdict, "%v: %s", c, got.Reason)
	}
}
