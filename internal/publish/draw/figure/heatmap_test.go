package figure

import (
	"fmt"
	"image/color"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/text/provenance"
)

// heatmapOf returns a heat map with one row.
func heatmapOf(scale Axis, values ...float64) Figure {
	f := Figure{
		ID: "example/heat", Title: "Heat", X: Axis{Label: "wave"}, Y: scale, Interval: "95% CI",
		Heatmap:    &Heatmap{Rows: Axis{Label: "members", Ticks: []Tick{{Label: "sixteen", Name: "16"}}}},
		Provenance: provenance.Record{Experiment: "example/fig1", Version: 1, Profile: "standard", Seeds: "1", Key: strings.Repeat("a", 40)},
	}
	for i, v := range values {
		f.X.Ticks = append(f.X.Ticks, Tick{Value: float64(i), Label: fmt.Sprintf("w%d", i)})
		f.Heatmap.Cells = append(f.Heatmap.Cells, HeatCell{Estimate: Estimate{Value: v}})
	}
	return f
}

// relativeLuminance is as WCAG 2 defines it.
func relativeLuminance(c color.NRGBA) float64 {
	linear := func(v uint8) float64 { return math.Pow((float64(v)/255+0.055)/1.055, 2.4) }
	return 0.2126*linear(c.R) + 0.7152*linear(c.G) + 0.0722*linear(c.B)
}

func TestHeatColorsGetDarkerAndKeepTheirTextReadable(t *testing.T) {
	scale, last := heatmapOf(Axis{}, 0, 200).colorScale(), 0.9 // Even the palest is darker than a missing cell.
	for v := range 201 {
		fill, text := scale.colorsOf(HeatCell{Estimate: Estimate{Value: float64(v)}})
		back, front := relativeLuminance(fill), relativeLuminance(text)
		assert.Less(t, back, last, v)
		assert.Greater(t, (max(back, front)+0.05)/(min(back, front)+0.05), 4.5, v)
		last = back
	}
}

func TestHeatScalePlacesEveryValue(t *testing.T) {
	inf, log := math.Inf(1), Axis{Scale: Log}
	for name, c := range map[string]struct {
		scale        Axis
		values, want []float64
	}{
		"negative":       {Axis{}, []float64{-10, 0, 30}, []float64{0, 0.25, 1}},
		"infinite":       {Axis{}, []float64{-inf, 2, 3, 4, inf}, []float64{0, 0, 0.5, 1, 1}},
		"only infinite":  {Axis{}, []float64{inf}, []float64{1}},
		"limits":         {Axis{Min: new(1.0), Max: new(3.0)}, []float64{0, 2, 9}, []float64{0, 0.5, 1}},
		"log":            {log, []float64{1, 10, 100}, []float64{0, 0.5, 1}},
		"log with zero":  {log, []float64{0, 1, 100}, []float64{0, afterSwatch, 1}},
		"only zeros":     {Axis{}, []float64{0, 0}, []float64{0, 0}},
		"log of zeros":   {log, []float64{0, -1}, []float64{0, 0}},
		"rounding error": {Axis{}, []float64{0.3, math.Nextafter(0.3, 1)}, []float64{0.6667, 0.6667}},
	} {
		f := heatmapOf(c.scale, c.values...)
		for i, v := range c.values {
			assert.InDelta(t, c.want[i], f.colorScale().position(v), 1e-4, "%s: %v", name, v)
		}
		_, err := f.PDF()
		require.NoError(t, err, name)
		_, err = f.Chart()
		require.NoError(t, err, name)
	}
}

func TestHeatMapTellsMissingFromZeroInEveryFormat(t *testing.T) {
	f := heatmapOf(Axis{Label: "time", Unit: "s"}, 0, math.NaN(), math.Inf(1), 12.345)
	f.Heatmap.Cells[3] = HeatCell{Estimate{12.345, 10, math.Inf(1)}, "≥ "}
	svg, err := f.SVG()
	require.NoError(t, err)
	for _, text := range []string{"n/a", "∞", "≥ 12.3", "sixteen", "members", "w3", "wave", "time (s)"} {
		assert.Contains(t, string(svg), ">"+text+"</text>")
	}
	assert.NotContains(t, string(svg), "Error bars")

	csv, err := f.CSV()
	require.NoError(t, err)
	assert.Contains(t, string(csv), "# series: members\n# low, high: 95% CI\n")
	assert.Contains(t, string(csv), "series,x,y,low,high\n16,w0,0,,\n16,w1,,,\n16,w2,inf,,\n16,w3,12.345,10,inf\n")

	chart, err := f.Chart()
	require.NoError(t, err)
	assert.Contains(t, chart.Option, "wave w1, members sixteen: n/a")
	assert.Contains(t, chart.Option, "wave w3, members sixteen: ≥ 12.3 [10, ∞)")
}

func TestHeatMapGrowsToBothColumnsAndThenDropsItsValues(t *testing.T) {
	widthOf := func(columns int) (width float64, hasValues bool) {
		f := heatmapOf(Axis{}, slices.Repeat([]float64{12.3}, columns)...)
		svg, err := f.SVG()
		require.NoError(t, err)
		return layOut(f).width, strings.Count(string(svg), ">12.3<") == columns
	}
	width, hasValues := widthOf(10)
	assert.InDelta(t, pageWidth, width, 0)
	assert.True(t, hasValues)
	width, hasValues = widthOf(25)
	assert.Greater(t, width, pageWidth)
	assert.True(t, hasValues)
	width, hasValues = widthOf(60)
	assert.InDelta(t, widestPage, width, 0)
	assert.False(t, hasValues)
}

func TestHeatPanelsOfOneQuantityShareTheirColors(t *testing.T) {
	f := Figure{Panels: []Subfigure{
		{Figure: heatmapOf(Axis{Label: "time"}, 0, 1)}, {Figure: heatmapOf(Axis{Label: "time"}, 2, 4)}, {Figure: heatmapOf(Axis{Label: "load"}, 0, 1)},
	}}
	panels := f.panelFigures()
	assert.InDelta(t, 0.25, panels[0].colorScale().position(1), 0)
	assert.InDelta(t, 1, panels[2].colorScale().position(1), 0)
}
