package judge

import (
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/worlds"
)

// walked makes one configuration with a trial for each curve, whose points are at 10, 20, and so on.
func walked(curves ...[]float64) *Evidence {
	r := resultsOf([]float64{10}, [][][]float64{make([][]float64, len(curves))})
	for seed, ys := range curves {
		xs := make([]float64, len(ys))
		for i := range xs {
			xs[i] = float64(10 * (i + 1))
		}
		r.Trials[0][seed].Series = map[string]trial.Series{"walk": {X: xs, Y: ys}}
	}
	return r
}

// reviewedIn returns the notes on the curves of a definition that has this section.
func reviewedIn(t *testing.T, r *Evidence, section string) string {
	t.Helper()
	d, err := define.Parse("x.yaml", []byte("title: t\nsystem: {protocol: swim}\ntrials: 1\nmeasure: [walk, group_size]\nsweep: {system.n: [1, 1.9]}\n"+section))
	require.NoError(t, err)
	r.Plan.Definition = d
	return strings.Join(r.ReviewCurves(), " ")
}

func reviewed(t *testing.T, r *Evidence, source string) string {
	t.Helper()
	return reviewedIn(t, r, "values: [{id: v, value: '"+source+"'}]")
}

func TestCrossingAfterAFaultIsTheReturn(t *testing.T) {
	for name, c := range map[string]struct {
		ys   []float64
		want float64
	}{
		"it rises and falls back":          {[]float64{9, 1, 1, 8, 2, 1}, 45},
		"the point at the fault shows it":  {[]float64{9, 1, 8, 8, 2, 1}, 45},
		"it dips and rises back":           {[]float64{1, 9, 9, 2, 8, 9}, 45},
		"it leaves the level itself":       {[]float64{5, 5, 5, 4, 5, 5}, 50},
		"it never leaves":                  {[]float64{9, 1, 1, 2, 1, 1}, 30},
		"it only touches the level":        {[]float64{9, 1, 1, 5, 1, 1}, 30},
		"the last of two returns is taken": {[]float64{9, 1, 8, 2, 8, 2}, 55},
	} {
		assert.InDelta(t, c.want, valueOf(t, walked(c.ys), "mean(crossing(walk, 5, 30))"), 1e-9, name)
	}
	assert.InDelta(t, 15, valueOf(t, walked([]float64{9, 1, 1, 8, 2, 1}), "mean(crossing(walk, 5))"), 1e-9)
}

func TestACurveThatNeverReturnsIsMissing(t *testing.T) {
	r := walked([]float64{1, 1, 8, 2}, []float64{1, 1, 8, 8})
	assert.Equal(t, "Statistics of crossing(walk, 5, 25) lack the times of 1 of 2 trials, whose curve never came back, or ended during the fault.", reviewed(t, r, "mean(crossing(walk, 5, 25))"))
	assert.Empty(t, reviewed(t, r, "count(crossing(walk, 5, 25))"))
}

func TestACurveThatNeverLeavesItsSideIsNamed(t *testing.T) {
	r := walked([]float64{1, 1, 8, 2}, []float64{6, 6, 9, 6})
	assert.Contains(t, reviewed(t, r, "mean(crossing(walk, 5, 25))"), "crossing(walk, 5, 25) counts 1 of 2 trials as recovering immediately")
	assert.Empty(t, reviewed(t, r, "mean(crossing(walk, 7, 25))"))
}

func TestNoCurveIsSaidToRecoverAfterTheTrialsEnd(t *testing.T) {
	r := walked([]float64{6, 6, 6})
	r.Trials[0][0].Series["group_size"] = r.Trials[0][0].Series["walk"]
	r.Plan.Curves["group_size"], r.Plan.Cells[0].World = true, worlds.NewSimulation(nil)
	r.Plan.Cells[0].Spec = trial.Spec{System: map[string]any{"protocol": "swim", "preset": "lan", "members": 6}, Run: map[string]any{"duration": "30s"}}
	assert.Contains(t, reviewed(t, r, "mean(crossing(group_size, 5, 25))"), "recovering immediately")
	assert.Empty(t, reviewed(t, r, "mean(crossing(group_size, 5, 40))"))
}

func TestACurveThatStartsBeyondTheLevelIsNotMissing(t *testing.T) {
	falls, tooSlow, flat, early, noisy := []float64{9, 1}, []float64{9, 6}, []float64{9, 9}, []float64{3, 1}, []float64{3, 4}
	const source = "max(crossing(walk, 5))"
	assert.Contains(t, reviewed(t, walked(falls, tooSlow, flat, early, noisy), source), "lack the times of 2 of 3 trials")
	assert.Empty(t, reviewed(t, walked(falls, early, noisy), source))
	assert.Contains(t, reviewed(t, walked(tooSlow, flat), source), "lack the times of 2 of 2 trials")
	assert.Empty(t, reviewed(t, walked(early), source))
}

func TestCrossingIsReviewedInEachRowOfATable(t *testing.T) {
	r := resultsOf([]float64{1, 1.9}, [][][]float64{{nil}, {nil}})
	for _, section := range []string{
		"tables: [{name: t, rows: [n], columns: [{label: A, value: 'mean(crossing(walk, 1000, n))'}]}]",
		"figures: [{name: f, x: n, y: [{value: 'mean(crossing(walk, 1000, n))'}]}]",
	} {
		assert.Contains(t, reviewedIn(t, r, section), "crossing(walk, 1000, 1.9) counts 1 of 1 trials")
	}
}

func TestTrafficHasNoValueAfterItsTrialStopped(t *testing.T) {
	for metric, want := range map[string]Verdict{"messages_over_time": Undecided, "group_size": Reproduced} {
		curve := map[string]trial.Series{metric: {X: []float64{15, 16}, Y: []float64{4, 4}}}
		r := observed(slices.Repeat([]trial.Observations{{Samples: metrics{metric: nil}, Series: curve, Virtual: 16 * time.Second}}, 10))
		r.Plan.Curves = map[string]bool{metric: true}
		r.Plan.Cells[0].Spec = trial.Spec{
			World: "simulation", System: map[string]any{"protocol": "swim", "members": 8}, Run: map[string]any{"duration": "30s", "stop_when": "removed"},
		}
		assert.Equal(t, want, judgedOn(t, r, bounded("at_least", "mean(at("+metric+", 28))", 3)).Verdict, metric)
		assert.Equal(t, Reproduced, judgedOn(t, r, bounded("at_least", "mean(at("+metric+", 16))", 3)).Verdict, metric)
	}
}

func TestSlopeOverALogarithm(t *testing.T) {
	r := resultsOf([]float64{2, 4, 16}, [][][]float64{{{3}}, {{6}}, {{12}}})
	for axis, want := range map[string]float64{"log2(n)": 3, "log(n)": 4.32809, "log10( n )": 9.96578} {
		assert.InDelta(t, want, valueOf(t, r, `slope(v, "`+axis+`")`), 1e-5, axis)
	}
	r = resultsOf([]float64{0, 4}, [][][]float64{{{3}}, {{6}}})
	assert.InDelta(t, 0.75, valueOf(t, r, `slope(v, "n")`), 1e-9)
	for axis, want := range map[string]string{"log2(n)": "has the value 0, which has no logarithm", "log2(m)": "there is no axis m"} {
		x, err := Compile(`slope(v, "`+axis+`")`, r.Plan.Definition.Names())
		require.NoError(t, err)
		_, err = r.Evaluate(r.Plan.All(), nil).Run(x)
		assert.ErrorContains(t, err, want)
	}
}
