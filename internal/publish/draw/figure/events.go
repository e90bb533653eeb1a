package figure

import (
	"cmp"
	"fmt"
	"image/color"
	"slices"

	"github.com/go-echarts/go-echarts/v2/charts"
	"github.com/go-echarts/go-echarts/v2/opts"
	"github.com/go-echarts/go-echarts/v2/types"
	xfont "golang.org/x/image/font"
	"gonum.org/v1/plot"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"

	"github.com/swimlab/swimlab/internal/text/provenance"
)

// Event marks when something happened in a time series, such as a crash or an attack.
type Event struct {
	Label string
	// From and Until are positions on the x axis. They are equal for an event without a duration.
	From, Until float64
}

// eventRow is the height that the labels of events take above the plot area.
const eventRow = tickSize * lineSpacing

var eventShade = color.NRGBA{0, 0, 0, 0x0E}

func (f Figure) checkEvents() error {
	for i, e := range f.Events {
		if err := cmp.Or(provenance.CheckLines("label", e.Label), finite(e.From), finite(e.Until)); err != nil {
			return fmt.Errorf("event %d: %w", i, err)
		}
	}
	return nil
}

// Shows reports whether any part of an event is within the range of the x axis.
func (f Figure) Shows(e Event) bool {
	x, _ := f.spans()
	return e.Until >= x.min && e.From <= x.max
}

// visibleEvents returns the events from left to right, cut to the range of the x axis.
func (f Figure) visibleEvents() (visible []Event) {
	for _, e := range f.Events {
		if x, _ := f.spans(); f.Shows(e) {
			visible = append(visible, Event{e.Label, x.nearest(e.From), x.nearest(e.Until)})
		}
	}
	slices.SortStableFunc(visible, func(a, b Event) int { return cmp.Compare(a.From, b.From) })
	return visible
}

// eventMarks draws each event behind the data, as a shaded period between dotted lines, with its label above the plot area.
type eventMarks []Event

// Plot implements [plot.Plotter]. A label moves to the right if it would cover the previous one.
func (events eventMarks) Plot(c draw.Canvas, p *plot.Plot) {
	toX, _ := p.Transforms(&c)
	edge := look{color: grey, width: 0.8, dash: dotted}.lineStyle()
	style := TextStyle(tickSize, xfont.WeightNormal, axisColor)
	style.XAlign = draw.XCenter
	free := c.Min.X
	for _, e := range events {
		left, right := toX(e.From), toX(e.Until)
		if right > left {
			c.FillPolygon(eventShade, corners(left, right, c.Min.Y, c.Max.Y))
			c.StrokeLine2(edge, right, c.Min.Y, right, c.Max.Y)
		}
		c.StrokeLine2(edge, left, c.Min.Y, left, c.Max.Y)
		half := style.Width(e.Label) * fontSlack / 2
		middle := max(free+half, min((left+right)/2, c.Max.X-half))
		c.FillText(style, vg.Point{X: middle, Y: c.Max.Y + 1}, e.Label)
		free = middle + half + legendPad
	}
}

// chartEvents returns a series for each event. It has no name, so the legend doesn't list it.
func (f Figure) chartEvents() (series []charts.SingleSeries) {
	for _, e := range f.visibleEvents() {
		_, y := f.spans()
		series = append(series, charts.SingleSeries{
			Type: types.ChartCustom, Data: [][]float64{{e.From, e.Until, (y.min + y.max) / 2}},
			Encode: &opts.Encode{X: []int{0, 1}, Y: 2}, RenderItem: script("swimlab.event(%s)", e.Label),
		})
	}
	return series
}
