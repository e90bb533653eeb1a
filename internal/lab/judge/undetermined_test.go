package judge

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
)

func TestTwoQuantilesAmongTheLateEventsHaveNoDifference(t *testing.T) {
	evidence := observed(waited("verdict_s", 20, 10), waited("verdict_s", 15, 15), waited("verdict_s", 30, 0))
	names := strings.NewReplacer("A", "where(verdict_s, {n: 10})", "B", "where(verdict_s, {n: 20})", "C", "where(verdict_s, {n: 30})")
	const none = -1000
	for source, want := range map[string]float64{
		"quantile(A, 0.9) - quantile(B, 0.9)":       none,
		"max(A) / max(B)":                           none,
		"max(A) - quantile(A, 0.9)":                 none,
		"abs(max(A) - max(B))":                      none,
		"max(max(A), max(B)) - min(max(A), max(B))": none,
		"(max(A) - max(B)) / mean(C)":               none,
		"min(-A) + max(B)":                          none,
		// Each of these has at most one bound, two that pull the same way, or mostly known statistics.
		"max(A)": 30,
		"max(max(A), max(B)) - min(max(A), max(B), min(C))": 29,
		"max(min(A), min(B)) - min(min(A), min(B))":         0,
		"max(A) - max(B) + min(A) + min(B) + min(C)":        3,
		"max(A) + max(B)":              60,
		"max(A) - min(-B)":             60,
		"max(A) - max(A)":              0,
		"max(A) - median(A)":           28.275,
		"max(A) - min(C)":              29,
		"min(A) - min(B)":              0,
		"median(A) - quantile(B, 0.1)": 1.725 - (1 + 2.9/15),
		"mean(B) - mean(A)":            (22+450)/30.0 - (29.5+300)/30,
	} {
		source = names.Replace(source)
		x, err := Compile(source, evidence.Plan.Definition.Names())
		require.NoError(t, err)
		evidence.Plan.Definition.Values = []define.ValueSpec{{ID: "v", Value: source}}
		values, err := evidence.Numbers()
		require.NoError(t, err)
		claim := judgedOn(t, evidence, bounded("at_most", source, 0.5))
		if want == none {
			assert.Equal(t, NotRunVerdict, values[0].Verdict, source)
			assert.Contains(t, values[0].Reason, "run.duration", source)
			assert.Equal(t, Undecided, claim.Verdict, source)
			assert.Nil(t, claim.Measured, source)
			assert.Contains(t, claim.Reason, "two quantiles", source)
		} else {
			assert.InDelta(t, want, values[0].Measured, 1e-6, source)
			assert.InDelta(t, want, claim.Measured, 1e-6, source)
		}
		for _, withInterval := range []bool{false, true} {
			got, err := evidence.Evaluate(evidence.Plan.All(), nil).Estimate(x, withInterval)
			if want == none {
				assert.ErrorIs(t, err, errUndetermined, source)
			} else if assert.NoError(t, err, source) {
				assert.InDelta(t, want, got.Value, 1e-6, source)
			}
		}
	}
}

func TestAListKeepsItsNumbersUnlessAllAreUndetermined(t *testing.T) {
	evidence := observed(waited("verdict_s", 15, 15), waited("verdict_s", 10, 20), waited("verdict_s", 30, 0))
	const spread = `max(by(where(verdict_s, {n: LEVELS}), "n")) - quantile(by(where(verdict_s, {n: LEVELS}), "n"), 0.9)`
	evidence.Plan.Definition.Values = []define.ValueSpec{
		{ID: "some", Value: strings.ReplaceAll(spread, "LEVELS", "[10, 30]")},
		{ID: "all", Value: strings.ReplaceAll(spread, "LEVELS", "[10, 20]")},
	}
	values, err := evidence.Numbers()
	require.NoError(t, err)
	require.Len(t, values[0].Measured, 2)
	assert.InDelta(t, 2.9/30, values[0].Measured.([]float64)[1], 1e-6)
	assert.Equal(t, NotRunVerdict, values[1].Verdict)
}
