package figure

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// equalDots has five series with the same values: 0, 0.1, 10 and 1000.
func equalDots() *Dots {
	panel := DotPanel{Axis: Axis{Label: "flaps", Scale: Log}}
	for _, name := range []string{"a", "b", "c", "d", "e"} {
		panel.Series = append(panel.Series, Series{
			Name: name, X: []float64{0, 1, 2, 3}, Y: []float64{0, 0.1, 10, 1000},
			Low: []float64{0, -0.1, 5, 1000}, High: []float64{0, 0.3, 20, 1000},
		})
	}
	return &Dots{Rows: []string{"none", "few", "some", "many"}, Panels: []DotPanel{panel}}
}

func TestADotPlotKeepsZeroApartFromItsLogarithmicAxis(t *testing.T) {
	d := equalDots()
	placed := d.place(d.Panels[0])
	dots := placed.dots[0]
	require.Len(t, dots, 4)
	assert.Equal(t, mark{0, "0"}, placed.ticks[0])
	assert.Zero(t, dots[0].at)
	assert.Positive(t, placed.gap)
	assert.Greater(t, dots[1].at, placed.gap)
	assert.Zero(t, dots[1].low, "an interval that includes 0 reaches it")
	assert.InDelta(t, dots[2].at-dots[1].at, dots[3].at-dots[2].at, 1e-3)
	assert.Contains(t, placed.ticks, mark{dots[2].at, "10"})

	zeros := d.place(DotPanel{Axis: Axis{Scale: Log}, Series: []Series{{X: []float64{0}, Y: []float64{0}}}})
	assert.Equal(t, []placedDot{{depth: 1.0 / 6, text: "none: 0", value: "0"}}, zeros.dots[0])
}

func TestNoMarkOfADotPlotHidesAnother(t *testing.T) {
	d := equalDots()
	var heights []float64
	for _, dots := range d.place(d.Panels[0]).dots {
		for row, dot := range dots {
			assert.Equal(t, row, int(dot.depth))
			heights = append(heights, dot.depth*d.rowHeight())
		}
	}
	slices.Sort(heights)
	for i := 1; i < len(heights); i++ {
		assert.Greater(t, heights[i]-heights[i-1], 2*dotMarkRadius)
	}
	shapes := map[Marker]bool{}
	for _, l := range (Figure{Dots: d}).drawable().looks() {
		shapes[l.marker] = true
	}
	assert.Len(t, shapes, 5)
}

func TestADotPlotNamesItsRowsInEveryFormat(t *testing.T) {
	f := Figure{ID: "example/dots", Dots: equalDots()}
	csv, err := f.CSV()
	require.NoError(t, err)
	assert.Contains(t, string(csv), "panel,row,series,value,low,high\nflaps,none,a,0,,\nflaps,few,a,0.1,-0.1,0.3\n")
	svg, err := f.SVG()
	require.NoError(t, err)
	assert.Contains(t, string(svg), ">many<")
	chart, err := f.Chart()
	require.NoError(t, err)
	assert.Contains(t, chart.Option, `[3.5,"many"]`)

	f.Dots.Rows = f.Dots.Rows[:3]
	assert.ErrorContains(t, f.Validate(), "has an x that is not a row number; expected 0 to 2")
}

func TestADotPlotDrawsALimitBeyondItsPoints(t *testing.T) {
	f := Figure{ID: "example/dots", Dots: equalDots()}
	without, err := f.SVG()
	require.NoError(t, err)
	f.Dots.Panels[0].Limit = DotLimit{Value: 1e5, Rows: []int{0, 2}}
	placed := f.Dots.place(f.Dots.Panels[0])
	dots := placed.dots[0]
	assert.InDelta(t, dots[3].at-dots[2].at, placed.limit-dots[3].at, 1e-3)
	with, err := f.SVG()
	require.NoError(t, err)
	assert.Equal(t, 2, strings.Count(string(with), "dasharray")-strings.Count(string(without), "dasharray"))
	chart, err := f.Chart()
	require.NoError(t, err)
	assert.Equal(t, 2, strings.Count(chart.Option, `"dashed"`))
}

func TestASinglePanelCanFillThePage(t *testing.T) {
	d := equalDots()
	d.FillsPage = true
	width, _ := d.size()
	assert.InDelta(t, 0.85, d.panelWidth()/width, 0.1)
}

func TestADotBeyondAFixedAxisBecomesAnArrowWithItsValue(t *testing.T) {
	f := Figure{ID: "example/dots", Dots: equalDots()}
	f.Dots.Panels[0].Axis.Min, f.Dots.Panels[0].Axis.Max = new(0.5), new(15.0)
	dots := f.Dots.place(f.Dots.Panels[0]).dots[0]
	require.Len(t, dots, 4)
	assert.Equal(t, []int{0, -1, 0, 1}, []int{dots[0].beyond, dots[1].beyond, dots[2].beyond, dots[3].beyond})
	assert.Greater(t, dots[2].high, 1.0, "an interval that is cut off runs to the frame")
	svg, err := f.SVG()
	require.NoError(t, err)
	assert.Contains(t, string(svg), ">0.1</text>")
}

func TestDotPanelsWithOneFixedRangeShareItsScale(t *testing.T) {
	axis := Axis{Label: "first", Unit: "ratio", Scale: Log, Min: new(0.25), Max: new(4.0)}
	panel := func(y, low float64) DotPanel {
		return DotPanel{Axis: axis, Series: []Series{{Name: "a", X: []float64{0}, Y: []float64{y}, Low: []float64{low}, High: []float64{3}}}}
	}
	for _, second := range []DotPanel{panel(1, 0), panel(0, 0)} {
		d := &Dots{Rows: []string{"row"}, Panels: []DotPanel{panel(2, 1), second}}
		assert.Equal(t, d.place(d.Panels[0]).ticks, d.place(d.Panels[1]).ticks)
		svg, err := Figure{ID: "a", Dots: d}.SVG()
		require.NoError(t, err)
		assert.Equal(t, 1, strings.Count(string(svg), "ratio</text>"))
	}
}

func TestRoundedValuesOfDotsKeepTheirZeros(t *testing.T) {
	for v, want := range map[float64]string{8.003: "8.00", -0.09703: "-0.0970", 8.094: "8.09", 9.997: "10.0", 99.97: "100", 1.5: "1.5", 0: "0", 1234.5: "1234"} {
		assert.Equal(t, want, threeDigits(v))
	}
}

func TestALimitDoesNotCrossTheValuesOfAList(t *testing.T) {
	panel := DotPanel{Axis: Axis{Label: "share"}, Limit: DotLimit{Value: 1.53, Rows: []int{0, 1}}}
	panel.Series = []Series{{Name: "ours", X: []float64{0, 1}, Y: []float64{1.54, 1.62}}}
	f := Figure{ID: "example/list", Dots: &Dots{Rows: []string{"striped", "white"}, Panels: []DotPanel{panel}, IsList: true}}
	svg, err := f.SVG()
	require.NoError(t, err)
	afterLimit := string(svg[strings.LastIndex(string(svg), "dasharray"):])
	assert.Regexp(t, `fill:#F1F3F6" />\s*<text[^>]*>1.54<`, afterLimit)
	assert.Regexp(t, `fill:#FFFFFF" />\s*<text[^>]*>1.62<`, afterLimit)
}
