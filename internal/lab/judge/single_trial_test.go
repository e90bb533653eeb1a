package judge

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/trial"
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
	assert.Equal(t, Reproduced, judgedOn(t, resultsOf([]float64{10}, [][][]float64{{{2}, {2}, {2}}}), small).Verdict)
}

func TestControlWithOneTrialSaysWhatToSet(t *testing.T) {
	changed := judgedOn(t, oneTrial(), define.ClaimSpec{Kind: "at_most", Measured: "mean(v)", Published: numbers(9)})
	assert.Contains(t, Control{Outcome: Inconclusive, Changed: changed}.Text(), "it rests on one trial, so set trials")
}
