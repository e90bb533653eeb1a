package judge

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/trial"
)

// withEvents makes trials of which the first few have one event of a metric.
func withEvents(metric string, eventful, trials int) []trial.Observations {
	return append(repeated(eventful, metrics{metric: {1}}), repeated(trials-eventful, metrics{metric: {0}})...)
}

func intervalOf(t *testing.T, r *Evidence, source string) *Interval {
	t.Helper()
	x, err := Compile(source, r.Plan.Definition.Names())
	require.NoError(t, err)
	estimate, err := r.Evaluate(r.Plan.All(), nil).Estimate(x, true)
	require.NoError(t, err, source)
	return estimate.Interval
}

// The limits for 0 and 20 of 20 are from the formula 1 − 0.025^(1/20). Those for 4 solve the binomial's tail sums.
func TestAProportionGetsTheBinomialIntervalInAnySpelling(t *testing.T) {
	for k, want := range map[int][2]float64{0: {0, 16.843}, 4: {5.733, 43.661}, 20: {83.157, 100}} {
		for _, source := range []string{
			"100 * fraction(flaps > 0)", "fraction(flaps > 0) * 100", "100 * (1 - fraction(flaps == 0))", "100 * mean(flaps > 0)",
			"100 * count(flaps > 0) / trials(flaps)", "100 * count(flaps > 0) / count(flaps)", `100 * fraction(by(flaps, "n") > 0)`,
		} {
			got := intervalOf(t, observed(withEvents("flaps", k, 20)), source)
			require.NotNil(t, got, source)
			assert.InDeltaSlice(t, want[:], []float64{got.Low, got.High}, 0.001, "%s with %d", source, k)
		}
	}
}

func TestTheShareOfAllTrialsCountsThoseWithoutAValue(t *testing.T) {
	got := intervalOf(t, observed(waited("agreement", 4, 16)), "100 * count(agreement < 10) / trials(agreement)")
	assert.InDeltaSlice(t, []float64{5.733, 43.661}, []float64{got.Low, got.High}, 0.001)
}

func TestSeveralValuesOfASeedAreOneObservation(t *testing.T) {
	got := intervalOf(t, observed(withEvents("flaps", 0, 20), withEvents("flaps", 0, 20)), "fraction(flaps > 0)")
	assert.InDelta(t, 0.16843, got.High, 1e-5)

	mixed := observed(withEvents("flaps", 10, 20), withEvents("flaps", 4, 20))
	assert.Equal(t, intervalOf(t, mixed, "mean(flaps)"), intervalOf(t, mixed, "fraction(flaps > 0)"), "between the ends, the bootstrap stays")
}

func TestADifferenceOfFractionsStaysPaired(t *testing.T) {
	r := observed(withEvents("flaps", 10, 20), withEvents("flaps", 10, 20))
	assert.Nil(t, intervalOf(t, r, "fraction(where(flaps, {n: 10}) > 0) - fraction(where(flaps, {n: 20}) > 0)"))
}

func TestACountOfOtherConfigurationsIsNoFixedDenominator(t *testing.T) {
	r := observed(watchedFor(0, "verdict_s", 8, 12), append(watchedFor(0, "verdict_s", 0, 12), waited("verdict_s", 8, 0)...))
	const some = "where(verdict_s, {n: 20})"
	for with, without := range map[string]string{
		"count(" + some + " < 20) / count(verdict_s)": "count(" + some + ") / count(verdict_s)",
		"count(verdict_s) - count(" + some + " < 20)": "count(verdict_s) - count(" + some + ")",
		"count(verdict_s < 20) / count(" + some + ")": "count(verdict_s) / count(" + some + ")",
	} {
		assert.Equal(t, intervalOf(t, r, without), intervalOf(t, r, with), with)
	}
}

func TestTheIntervalOfARareEventHoldsTheTruth(t *testing.T) {
	const truth, experiments = 0.05, 300
	random, holds := rand.New(rand.NewPCG(1, 2)), 0
	for range experiments {
		k := 0
		for range 20 {
			if random.Float64() < truth {
				k++
			}
		}
		if i := intervalOf(t, observed(withEvents("flaps", k, 20)), "fraction(flaps > 0)"); i.Low <= truth && truth <= i.High {
			holds++
		}
	}
	assert.GreaterOrEqual(t, holds, experiments*95/100)
}

func TestNoEventProvesARateOnlyWithEnoughTrials(t *testing.T) {
	for _, spec := range []define.ClaimSpec{
		bounded("at_most", "mean(flaps)", 0.01),
		bounded("at_most", "mean(flaps / 2)", 0.005),
		bounded("at_most", "sum(flaps) / trials(flaps)", 0.01),
		bounded("at_most", "fraction(flaps > 0)", 0.01),
		bounded("at_least", "100 * fraction(flaps == 0)", 99),
		bounded("at_most", `max(fraction(by(flaps, "n") > 0))`, 0.01),
		condition("mean(flaps) < 0.01"),
		condition("max(flaps) == 0 and mean(flaps) < 0.01"),
		{Kind: "range", Measured: "fraction(flaps > 0)", Tolerance: tolerance(t, []any{0, 0.01})},
		{Kind: "order", Measured: "sum(flaps) == 0", Share: tolerance(t, "99%")},
	} {
		few := observed(withEvents("flaps", 0, 30))
		assert.Equal(t, Undecided, judgedOn(t, few, spec).Verdict, spec.Measured)
		assert.Equal(t, Reproduced, judgedOn(t, observed(withEvents("flaps", 0, 400)), spec).Verdict, spec.Measured)
		spec.Required = true
		assert.Equal(t, Reproduced, judgedOn(t, few, spec).Verdict, "required: %s", spec.Measured)
	}
}

func TestAFewEventsThatAllCameProveNoRate(t *testing.T) {
	r := observed(waited("verdict_s", 12, 0))
	for _, measured := range []string{"count(verdict_s) / 12", `min(count(by(verdict_s, "n")) / trials(by(verdict_s, "n")))`} {
		assert.Equal(t, Undecided, judgedOn(t, r, bounded("at_least", measured, 0.999)).Verdict, measured)
		assert.Equal(t, Reproduced, judgedOn(t, r, bounded("at_least", measured, 1)).Verdict, measured)
	}
	assert.Equal(t, Reproduced, judgedOn(t, r, bounded("at_least", "count(verdict_s)", 11)).Verdict, "a total is no rate")
	hundred := observed(withEvents("flaps", 0, 100))
	assert.Equal(t, Undecided, judgedOn(t, hundred, bounded("at_most", "100 * sum(flaps) / 100", 0.5)).Verdict, "a rate is no total")
}

func TestCountsOfEventsGetThreeMore(t *testing.T) {
	for metric, want := range map[string]Verdict{
		"false_positives": Undecided, "undetected": Undecided, "unremoved": Undecided, "join_missed": Undecided,
	} {
		got := judgedOn(t, observed(withEvents(metric, 0, 30)), bounded("at_most", "mean("+metric+")", 0.01))
		assert.Equal(t, want, got.Verdict, metric)
		assert.Equal(t, want == Undecided, strings.HasPrefix(got.Doubt, couldBeUnseen), got.Reason)
	}
	for bound, want := range map[float64]Verdict{2: Undecided, 3: Reproduced} {
		for _, measured := range []string{"sum(flaps)", "count(flaps > 0)"} {
			assert.Equal(t, want, judgedOn(t, observed(withEvents("flaps", 0, 30)), bounded("at_most", measured, bound)).Verdict, measured)
		}
	}
	assert.Equal(t, Reproduced, judgedOn(t, observed(withEvents("flaps", 0, 30)), bounded("at_most", "max(flaps)", 1)).Verdict, "each has size 1")
}

func TestNoEventBoundsASlopeOnNeitherSide(t *testing.T) {
	r := observed(withEvents("flaps", 0, 20), withEvents("flaps", 0, 20))
	for kind, sign := range map[string]float64{"at_most": 1, "at_least": -1} {
		assert.Equal(t, Undecided, judgedOn(t, r, bounded(kind, `slope(flaps, "n")`, sign*0.001)).Verdict, kind)
		assert.Equal(t, Reproduced, judgedOn(t, r, bounded(kind, `slope(flaps, "n")`, sign*0.1)).Verdict, kind)
	}
}

func TestNoneAgainstAFewShowsFewerButNotHowMany(t *testing.T) {
	const ours, theirs = "mean(where(flaps, {n: 10}))", "mean(where(flaps, {n: 20}))"
	r := observed(withEvents("flaps", 0, 30), withEvents("flaps", 12, 30))
	for want, specs := range map[Verdict][]define.ClaimSpec{
		Undecided: {bounded("at_least", "100 * (1 - "+ours+" / "+theirs+")", 99), condition(ours + " <= 0.01 * " + theirs)},
		Reproduced: {
			bounded("at_least", "100 * (1 - "+ours+" / "+theirs+")", 50), bounded("at_least", "100 * (1 - "+ours+" / "+theirs+")", 100),
			condition(ours + " < " + theirs),
		},
	} {
		for _, spec := range specs {
			assert.Equal(t, want, judgedOn(t, r, spec).Verdict, "%s %v", spec.Measured, spec.Published.Numbers)
		}
	}
}

func TestADifferenceOfTwoZerosShowsNothing(t *testing.T) {
	spec := bounded("at_most", "mean(where(evictions, {n: 10})) - mean(where(evictions, {n: 20}))", 0)
	none, slight := withEvents("evictions", 0, 20), repeated(20, metrics{"evictions": {0.05}})
	assert.Equal(t, Undecided, judgedOn(t, observed(none, none), spec).Verdict)
	assert.Equal(t, Reproduced, judgedOn(t, observed(none, slight), spec).Verdict)
	assert.Equal(t, Undecided, judgedOn(t, observed(withEvents("evictions", 1, 20), none), spec).Verdict)
}

func TestOneEventRefutesAClaimOfNoneOrAll(t *testing.T) {
	for _, spec := range []define.ClaimSpec{
		bounded("exact", "sum(flaps)", 0),
		bounded("exact", "mean(flaps) / (8 * 30 / 3600)", 0),
		bounded("at_most", "mean(flaps)", 0),
		bounded("at_most", "count(flaps > 0)", 0),
		bounded("at_most", "fraction(flaps > 0)", 0),
		bounded("at_most", `max(mean(by(flaps, "n")))`, 0),
		bounded("at_least", "100 * fraction(flaps == 0)", 100),
		bounded("exact", "100 * (1 - mean(flaps))", 100),
		bounded("at_least", "count(flaps == 0) / trials(flaps)", 1),
		bounded("exact", "count(flaps == 0)", 60),
		condition("sum(flaps) == 0"),
		condition("sum(flaps) < 1"),
		condition("max(flaps) < 1"),
		condition("sum(flaps) + count(flaps > 5) < 1"),
		condition("trials(flaps) - count(flaps == 0) < 1"),
		condition("count(flaps) - count(flaps == 0) < 1"),
		bounded("at_most", "count(flaps > 0)", 0.5),
		condition("0 == max(flaps)"),
		condition("not (sum(flaps) > 0)"),
		condition("count(flaps == 0) == count(flaps)"),
		condition("count(flaps == 0) >= trials(flaps)"),
		{Kind: "exact", Measured: "count(flaps == 0)", Expect: "trials(flaps)"},
		{Kind: "order", Measured: "sum(flaps) == 0", Share: tolerance(t, "100%")},
	} {
		for events, want := range map[int]Verdict{0: Reproduced, 1: NotReproduced} {
			got := judgedOn(t, observed(withEvents("flaps", 0, 30), withEvents("flaps", events, 30)), spec)
			assert.Equal(t, want, got.Verdict, "%s: %s", spec.Measured, got.Reason)
		}
	}
}

func TestAVaryingNumberOfEventsIsNoLimitOfTheirCount(t *testing.T) {
	varying := observed(slices.Concat(repeated(20, metrics{"verdict_s": {1}}), repeated(10, metrics{"verdict_s": {1, 2}}), repeated(10, metrics{"verdict_s": {}})))
	fixed := observed(repeated(20, metrics{"verdict_s": {1, 2}}))
	for _, c := range []struct {
		results *Evidence
		claim   define.ClaimSpec
		want    Verdict
	}{
		{varying, bounded("at_most", "count(verdict_s)", 39), Undecided},
		{varying, bounded("at_most", "count(verdict_s)", 40), Undecided},
		{varying, bounded("at_least", "count(verdict_s < 5)", 40), Undecided},
		{varying, bounded("at_least", "count(verdict_s < 5) / trials(verdict_s)", 1), Undecided},
		{varying, bounded("at_most", "100 - count(verdict_s < 5)", 60), Undecided},
		{varying, bounded("at_most", "count(verdict_s > 5)", 0), Reproduced},
		{varying, bounded("at_most", "count(verdict_s > 1)", 0), NotReproduced},
		{varying, bounded("at_least", "fraction(verdict_s < 5)", 1), Reproduced},
		{varying, condition("count(verdict_s < 5) == count(verdict_s)"), Reproduced},
		{fixed, bounded("at_least", "count(verdict_s < 5)", 40), Reproduced},
		{fixed, bounded("at_least", "count(verdict_s < 2)", 40), NotReproduced},
	} {
		got := judgedOn(t, c.results, c.claim)
		assert.Equal(t, c.want, got.Verdict, "%s %s: %s", c.claim.Kind, c.claim.Measured, got.Reason)
	}
}

func TestAnEventDoesNotRefuteAnEstimateOfZero(t *testing.T) {
	for _, measured := range []string{"mean(flaps)", "sum(flaps)"} {
		spec := define.ClaimSpec{Kind: "relative", Measured: measured, Published: numbers(0), Tolerance: tolerance(t, "20%")}
		assert.Equal(t, Undecided, judgedOn(t, observed(withEvents("flaps", 1, 30)), spec).Verdict, measured)
	}
}

func TestAFractionTimesAVaryingCountKeepsItsSpread(t *testing.T) {
	r := observed(append(repeated(10, metrics{"join_latency": {1}}), repeated(10, metrics{"join_latency": {1, 1, 1}})...))
	assert.Greater(t, intervalOf(t, r, "fraction(join_latency < 2) * count(join_latency) / trials(join_latency)").High, 2.4)
}

func TestAnEventDoesNotRefuteAMedianOfZero(t *testing.T) {
	r := observed(withEvents("flaps", 16, 30))
	for _, measured := range []string{"median(flaps)", "round(mean(flaps))"} {
		assert.Equal(t, Undecided, judgedOn(t, r, bounded("exact", measured, 0)).Verdict, measured)
	}
}

func TestAClaimThatNeedsAnEventStillFailsWithoutOne(t *testing.T) {
	r := observed(slices.Clone(withEvents("flaps", 0, 30)))
	for _, measured := range []string{"sum(flaps) > 0", "sum(flaps) >= 1", "fraction(flaps > 0) > 0", "mean(flaps) > 5"} {
		assert.Equal(t, NotReproduced, judgedOn(t, r, condition(measured)).Verdict, measured)
	}
}
