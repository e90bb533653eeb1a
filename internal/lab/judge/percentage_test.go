package judge

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/sweep"
)

func TestQuotedPercentageStillEqualsItsLevel(t *testing.T) {
	for text, want := range map[string]bool{"10%": true, "20%": false} {
		got, err := operate("==", 0.1, text, nil, true)
		require.NoError(t, err)
		assert.Equal(t, want, got)
	}
}

// evaluateAt evaluates an expression where an axis called loss has the first of its values.
func evaluateAt(t *testing.T, source string, values ...string) any {
	t.Helper()
	axis := define.Axis{Name: "loss"}
	for _, value := range values {
		axis.Levels = append(axis.Levels, define.Level{Name: value, Value: value})
	}
	plan := &run.Plan{Grid: sweep.Grid{Definition: &define.Definition{}, Axes: define.Axes{axis}}}
	x, err := Compile(source, []string{"loss"})
	require.NoError(t, err)
	got, err := EvidenceOf(&run.Results{Plan: plan}).Evaluate(nil, map[string]define.Level{"loss": axis.Levels[0]}).Run(x)
	require.NoError(t, err)
	return got
}

func TestListOfPercentagesContainsItsLevel(t *testing.T) {
	for source, want := range map[string]bool{
		`loss in ["5%", "40%"]`: true, `loss in [5%, 40%]`: true, `loss in ["40%"]`: false, `loss not in ["5%"]`: false,
	} {
		assert.Equal(t, want, evaluateAt(t, source, "5%", "40%"), source)
	}
}

func TestPercentageAmongWordsComparesWithThem(t *testing.T) {
	for source, want := range map[string]bool{`loss == "auto"`: false, `loss == "50%"`: true, `loss in ["50%"]`: true, `loss > 0.4`: true} {
		assert.Equal(t, want, evaluateAt(t, source, "50%", "auto"), source)
	}
}

func TestPercentagesAddUpWithoutSpaces(t *testing.T) {
	for source, want := range map[string]float64{`50%+25%`: 0.75, `100%-50%-25%`: 0.25, `50% -25%`: 0.25, `7%-2`: 1} {
		assert.InDelta(t, want, evaluateAt(t, source, "5%"), 1e-12, source)
	}
	assert.Equal(t, true, evaluateAt(t, `loss == "5%-9%"`, "5%-9%"))
}

func TestADurationOfARowCountsInSecondsButQuotedTextDoesNot(t *testing.T) {
	for source, want := range map[string]any{"4 * loss": 2.0, "loss < 1": true, `loss == "500ms"`: true, `loss != "2s"`: true, `loss in ["500ms"]`: true} {
		assert.Equal(t, want, evaluateAt(t, source, "500ms", "2s"), source)
	}
	_, err := operate("<", 0.75, "3s", nil, true)
	assert.Error(t, err, "the number may be in periods")
}
