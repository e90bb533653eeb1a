package figure

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func newTradeOff(points ...TradeOffPoint) Figure {
	return Figure{
		ID: "cost", X: Axis{Label: "time", Scale: Log}, Y: Axis{Label: "errors", Scale: Log},
		TradeOff: &TradeOff{Points: points, Background: "tuned", Frontier: true},
	}
}

func newPoint(label string, x, y float64, inBackground bool) TradeOffPoint {
	return TradeOffPoint{Label: label, X: Estimate{Value: x}, Y: Estimate{Value: y}, InBackground: inBackground}
}

func TestTradeOffLabelsNeverOverlap(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for _, c := range []struct {
		labeled int
		spread  float64
	}{{6, 50}, {46, 50}, {12, 0}} {
		var points []TradeOffPoint
		for i := range 46 {
			points = append(points, newPoint(fmt.Sprint("variant number ", i), 1+c.spread*random.Float64(), c.spread*random.Float64(), i >= c.labeled))
		}
		s := newTradeOff(points...).layOutTradeOff()
		var taken []labelBox
		for _, p := range s.points {
			taken = append(taken, s.boxAround(p.at, p.look.radius))
		}
		for _, p := range s.points[len(points)-c.labeled:] {
			box := s.boxOfLabel(p.label, pointLabelStyle.Width(p.Label).Points())
			assert.Zero(t, countFunc(taken, box.overlaps), "%v: %s", c, p.Label)
			assert.True(t, min(box[0][0], box[0][1]) >= 0 && max(box[1][0], box[1][1]) <= 1, "%v: %s leaves the plot", c, p.Label)
			taken = append(taken, box)
		}
	}
}

func TestTradeOffLabelsAvoidOtherPointsErrorBars(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	for trial := range 30 {
		points := []TradeOffPoint{newPoint("", 1, 1, true), newPoint("", 100, 100, true)}
		for i := range 4 {
			x, y := 7+7*random.Float64(), 7+7*random.Float64()
			points = append(points, TradeOffPoint{Label: fmt.Sprint("variant ", i), X: Estimate{x, x / 1.2, x * 1.2}, Y: Estimate{y, y / 2, y * 2}})
		}
		s := newTradeOff(points...).layOutTradeOff()
		for _, p := range s.points[2:] {
			isAlongAxis := p.label.anchor[0] == p.at[0] || p.label.anchor[1] == p.at[1]
			assert.False(t, p.label.hasLeader && isAlongAxis, "trial %d: the leader of %s looks like an error bar", trial, p.Label)
			near := s.grow(s.boxOfLabel(p.label, pointLabelStyle.Width(p.Label).Points()), 5)
			for _, other := range s.points {
				if other.Label != p.Label {
					assert.Zero(t, countFunc(other.bars, near.isCrossedBy), "trial %d: %s is on %s", trial, p.Label, other.Label)
				}
			}
		}
	}
}

func TestTradeOffKeepsZeroAndPointsBeyondTheRange(t *testing.T) {
	f := newTradeOff(newPoint("none", 0, 0, false), newPoint("few", 1, 1, false), newPoint("some", 10, 10, false), newPoint("many", 100, 100, false))
	f.X.Max = new(20.0)
	s := f.layOutTradeOff()
	for d, r := range []ruler{s.x, s.y} {
		at := func(i int) float64 { return s.points[i].at[d] }
		assert.Equal(t, mark{at(0), "0"}, r.ticks()[0])
		assert.Contains(t, r.ticks(), mark{at(2), "10"})
		assert.Less(t, at(0), at(1))
		assert.InDelta(t, at(2)-at(1), at(3)-at(2), 1e-5)
	}
}

func TestFrontierJoinsOnlyUnbeatenBackgroundPoints(t *testing.T) {
	fast, exact := newPoint("fast", 2, 9, true), newPoint("exact", 8, 2, true)
	f := newTradeOff(exact, newPoint("beaten", 9, 3, true), newPoint("tied", 2, 10, true), fast, newPoint("mine", 1, 1, false))
	assert.Equal(t, []TradeOffPoint{fast, exact}, f.TradeOff.frontier())
}

func TestPanelsShareAxesAndAppearInEveryFormat(t *testing.T) {
	mine := TradeOffPoint{Label: "</script>", X: Estimate{2, 1, 3}, Y: Estimate{5, 4, 6}}
	f := Figure{ID: "cost", PanelColumns: []string{"loss"}, Panels: []Subfigure{
		{newTradeOff(mine, newPoint("gray", 7, 8, true)), []string{"5%"}}, {newTradeOff(newPoint("far", 70, 80, false)), []string{"9%"}},
	}}
	pages := f.layOutPanels().pages
	assert.Equal(t, pages[0].scene.y.ticks(), pages[1].scene.y.ticks())

	csv, err := f.CSV()
	require.NoError(t, err)
	assert.Contains(t, string(csv), "series,role,x,y,low,high,x_low,x_high,background,loss\n"+
		"</script>,measured,2,5,4,6,1,3,false,5%\ngray,measured,7,8,,,,,true,5%\nfar,measured,70,80,,,,,false,9%\n")
	svg, err := f.SVG()
	require.NoError(t, err)
	assert.Contains(t, string(svg), ">far</text>")
	assert.NotContains(t, string(svg), ">gray</text>")
	_, err = f.ColumnPDF()
	require.NoError(t, err)
	chart, err := f.Chart()
	require.NoError(t, err)
	assert.Equal(t, 2, strings.Count(chart.Option, "swimlab.annotate("))
	assert.Contains(t, chart.Option, `"gray"`, "the tooltip names a background point")
	assert.NotContains(t, chart.Option, "</script>")
}

func TestTradeOffPanelsShowTheirKeyOnce(t *testing.T) {
	mine := newPoint("mine", 2, 5, false)
	tuned, plain := newTradeOff(mine, newPoint("gray", 7, 8, true)), newTradeOff(mine)
	for _, first := range []Figure{tuned, plain} {
		svg, err := Figure{ID: "cost", Panels: []Subfigure{{Figure: first}, {Figure: tuned}}}.SVG()
		require.NoError(t, err)
		assert.Equal(t, 1, strings.Count(string(svg), ">tuned</text>"))
	}
}

func TestTradeOffCurvesKeepTheirOrderAndFitAColumn(t *testing.T) {
	f := newTradeOff(newPoint("gray", 3, 3, true))
	f.TradeOff.Along = "phi"
	for curve := range 5 {
		for step := range 8 {
			p, name := newPoint("", float64(10+curve-step), float64(1+step), false), fmt.Sprint(step)
			p.Curve, p.Step = fmt.Sprint("window ", curve), CurveStep{name, name, "phi " + name}
			f.TradeOff.Points = append(f.TradeOff.Points, p)
		}
	}
	p := layOut(f)
	assert.Equal(t, pageWidth, p.width)
	require.Len(t, p.scene.curves, 5)
	for i, curve := range p.scene.curves {
		require.Len(t, curve.spots, 8)
		assert.Greater(t, curve.spots[0][0], curve.spots[7][0], "a curve may run from right to left")
		for _, other := range p.scene.curves[:i] {
			assert.NotEqual(t, other.look.marker, curve.look.marker)
		}
	}
	svg, err := f.SVG()
	require.NoError(t, err)
	assert.Equal(t, 1, strings.Count(string(svg), ">window 4</text>"))
	assert.Equal(t, 1, strings.Count(string(svg), ">phi "))
	chart, err := f.Chart()
	require.NoError(t, err)
	assert.Contains(t, chart.Option, `{"name":"window 4","type":"line"`)
}
