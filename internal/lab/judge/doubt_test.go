package judge

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/worlds"
)

func oneTrial() *Evidence { return resultsOf([]float64{10, 20, 30}, [][][]float64{{{1}}, {{2}}, {{}}}) }

func TestOneTrialDecidesOnlyARequiredClaim(t *testing.T) {
	for _, c := range []struct {
		spec     define.ClaimSpec
		required Verdict
	}{
		{define.ClaimSpec{Kind: "at_most", Measured: "mean(v)", Published: numbers(9)}, Reproduced},
		{define.ClaimSpec{Kind: "exact", Measured: "max(v)", Published: numbers(0)}, NotReproduced},
		{define.ClaimSpec{Kind: "at_least", Measured: "9", Expect: "mean(v)"}, Reproduced},
		{define.ClaimSpec{Kind: "trend", Trend: "rising", Measured: `slope(v, "n")`}, Reproduced},
		{define.ClaimSpec{Kind: "order", Measured: "mean(where(v, {n: 10}))>mean(where(v, {n: 20}))"}, NotReproduced},
		{define.ClaimSpec{Kind: "order", Order: "rising", Measured: `mean(by(where(v, {n: [10, 20]}), "n"))`}, Reproduced},
		{define.ClaimSpec{Kind: "order", Share: tolerance(t, "90%"), Measured: "mean(v) < 9"}, Reproduced},
		{define.ClaimSpec{Kind: "at_most", Measured: "mean(where(v, {n: 30}))", Published: numbers(9)}, NotReproduced}, // never observed
	} {
		got := judgedOn(t, oneTrial(), c.spec)
		assert.Equal(t, Undecided, got.Verdict, c.spec.Measured)
		assert.Contains(t, got.Reason, "set trials to 10 or more", c.spec.Measured)
		c.spec.Required = true
		assert.Equal(t, c.required, judgedOn(t, oneTrial(), c.spec).Verdict, c.spec.Measured)
	}
}

// datasetWorld says of the metric v that it describes a dataset, unless the network is generated.
type datasetWorld struct{ trial.World }

func (datasetWorld) Measures(string) []trial.Measure {
	return []trial.Measure{{Name: "v", DescribesDataset: func(s trial.Spec) bool { return s.Network["generated"] == nil }}}
}

func TestOneTrialDecidesIfOtherSeedsAreKnown(t *testing.T) {
	small := define.ClaimSpec{Kind: "at_most", Measured: "mean(v)", Published: numbers(99)}

	scattered := small
	scattered.Scatter = tolerance(t, "10%")
	assert.Equal(t, Reproduced, judgedOn(t, oneTrial(), scattered).Verdict, "scatter")

	r := oneTrial()
	r.Plan.Definition.Resample = []string{"n"}
	assert.Equal(t, Reproduced, judgedOn(t, r, small).Verdict, "resample")
	same := define.ClaimSpec{Kind: "at_most", Measured: "0 * mean(v) + 5", Published: numbers(99)}
	assert.Equal(t, Reproduced, judgedOn(t, r, same).Verdict, "resampled combinations that all agree")

	formula := define.ClaimSpec{Kind: "exact", Measured: "max(n)", Published: numbers(30)}
	assert.Equal(t, Reproduced, judgedOn(t, oneTrial(), formula).Verdict, "no metric")

	r = oneTrial()
	for i := range r.Plan.Cells {
		r.Plan.Cells[i].World = datasetWorld{}
	}
	assert.Equal(t, Reproduced, judgedOn(t, r, small).Verdict, "a dataset")
	r.Plan.Cells[0].Spec.Network = map[string]any{"generated": true}
	assert.Equal(t, Undecided, judgedOn(t, r, small).Verdict, "a generated network")
}

func TestOneTrialWithAValueAmongSeveralDecidesNothing(t *testing.T) {
	small := define.ClaimSpec{Kind: "at_most", Measured: "mean(v)", Published: numbers(9)}
	lone := judgedOn(t, resultsOf([]float64{10}, [][][]float64{{{}, {2}, {}, {}}}), small)
	assert.Equal(t, Undecided, lone.Verdict)
	assert.Contains(t, lone.Reason, "so that more trials have a value")

	r := resultsOf([]float64{10, 20}, [][][]float64{{{}, {2}, {}}, {{5}, {5.1}, {5.2}}})
	assert.Equal(t, Undecided, judgeCondition(t, r, "mean(where(v, {n: 10})) < 9").Verdict, "other configurations don't help")
	assert.Equal(t, Undecided, judgeCondition(t, r, `mean(by(v, "n")) < 9`).Verdict)
	assert.Equal(t, Reproduced, judgeCondition(t, r, "mean(where(v, {n: 20})) < 9").Verdict)
}

func TestControlWithOneTrialSaysWhatToSet(t *testing.T) {
	changed := judgedOn(t, oneTrial(), define.ClaimSpec{Kind: "at_most", Measured: "mean(v)", Published: numbers(9)})
	assert.Contains(t, Control{Outcome: Inconclusive, Changed: changed}.Text(), "it rests on one trial, so set trials")
}

func judgeCondition(t *testing.T, r *Evidence, condition string) Claim {
	t.Helper()
	return judgedOn(t, r, define.ClaimSpec{Kind: "order", Measured: condition})
}

// tied returns results in which every seed measures a at n = 10, and b at n = 20.
func tied(seeds int, a, b []float64) *Evidence {
	return resultsOf([]float64{10, 20}, [][][]float64{slices.Repeat([][]float64{a}, seeds), slices.Repeat([][]float64{b}, seeds)})
}

func TestFewerThanTenTiedTrialsDecideNothing(t *testing.T) {
	for _, spec := range []define.ClaimSpec{
		{Kind: "relative", Measured: "mean(where(v, {n: 10}))", Published: numbers(1.52), Tolerance: tolerance(t, "10%")},
		{Kind: define.Agrees, Measured: "mean(where(v, {n: 10}))", Published: numbers(1.52)},
		{Kind: "order", Measured: "mean(where(v, {n: 10})) < mean(where(v, {n: 20}))"},
		{Kind: "at_most", Measured: "sum(where(v, {n: 10})) / sum(where(v, {n: 20}))", Published: numbers(1)},
		{Kind: "at_most", Measured: "9", Expect: "max(v)"},
		{Kind: "trend", Trend: "rising", Measured: `slope(v, "n")`},
	} {
		few, enough := tied(9, []float64{1}, []float64{0}), tied(10, []float64{1}, []float64{0})
		got := judgedOn(t, few, spec)
		assert.Equal(t, Undecided, got.Verdict, spec.Measured)
		assert.Equal(t, "only 9 trials measured v and they tie, so set trials to 10 or more", got.Doubt)
		assert.Equal(t, NotReproduced, judgedOn(t, enough, spec).Verdict, spec.Measured)
		spec.Required = true
		assert.Equal(t, NotReproduced, judgedOn(t, few, spec).Verdict, spec.Measured)
	}
}

func TestUndefinedValuesDecideOnlyARequiredClaim(t *testing.T) {
	for _, spec := range []define.ClaimSpec{
		{Kind: "at_most", Measured: "sum(v) / sum(v)", Published: numbers(0.5)},
		{Kind: "at_most", Measured: "1", Expect: "sum(v) / sum(v)"},
		{Kind: "exact", Measured: "within(sum(v) / sum(v), 0, 1)", Published: numbers(1)},
		{Kind: "order", Measured: "sum(v) / sum(v) < 0.5"},
		{Kind: "order", Measured: "sum(v) / sum(v) < 0.5", Share: tolerance(t, "90%")},
		{Kind: "trend", Trend: "rising", Measured: `slope(v, "n")`},
	} {
		r := tied(10, []float64{0}, nil)
		got := judgedOn(t, r, spec)
		assert.Equal(t, Undecided, got.Verdict, spec.Measured)
		assert.NotEmpty(t, got.Doubt, spec.Measured)
		spec.Required = true
		assert.Equal(t, NotReproduced, judgedOn(t, r, spec).Verdict, spec.Measured)
	}
}

func TestSeedsWithAnUndefinedRatioDoNotFailAShare(t *testing.T) {
	r := resultsOf([]float64{10}, [][][]float64{slices.Repeat([][]float64{{0}, {1}}, 20)})
	for condition, want := range map[string]Verdict{"sum(v) / sum(v) < 2": Undecided, "sum(v) / sum(v) > 2": NotReproduced} {
		assert.Equal(t, want, judgedOn(t, r, define.ClaimSpec{Kind: "order", Measured: condition, Share: tolerance(t, "90%")}).Verdict)
	}
}

func TestEventThatNeverHappenedFailsItsClaim(t *testing.T) {
	for _, statistic := range []string{"mean(where(v, {n: 20}))", "sd(where(v, {n: 20}))", `slope(where(v, {n: 20}), "n")`} {
		got := judgeCondition(t, tied(3, []float64{1}, nil), "mean(where(v, {n: 10})) < "+statistic)
		assert.Equal(t, NotReproduced, got.Verdict, got.Reason)
	}
}

func TestCurveHasNoValuePastTheConfiguredEnd(t *testing.T) {
	type keys = map[string]any
	swim, vivaldi := keys{"protocol": "swim", "preset": "lan", "members": 4, "protocol_period": "2s"}, keys{"protocol": "vivaldi", "neighbours": 5}
	hosts, pause := keys{"dataset": "synthetic-internet:32"}, keys{"at": "10s", "pause": keys{"members": 1, "for": "20s"}}
	for _, c := range []struct {
		metric string
		spec   trial.Spec // ends at x = 30
		later  Verdict
	}{
		{"group_size", trial.Spec{System: swim, Run: keys{"duration": "30s"}}, Undecided},
		{"group_size", trial.Spec{System: swim, Faults: []any{pause}}, Undecided},
		{"coordinate_error_over_time", trial.Spec{System: swim, Run: keys{"duration": "60s"}}, Undecided},
		{"error_over_time_ms", trial.Spec{System: vivaldi, Network: hosts, Run: keys{"duration": "30s"}}, Undecided},
		{"error_over_time_ms", trial.Spec{System: vivaldi, Network: hosts, Run: keys{"rounds": 6}}, Undecided},
		{"error_over_time_ms", trial.Spec{System: vivaldi, Network: hosts, Run: keys{"samples": 30}}, Undecided},
		{"infected", trial.Spec{System: swim, Faults: []any{pause}, Run: keys{"duration": "70s"}}, Undecided},
		{"relative_error_cdf", trial.Spec{System: vivaldi, Network: hosts, Run: keys{"samples": 30}}, Reproduced},
	} {
		r := resultsOf([]float64{10}, [][][]float64{make([][]float64, 10)})
		r.Plan.Definition.Measure, r.Plan.Curves[c.metric] = []string{c.metric}, true
		r.Plan.Cells[0].World, r.Plan.Cells[0].Spec = worlds.NewSimulation(nil), c.spec
		for _, seen := range r.Trials[0] {
			seen.Series[c.metric] = trial.Series{X: []float64{1, 12}, Y: []float64{1, 4}}
		}
		assert.Equal(t, Undecided, judgeCondition(t, r, "mean(at("+c.metric+", 0)) == 1").Verdict, "before the first point")
		assert.Equal(t, Reproduced, judgeCondition(t, r, "mean(at("+c.metric+", 30)) == 4").Verdict, c)
		assert.Equal(t, c.later, judgeCondition(t, r, "mean(at("+c.metric+", 31)) == 4").Verdict, c)
	}
}

func TestAFewUnanimousSeedsDecideNoShare(t *testing.T) {
	spec := define.ClaimSpec{Kind: "order", Share: tolerance(t, "70%"), Measured: "mean(v) < 9"}
	three := [][]float64{{1}, {2}, {3}}
	assert.Equal(t, Undecided, judgedOn(t, resultsOf([]float64{10}, [][][]float64{three}), spec).Verdict)
	for condition, want := range map[string]Claim{
		"mean(v) < 9": {Verdict: Reproduced, Reason: "holds in 100% of 12 seeds, which is the 70% that was asked for"},
		"mean(v) < 1": {Verdict: NotReproduced, Reason: "holds in 0% of 12 seeds, which is not the 70% that was asked for"},
	} {
		spec.Measured = condition
		got := judgedOn(t, resultsOf([]float64{10}, [][][]float64{slices.Repeat(three, 4)}), spec)
		assert.Equal(t, want.Verdict, got.Verdict)
		assert.Contains(t, got.Reason, want.Reason)
	}
}

func TestComparisonWithNaNDecidesNothing(t *testing.T) {
	assert.Equal(t, isUndefined, judgeCondition(t, tied(10, []float64{0}, []float64{0}), "log(sum(v)) - log(sum(v)) < 1").Doubt)
}

func TestLargestMedianStaysWithinTheMeasurements(t *testing.T) {
	clumps := append(slices.Repeat([][]float64{{2}, {10}}, 5), []float64{2.1})
	spec := define.ClaimSpec{Kind: "at_least", Measured: `max(median(by(v, "n")))`, Published: numbers(1.9)}
	assert.Equal(t, Reproduced, judgedOn(t, resultsOf([]float64{10}, [][][]float64{clumps}), spec).Verdict)
}

func TestInfiniteRatioFailsOnlyAClaimThatExcludesIt(t *testing.T) {
	const ratio = "mean(where(v, {n: 10})) / mean(where(v, {n: 20}))"
	perfect := tied(10, []float64{1}, []float64{0})
	for _, c := range []struct {
		spec define.ClaimSpec
		want Verdict
	}{
		{define.ClaimSpec{Kind: "at_least", Measured: ratio, Published: numbers(2)}, Undecided},
		{define.ClaimSpec{Kind: "at_most", Measured: "2", Expect: ratio}, Undecided},
		{define.ClaimSpec{Kind: "at_most", Measured: ratio, Published: numbers(2)}, NotReproduced},
		{define.ClaimSpec{Kind: "at_least", Measured: "2", Expect: ratio}, NotReproduced},
		{define.ClaimSpec{Kind: "at_least", Measured: `1 / mean(by(v, "n"))`, Published: numbers(2)}, NotReproduced}, // 1 and +Inf
		{define.ClaimSpec{Kind: "at_least", Measured: ratio, Published: numbers(2), Required: true}, NotReproduced},
	} {
		got := judgedOn(t, perfect, c.spec)
		assert.Equal(t, c.want, got.Verdict, c.spec)
		assert.Equal(t, c.want == Undecided, got.Doubt == isInfinite, got.Reason)
		assert.Equal(t, NotReproduced, judgedOn(t, tied(10, []float64{1}, nil), c.spec).Verdict, "the event never happened")
	}
}

func TestReasonNamesALackingValueOnce(t *testing.T) {
	got := judgedOn(t, tied(10, []float64{1}, nil), define.ClaimSpec{Kind: "trend", Trend: "rising", Measured: `slope(v, "n")`})
	const doubt = "v was observed at only one value of n, and a slope needs two; include another value at which the metric is observed"
	assert.Equal(t, "the claim can't be decided, because "+doubt, got.Reason)
	assert.Equal(t, doubt, got.Doubt)
}
