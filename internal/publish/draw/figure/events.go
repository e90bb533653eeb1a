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

// eventRow is the height of one row of the events' labels above the plot area.
const eventRow = tickSize * lineSpacing

// maxEventRows keeps the labels from taking all the room of the plot.
const maxEventRows = 6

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

// placeLabels returns the middle of the bottom of each label, and the number of rows that they take. A label is above its
// mark, in the lowest row where it covers no other. If all rows are taken there, it moves to the right.
func (events eventMarks) placeLabels(c draw.Canvas, p *plot.Plot) (places []vg.Point, rows int) {
	toX, _ := p.Transforms(&c)
	style := TextStyle(tickSize, xfont.WeightNormal, axisColor)
	free := slices.Repeat([]vg.Length{c.Min.X}, maxEventRows) // where the unused part of each row begins
	for _, e := range events {
		half := style.Width(e.Label) * fontSlack / 2
		middle := max(c.Min.X+half, min((toX(e.From)+toX(e.Until))/2, c.Max.X-half))
		row := slices.IndexFunc(free, func(x vg.Length) bool { return x+half <= middle })
		if row < 0 {
			row = slices.Index(free, slices.Min(free))
			middle = free[row] + half
		}
		places = append(places, vg.Point{X: middle, Y: c.Max.Y + 1 + vg.Length(row)*eventRow})
		free[row], rows = middle+half+legendPad, max(rows, row+1)
	}
	return places, rows
}

// Plot implements [plot.Plotter].
func (events eventMarks) Plot(c draw.Canvas, p *plot.Plot) {
	toX, _ := p.Transforms(&c)
	edge := look{color: grey, width: 0.8, dash: dotted}.lineStyle()
	style := TextStyle(tickSize, xfont.WeightNormal, axisColor)
	style.XAlign = draw.XCenter
	places, _ := events.placeLabels(c, p)
	for i, e := range events {
		left, right := toX(e.From), toX(e.Until)
		if right > left {
			c.FillPolygon(eventShade, corners(left, right, c.Min.Y, c.Max.Y))
			c.StrokeLine2(edge, right, c.Min.Y, right, c.Max.Y)
		}
		c.StrokeLine2(edge, left, c.Min.Y, left, c.Max.Y)
		c.FillText(style, places[i], e.Label)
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
