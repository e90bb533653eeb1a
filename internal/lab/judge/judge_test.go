package judge

import (
	"encoding/json"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/swimlab/swimlab/internal/lab/define"
)

// judged judges one claim on two cells of eight seeds whose means are 2 (n = 10) and 7 (n = 20).
func judged(t *testing.T, spec define.ClaimSpec) Claim {
	t.Helper()
	values := make([][][]float64, 2)
	for i, mean := range []float64{2, 7} {
		for seed := range 8 {
			off := []float64{-0.1, 0.1}[(seed+seed/4*i)%2]
			values[i] = append(values[i], []float64{mean + off})
		}
	}
	r := resultsOf([]float64{10, 20}, values)
	spec.ID, spec.Statement, spec.Location = "c", "the claim", "p. 1"
	d := r.Plan.Definition
	if spec.Known == "" {
		spec.Known = "read"
	}
	key, err := spec.CheckKind()
	require.NoError(t, err, key)
	d.Claims = []define.ClaimSpec{spec}
	claims, err := r.Judge()
	require.NoError(t, err)
	return claims[0]
}

func numbers(values ...float64) define.Published {
	return define.Published{Numbers: values, List: len(values) > 1}
}

func tolerance(t *testing.T, value any) define.Tolerance {
	t.Helper()
	var tol define.Tolerance
	require.NoError(t, tol.UnmarshalKey(value))
	return tol
}

func TestVerdictsByKind(t *testing.T) {
	const low, both = "mean(where(v, {n: 10}))", `mean(by(v, "n"))`
	for _, c := range []struct {
		name    string
		spec    define.ClaimSpec
		verdict Verdict
		reason  string
	}{
		{"exact", define.ClaimSpec{Kind: "exact", Published: numbers(16), Measured: "count(v)"}, Reproduced, "measured 16 is exactly 16"},
		{"not exact", define.ClaimSpec{Kind: "exact", Published: numbers(15), Measured: "count(v)"}, NotReproduced, "is not exactly 15"},
		{"exact as luck has it", define.ClaimSpec{Kind: "exact", Published: numbers(2), Measured: low}, Undecided, "measured 2 [1.901, 2.106] is exactly 2; other seeds could say otherwise"},
		{"relative", define.ClaimSpec{Kind: "relative", Published: numbers(2.09), Tolerance: tolerance(t, "10%"), Measured: low}, Reproduced, "is within 2.09 ± 10%"},
		{"just inside", define.ClaimSpec{Kind: "relative", Published: numbers(2.09), Tolerance: tolerance(t, "5%"), Measured: low}, Undecided, "is within 2.09 ± 5%; other seeds could say otherwise"},
		{"just outside", define.ClaimSpec{Kind: "at_most", Published: numbers(1.95), Measured: low}, Undecided, "is not at most 1.95; other seeds could say otherwise"},
		{"by what was measured, too", define.ClaimSpec{Kind: "absolute", Expect: low + " + 0.1", Known: "derived", Tolerance: tolerance(t, 0.11), Measured: low}, Reproduced, "is within 2.1 ± 0.11"},
		{"relative, outside", define.ClaimSpec{Kind: "relative", Published: numbers(1.582), Tolerance: tolerance(t, "5%"), Measured: low, Unit: "periods"}, NotReproduced, "measured 2 [1.901, 2.106] periods is not within 1.582 periods ± 5%"},
		{"absolute", define.ClaimSpec{Kind: "absolute", Published: numbers(2.1), Tolerance: tolerance(t, 0.2), Measured: low}, Reproduced, "± 0.2"},
		{"range", define.ClaimSpec{Kind: "range", Published: define.Published{Text: "about two"}, Tolerance: tolerance(t, []any{1, 3.5}), Measured: low}, Reproduced, "is within [1, 3.5]"},
		{"range, outside", define.ClaimSpec{Kind: "range", Published: numbers(12), Tolerance: tolerance(t, []any{9, 17}), Measured: low}, NotReproduced, "is not within [9, 17]"},
		{"at most", define.ClaimSpec{Kind: "at_most", Published: numbers(7.5), Measured: "max(" + both + ")"}, Reproduced, "is at most 7.5"},
		{"at most, with tolerance", define.ClaimSpec{Kind: "at_most", Published: numbers(6), Tolerance: tolerance(t, "20%"), Measured: "max(" + both + ")"}, Reproduced, "is at most 7.2"},
		{"at least", define.ClaimSpec{Kind: "at_least", Published: numbers(3), Measured: low}, NotReproduced, "is not at least 3"},
		{"a list", define.ClaimSpec{Kind: "relative", Published: numbers(2, 7.1), Tolerance: tolerance(t, "6%"), Measured: both}, Reproduced, "all 2 values are within what is claimed"},
		{"a list with one outside", define.ClaimSpec{Kind: "relative", Published: numbers(2, 9), Tolerance: tolerance(t, "2%"), Measured: both}, NotReproduced, "measured at n=20: 7 [6.896, 7.119] is not within 9 ± 2%"},
		{"a formula at each level", define.ClaimSpec{Kind: "exact", Expect: "n * 0 + 8", Known: "analytic", Measured: `count(by(v, "n"))`}, Reproduced, "all 2 values"},
		{"a condition", define.ClaimSpec{Kind: "order", Published: define.Published{Text: "larger"}, Measured: low + " < 3"}, Reproduced, "condition is met: "},
		{"a condition that fails", define.ClaimSpec{Kind: "order", Published: define.Published{Text: "larger"}, Measured: low + " > 3"}, NotReproduced, "condition is not met: "},
		{"in half of the seeds", define.ClaimSpec{Kind: "order", Share: tolerance(t, "50%"), Published: define.Published{Text: "smaller"}, Measured: low + " < 2"}, Undecided, "holds in 50% of 8 seeds, which is the 50% that was asked for; other seeds could say otherwise"},
		{"a condition by a hair", define.ClaimSpec{Kind: "order", Published: define.Published{Text: "larger"}, Measured: low + " > 1.95 and " + low + " < 3"}, Undecided, "condition is met: "},
		{"a condition that fails anyway", define.ClaimSpec{Kind: "order", Published: define.Published{Text: "larger"}, Measured: low + " > 1.95 and " + low + " > 3"}, NotReproduced, "condition is not met: "},
		{"one of two conditions", define.ClaimSpec{Kind: "order", Published: define.Published{Text: "larger"}, Measured: "not (" + low + " > 1.95) or " + low + " < 3"}, Reproduced, "condition is met: "},
		{"a list that rises by a hair", define.ClaimSpec{Kind: "order", Order: "rising", Published: define.Published{Text: "rises"}, Measured: "[" + low + ", 2.05]"}, Undecided, "number 1 and 2 are rising: 2 [1.901, 2.106], then 2.05; other seeds could say otherwise"},
		{"a rising list", define.ClaimSpec{Kind: "order", Order: "rising", Published: define.Published{Text: "rises"}, Measured: both}, Reproduced, "n=10 and n=20 are rising: 2 "},
		{"a list that does not fall", define.ClaimSpec{Kind: "order", Order: "falling", Published: define.Published{Text: "falls"}, Measured: both}, NotReproduced, "n=10 and n=20 are not falling: 2 [1.901, 2.106], then 7 [6.896, 7.119]"},
		{"equal is not rising", define.ClaimSpec{Kind: "order", Order: "rising", Published: define.Published{Text: "rises"}, Measured: "[" + low + ", " + low + "]"}, NotReproduced, "number 1 and 2 are not rising"},
		{"a trend", define.ClaimSpec{Kind: "trend", Trend: "rising", Published: define.Published{Text: "rises"}, Measured: `slope(v, "n")`}, Reproduced, "is rising"},
		{"no trend", define.ClaimSpec{Kind: "trend", Trend: "none", Tolerance: tolerance(t, 0.1), Published: define.Published{Text: "no correlation"}, Measured: `slope(v, "n")`}, NotReproduced, "is not flat within ± 0.1"},
		{"the other trend", define.ClaimSpec{Kind: "trend", Trend: "falling", Published: define.Published{Text: "falls"}, Measured: `slope(v, "n")`}, NotReproduced, "is not falling"},
		{"remembered", define.ClaimSpec{Kind: "relative", Known: "remembered", Published: numbers(12.4), Expect: "2", Tolerance: tolerance(t, "10%"), Measured: low}, Reproduced, "judged against our own expectation, because the published value is only remembered"},
		{"no number", define.ClaimSpec{Kind: "exact", Published: numbers(2), Measured: "mean(v) / 0"}, NotReproduced, "measured ∞ is not exactly 2"},
	} {
		t.Run(c.name, func(t *testing.T) {
			got := judged(t, c.spec)
			assert.Equal(t, c.verdict, got.Verdict, got.Reason)
			assert.Contains(t, got.Reason, c.reason)
		})
	}
}

func TestAShareOfSeedsIsSaidToATenthOfAPercent(t *testing.T) {
	r := resultsOf([]float64{10}, [][][]float64{{{1}, {1}, {3}}})
	r.Plan.Definition.Claims = []define.ClaimSpec{{ID: "c", Kind: "order", Share: tolerance(t, "90%"), Known: "read", Published: define.Published{Text: "smaller"}, Measured: "mean(v) < 2"}}
	claims, err := r.Judge()
	require.NoError(t, err)
	assert.Contains(t, claims[0].Reason, "holds in 66.7% of 3 seeds")
}

func TestAValueOfOneRunIsAsSureAsRunsScatter(t *testing.T) {
	r := resultsOf([]float64{10}, [][][]float64{{{12}}})
	for scatter, verdict := range map[string]Verdict{"1%": NotReproduced, "9%": Undecided} {
		r.Plan.Definition.Claims = []define.ClaimSpec{{ID: "c", Kind: "relative", Tolerance: tolerance(t, "10%"), Scatter: tolerance(t, scatter), Known: "read", Published: numbers(10), Measured: "mean(v)"}}
		claims, err := r.Judge()
		require.NoError(t, err)
		assert.Equal(t, verdict, claims[0].Verdict, claims[0].Reason)
	}
}

func TestNothingIsLearntFromZeros(t *testing.T) {
	r := resultsOf([]float64{10, 20}, [][][]float64{{{0}, {0}}, {{0}, {0}}})
	r.Plan.Definition.Claims = []define.ClaimSpec{{ID: "c", Kind: "order", Known: "read", Published: define.Published{Text: "at most half"}, Measured: "sum(where(v, {n: 10})) <= 0.5 * sum(where(v, {n: 20}))"}}
	claims, err := r.Judge()
	require.NoError(t, err)
	assert.Equal(t, Undecided, claims[0].Verdict)
	assert.Contains(t, claims[0].Reason, "both are 0: nothing happened")
}

func TestAFindingIsToldOnlyWhenItIsNeeded(t *testing.T) {
	spec := define.ClaimSpec{Kind: "relative", Tolerance: tolerance(t, "10%"), Published: numbers(2), Measured: "mean(where(v, {n: 10}))", Finding: "Clocks\ndiffer."}
	assert.NotContains(t, judged(t, spec).Reason, "Clocks")
	spec.Published = numbers(3)
	assert.Contains(t, judged(t, spec).Reason, ". Clocks differ.")
}

func TestClaimsAsJSON(t *testing.T) {
	text, err := json.Marshal(judged(t, define.ClaimSpec{Kind: "relative", Published: numbers(1.582), Tolerance: tolerance(t, "5%"), Known: "analytic", Measured: "count(v) / 8"}))
	require.NoError(t, err)
	assert.JSONEq(t, `{"id": "some/thing.c", "paper": "", "experiment": "some/thing", "statement": "the claim", "location": "p. 1",
		"known": "analytic", "published": 1.582, "measured": 2, "low": null, "high": null, "kind": "relative", "tolerance": "5%",
		"verdict": "not_reproduced", "reason": "measured 2 is not within 1.582 ± 5%"}`, string(text))
	list := judged(t, define.ClaimSpec{Kind: "relative", Published: numbers(2, 7), Tolerance: tolerance(t, "5%"), Measured: `mean(by(v, "n"))`})
	assert.InDeltaSlice(t, []float64{2, 7}, list.Measured, 1e-12)
	assert.Equal(t, "95 % interval", list.Bounds)
	assert.Equal(t, []float64{2, 7}, list.Published)
}

func TestALostClaimIsOneThatWasReproducedAndIsRefutedNow(t *testing.T) {
	before := map[string]Verdict{"a": Reproduced, "b": NotReproduced, "c": Reproduced, "d": Reproduced}
	lost := Regressed([]Claim{
		{ID: "a", Verdict: NotReproduced}, {ID: "b", Verdict: NotReproduced}, {ID: "c", Verdict: NotRunVerdict},
		{ID: "d", Verdict: Reproduced}, {ID: "new", Verdict: NotReproduced},
	}, NotReproduced, before)
	require.Len(t, lost, 1)
	assert.Equal(t, "a", lost[0].ID)
}

func TestAListThatAProfileHasOnlyPartOfIsNotRun(t *testing.T) {
	spec := define.ClaimSpec{ID: "c", Statement: "s", Location: "p. 1", Known: "read", Kind: "relative", Published: numbers(2, 7, 9), Tolerance: tolerance(t, "2%"), Measured: `mean(by(v, "n"))`}
	r := resultsOf([]float64{10, 20}, [][][]float64{{{1, 2}, {3}}, {{5}, {7, 9}}})
	r.Plan.Definition.Claims = []define.ClaimSpec{spec}
	r.Plan.Profile = define.Smoke
	claims, err := r.Judge()
	require.NoError(t, err)
	assert.Equal(t, NotRunVerdict, claims[0].Verdict)
	assert.Equal(t, "profile smoke has 2 of the 3 configurations that the claim compares", claims[0].Reason)
}

func TestAPartOfAGridIsNotJudgedAgainstTheWhole(t *testing.T) {
	verdictOf := func(measured string, overridden bool) Claim {
		r := resultsOf([]float64{10, 20}, [][][]float64{{{1, 2}, {1, 2.1}}, {{5, 6}, {5, 6.1}}})
		r.Plan.Overridden = overridden
		r.Plan.Definition.Axes = []define.Axis{{Name: "n", Key: "system.n", Levels: append([]define.Level{{Name: "5"}}, r.Plan.Axes[0].Levels...)}}
		r.Plan.Definition.Claims = []define.ClaimSpec{{ID: "c", Known: "read", Kind: "at_most", Published: numbers(100), Measured: measured}}
		claims, err := r.Judge()
		require.NoError(t, err)
		return claims[0]
	}
	assert.Equal(t, Reproduced, verdictOf("sum(v)", false).Verdict)
	assert.Equal(t, Reproduced, verdictOf("sum(where(v, {n: 10}))", true).Verdict, "it asks for one level, which is there")
	c := verdictOf("sum(v)", true)
	assert.Equal(t, NotRunVerdict, c.Verdict)
	assert.Contains(t, c.Reason, "it covers all values of n")
}

func TestAClaimSaysWhatItAllowsAndWhoseValueItHas(t *testing.T) {
	c := judged(t, define.ClaimSpec{Kind: "absolute", Known: "derived", Expect: "2 * 1", Tolerance: tolerance(t, 0.5), Measured: "mean(where(v, {n: 10}))", Unit: "periods"})
	published, _ := c.Texts()
	assert.Equal(t, "2 periods (expected)", published)
	assert.Equal(t, "± 0.5 periods", c.Allowed())
	c = judged(t, define.ClaimSpec{Kind: "at_most", Published: numbers(6), Tolerance: tolerance(t, "20%"), Measured: "mean(v)"})
	published, _ = c.Texts()
	assert.Equal(t, "at most 6", published)
	assert.Equal(t, "+ 20%", c.Allowed())
}

func TestTrendOverOneValueIsNotEvaluated(t *testing.T) {
	r := resultsOf([]float64{10}, [][][]float64{{{1, 2}}})
	r.Plan.Definition.Claims = []define.ClaimSpec{{ID: "c", Known: "read", Kind: "trend", Trend: "rising", Measured: `slope(v, "n")`}}
	claims, err := r.Judge()
	require.NoError(t, err)
	assert.True(t, claims[0].IsUntestable(), claims[0].Reason)
}
