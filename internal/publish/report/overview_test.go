package report

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/scorecard"
)

func TestEveryHeadlineHasExactlyOneDot(t *testing.T) {
	match := scorecard.Value{Comparison: judge.Comparison{Ratio: []float64{1}}}
	for headline, want := range map[float64][]float64{1.5: {1, 1, 1.5}, 1: {1, 1}} {
		row := ratioRowOf(scorecard.Line{Values: []scorecard.Value{match, match}, Quantities: []scorecard.Quantity{{Headline: true, Ratio: &headline}}})
		assert.Equal(t, want, row.Ratios)
		assert.Equal(t, []float64{headline}, row.Headlines)
	}
}
