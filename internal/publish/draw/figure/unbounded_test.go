package figure

import (
	"math"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
	"gonum.org/v1/plot/vg/recorder"
)

func TestAnUnboundedEndDoesNotScaleTheAxis(t *testing.T) {
	for _, scale := range []Scale{Linear, Log} {
		closed, open := flatBand("swim", 3, 1, 9), flatBand("swim", 3, 1, 9)
		open.High = slices.Concat(open.High[:2], []float64{math.Inf(1)})
		_, want := Figure{Y: Axis{Scale: scale}, Series: []Series{closed}}.drawable().spans()
		_, got := Figure{Y: Axis{Scale: scale}, Series: []Series{open}}.drawable().spans()
		assert.Equal(t, want, got, scale)
	}
}

func TestAnUnboundedBarEndsInAnArrowAndARangeHasNoCaps(t *testing.T) {
	count := func(f Figure, high float64) (strokes, arrows int) {
		var canvas recorder.Canvas
		scale := func(v float64) vg.Length { return vg.Length(10 * v) }
		point := Series{Role: Measured, X: []float64{5}, Y: []float64{5}, Low: []float64{1}, High: []float64{high}}
		bar := trace{point, look{}, draw.NewCanvas(&canvas, 100, 100), scale, scale}
		bar.drawErrorBars(f, bar.points(bar.Y), ink)
		for _, action := range canvas.Actions {
			switch a := action.(type) {
			case *recorder.Stroke:
				strokes++
			case *recorder.Fill:
				require.Equal(t, vg.Point{X: 50, Y: 100}, a.Path[0].Pos)
				arrows++
			}
		}
		return strokes, arrows
	}
	for _, c := range []struct {
		interval        string
		high            float64
		strokes, arrows int
	}{{"95% CI", 9, 3, 0}, {"95% CI", math.Inf(1), 2, 1}, {"range of the 5 trials", 9, 1, 0}} {
		strokes, arrows := count(Figure{Interval: c.interval}, c.high)
		assert.Equal(t, [2]int{c.strokes, c.arrows}, [2]int{strokes, arrows}, c)
	}
}
