package judge

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/worlds"
)

// rising returns the results of so many trials, of which the first ones have the values 1, 2, and so on.
func rising(trials, withValue int) *Evidence {
	values := make([][]float64, trials)
	for i := range withValue {
		values[i] = []float64{float64(i + 1)}
	}
	return resultsOf([]float64{10}, [][][]float64{values})
}

func TestRangeOfFewRunsEstablishesNothingButAnExtremeRefutes(t *testing.T) {
	for _, c := range []struct {
		trials         int
		kind, measured string
		bound          float64
		want           Verdict
	}{
		{3, "at_most", "quantile(v, 0.99)", 9, Undecided},
		{3, "at_most", "quantile(v, 0.99)", 0.5, NotReproduced},
		{3, "at_most", "median(v)", 9, Undecided},
		{9, "at_most", "max(v)", 99, Undecided},
		{10, "at_most", "max(v)", 99, Reproduced},
		{3, "at_most", "max(v)", 2, NotReproduced},
		{3, "at_most", "max(v) / 60", 0.04, NotReproduced},
		{1, "at_most", "max(v)", 0.5, Undecided},
		{3, "at_most", "ceil(max(v))", 2, NotReproduced},
		{3, "at_most", "quantile(v, 1)", 2, NotReproduced},
		{5, "at_most", "sum(v) / count(v)", 99, Reproduced},
		{3, "at_least", "min(v)", 2, NotReproduced},
		{3, "at_least", "10 - max(v)", 8, NotReproduced},
		{3, "at_least", "max(v)", 9, Undecided},
		{3, "at_most", "min(v)", 0.5, Undecided},
		{3, "at_most", "-1 * max(v)", -9, Undecided},
		{199, "at_most", "quantile(v, 0.99)", 999, Undecided},
		{200, "at_most", "quantile(v, 0.99)", 999, Reproduced},
		{20, "at_most", "quantile(v, 0.9)", 999, Reproduced},
		{20, "at_most", "quantile(v, 0.99)", 0.5, NotReproduced},
		{20, "at_least", "quantile(v, 0.99)", 0.5, Undecided},
		{199, "at_least", "quantile(v, 0.01)", -999, Undecided},
		{200, "at_least", "quantile(v, 0.01)", -999, Reproduced},
	} {
		spec := define.ClaimSpec{Kind: c.kind, Measured: c.measured, Published: numbers(c.bound)}
		got := judgedOn(t, rising(c.trials, c.trials), spec)
		assert.Equal(t, c.want, got.Verdict, "%v: %s", c, got.Reason)
	}
	assert.Equal(t, NotReproduced, judgeCondition(t, rising(3, 3), "max(v) < 2.5").Verdict)
	assert.Equal(t, Undecided, judgeCondition(t, rising(3, 3), "max(v) < 9").Verdict)
	assert.Equal(t, NotReproduced, judgeCondition(t, rising(5, 5), "mean(v) > 99 and max(v) < 9").Verdict)
	assert.Equal(t, NotReproduced, judgeCondition(t, rising(5, 1), "max(v) < 0.5").Verdict)
	assert.Contains(t, judgeCondition(t, rising(20, 3), "max(v) < 9").Doubt, "the range of 3 runs")

	assert.Equal(t, Undecided, judgeCondition(t, rising(10, 10), "quantile(v, 0.99) < 99").Verdict)
	assert.Equal(t, NotReproduced, judgeCondition(t, rising(10, 10), "quantile(v, 0.01) > 99").Verdict)
	assert.Equal(t, NotReproduced, judgeCondition(t, rising(10, 10), "mean(v) > 99 and quantile(v, 0.99) < 99").Verdict)
	for _, bound := range []string{"quantile(v, 0.99) / 99", "quantile(v, 0.99) * 99"} {
		assert.Equal(t, Undecided, judgedOn(t, rising(10, 10), define.ClaimSpec{Kind: "at_most", Measured: "mean(v)", Expect: bound}).Verdict, bound)
	}

	for _, measured := range []string{"quantile(v, 0.1)", "quantile(v, 0.9)"} {
		farOff := define.ClaimSpec{Kind: define.Agrees, Measured: measured, Published: numbers(9999), Repetitions: 20}
		assert.Equal(t, NotReproduced, judgedOn(t, rising(20, 20), farOff).Verdict, measured)
		assert.Equal(t, Undecided, judgedOn(t, rising(19, 19), farOff).Verdict, measured)
	}

	required := define.ClaimSpec{Kind: "at_most", Measured: "quantile(v, 0.99)", Published: numbers(9), Required: true}
	assert.Equal(t, Reproduced, judgedOn(t, rising(3, 3), required).Verdict)
}

func TestEveryTrialContributesToACount(t *testing.T) {
	for _, measured := range []string{"count(v) / trials(v)", "count(v < 9) / trials(v)"} {
		rare := define.ClaimSpec{Kind: "at_most", Measured: measured, Published: numbers(0.2)}
		for events := range 3 {
			assert.Equal(t, Reproduced, judgedOn(t, rising(100, events), rare).Verdict, "%s with %d events", measured, events)
		}
		assert.Contains(t, judgedOn(t, rising(3, 0), rare).Doubt, "only 3 trials measured v and they tie")
	}
	assert.Contains(t, judgeCondition(t, rising(100, 1), "count(v) < 9 and mean(v) < 9").Doubt, "it rests on one trial")
}

func TestCurveHasNoValueAfterADetectionStoppedItsTrial(t *testing.T) {
	for stop, later := range map[string]Verdict{"detected": Undecided, "removed": Reproduced} {
		r := rising(10, 0)
		r.Plan.Definition.Measure, r.Plan.Curves["group_size"] = []string{"group_size"}, true
		r.Plan.Cells[0].World, r.Plan.Cells[0].Spec = worlds.NewSimulation(nil), trial.Spec{
			System: map[string]any{"protocol": "swim", "preset": "lan", "members": 4},
			Faults: []any{map[string]any{"at": "1s", "crash": map[string]any{"members": 1}}},
			Run:    map[string]any{"duration": "30s", "stop_when": stop},
		}
		for i := range r.Trials[0] {
			r.Trials[0][i].Series["group_size"] = trial.Series{X: []float64{0, float64(2 + i)}, Y: []float64{4, 4}}
			r.Trials[0][i].Virtual = time.Duration(2500+1000*i) * time.Millisecond
		}
		assert.Equal(t, Reproduced, judgeCondition(t, r, "mean(at(group_size, 2.4)) == 4").Verdict, stop)
		assert.Equal(t, later, judgeCondition(t, r, "mean(at(group_size, 3)) == 4").Verdict, stop)
	}
}
