package figures

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/internal/lab/curves"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/trial"
)

func curveThrough(xs, ys []float64) seededCurve {
	seen := trial.Observations{Series: map[string]trial.Series{"walk": {X: xs, Y: ys}}}
	return seededCurve{Curve: curves.NewReader(nil, nil, "walk").Read(seen)}
}

func TestCurvesSinceAnEventKeepTheirPointsIfTheyDifferInLength(t *testing.T) {
	short, long := curveThrough([]float64{1, 2}, nil), curveThrough([]float64{1, 2, 4}, nil)
	short.StartsAtEvent, long.StartsAtEvent = true, true
	assert.Equal(t, long.X, grid([]seededCurve{short, long}))
}

func TestPooledAttacksKeepThePointsThatTheyShare(t *testing.T) {
	sharedXs := func(starts [2]int, a, b []float64) []float64 {
		p := &run.Plan{Cells: make([]run.Cell, 2)}
		for i, start := range starts {
			p.Cells[i].Spec.Run = map[string]any{"attack_after": start}
		}
		s := &sketch{drawer: &drawer{Evidence: &judge.Evidence{Results: &run.Results{Plan: p}}}}
		return s.findXsAroundAttacks(lineCells{cells: []int{0, 1}}, []seededCurve{curveThrough(a, nil), curveThrough(b, nil)})
	}
	assert.Equal(t, []float64{51, 61, 81}, sharedXs([2]int{55, 77}, []float64{51, 55, 61, 81}, []float64{51, 61, 77, 81}))
	assert.Nil(t, sharedXs([2]int{55, 55}, []float64{51, 55, 61}, []float64{51, 55, 62}), "only the lengths differ")
	assert.Nil(t, sharedXs([2]int{55, 77}, []float64{51, 55, 61}, []float64{52, 62, 77}), "more than the attack differs")
}
