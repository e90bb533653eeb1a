package judge

import (
	"math"
	"math/rand/v2"
	"regexp"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/trial"
)

func TestAnEventThatWasWatchedPastADeadlineCountsInTheEstimate(t *testing.T) {
	half, none := observed(watchedFor(3, "verdict_s", 20, 20)), observed(watchedFor(3, "verdict_s", 0, 40))
	for _, c := range []struct {
		results *Evidence
		source  string
		want    float64
		kind    string
	}{
		{half, "fraction(verdict_s < 3)", 0.5, OfConfidence},
		{half, "fraction(1000 * verdict_s > 2500)", 0.5, OfConfidence},
		{half, "count(verdict_s < 3) / count(verdict_s)", 0.5, OfConfidence},
		{half, "count(verdict_s > 3) / count(verdict_s)", 0.5, OfConfidence},
		{half, "fraction(verdict_s < 3) * count(verdict_s) / trials(verdict_s)", 0.5, OfConfidence},
		{half, "count(verdict_s)", 20, OfConfidence},
		{half, "fraction(verdict_s < 4)", 1, OfMissing},
		{none, "fraction(verdict_s < 3)", 0, OfConfidence},
		{observed(slices.Concat(watchedFor(3, "verdict_s", 10, 10), watchedFor(2, "verdict_s", 0, 5))), "fraction(verdict_s < 3)", 0.5, OfMissing},
	} {
		got := judgedOn(t, c.results, bounded("at_most", c.source, 0.8))
		assert.InDelta(t, c.want, got.Measured, 1e-9, c.source)
		assert.Equal(t, c.kind, got.BoundsKind, c.source)
	}
	complete := observed(slices.Concat(waited("verdict_s", 20, 0), repeated(20, metrics{"verdict_s": {9}})))
	assert.Equal(t, intervalOf(t, complete, "fraction(verdict_s < 3)"), intervalOf(t, half, "fraction(verdict_s < 3)"))
}

func TestAMinorityOfEventsDoesNotBoundTheRest(t *testing.T) {
	spec := bounded("at_most", "median(verdict_s)", 5)
	with := func(watches ...float64) *Evidence {
		return observed(alsoMissing(waited("verdict_s", 20, 0), watches...))
	}
	assert.Equal(t, Reproduced, judgedOn(t, with(0.5), spec).Verdict)
	assert.Equal(t, Undecided, judgedOn(t, with(0.5, 0.5), spec).Verdict)
	assert.Equal(t, Reproduced, judgedOn(t, withRestarts(with(0.5, 0.5)), spec).Verdict)
	assert.Equal(t, Undecided, judgedOn(t, withRestarts(with(1.5, 1.5)), spec).Verdict)
}

func TestTheIntervalOfADeviationCovers(t *testing.T) {
	const sets, trials = 200, 20
	for name, p := range map[string]struct {
		metric string
		draw   func(*rand.Rand) float64
		truth  float64
	}{
		"normal":      {"verdict_s", func(r *rand.Rand) float64 { return 9 + r.NormFloat64() }, 1},
		"exponential": {"verdict_s", (*rand.Rand).ExpFloat64, 1},
		"bursts": {"false_positives", func(r *rand.Rand) float64 {
			return truth(r.Float64() < 0.3) + 15*truth(r.Float64() < 0.04)
		}, math.Sqrt(0.3*0.7 + 225*0.04*0.96)},
	} {
		random, covered, highs := rand.New(rand.NewPCG(1, 2)), 0, []float64{}
		for range sets {
			values := differences(make([]float64, trials), func(int, float64) float64 { return p.draw(random) })
			i := intervalOf(t, withMembers(16, counted(p.metric, values...)), "sd("+p.metric+")")
			covered, highs = covered+int(truth(i.Low <= p.truth && p.truth <= i.High)), append(highs, i.High)
		}
		t.Log(name, covered, statistics["median"].plain(highs)/p.truth)
		assert.GreaterOrEqual(t, covered, sets*92/100, name)
		assert.Less(t, statistics["median"].plain(highs), 3*p.truth, name)
	}
}

func TestARangeIsPrintedOnlyIfItHoldsItsNumber(t *testing.T) {
	r := observed(waited("verdict_s", 20, 0))
	assert.Equal(t, &Interval{Low: 1, High: 1.95, Runs: 20}, intervalOf(t, r, "max(verdict_s)"))
	assert.Nil(t, intervalOf(t, r, "max(verdict_s) / mean(verdict_s)"))
	for i, seen := range r.Trials[0] {
		seen.Samples["verdict_s"] = []float64{float64(i), float64(i) + 1 + float64(i%2)}
	}
	assert.Nil(t, intervalOf(t, observed(r.Trials[0]), "max(verdict_s) - min(verdict_s)"))
}

func TestAnExtremeOfMissingEventsSaysWhatItLacks(t *testing.T) {
	for missing, want := range map[int][2]string{
		0:  {"1.9 (range of the 10 runs: 1 to 1.9)", "1 (range of the 10 runs: 1 to 1.9)"},
		10: {"≥ 30 (range of the 20 runs: 1 to ∞)", "1 (range of the 10 runs: 1 to 1.9)"},
	} {
		for i, source := range []string{"max(verdict_s)", "min(verdict_s)"} {
			assert.Equal(t, want[i], judgedOn(t, observed(waited("verdict_s", 10, missing)), bounded("at_most", source, 50)).StoredMeasurement())
		}
	}
}

func TestARatioAndItsInverseNeedAsManyTrials(t *testing.T) {
	const a, b = "mean(where(flaps, {n: 10}))", "mean(where(flaps, {n: 20}))"
	needs := regexp.MustCompile(`needs about \d+ trials`)
	for _, rare := range [][]float64{{40}, {30, 1, 20, 2}, {1, 4, 1, 2, 29, 1, 23}} {
		r := observed(counted("flaps", 9, 30, 12, 2, 17, 40, 8, 11, 25, 6), counted("flaps", padded(10, 0, rare...)...))
		want := needs.FindString(judgedOn(t, r, bounded("at_least", a+" / "+b, 2)).Reason)
		require.NotEmpty(t, want, rare)
		assert.Contains(t, judgedOn(t, r, bounded("at_most", b+" / "+a, 0.5)).Reason, want, rare)
	}
}

func TestAValueNearItsBoundIsNotBlamedOnBursts(t *testing.T) {
	r := withMembers(4, slices.Repeat(counted("false_positives", 0, 100, 200, 300), 10))
	reason := judgedOn(t, r, bounded("at_most", "mean(false_positives)", 150.2)).Reason
	assert.Contains(t, reason, "other seeds could say otherwise")
	assert.NotContains(t, judgedOn(t, r, bounded("at_most", "mean(false_positives)", 150.01)).Reason, "burst")
}

func TestRemediesFitTheExperiment(t *testing.T) {
	const start = "the outcome depends on events that never came, so lengthen the trial (run.duration) if they may still come, or "
	doubt := func(r *Evidence, source string) string { return judgedOn(t, r, bounded("at_most", source, 5)).Doubt }
	short := func() *Evidence { return observed(watchedFor(3, "verdict_s", 10, 10)) }
	assert.Equal(t, start+"claim a median, or claim a fraction by a deadline that the trials reach", doubt(short(), "mean(verdict_s)"))
	assert.Equal(t, start+"claim a fraction by a deadline that the trials reach", doubt(short(), "median(verdict_s)"))
	assert.Contains(t, doubt(withRestarts(short()), "mean(verdict_s)"), "restart later")
	ended := waited("verdict_s", 20, 0)
	ended[0].AddWaits("verdict_s", trial.Waits{Untimed: 1, Closed: 1})
	assert.Equal(t, "the outcome depends on events that never came, so claim a median, or claim a fraction by a deadline that the trials reach", doubt(observed(ended), "mean(verdict_s)"))
	old := waited("verdict_s", 20, 0)
	old[0].AddWaits("verdict_s", trial.Waits{Untimed: 1})
	assert.Contains(t, doubt(observed(old), "mean(verdict_s)"), "repro reference")
	assert.Contains(t, judgedOn(t, observed(waited("verdict_s", 20, 0)), bounded("at_most", "quantile(verdict_s, 0.9)", 1.9)).Reason, isOnlyARange)
}

func TestAMeanOfZeroIsBoundedByWhatItIsComparedWith(t *testing.T) {
	const none, some = "mean(where(absence_s, {n: 10}))", "mean(where(absence_s, {n: 20}))"
	r := observed(counted("absence_s", padded(10, 0)...), counted("absence_s", padded(10, 18, 20, 16)...))
	r.Plan.Cells[1].Spec.Network = map[string]any{"loss": 0.5}
	assert.Equal(t, Reproduced, judgedOn(t, r, bounded("at_least", some+" - "+none, 1)).Verdict)
	assert.Equal(t, Undecided, judgedOn(t, r, bounded("at_least", some+" - "+none, 15)).Verdict)
	assert.Equal(t, couldBeAny, judgedOn(t, r, bounded("at_most", none, 100)).Doubt)
}
