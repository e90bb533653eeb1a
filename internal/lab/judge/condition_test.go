package judge

import (
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
)

// spellOut expands A and B to the means of v at n = 10 and n = 20.
var spellOut = strings.NewReplacer("A", "mean(where(v, {n: 10}))", "B", "mean(where(v, {n: 20}))").Replace

// pairOf returns results with one value per trial, in two configurations. NaN stands for a trial without a value.
func pairOf(a, b []float64) *Evidence {
	values := make([][][]float64, 2)
	for cell, trials := range [][]float64{a, b} {
		for _, v := range trials {
			values[cell] = append(values[cell], slices.DeleteFunc([]float64{v}, math.IsNaN))
		}
	}
	return resultsOf([]float64{10, 20}, values)
}

// padded returns values followed by as many fillers as make n.
func padded(n int, filler float64, values ...float64) []float64 {
	return append(values, slices.Repeat([]float64{filler}, n-len(values))...)
}

func TestConditionHasOneOutcomeHoweverItIsWritten(t *testing.T) {
	// A is about 2 and B about 7. Other seeds could change whether A > 1.95.
	for parts, want := range map[[2]string]Verdict{
		{"A < B", "A >= B"}: Reproduced, {"A > 1.95", "A <= 1.95"}: Undecided, {"A > B", "A <= B"}: NotReproduced,
		{"A != B", "A == B"}: Reproduced, {"B != A", "B - A in [0]"}: Reproduced, {"A != 1.95", "A in [1.95, 9]"}: Undecided,
		{"A != A", "A == A"}:                        NotReproduced,
		{"A > 5 or B > 5", "[A, B] <= 5"}:           Reproduced,
		{"A < 1.95 or B < 1.95", "[A, B] >= 1.95"}:  Undecided,
		{"A > 9 or B > 9", "A <= 9 and B <= 9"}:     NotReproduced,
		{"A > 1.95 or B > 5", "A <= 1.95 && B < 5"}: Reproduced,
	} {
		for _, form := range []string{"P", "not (Q)", "!(!(P))", "(P) or A < 0", "A < 0 || (P)", "not ((Q) or A < 0)", "(P) ? true : false", "A < 0 ? false : (P)"} {
			condition := strings.NewReplacer("P", parts[0], "Q", parts[1]).Replace(form)
			got := judged(t, define.ClaimSpec{Kind: "order", Published: define.Published{Text: "so"}, Measured: spellOut(condition)})
			assert.Equal(t, want, got.Verdict, "%s: %s", condition, got.Reason)
		}
	}
}

func TestOpenConditionIsExplainedByTheBranchThatHolds(t *testing.T) {
	for _, condition := range []string{"A < 1.95 or A > 1.95", "A > 1.95 or A < 1.95", "not (A >= 1.95 and A <= 1.95)"} {
		got := judged(t, define.ClaimSpec{Kind: "order", Published: define.Published{Text: "so"}, Measured: spellOut(condition)})
		assert.Equal(t, Undecided, got.Verdict)
		assert.Contains(t, got.Reason, "the condition is met", condition)
	}
}

func TestFailingBranchDoesNotVouchForAnother(t *testing.T) {
	for _, condition := range []string{"median(v) < 9 or mean(v) < -9", "max(v) < 1 or median(v) < 9"} {
		assert.Contains(t, judgeCondition(t, rising(3, 3), condition).Doubt, "the range of 3 runs", condition)
	}
	assert.Equal(t, Reproduced, judgeCondition(t, tied(10, []float64{1}, nil), spellOut("A < 2 or B < 2")).Verdict, "B is never needed")
}

func TestBranchWithoutItsTrialsLeavesAnOpenConditionNotRun(t *testing.T) {
	r := pairOf([]float64{1, 2, 3}, []float64{2, 3, 4})
	r.Absent[1] = "no dataset"
	got := judgeCondition(t, r, spellOut("A > 1.9 or B > 0"))
	assert.Equal(t, NotRunVerdict, got.Verdict)
	assert.Equal(t, "no dataset", got.Reason)
	assert.Equal(t, Reproduced, judgeCondition(t, r, spellOut("A < 99 or B > 0")).Verdict)
}

func TestRequiredConditionPassesByItsTrueBranch(t *testing.T) {
	spec := define.ClaimSpec{Kind: "order", Required: true, Measured: spellOut("A > B or A < B")}
	assert.Equal(t, Reproduced, judgedOn(t, pairOf([]float64{1, 2}, []float64{2, 3}), spec).Verdict)
}

func TestSmallDistanceNeedsNoSign(t *testing.T) {
	r := pairOf(slices.Repeat([]float64{1, 3}, 6), slices.Repeat([]float64{2, 2.5}, 6))
	const distance = "abs(max(where(v, {n: 10})) - max(where(v, {n: 20})))"
	assert.Equal(t, Reproduced, judgeCondition(t, r, distance+" < 5").Verdict)
	assert.Equal(t, Undecided, judgeCondition(t, r, distance+" > 0.1").Verdict)
}

func TestInfiniteRatioInAConditionIsDecidedLikeItsInverse(t *testing.T) {
	perfect := tied(10, []float64{1}, []float64{0})
	for condition, want := range map[string]Verdict{
		"A / B >= 1000": Undecided, "not (A / B < 1000)": Undecided, "B / A <= 0.001": Undecided,
		"A < 0 or A / B > 2": Reproduced, "B / A < 0.5": Reproduced, "A / B < 2": NotReproduced,
	} {
		assert.Equal(t, want, judgeCondition(t, perfect, spellOut(condition)).Verdict, condition)
	}
}

func TestRareDenominatorDecidesOnlyWhatItsZerosAgreeWith(t *testing.T) {
	none, once, always := padded(10, 0), padded(10, 0, 1), padded(10, 50, 60)
	for _, c := range []struct {
		a, b     []float64
		kind     string
		bound    float64
		want     Verdict
		required Verdict
	}{
		{none, once, "at_most", 0.01, Undecided, Reproduced},
		{none, once, "at_least", 0.5, Undecided, NotReproduced},
		{none, padded(10, 0, 1, 2, 1, 3, 1), "at_most", 0.01, Undecided, Reproduced},
		{none, always, "at_most", 0.5, Reproduced, Reproduced},
		{always, padded(10, 0, 90000), "at_most", 0.5, Undecided, Reproduced},
		{always, once, "at_least", 0, Reproduced, Reproduced},
		{always, once, "at_most", -1, NotReproduced, NotReproduced},
	} {
		spec := define.ClaimSpec{Kind: c.kind, Measured: spellOut("A / B"), Published: numbers(c.bound)}
		got := judgedOn(t, pairOf(c.a, c.b), spec)
		assert.Equal(t, c.want, got.Verdict, got.Reason)
		spec.Required = true
		assert.Equal(t, c.required, judgedOn(t, pairOf(c.a, c.b), spec).Verdict, got.Reason)
	}
}

func TestRateOfZeroIsNoComparison(t *testing.T) {
	for _, measured := range []string{"sum(v) / trials(v)", "sum(v) / count(v)", "count(v > 0) / count(v)", "sum(v) < 9 ? 0 : mean(v) / sum(v)"} {
		spec := bounded("at_most", strings.ReplaceAll(measured, "v", "flaps"), 0.1)
		assert.Equal(t, Reproduced, judgedOn(t, observed(withEvents("flaps", 0, 40), withEvents("flaps", 0, 40)), spec).Verdict, measured)
	}
}

func TestTwoEqualDifferencesDecideNothing(t *testing.T) {
	assert.Contains(t, judgeCondition(t, pairOf([]float64{1, 2}, []float64{2, 3}), spellOut("A < B")).Doubt, "only 2 trials")
}

func TestResampledSweepCannotCompareWithoutAnInterval(t *testing.T) {
	r := resultsOf([]float64{10, 20, 30, 40}, [][][]float64{{{1}}, {{3}}, {{2}}, {{4}}})
	r.Plan.Definition.Resample = []string{"n"}
	assert.Contains(t, judgeCondition(t, r, "max(where(v, {n: [10, 20]})) < max(where(v, {n: [30, 40]}))").Doubt, "extreme values")
	assert.Contains(t, judgeCondition(t, r, spellOut("A < B")).Doubt, "single combinations")
	assert.Equal(t, Reproduced, judgeCondition(t, r, "max(v) < 9").Verdict)
}

func TestSeedWithoutAValueOnlyMissesAShare(t *testing.T) {
	spec := define.ClaimSpec{Kind: "order", Share: tolerance(t, "50%")}
	for _, spec.Measured = range []string{"max(v) < 99", "mean(v) < 99", "not (sum(v) > 99)"} {
		got := judgedOn(t, rising(40, 36), spec)
		assert.Equal(t, Reproduced, got.Verdict, got.Reason)
		assert.Equal(t, 0.9, got.Measured)
		assert.Equal(t, NotReproduced, judgedOn(t, rising(40, 4), spec).Verdict)
		assert.Equal(t, "v was never observed", judgedOn(t, rising(40, 0), spec).Reason)
	}
	spec.Measured = "sd(v) < 9"
	oneShort := append(slices.Repeat([][]float64{{1, 2}, {1, 3}}, 10), []float64{1})
	assert.Equal(t, Reproduced, judgedOn(t, resultsOf([]float64{10}, [][][]float64{oneShort}), spec).Verdict)
}

func TestScatterAppliesToAFormulaAsToAPublishedValue(t *testing.T) {
	r := pairOf([]float64{160}, []float64{0})
	for _, measured := range []string{spellOut("A"), spellOut("[1, B]")} {
		for scatter, want := range map[string]Verdict{"50%": Undecided, "1%": Reproduced} {
			spec := define.ClaimSpec{Kind: "at_most", Measured: measured, Scatter: tolerance(t, scatter), Expect: "2 * 85"}
			assert.Equal(t, want, judgedOn(t, r, spec).Verdict, measured)
			spec.Expect, spec.Published = "", numbers(170)
			assert.Equal(t, want, judgedOn(t, r, spec).Verdict, measured)
		}
	}
}

func TestEmptyTrialsDoNotNarrowAnInterval(t *testing.T) {
	full := slices.Repeat([]float64{1, 2}, 15)
	r := pairOf(padded(30, math.NaN(), 1, 2), full)
	highOf := func(r *Evidence, measured string) any {
		return judgedOn(t, r, define.ClaimSpec{Kind: "at_most", Measured: spellOut(measured), Published: numbers(99)}).High
	}
	const textbook = 1.5 + 12.706*0.5 // Student's t with one degree of freedom
	for _, measured := range []string{"A", "sum(where(v, {n: 10})) / count(where(v, {n: 10}))"} {
		assert.GreaterOrEqual(t, highOf(r, measured), textbook, measured)
	}
	assert.GreaterOrEqual(t, IntervalOf(append(make([][]float64, 28), []float64{1}, []float64{2}), statistics["mean"].plain).High, textbook)
	assert.Less(t, highOf(r, "count(where(v, {n: 10}))"), 9.0, "an empty trial counts 0")

	for _, measured := range []string{`mean(by(v, "n"))`, "[A, B]"} {
		both := highOf(r, measured).([]float64)
		assert.GreaterOrEqual(t, both[0], textbook, measured)
		assert.Less(t, both[1], 1.8, "%s: the other configuration has 30 values", measured)
	}
	rises := define.ClaimSpec{Kind: "order", Order: "rising", Measured: spellOut("[A - 99, B, 2]")}
	assert.Equal(t, Reproduced, judgedOn(t, r, rises).Verdict, "the last step doesn't depend on A")

	sweep := resultsOf([]float64{1, 2, 3, 4, 5, 6}, [][][]float64{{{1}}, {{2}}, {{}}, {{}}, {{}}, {{}}})
	sweep.Plan.Definition.Resample = []string{"n"}
	assert.GreaterOrEqual(t, highOf(sweep, "mean(v)"), textbook)

	agrees := define.ClaimSpec{Kind: define.Agrees, Measured: spellOut("A"), Published: numbers(10.4)}
	assert.Equal(t, Reproduced, judgedOn(t, pairOf(padded(30, math.NaN(), 10, 10.1), full), agrees).Verdict)
}

func TestAxisEvaluatesToItsValuesAndNeverToPositions(t *testing.T) {
	withValues := func(a, b any) *Evidence {
		r := pairOf([]float64{1}, []float64{1})
		r.Plan.Axes[0].Levels[0].Value, r.Plan.Axes[0].Levels[1].Value = a, b
		return r
	}
	for values, want := range map[[2]any][]float64{{"500ms", "1m"}: {0.5, 60}, {"3s", 0}: {3, 0}, {"5%", 0.5}: {0.05, 0.5}, {true, false}: {1, 0}} {
		assert.Equal(t, want, valueOf(t, withValues(values[0], values[1]), "n").(list).values)
	}
	for _, r := range []*Evidence{withValues("auto", 3), withValues(nil, nil)} {
		assert.Equal(t, 2.0, valueOf(t, r, "count(n)"))
		for _, source := range []string{"n", "max(n)", "2 * n"} {
			x, err := Compile(source, []string{"n"})
			require.NoError(t, err)
			_, err = r.Evaluate(r.Plan.All(), nil).numbers(x)
			assert.ErrorContains(t, err, "the axis n, whose values aren't all numbers")
		}
	}
}
