package figure

import (
	"math"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestEachRatioHasADotOfItsOwnOnALogarithmicAxis(t *testing.T) {
	row := RatioRow{Name: "Table I", Ratios: append(slices.Repeat([]float64{1}, 8), 0.01, 100, 0, -1), Zeros: 3}
	picture := Ratios{Groups: []RatioGroup{{Title: "Dice", Rows: []RatioRow{row}}}}
	axis := picture.axis()
	assert.InDelta(t, axis.x(1)-axis.x(0.01), axis.x(100)-axis.x(1), 1e-6)
	laid := axis.lay(row)
	require.Len(t, laid.dots, 10)
	for i, dot := range laid.dots {
		assert.True(t, axisLeft < dot[0] && dot[0] < axisRight && math.Abs(dot[1]) < laid.height/2, "dot %v is within its row", dot)
		for _, other := range laid.dots[:i] {
			assert.GreaterOrEqual(t, math.Hypot(dot[0]-other[0], dot[1]-other[1]), swarmSpace)
		}
	}
	svg, err := picture.SVG()
	require.NoError(t, err)
	for _, text := range []string{">3<", ">1/100<", ">100<"} {
		assert.Contains(t, string(svg), text)
	}
}

func TestAHeadlineGetsItsOwnMarkerAndHidesNoDot(t *testing.T) {
	row := RatioRow{Ratios: []float64{1.48, 1.48, 1}, Headlines: []float64{1.48}}
	axis := Ratios{Groups: []RatioGroup{{Rows: []RatioRow{row}}}}.axis()
	laid := axis.lay(row)
	assert.Equal(t, []float64{axis.x(1.48)}, laid.headlines)
	require.Len(t, laid.dots, 2)
	assert.Greater(t, math.Abs(laid.dots[1][1]), swarmSpace)
}
