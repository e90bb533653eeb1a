package figure

import (
	"image"
	"image/color"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"gonum.org/v1/plot/vg/draw"
	"gonum.org/v1/plot/vg/recorder"
)

func flatLine(name string, y float64) Series {
	return Series{Name: name, Key: name, X: numbersTo(4), Y: slices.Repeat([]float64{y}, 4)}
}

func TestLinesThatAreApartGetLabelsInsteadOfALegend(t *testing.T) {
	f := Figure{ID: "a", Y: Axis{Min: new(0.0), Max: new(10.0)}, Series: []Series{flatLine("low", 2), flatLine("middle", 5), flatLine("high", 8)}}
	p := layOut(f)
	assert.Empty(t, p.legend)
	require.Len(t, p.labels, 3)
	area := wholePoint(p.dataArea().Size())
	for i, label := range p.labels {
		line := int(f.Series[i].Y[0]) * area.Y / 10
		assert.Equal(t, []string{f.Series[i].Name}, label.rows)
		assert.True(t, label.box.In(image.Rectangle{Max: area}), label.name)
		assert.True(t, label.box.Min.Y > line || label.box.Max.Y < line, "%s isn't on its line", label.name)
		assert.InDelta(t, line, (label.box.Min.Y+label.box.Max.Y)/2, labelRow+labelGap, "%s is next to its line", label.name)
	}
	svg, err := f.SVG()
	require.NoError(t, err)
	assert.Contains(t, string(svg), ">middle</text>")
}

func TestGridlinesAreHiddenBehindLabels(t *testing.T) {
	p := layOut(Figure{Y: Axis{Min: new(0.0), Max: new(10.0)}, Series: []Series{flatLine("low", 2), flatLine("high", 8)}})
	require.Len(t, p.labels, 2)
	var canvas recorder.Canvas
	p.drawPlot(draw.Canvas{Canvas: &canvas, Rectangle: p.measuringCanvas().Rectangle})

	var ink color.Color
	var hidden []image.Rectangle // by white fills since the last gridline
	for _, action := range canvas.Actions {
		switch a := action.(type) {
		case *recorder.SetColor:
			ink = a.Color
		case *recorder.Stroke:
			if ink == gridColor {
				hidden = nil
			}
		case *recorder.Fill:
			if origin := p.dataArea().Min; ink == color.White {
				hidden = append(hidden, image.Rectangle{Min: wholePoint(a.Path[0].Pos.Sub(origin)), Max: wholePoint(a.Path[2].Pos.Sub(origin))})
			}
		}
	}
	assert.Equal(t, []image.Rectangle{p.labels[0].box, p.labels[1].box}, hidden)
}

func TestSeriesThatLabelsCannotTellApartGetALegend(t *testing.T) {
	bars := flatLine("bars", 8)
	bars.Kind = Bars
	for name, series := range map[string][]Series{
		"coinciding": {flatLine("a", 2), flatLine("b", 2), flatLine("c", 8)},
		"invisible":  {flatLine("a", 2), flatLine("b", 1e300)},
		"too many":   {flatLine("a", 1), flatLine("b", 3), flatLine("c", 5), flatLine("d", 7), flatLine("e", 9)},
		"bars":       {flatLine("a", 2), bars},
	} {
		p := layOut(Figure{Y: Axis{Max: new(10.0)}, Series: series})
		assert.Empty(t, p.labels, name)
		assert.Len(t, slices.Concat(p.legend...), len(series), name)
	}
}

func TestMarkersAtZeroStayClearOfTheTicks(t *testing.T) {
	for _, scale := range []Scale{Linear, Log} {
		line := Series{Key: "swim", X: numbersTo(3), Y: []float64{0, 10, 100}}
		p := layOut(Figure{Y: Axis{Scale: scale}, Series: []Series{line}})
		assert.Greater(t, p.padding, p.looks[0].radius, scale)
		line.Y[0] = 50
		assert.Zero(t, layOut(Figure{Y: Axis{Scale: scale}, Series: []Series{line}}).padding, scale)
	}
}

func TestTypeIsAtLeastSevenPointsInPrint(t *testing.T) {
	const column, bothColumns = 236.7, 493.2 // of an A4 paper with margins of 18 mm
	smallest := min(tickSize, legendSize, labelSize, pointLabelSize, findingStyle.Font.Size.Points(), nameStyle.Font.Size.Points())
	assert.GreaterOrEqual(t, smallest*column/pageWidth, 7.0)

	dots := Dots{Rows: []string{"Combined, 40% loss, and a crash"}, Panels: slices.Repeat(equalDots().Panels, 5)}
	dotsWidth, _ := dots.size()
	for _, width := range []float64{ratiosWidth, dotsWidth, layOut(inPanels(Axis{}, slices.Repeat([][]Series{{flatLine("a", 1)}}, 7)...)).width} {
		assert.GreaterOrEqual(t, smallest*bothColumns/width, 7.0)
	}
}
