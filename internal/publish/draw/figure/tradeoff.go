package figure

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"

	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"

	"github.com/swimlab/swimlab/internal/text/number"
	"github.com/swimlab/swimlab/internal/text/provenance"
	"github.com/swimlab/swimlab/internal/trial/portable"
)

// TradeOff plots one quantity against another on the figure's axes, with a labeled point per configuration.
type TradeOff struct {
	Points []TradeOffPoint
	// Background names the background points in the legend.
	Background string
	// Frontier joins the background points that no other one beats on both axes. Lower is better.
	Frontier bool
	// Along names the CSV column of the points' steps. It is empty unless the points form curves.
	Along string
}

// TradeOffPoint is one configuration.
type TradeOffPoint struct {
	Label string
	Key   string // of its style; may be empty
	X, Y  Estimate
	// InBackground draws the point in gray, without its label and error bars.
	InBackground bool
	// Curve names the line that joins the point to the others of that name, in the order of [TradeOff.Points].
	Curve string
	Step  CurveStep
}

// CurveStep is the value that tells a point from the others on its curve.
type CurveStep struct {
	Name           string // in the CSV file: "2s"
	Text, FullText string // next to the point: "2 s", and once with its axis, as in "timeout 2 s"
}

// Estimate is a value with its interval. It has no interval unless Low is below High.
type Estimate struct{ Value, Low, High float64 }

func (e Estimate) hasInterval() bool { return e.Low < e.High }

// bounds returns the interval's two columns in a CSV file.
func (e Estimate) bounds() []string {
	if !e.hasInterval() {
		return []string{"", ""}
	}
	return []string{number.Exact(e.Low), number.Exact(e.High)}
}

func (t *TradeOff) check() error {
	if len(t.Points) == 0 {
		return errors.New("has no points to draw")
	}
	for _, p := range t.Points {
		err := provenance.CheckLines("label", p.Label, "background", t.Background, "curve", p.Curve, "step", p.Step.FullText)
		for _, e := range []Estimate{p.X, p.Y} {
			err = cmp.Or(err, finite(e.Value), finite(max(e.Low, e.Value)), finite(min(e.High, e.Value)))
		}
		if err != nil {
			return fmt.Errorf("point %q: %w", p.Label, err)
		}
	}
	return nil
}

// rows start with the columns of any other plot, in which low and high belong to y.
func (t *TradeOff) rows() [][]string {
	rows := [][]string{{"series", "role", "x", "y", "low", "high", "x_low", "x_high", "background"}}
	if t.Along != "" {
		rows[0] = append(rows[0], t.Along)
	}
	for _, p := range t.Points {
		point := []string{cmp.Or(p.Curve, p.Label), string(Measured), number.Exact(p.X.Value), number.Exact(p.Y.Value)}
		row := slices.Concat(point, p.Y.bounds(), p.X.bounds(), []string{fmt.Sprint(p.InBackground)})
		if t.Along != "" {
			row = append(row, p.Step.Name)
		}
		rows = append(rows, row)
	}
	return rows
}

// frontier returns the points of [TradeOff.Frontier], from left to right.
func (t *TradeOff) frontier() (best []TradeOffPoint) {
	sorted := slices.SortedStableFunc(slices.Values(t.Points), func(a, b TradeOffPoint) int {
		return cmp.Or(cmp.Compare(a.X.Value, b.X.Value), cmp.Compare(a.Y.Value, b.Y.Value))
	})
	for _, p := range sorted {
		if t.Frontier && p.InBackground && (best == nil || p.Y.Value < best[len(best)-1].Y.Value) {
			best = append(best, p)
		}
	}
	return best
}

// ruler maps the values of an axis to fractions of its length.
type ruler struct {
	Axis
	span
	hasZero bool // a log axis has a place of its own for values that aren't positive
}

// A ruler's range runs from rulerMargin, or from aboveZeroPlace if it has a place for zero, to 1 - rulerMargin.
const (
	rulerMargin    = 0.03
	aboveZeroPlace = 0.15
)

// newRuler covers all estimates, even beyond the axis's Min and Max, because a missing point would mislead.
func newRuler(a Axis, estimates []Estimate) ruler {
	r, data := ruler{Axis: a}, span{math.Inf(1), math.Inf(-1)}
	for _, e := range estimates {
		if a.Scale == Log && e.Value <= 0 {
			r.hasZero, r.zero.label = true, cmp.Or(r.zero.label, "0")
			if e.Value < 0 {
				r.zero.label = "≤ 0"
			}
			if e.High > 0 {
				data.include(e.High)
			}
			continue
		}
		data.include(e.Value)
		if e.hasInterval() {
			data.include(max(e.High, e.Value))
			if a.Scale != Log || e.Low > e.Value/10 { // a bound near zero would stretch a log axis without limit
				data.include(e.Low)
			}
		}
	}
	if data.min > data.max {
		data = span{1, 10}
	}
	r.span = a.fit(data, 0.3, true)
	r.include(data.min)
	r.include(data.max)
	return r
}

func (r ruler) place(v float64) float64 {
	start, fraction := rulerMargin, (v-r.min)/(r.max-r.min)
	if r.hasZero {
		start = aboveZeroPlace
	}
	switch {
	case math.IsInf(v, 1):
		return 1
	case r.Scale == Log && v <= 0 && r.hasZero:
		return rulerMargin
	case r.Scale == Log && v <= 0:
		return 0
	case r.Scale == Log:
		fraction = portable.Log(v/r.min) / portable.Log(r.max/r.min)
	}
	return portable.Round(min(max(start+float64(fraction*(1-rulerMargin-start)), 0), 1), 1e6)
}

// ticks are the ruler's marks, at fractions of its length.
func (r ruler) ticks() []mark {
	marks := r.marks(r.span, 5)
	if r.hasZero {
		marks = slices.Insert(marks, 0, r.zero)
	}
	for i := range marks {
		marks[i].value = r.place(marks[i].value)
	}
	return marks
}

func (f Figure) rulers() (x, y ruler) {
	var xs, ys []Estimate
	for _, p := range f.TradeOff.Points {
		if p.InBackground {
			p.X, p.Y = Estimate{Value: p.X.Value}, Estimate{Value: p.Y.Value}
		}
		xs, ys = append(xs, p.X), append(ys, p.Y)
	}
	return newRuler(f.X, xs), newRuler(f.Y, ys)
}

// spot is a position in the plot area, as fractions of its width and height from the bottom left.
type spot [2]float64

// tradeOffScene is a trade-off plot with everything placed. The drawing and the chart both show it.
type tradeOffScene struct {
	x, y          ruler
	points        []scenePoint // the background first
	frontier      []spot
	curves        []sceneCurve
	width, height float64 // of the smallest plot area in which the labels fit
}

type scenePoint struct {
	TradeOffPoint
	look  look
	at    spot
	bars  [][2]spot
	text  string // of its label; empty if it has none
	label labelPlace
}

var (
	backgroundLook = look{color: silver, marker: Circle, radius: 2, alpha: 1}
	frontierLook   = look{label: "best of them", color: silver, width: 0.8}
)

func (f Figure) layOutTradeOff() *tradeOffScene {
	s := &tradeOffScene{}
	s.x, s.y = f.rulers()
	at := func(x, y float64) spot { return spot{s.x.place(x), s.y.place(y)} }
	var worn wardrobe
	var labeled []scenePoint
	var looks []look // of the labeled points, or of their curves
	for _, p := range f.TradeOff.Points {
		point := scenePoint{TradeOffPoint: p, look: backgroundLook, at: at(p.X.Value, p.Y.Value)}
		if p.InBackground {
			s.points = append(s.points, point)
			continue
		}
		if sameCurve := slices.IndexFunc(looks, func(l look) bool { return p.Curve != "" && l.label == p.Curve }); sameCurve >= 0 {
			point.look = looks[sameCurve]
		} else {
			point.look = p.chooseLook(&worn, looks)
			looks = append(looks, point.look)
		}
		if p.Curve == "" {
			point.text = p.Label
		}
		if p.X.hasInterval() {
			point.bars = append(point.bars, [2]spot{at(p.X.Low, p.Y.Value), at(p.X.High, p.Y.Value)})
		}
		if p.Y.hasInterval() {
			point.bars = append(point.bars, [2]spot{at(p.X.Value, p.Y.Low), at(p.X.Value, p.Y.High)})
		}
		labeled = append(labeled, point)
	}
	s.points = append(s.points, labeled...)
	for _, p := range f.TradeOff.frontier() {
		s.frontier = append(s.frontier, at(p.X.Value, p.Y.Value))
	}
	if s.joinCurves(); s.curves != nil {
		s.placeCurveLabels()
	} else {
		s.placeLabels()
	}
	return s
}

// chooseLook returns a look for the point, or for its whole curve, that differs from the earlier ones.
func (p TradeOffPoint) chooseLook(worn *wardrobe, earlier []look) look {
	name := cmp.Or(p.Curve, p.Label)
	style := worn.dress(Series{Name: name, Key: p.Key, Role: Measured}, false)
	if len(earlier) >= len(palette) { // colors have to repeat
		style = StyleOf(cmp.Or(p.Key, name))
	}
	if style.Color == silver { // which would pass for the background
		style.Color = ink
	}
	l := look{color: style.Color, marker: unusedMarker(style.Marker, earlier), radius: 2.8, alpha: 1}
	if p.Curve != "" {
		l.label, l.width, l.dash = p.Curve, 1.3, style.Dash
	}
	return l
}

// fitTradeOff sizes the page so that the labels have their room inside the axes, and sets its legend.
func (p *page) fitTradeOff() {
	s := p.fig.layOutTradeOff()
	p.scene = s
	p.width, p.plotHeight = s.width+axesWidth, s.height+axesHeight
	p.legend = arrangeLegend(s.legendEntries(), p.width-pageMargin)
	if !s.points[0].InBackground {
		return
	}
	background := backgroundLook
	background.label = p.fig.TradeOff.Background
	p.legend = append(p.legend, []legendEntry{{background, Points, pageMargin}})
	if len(s.frontier) > 1 {
		p.legend = append(p.legend, []legendEntry{{frontierLook, Line, pageMargin}})
	}
}

// draw draws the scene in the plot area c.
func (s *tradeOffScene) draw(c draw.Canvas) {
	size := c.Size()
	to := func(at spot) vg.Point {
		return c.Min.Add(vg.Point{X: vg.Length(at[0] * size.X.Points()), Y: vg.Length(at[1] * size.Y.Points())})
	}
	stroke := func(style draw.LineStyle, a, b spot) { c.StrokeLines(style, []vg.Point{to(a), to(b)}) }
	for i := 1; i < len(s.frontier); i++ {
		stroke(frontierLook.lineStyle(), s.frontier[i-1], s.frontier[i])
	}
	for _, curve := range s.curves {
		var path []vg.Point
		for _, at := range curve.spots {
			path = append(path, to(at))
		}
		c.StrokeLines(curve.look.lineStyle(), path)
	}
	for _, p := range s.points {
		for _, bar := range p.bars {
			stroke(draw.LineStyle{Color: translucent(p.look.color, 0.55), Width: 0.8}, bar[0], bar[1])
		}
		if p.label.hasLeader {
			stroke(draw.LineStyle{Color: axisColor, Width: 0.35}, p.at, p.label.anchor)
		}
	}
	style := pointLabelStyle
	style.Font.Size *= vg.Length(min(1, size.X.Points()/s.width, size.Y.Points()/s.height)) // long axis titles can take extra room
	for _, p := range s.points {
		drawMarkers(c, p.look, []vg.Point{to(p.at)})
		if !p.InBackground {
			edge := p.look // In grayscale, a pale marker without it would pass for the background.
			edge.color = ink
			strokeMarkers(c, edge, []vg.Point{to(p.at)})
		}
		if p.text != "" {
			if p.Curve != "" {
				style.Color = readable(p.look.color)
			}
			style.XAlign, style.YAlign = draw.XAlignment(-p.label.align[0]), draw.YAlignment(-p.label.align[1])
			c.FillText(style, to(p.label.anchor), p.text)
		}
	}
}
