package figure

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
	"gonum.org/v1/plot/vg/recorder"
)

// flatBand returns a series of n points whose interval is from low to high.
func flatBand(key string, n int, low, high float64) Series {
	repeat := func(v float64) []float64 { return slices.Repeat([]float64{v}, n) }
	return Series{Key: key, X: numbersTo(n), Y: repeat((low + high) / 2), Low: repeat(low), High: repeat(high)}
}

func TestIllegibleBandsAreReplaced(t *testing.T) {
	for name, c := range map[string]struct {
		scale              Scale
		series             []Series
		errorBar, outlined bool
	}{
		"apart":                {Linear, []Series{flatBand("swim", 3, 1, 4), flatBand("buddy", 3, 5, 9)}, false, false},
		"slight overlap":       {Linear, []Series{flatBand("swim", 3, 1, 5.2), flatBand("buddy", 3, 5, 9)}, false, false},
		"heavy overlap":        {Linear, []Series{flatBand("swim", 3, 1, 8), flatBand("buddy", 3, 2, 9)}, true, false},
		"dense, heavy overlap": {Linear, []Series{flatBand("swim", 20, 1, 8), flatBand("buddy", 20, 2, 9)}, false, true},
		"inside a log axis":    {Log, []Series{flatBand("swim", 3, 1, 9)}, false, false},
		"down to 0 on a log":   {Log, []Series{flatBand("swim", 3, 1, 2), flatBand("buddy", 3, 0, 90)}, true, false},
	} {
		for _, l := range (Figure{Y: Axis{Scale: c.scale}, Series: c.series}).drawable().looks() {
			assert.Equal(t, []bool{!c.errorBar, c.errorBar, c.outlined}, []bool{l.band, l.errorBar, l.outlined}, name)
		}
	}
}

func TestErrorBarsThatWouldCoincideStandSideBySide(t *testing.T) {
	f := Figure{ID: "a", Series: []Series{flatBand("swim", 1, 1, 8), flatBand("buddy", 1, 2, 9), flatBand("rapid", 1, 3, 7), flatBand("lifeguard", 1, 10, 11)}}
	var shifts []float64
	for _, l := range f.drawable().looks() {
		shifts = append(shifts, l.shift)
	}
	assert.Equal(t, []float64{0, 2.4, -2.4, 0}, shifts)

	chart, err := f.Chart()
	require.NoError(t, err)
	assert.Contains(t, chart.Option, `swimlab.whiskers("#56b4e9")`)
	assert.NotContains(t, chart.Option, "swimlab.band(")
}

func TestMarkerAndLineMoveWithTheErrorBar(t *testing.T) {
	var canvas recorder.Canvas
	scale := func(v float64) vg.Length { return vg.Length(10 * v) }
	line := trace{flatBand("swim", 3, 1, 9), look{radius: 2, shift: 2}, draw.NewCanvas(&canvas, 100, 100), scale, scale}
	line.X = []float64{0, 5, 10}
	want := []vg.Point{{X: 2, Y: 50}, {X: 52, Y: 50}, {X: 100, Y: 50}} // Points at the edges stay in the plot.
	assert.Equal(t, want, line.marked())
	assert.Equal(t, want, line.path(line.Y))

	line.drawErrorBars(Figure{}, line.points(line.Y), ink)
	var middles []vg.Point
	for _, action := range canvas.Actions {
		if s, ok := action.(*recorder.Stroke); ok && s.Path[0].Pos.X == s.Path[1].Pos.X {
			middles = append(middles, s.Path[0].Pos.Add(s.Path[1].Pos).Scale(0.5))
		}
	}
	assert.Equal(t, want, middles)
}
