package judge

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/measure"
	"github.com/swimlab/swimlab/internal/worlds/external"
)

// withFault is like observed, but gives each configuration a fault of some kind.
func withFault(kind string, cells ...[]trial.Observations) *Evidence {
	r := observed(cells...)
	for i := range cells {
		r.Plan.Cells[i].Spec.Faults = []any{map[string]any{kind: map[string]any{}}}
	}
	return r
}

func TestAMetricWithNothingToMeasureRefutesNothing(t *testing.T) {
	const killed, left, both = "where(removal, {n: 20})", "where(removal, {n: 10})", `by(removal, "n")`
	for _, c := range []struct {
		spec define.ClaimSpec
		want Verdict
	}{
		{bounded("at_least", "mean("+killed+") / mean("+left+")", 5), Undecided},
		{bounded("at_most", "max("+both+")", 5), Undecided},
		{bounded(define.Agrees, "mean("+both+")", 1.5), Undecided},
		{bounded("at_least", "count("+left+" < 5) / trials("+left+")", 0.8), Undecided},
		{bounded("exact", "mean("+left+") < 5 ? 1 : 0", 1), Undecided},
		{define.ClaimSpec{Kind: "at_least", Measured: "mean(" + killed + ")", Expect: "mean(" + left + ")"}, Undecided},
		{define.ClaimSpec{Kind: "order", Order: "rising", Measured: "mean(" + both + ")"}, Undecided},
		{define.ClaimSpec{Kind: "order", Measured: "max(" + left + ") < 5", Share: tolerance(t, "80%")}, Undecided},
		{condition("mean(" + left + ") < 5 and mean(" + killed + ") < 5"), Undecided},
		{condition("mean(" + left + ") < 5 or mean(" + killed + ") < 1"), Undecided},
		// The other values still decide what they can.
		{bounded("at_most", "max("+both+")", 1), NotReproduced},
		{bounded(define.Agrees, "mean("+both+")", 9), NotReproduced},
		{condition("mean(" + left + ") < 5 and mean(" + killed + ") < 1"), NotReproduced},
		{condition("mean(" + killed + ") < 5 or mean(" + left + ") < 5"), Reproduced},
		{bounded("at_most", "max(removal)", 5), Reproduced},
		{condition("count(" + left + ") == trials(" + left + ")"), NotReproduced},
	} {
		r := withFault("restart", repeated(20, metrics{"removal": {}}), waited("removal", 20, 0))
		got := judgedOn(t, r, c.spec)
		assert.Equal(t, c.want, got.Verdict, "%s: %s", c.spec.Measured, got.Reason)
		if c.want == Undecided {
			assert.Contains(t, got.Doubt, "removal has nothing to measure in n=10, so choose another metric for that case")
			c.spec.Required = true
			assert.Equal(t, NotReproduced, judgedOn(t, r, c.spec).Verdict, "required: %s", c.spec.Measured)
		} else {
			assert.NotContains(t, got.Reason, "never observed", "the reason names the value that decided")
		}
	}
}

func TestOnlyAnEventThatNeverCameMakesAnEmptySampleEvidence(t *testing.T) {
	for _, c := range []struct {
		metric, fault string
		others        metrics
		want          Verdict
	}{
		{"verdict_s", "leave", nil, Undecided},
		{"unremoved", "restart", nil, Undecided},
		{"healthy_removal_s", "restart", nil, Undecided},
		{"false_positives", "slow", nil, Undecided},
		{"anomaly_detection", "crash", nil, Undecided},
		{"anomaly_detection", "slow", nil, NotReproduced},
		{"agreement", "crash", nil, Undecided}, // An old trial doesn't say how long it watched.
		{"join_latency", "restart", metrics{"join_missed": {}}, Undecided},
		{"join_latency", "join", metrics{"join_missed": {3}}, Undecided}, // An old trial doesn't say how long it watched.
		{"join_latency", "join", nil, Undecided},                         // An old trial doesn't say how long it watched.
		{"infection_median", "restart", metrics{"infection_missed": {}}, Undecided},
		{"infection_median", "crash", metrics{"infection_missed": {3}}, Undecided}, // An old trial doesn't say how long it watched.
	} {
		samples := metrics{c.metric: {}}
		for name, values := range c.others {
			samples[name] = values
		}
		got := judgedOn(t, withFault(c.fault, repeated(20, samples)), bounded("at_most", "mean("+c.metric+")", 5))
		assert.Equal(t, c.want, got.Verdict, "%v: %s", c, got.Reason)
	}
	neverDetected := withFault("crash", waited("verdict_s", 0, 20))
	assert.Equal(t, NotReproduced, judgedOn(t, neverDetected, bounded("at_most", "max(verdict_s)", 20)).Verdict)
}

func TestAnEmptySampleOfAUsersWorldStillRefutes(t *testing.T) {
	r := observed(repeated(20, metrics{"verdict_s": {}}))
	own := trial.Measure{Name: "verdict_s", Traits: measure.TraitsOfCustom("verdict_s", "s")}
	r.Plan.Cells[0].World = &external.World{Observes: map[string][]trial.Measure{"swim": {own}}}
	assert.Equal(t, NotReproduced, judgedOn(t, r, bounded("at_most", "max(verdict_s)", 20)).Verdict)
}
