package scorecard

import (
	"encoding/json"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/sweep"
	"github.com/swimlab/swimlab/internal/trial"
)

// judgeMeans evaluates a claim that publishes 4, 6 and 66 for three configurations. A mean of 0 stands for no observation.
func judgeMeans(t *testing.T, kind, measured string, means ...float64) judge.Claim {
	t.Helper()
	spec := define.ClaimSpec{ID: "c", Known: "read", Kind: kind, Measured: measured}
	spec.Published.Numbers = []float64{4, 6, 66}
	axis := define.Axis{Name: "n", Key: "system.n", Levels: []define.Level{{Name: "0", Value: 0}, {Name: "1", Value: 1}, {Name: "2", Value: 2}}}
	d := &define.Definition{ID: "some/thing", Measure: []string{"v"}, Axes: define.Axes{axis}, Claims: []define.ClaimSpec{spec}}
	results := &run.Results{Plan: &run.Plan{Grid: sweep.Grid{Definition: d, Profile: define.Standard, Axes: d.Axes, Trials: 12}}, Absent: make([]string, 3)}
	for i, mean := range means {
		results.Plan.Cells = append(results.Plan.Cells, run.Cell{Configuration: sweep.Configuration{Levels: axis.Levels[i : i+1]}})
		trials := make([]trial.Observations, 12)
		for seed := range trials {
			if mean > 0 {
				trials[seed].Samples = map[string][]float64{"v": {mean + float64(seed%3-1)}}
			}
		}
		results.Trials = append(results.Trials, trials)
	}
	claims, err := judge.EvidenceOf(results).Judge()
	require.NoError(t, err)
	return claims[0]
}

func TestOnlyTheUnobservedValuesOfAListAreMisses(t *testing.T) {
	const grouped, listed = `mean(by(v, "n"))`, "[mean(where(v, {n: 0})), mean(where(v, {n: 1})), mean(where(v, {n: 2}))]"
	for _, kind := range []string{define.Agrees, "relative"} {
		for _, measured := range []string{grouped, listed} {
			for matched, means := range [][]float64{{0, 0, 0}, {0, 6, 0}, {4, 6, 0}, {4, 6, 66}} {
				c := judgeMeans(t, kind, measured, means...)
				b := bandsOf(valuesOf(c))
				assert.Equal(t, [2]int{matched, 3}, [2]int{b.Within25, b.Compared}, "%s %s %v", kind, measured, means)
				for i, mean := range means {
					q := quantityOf(define.QuantitySpec{Number: i + 1}, c, false, counterparts{})
					assert.Equal(t, mean == 0, q.missed, means)
					if c.Comparisons != nil {
						text, err := json.Marshal(c.Comparisons[i])
						require.NoError(t, err)
						assert.Equal(t, mean == 0, strings.Contains(string(text), `"missing":true`), means)
					}
					assert.Equal(t, mean == 0, q.OursText() == "no value", means)
				}
				if matched < 3 {
					assert.Equal(t, judge.NotReproduced, c.Verdict, means)
				}
			}
		}
	}
}
