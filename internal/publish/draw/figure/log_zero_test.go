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

func TestLogAxisShowsZeroUnlessItsMinHidesPositiveValues(t *testing.T) {
	loss := Series{Name: "a", X: []float64{0, 0.01, 0.03, 0.1}, Y: []float64{1, 2, 3, 4}}
	for name, c := range map[string]struct {
		min       *float64
		showsZero bool
	}{"no min": {nil, true}, "a margin": {new(0.005), true}, "the smallest value": {new(0.01), true}, "zoomed in": {new(0.03), false}} {
		f := Figure{X: Axis{Scale: Log, Min: c.min}, Series: []Series{loss}}
		panel := Figure{Panels: []Subfigure{{Figure: f}, {Figure: f}}}.panelFigures()[0]
		for _, drawn := range []Figure{f.drawable(), panel.drawable()} {
			assert.Equal(t, c.showsZero, drawn.X.zero.value > 0, name)
			assert.Equal(t, c.showsZero, drawn.Series[0].Y[0] == 1, name)
			assert.Subset(t, drawn.Series[0].Y, []float64{2, 3, 4}, "%s: the line skips no point", name)
		}
	}
}

func TestLogAxisHasRoomForTheOuterBars(t *testing.T) {
	bars := Series{Name: "a", Kind: Bars, X: []float64{5, 15, 25}, Y: []float64{0.8, 0.1, 0.1}}
	x, _ := Figure{X: Axis{Scale: Log}, Series: []Series{bars}}.drawable().spans()
	assert.Less(t, x.min, slices.Min(bars.X))
	assert.Greater(t, x.max, slices.Max(bars.X))
}
