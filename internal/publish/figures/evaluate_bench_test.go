package figures

import (
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/toy"
	"github.com/swimlab/swimlab/internal/trial"
)

// wideSweep is as large as the largest sweep there is, and asks of it what that
// one does: ratios of sums over thousands of cells, each with its interval.
var wideSweep = strings.NewReplacer("sides: [2, 4, 6]", `sides: [1, 2, 3, 4, 5, 6, 7, 8, 9]
  players: [1, 2, 3, 4, 5, 6, 7, 8, 9]
  run.throws: [1, 2, 3, 4, 5, 6, 7, 8]`,
	"    - {name: loaded, label: loaded dice, style: lifeguard, set: {system.loaded: true}}", `
    - {name: loaded, label: loaded dice, style: lifeguard, set: {system.loaded: true}}
    - {name: third, style: buddy, set: {system.slow: 1ms}}
    - {name: fourth, style: lha-probe, set: {system.slow: 2ms}}
    - {name: fifth, style: lha-suspicion, set: {system.slow: 3ms}}`,
	"x: sides\n", "x: sides\n    series: [variant]\n", "facet: sides", "series: [variant]", "standard: 40", "standard: 10",
	"rows: [variant, sides]", "rows: [variant]",
	"value: mean(wait), unit: throws, digits: 2, interval: true", "value: 'sum(wait) / sum(baseline(wait, {variant: fair}))', interval: true",
	", value: sides}", ", value: mean(sixes), interval: true}", "[[fair, 2, 2.0], [fair, 6, 6.0]]", "[[fair, 2.0]]",
).Replace(toy.Definition)

// BenchmarkEvaluate judges the claims and draws the figures and tables of 3,240
// cells with 10 trials each.
func BenchmarkEvaluate(b *testing.B) {
	l := newLab(b, toy.Repository(b, map[string]string{"dice/wait.yaml": wideSweep}), nil)
	definitions, err := l.Discover()
	require.NoError(b, err)
	p, err := l.Plan(definitions[0])
	require.NoError(b, err)
	random := rand.New(rand.NewPCG(1, 1))
	cells := make([][]trial.Observations, len(p.Cells))
	for i := range cells {
		for range p.Trials {
			cells[i] = append(cells[i], trial.Observations{
				Samples: map[string][]float64{"wait": {float64(random.IntN(100))}, "sixes": {float64(random.IntN(10))}},
				Series:  map[string]trial.Series{"total": {X: []float64{1, 2, 3}, Y: []float64{1, 3, 4}}},
			})
		}
	}
	require.Len(b, cells, 3240)
	b.ReportAllocs()
	for b.Loop() {
		r := &drawer{Evidence: judge.EvidenceOf(&run.Results{Plan: p, Trials: cells, Absent: make([]string, len(cells))}), missing: map[string]string{}}
		_, err := r.Judge()
		require.NoError(b, err)
		_, err = r.figures()
		require.NoError(b, err)
		require.Empty(b, r.missing)
		_, err = r.tables()
		require.NoError(b, err)
		require.Empty(b, r.missing)
	}
	b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N)/float64(len(p.Cells)*p.Trials), "ns/trial")
}
