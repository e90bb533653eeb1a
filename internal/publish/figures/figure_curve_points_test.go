package figures

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/run"
)

func TestARateStandsForTheTimeBeforeItsPoint(t *testing.T) {
	for isRate, want := range map[bool][]float64{false: {4, 4, 6, 6}, true: {4, 6, 6, 6}} {
		c := seededCurve{x: []float64{12, 13}, y: []float64{4, 6}, isRate: isRate}
		for i, x := range []float64{12, 12.5, 13, 13.5} {
			y, _ := c.at(x)
			assert.InDelta(t, want[i], y, 0, "at %v", x)
		}
	}
}

func TestPooledAttacksKeepThePointsThatTheyShare(t *testing.T) {
	sharedXs := func(starts [2]int, a, b []float64) []float64 {
		p := &run.Plan{Cells: make([]run.Cell, 2)}
		for i, start := range starts {
			p.Cells[i].Spec.Run = map[string]any{"attack_after": start}
		}
		s := &sketch{drawer: &drawer{Evidence: &judge.Evidence{Results: &run.Results{Plan: p}}}}
		return s.findXsAroundAttacks(lineCells{cells: []int{0, 1}}, []seededCurve{{x: a}, {x: b}})
	}
	assert.Equal(t, []float64{51, 61, 81}, sharedXs([2]int{55, 77}, []float64{51, 55, 61, 81}, []float64{51, 61, 77, 81}))
	assert.Nil(t, sharedXs([2]int{55, 55}, []float64{51, 55, 61}, []float64{51, 55, 62}), "only the lengths differ")
	assert.Nil(t, sharedXs([2]int{55, 77}, []float64{51, 55, 61}, []float64{52, 62, 77}), "more than the attack differs")
}
