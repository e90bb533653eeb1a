package figure

import (
	"image/color"
	"math"
	"slices"

	"gonum.org/v1/plot"
	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"
)

// Layers, back to front: whatever is wide lies behind whatever is thin. A published point's
// white inside lies behind our markers and its outline in front of them, so that neither hides the other.
const (
	bandLayer = iota
	trialLayer
	formulaLayer
	lineLayer
	errorBarLayer
	hollowLayer
	markerLayer
	ringLayer
)

type data struct {
	page  page
	layer int
}

func (d data) Plot(c draw.Canvas, p *plot.Plot) {
	toX, toY := p.Transforms(&c)
	for i, s := range d.page.fig.Series {
		t := trace{s, d.page.looks[i], c, toX, toY}
		trials := t.look.alpha < 1
		switch {
		case d.layer == bandLayer && t.look.band:
			drawBand(c, t.look, t.path(s.Low), t.path(s.High))
		case d.layer == trialLayer && trials:
			drawMarkers(c, t.look, t.visible())
		case d.layer == lineLayer && s.Kind == Bars:
			t.drawBars(d.page.fig, i)
		case d.layer == formulaLayer && s.Role == Analytic, d.layer == lineLayer && s.Role != Analytic:
			if t.look.width > 0 {
				c.StrokeLines(t.look.lineStyle(), c.ClipLinesXY(t.path(s.Y))...)
			}
		case d.layer == errorBarLayer && t.look.errorBar && s.Kind != Bars:
			t.drawErrorBars(d.page.fig, t.points(s.Y), t.look.color)
		case d.layer == hollowLayer && t.look.hollow:
			fillMarkers(c, t.look, color.White, t.marked())
		case d.layer == markerLayer && !t.look.hollow && !trials:
			drawMarkers(c, t.look, t.marked())
		case d.layer == ringLayer && t.look.hollow:
			strokeMarkers(c, t.look, t.marked())
		}
	}
}

// trace is a series on its way to the canvas.
type trace struct {
	Series
	look     look
	c        draw.Canvas
	toX, toY func(float64) vg.Length
}

// height is toY, with the edge of the plot for an unbounded end.
func (t trace) height(y float64) vg.Length {
	switch {
	case math.IsInf(y, 1):
		return t.c.Max.Y
	case math.IsInf(y, -1):
		return t.c.Min.Y
	}
	return t.toY(y)
}

func (t trace) points(ys []float64) []vg.Point {
	points := make([]vg.Point, len(ys))
	for i, y := range ys {
		points[i] = vg.Point{X: t.toX(t.X[i]), Y: t.height(y)}
		if x := points[i].X; t.c.ContainsX(x) {
			points[i].X = max(t.c.Min.X, min(t.c.Max.X, x+vg.Length(t.look.shift)))
		}
	}
	return points
}

func (t trace) visible() []vg.Point {
	var inside []vg.Point
	for _, p := range t.points(t.Y) {
		if t.c.Contains(p) {
			inside = append(inside, p)
		}
	}
	return inside
}

// path is the line through ys; a step keeps its value until the next x.
func (t trace) path(ys []float64) []vg.Point {
	points := t.points(ys)
	if t.Kind != Step {
		return points
	}
	var stairs []vg.Point
	if t.Cumulative && len(points) > 0 && len(ys) == len(t.Y) && !t.hasInterval() {
		stairs = append(stairs, vg.Point{X: points[0].X, Y: t.toY(math.SmallestNonzeroFloat64)}) // A log axis has no 0.
	}
	for i, p := range points {
		if i > 0 {
			stairs = append(stairs, vg.Point{X: p.X, Y: points[i-1].Y})
		}
		stairs = append(stairs, p)
	}
	return stairs
}

// waymarkGap is how far apart the markers of a dense line stand, along the line.
const waymarkGap = 56.0

// marked returns the data points that get a marker. A dense line has just enough to tell it from
// other lines, and lines that lie on each other have theirs at different points.
func (t trace) marked() []vg.Point {
	if t.look.radius == 0 {
		return nil
	}
	points := t.visible()
	if t.look.sparse == 0 || len(points) == 0 {
		return points
	}
	var chosen []vg.Point
	ahead := t.look.sparse * waymarkGap // the distance to the next marker
	for i := 1; i < len(points); i++ {
		step := points[i].Sub(points[i-1])
		if ahead -= math.Hypot(step.X.Points(), step.Y.Points()); ahead <= 0 {
			chosen, ahead = append(chosen, points[i]), max(ahead+waymarkGap, waymarkGap/2)
		}
	}
	if chosen == nil {
		return points[len(points)-1:]
	}
	return chosen
}

// drawBars draws the bars of series number index beside those of the others.
func (t trace) drawBars(f Figure, index int) {
	place, count := f.barPlace(index)
	var xs []vg.Length
	for _, s := range f.Series {
		if s.Kind == Bars {
			for _, x := range s.X {
				xs = append(xs, t.toX(x))
			}
		}
	}
	slices.Sort(xs)
	slot := t.c.Size().X / 2
	for i := 1; i < len(xs); i++ {
		if d := xs[i] - xs[i-1]; d > 0.01 {
			slot = min(slot, d)
		}
	}
	width := slot * 0.8 / vg.Length(count)
	// Bars rise from zero. A log axis has none: the smallest number there is
	// lies below its end.
	base := max(t.c.Min.Y, min(t.c.Max.Y, t.toY(math.SmallestNonzeroFloat64)))
	tops := t.points(t.Y)
	for i := range tops {
		tops[i].X += (vg.Length(place)+0.5)*width - slot*0.4
		bar := t.c.ClipPolygonXY(corners(tops[i].X-width*0.46, tops[i].X+width*0.46, base, tops[i].Y))
		if len(bar) > 2 {
			drawBar(t.c, t.look, bar)
		}
	}
	if t.look.errorBar {
		t.drawErrorBars(f, tops, ink)
	}
}

func drawBar(c draw.Canvas, l look, outline []vg.Point) {
	if !l.hollow {
		c.FillPolygon(translucent(l.color, barAlpha), outline)
		return
	}
	c.FillPolygon(color.NRGBA{0xFF, 0xFF, 0xFF, 0xFF}, outline)
	c.StrokeLines(draw.LineStyle{Color: l.color, Width: 1}, append(outline, outline[0]))
}

// corners of a rectangle, from the bottom left to the right.
func corners(left, right, bottom, top vg.Length) []vg.Point {
	return []vg.Point{{X: left, Y: bottom}, {X: right, Y: bottom}, {X: right, Y: top}, {X: left, Y: top}}
}

func (l look) lineStyle() draw.LineStyle {
	dashes := make([]vg.Length, len(l.dash))
	for i, d := range l.dash {
		dashes[i] = vg.Length(d)
	}
	return draw.LineStyle{Color: l.color, Width: vg.Length(l.width), Dashes: dashes}
}

func translucent(c color.NRGBA, alpha float64) color.NRGBA {
	c.A = uint8(math.Round(alpha * 255))
	return c
}

func closed(outline []vg.Point) vg.Path {
	var path vg.Path
	path.Move(outline[0])
	for _, p := range outline[1:] {
		path.Line(p)
	}
	path.Close()
	return path
}

// sheets is the number of paths that a cloud of translucent points is spread
// over. Points of one path do not darken each other, points of different paths
// do: sixteen show density as well as a path each, in a third of the bytes.
const sheets = 16

func drawMarkers(c draw.Canvas, l look, at []vg.Point) {
	if l.alpha < 1 {
		c.SetColor(translucent(l.color, l.alpha))
		for sheet := range min(sheets, len(at)) {
			var path vg.Path
			for i := sheet; i < len(at); i += sheets {
				path = append(path, closed(around(at[i], polygon(8, 22.5, 1), l.radius))...)
			}
			c.Fill(path)
		}
		return
	}
	if l.hollow {
		fillMarkers(c, l, color.White, at)
		strokeMarkers(c, l, at)
		return
	}
	fillMarkers(c, l, l.color, at)
}

func fillMarkers(c draw.Canvas, l look, fill color.Color, at []vg.Point) {
	for _, p := range at {
		c.SetColor(fill)
		c.Fill(l.outline(p))
	}
}

func strokeMarkers(c draw.Canvas, l look, at []vg.Point) {
	for _, p := range at {
		c.SetLineStyle(draw.LineStyle{Color: l.color, Width: 0.9})
		c.Stroke(l.outline(p))
	}
}

func (l look) outline(p vg.Point) vg.Path {
	if corners := l.marker.corners(); corners != nil {
		return closed(around(p, corners, l.radius))
	}
	// Four Bézier curves: the arcs of vg come out of the PDF canvas as separate
	// shapes.
	const k = 0.5522847498 // control point of a quarter circle of radius 1
	r := vg.Length(l.radius)
	at := func(x, y float64) vg.Point { return vg.Point{X: p.X + r*vg.Length(x), Y: p.Y + r*vg.Length(y)} }
	var path vg.Path
	path.Move(at(1, 0))
	path.CubeTo(at(1, k), at(k, 1), at(0, 1))
	path.CubeTo(at(-k, 1), at(-1, k), at(-1, 0))
	path.CubeTo(at(-1, -k), at(-k, -1), at(0, -1))
	path.CubeTo(at(k, -1), at(1, -k), at(1, 0))
	path.Close()
	return path
}

func around(p vg.Point, corners [][2]float64, radius float64) []vg.Point {
	points := make([]vg.Point, len(corners))
	for i, c := range corners {
		points[i] = vg.Point{X: p.X + vg.Length(radius*c[0]), Y: p.Y + vg.Length(radius*c[1])}
	}
	return points
}
