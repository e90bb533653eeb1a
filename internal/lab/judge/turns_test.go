package judge

import (
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/trial"
)

func TestASpreadOfTwoUnboundedMeansIsNoLowerBound(t *testing.T) {
	evidence := observed(waited("verdict_s", 20, 10), waited("verdict_s", 15, 15), waited("verdict_s", 30, 0))
	const spread = `max(mean(by(where(verdict_s, {n: LEVELS}), "n"))) - min(mean(by(where(verdict_s, {n: LEVELS}), "n")))`
	both := judgedOn(t, evidence, bounded("at_least", strings.ReplaceAll(spread, "LEVELS", "[10, 20]"), 1))
	assert.Empty(t, both.Sign)
	assert.Equal(t, Undecided, both.Verdict)
	assert.Less(t, both.Low, 1.0)

	one := judgedOn(t, evidence, bounded("at_least", strings.ReplaceAll(spread, "LEVELS", "[10, 20, 30]"), 1))
	assert.Equal(t, "≥ ", one.Sign)
	assert.Equal(t, Reproduced, one.Verdict)
}

func TestAnUnboundedMeanMayYetMeetACompleteOne(t *testing.T) {
	slow := slices.Repeat([]trial.Observations{{Samples: metrics{"verdict_s": {20}}}, {Samples: metrics{"verdict_s": {20.1}}}}, 15)
	evidence := observed(waited("verdict_s", 20, 10), slow) // The first mean is at least 11.
	for _, source := range []string{
		`max(mean(by(verdict_s, "n"))) - min(mean(by(verdict_s, "n")))`,
		`abs(mean(where(verdict_s, {n: 10})) - mean(where(verdict_s, {n: 20})))`,
	} {
		c := judgedOn(t, evidence, bounded("at_least", source, 1))
		assert.Empty(t, c.Sign, source)
		assert.Equal(t, Undecided, c.Verdict, source)
		assert.InDelta(t, 0, c.Low, 1e-9, source)
	}
	largest := judgedOn(t, evidence, bounded("at_least", `max(mean(by(verdict_s, "n")))`, 15))
	assert.Equal(t, "≥ ", largest.Sign)
	assert.Equal(t, Reproduced, largest.Verdict)
}

func TestTheRunsWithoutALateEventDoNotDecideForTheOthers(t *testing.T) {
	complete := trial.Observations{Samples: metrics{"verdict_s": {29, 29.5}}}
	evidence := observed(append(waited("verdict_s", 0, 10), complete, trial.Observations{Samples: metrics{"verdict_s": {29, 29.8}}}))
	c := judgedOn(t, evidence, bounded("at_most", "(max(verdict_s) - mean(verdict_s)) / max(verdict_s)", 0.1))
	assert.Equal(t, Undecided, c.Verdict, c.Reason)
}

func TestAFractionOfAnUnboundedMeanEndsAtOne(t *testing.T) {
	evidence := observed(waited("verdict_s", 20, 10), waited("verdict_s", 30, 0))
	const saved = "(mean(where(verdict_s, {n: 10})) - mean(where(verdict_s, {n: 20}))) / mean(where(verdict_s, {n: 10}))"
	assert.Equal(t, Reproduced, judgedOn(t, evidence, bounded("at_most", saved, 1)).Verdict)
	assert.Equal(t, Undecided, judgedOn(t, evidence, bounded("at_most", saved, 0.99)).Verdict)
}

func TestTwoCrossingsInOneGapMayDiffer(t *testing.T) {
	crossed := func(last float64) []trial.Observations {
		curve := trial.Series{X: []float64{0, 1, 2}, Y: []float64{1, 1, last}}
		return slices.Repeat([]trial.Observations{{Samples: metrics{"infected": nil}, Series: map[string]trial.Series{"infected": curve}}}, 10)
	}
	evidence := observed(crossed(6), crossed(60))
	evidence.Plan.Curves = map[string]bool{"infected": true}
	const spread = `max(mean(crossing(by(infected, "n"), 5))) - min(mean(crossing(by(infected, "n"), 5)))`
	assert.Equal(t, Undecided, judgedOn(t, evidence, bounded("at_most", spread, 0.1)).Verdict)
	assert.Equal(t, Reproduced, judgedOn(t, evidence, bounded("at_most", spread, 1.5)).Verdict)
}

func TestAnEndThatOnlyAProbeFindsIsInfinite(t *testing.T) {
	evidence := observed(waited("verdict_s", 20, 10), waited("verdict_s", 15, 15), waited("verdict_s", 10, 20))
	const means = `(mean(by(verdict_s, "n")))`
	assert.Equal(t, math.Inf(1), intervalOf(t, evidence, "median"+means+" - min"+means).High)
	assert.Equal(t, math.Inf(-1), intervalOf(t, evidence, "min"+means+" - median"+means).Low)
	assert.Zero(t, intervalOf(t, evidence, "min"+means+" / median"+means).Low)
}

func TestADistanceTurnsWhicheverWayItsStatisticIsUnbounded(t *testing.T) {
	evidence := observed(waited("verdict_s", 20, 10), waited("verdict_s", 15, 15))
	names := strings.NewReplacer("A", "mean(-where(verdict_s, {n: 10}))", "B", "mean(-where(verdict_s, {n: 20}))")
	for _, spec := range []define.ClaimSpec{
		bounded("at_least", names.Replace("abs(A + 20)"), 2),
		bounded("at_least", `abs(slope(verdict_s, "n") - 3)`, 1),
		bounded("at_most", names.Replace("abs(A - B) / max(abs(A), abs(B))"), 0.9),
	} {
		c := judgedOn(t, evidence, spec)
		assert.Equal(t, Undecided, c.Verdict, c.Reason)
		assert.Empty(t, c.Sign, spec.Measured)
	}
}

func TestAnEndDoesNotDependOnTheUnit(t *testing.T) {
	evidence := observed(waited("verdict_s", 20, 10), waited("verdict_s", 15, 15), waited("verdict_s", 10, 20), waited("verdict_s", 30, 0))
	for _, factor := range []string{"1", "1000", "1000000"} {
		means := func(levels string) string {
			return `(mean(by(` + factor + ` * where(verdict_s, {n: ` + levels + `}), "n")))`
		}
		assert.Less(t, intervalOf(t, evidence, "min"+means("[10, 20, 40]")+" / "+factor).High, 2.0, factor)
		assert.Less(t, intervalOf(t, evidence, "min"+means("[10, 20, 40]")).High, math.Inf(1), factor)
		assert.Equal(t, math.Inf(1), intervalOf(t, evidence, "median"+means("[10, 20, 30]")+" / min"+means("[10, 20, 30]")).High, factor)
	}
}

func TestANumberThatIsEqualAtBothEndsStillDependsOnLateEvents(t *testing.T) {
	late := observed(waited("verdict_s", 20, 10), waited("verdict_s", 20, 10), waited("verdict_s", 20, 10))
	complete := observed(waited("verdict_s", 30, 0), waited("verdict_s", 30, 0), waited("verdict_s", 30, 0))
	names := strings.NewReplacer("S", `slope(verdict_s, "n")`, "L", `slope(verdict_s, "log2(n)")`, "M", "mean(verdict_s)")
	for _, source := range []string{"abs(S)", "S ** 2", "S * S", "max(S, -S)", "max(abs(S), abs(L))", "abs(S) / M", "20 * within(M, 50, 60)"} {
		claim := bounded("at_most", names.Replace(source), 10)
		c := judgedOn(t, late, claim)
		assert.Equal(t, Undecided, c.Verdict, source)
		assert.Empty(t, c.Sign, source)
		assert.LessOrEqual(t, c.Low, 0.0, source)
		assert.Greater(t, c.High, 10.0, source)
		assert.Equal(t, Reproduced, judgedOn(t, complete, claim).Verdict, source)
	}
	product := judgedOn(t, late, bounded("at_least", names.Replace("M * M"), 5))
	assert.Equal(t, "≥ ", product.Sign)
	assert.Equal(t, Reproduced, product.Verdict, product.Reason)
}

func TestAProductPeaksBetweenItsEnds(t *testing.T) {
	evidence := observed(waited("verdict_s", 20, 10)) // The mean is at least 11.
	assert.Equal(t, Undecided, judgedOn(t, evidence, bounded("at_most", "mean(verdict_s) * (100 - mean(verdict_s))", 2400)).Verdict)
	assert.Equal(t, Reproduced, judgedOn(t, evidence, bounded("at_most", "mean(verdict_s) * (100 - mean(verdict_s))", 2600)).Verdict)
}

func TestADivisorThatMayPassZeroLeavesAQuotientUnbounded(t *testing.T) {
	slow := slices.Repeat([]trial.Observations{{Samples: metrics{"verdict_s": {20}}}, {Samples: metrics{"verdict_s": {20.1}}}}, 15)
	evidence := observed(waited("verdict_s", 20, 10), slow, waited("verdict_s", 30, 0)) // The first mean is at least 11.
	names := strings.NewReplacer("LATE", "mean(where(verdict_s, {n: 10}))", "SLOW", "mean(where(verdict_s, {n: 20}))", "FAST", "mean(where(verdict_s, {n: 30}))")
	for _, source := range []string{"1 / (SLOW - LATE)", "1000 + FAST / (LATE - SLOW)", `1 / slope(where(verdict_s, {n: [10, 20]}), "n")`} {
		c := judgedOn(t, evidence, bounded("at_most", names.Replace(source), 1e6))
		assert.Equal(t, Undecided, c.Verdict, source)
		assert.Empty(t, c.Sign, source)
		all := intervalOf(t, evidence, names.Replace(source))
		assert.Equal(t, span{math.Inf(-1), math.Inf(1)}, span{all.Low, all.High}, source)
	}
	for _, source := range []string{"abs(1 / (SLOW - LATE))", "max(0, 1 / (LATE - 11.01))"} {
		assert.Equal(t, Undecided, judgedOn(t, evidence, bounded("at_most", names.Replace(source), 1e6)).Verdict, source)
	}
	for _, source := range []string{
		"1 / (LATE - FAST)", "1 / (SLOW - FAST)", "(SLOW - FAST) / LATE / 10", "min(1 / (SLOW - LATE), 0.9)", "0.9 - FAST / log2(LATE)",
	} {
		assert.Equal(t, Reproduced, judgedOn(t, evidence, bounded("at_most", names.Replace(source), 1)).Verdict, source)
	}
}

func TestAnExactMedianKeepsTheSignOfAMean(t *testing.T) {
	evidence := observed(waited("verdict_s", 20, 10)) // The mean is at least 11.
	for _, source := range []string{"(mean(verdict_s) - 20) / median(verdict_s)", "(mean(verdict_s) - 20) * median(verdict_s)"} {
		assert.Equal(t, "≥ ", intervalOf(t, evidence, source).Sign, source)
	}
}

func TestOnlyAStatisticOnBothSidesMakesAProductTurn(t *testing.T) {
	for source, turns := range map[string]bool{
		`mean(a) * (9 - mean(a))`: true, `max(mean(by(a, "n"))) * mean(where(a, {n: 8}))`: true, `mean(2 * a) * mean(2 * a)`: true,
		`mean(a) * mean(b)`: false, `mean(a) * median(a)`: false, `100 * mean(a)`: false, `(mean(a) - mean(b)) / mean(b)`: false,
	} {
		x, err := Compile(source, []string{"a", "b", "n"})
		if assert.NoError(t, err, source) {
			assert.Equal(t, turns, x.turns, source)
		}
	}
}

func TestAPoleLeavesTheOtherNumbersAlone(t *testing.T) {
	slow := slices.Repeat([]trial.Observations{{Samples: metrics{"verdict_s": {20}}}, {Samples: metrics{"verdict_s": {20.1}}}}, 15)
	evidence := observed(waited("verdict_s", 20, 10), slow) // The first mean is at least 11, but those that came have 1.5.
	names := strings.NewReplacer("LATE", "mean(where(verdict_s, {n: 10}))", "SLOW", "mean(where(verdict_s, {n: 20}))")
	for _, source := range []string{"[LATE, 1 / (SLOW - LATE)]", "max(LATE, 1 / (SLOW - LATE))"} {
		assert.Equal(t, NotReproduced, judgedOn(t, evidence, bounded("at_most", names.Replace(source), 3)).Verdict, source)
	}
	assert.Equal(t, NotReproduced, judgedOn(t, evidence, bounded("at_least", names.Replace("(SLOW - SLOW) / (SLOW - LATE)"), 0.5)).Verdict)
}

func TestASumOverItsCountIsBoundedLikeTheMean(t *testing.T) {
	evidence := observed(waited("verdict_s", 200, 100)) // The mean is at least 11, and the sum at least 16.5 times the count that came.
	for bound, verdict := range map[float64]Verdict{8: Reproduced, 12: Undecided} {
		for _, source := range []string{"sum(verdict_s) / count(verdict_s)", "sum(2 * verdict_s) / count(verdict_s) / 2", "mean(verdict_s)"} {
			assert.Equal(t, verdict, judgedOn(t, evidence, bounded("at_least", source, bound)).Verdict, "%s ≥ %v", source, bound)
		}
	}
	for _, source := range []string{"count(verdict_s)", `sum(count(by(verdict_s, "n")))`, "sum([count(verdict_s), trials(verdict_s)]) - 300"} {
		assert.Equal(t, NotReproduced, judgedOn(t, evidence, bounded("at_least", source, 290)).Verdict, source)
	}
	for _, source := range []string{"count(verdict_s) + min(sum(verdict_s), 1)", "count(verdict_s) >= 290 ? sum(verdict_s) : 0"} {
		assert.NotEqual(t, Reproduced, judgedOn(t, evidence, bounded("at_least", source, 290)).Verdict, source)
	}
}

func TestAThresholdMayBeAStatistic(t *testing.T) {
	for _, missing := range []int{0, 100} {
		evidence := observed(waited("verdict_s", 200, missing))
		for _, source := range []string{"count(X < median(X)) / count(X)", "sum(X > median(X)) / count(X)", "fraction(X < median(X))"} {
			source = strings.ReplaceAll(source, "X", "verdict_s")
			c := judgedOn(t, evidence, bounded("at_most", source, 0.6))
			assert.Equal(t, Reproduced, c.Verdict, "%s with %d late events: %s", source, missing, c.Reason)
			assert.InDelta(t, 0.5, c.Measured, 0.01, source)
		}
	}
}

func TestALateEventMayLieOnEitherSideOfAThresholdThatItMoves(t *testing.T) {
	evidence := observed(waited("verdict_s", 200, 40)) // The mean is at least 6.2, and the late events come after 30.
	for _, share := range []string{"count(X < T) / count(X)", "fraction(X < T)", "1 - fraction(X > T)", "fraction(X < T) - fraction(X < 0 * T)"} {
		source := strings.ReplaceAll(strings.ReplaceAll(share, "T", "(mean(X) + sd(X))"), "X", "verdict_s")
		assert.Equal(t, Undecided, judgedOn(t, evidence, bounded("at_least", source, 0.95)).Verdict, source)
		assert.Equal(t, Reproduced, judgedOn(t, evidence, bounded("at_least", source, 0.7)).Verdict, source)
	}
	assert.Equal(t, Reproduced, judgedOn(t, evidence, bounded("at_most", `max(fraction(by(verdict_s, "n") < mean(verdict_s)))`, 1)).Verdict)
}
