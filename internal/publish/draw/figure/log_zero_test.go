package figure

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestCDFKeepsItsHeightAtTheMinOfALogAxis(t *testing.T) {
	f := Figure{X: Axis{Scale: Log, Min: new(10.0)}, Series: []Series{
		{Name: "a", Kind: Step, Cumulative: true, X: []float64{0, 1, 100}, Y: []float64{0.1, 0.9, 1}},
	}}
	other := Figure{X: f.X, Series: []Series{{Name: "b", Kind: Step, X: []float64{1000}, Y: []float64{1}}}}
	panel := Figure{Panels: []Subfigure{{Figure: f}, {Figure: other}}}.panelFigures()[0]
	for _, drawn := range []Figure{f.drawable(), panel.drawable()} {
		assert.Equal(t, []float64{drawn.X.zero.value, 10, 100}, drawn.Series[0].X)
		assert.Equal(t, f.Series[0].Y, drawn.Series[0].Y)
	}
}

func TestLogAxisHasRoomForTheOuterBars(t *testing.T) {
	bars := Series{Name: "a", Kind: Bars, X: []float64{5, 15, 25}, Y: []float64{0.8, 0.1, 0.1}}
	x, _ := Figure{X: Axis{Scale: Log}, Series: []Series{bars}}.drawable().spans()
	assert.Less(t, x.min, slices.Min(bars.X))
	assert.Greater(t, x.max, slices.Max(bars.X))
}
