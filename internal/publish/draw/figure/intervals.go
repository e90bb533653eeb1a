package figure

import (
	"image/color"
	"math"
	"slices"
	"strings"

	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"

	"github.com/swimlab/swimlab/internal/trial/portable"
)

// outlinedAlpha is the opacity of a band that has a thin line along each edge.
const outlinedAlpha = 0.07

// mostErrorBars is how many points a line may have before the error bars of neighboring points run together.
const mostErrorBars = 12

// simplifyBands replaces all of a figure's bands if some would be hard to read. A line with
// few points gets error bars instead, and any other line gets a paler band with an outline.
func (f Figure) simplifyBands(looks []look) {
	if !f.followsSimplerPanel && !f.hasIllegibleBands(looks) {
		return
	}
	for i, s := range f.Series {
		switch l := &looks[i]; {
		case l.band && s.Kind == Line && len(s.X) <= mostErrorBars:
			l.band, l.errorBar = false, true
		case l.band:
			l.outlined = true
		}
	}
}

// hasSimplifiedBands reports whether [Figure.simplifyBands] replaces any band of the figure.
func (f Figure) hasSimplifiedBands() bool {
	f = f.drawable()
	for i, l := range f.looks() {
		if l.outlined || l.errorBar && f.Series[i].Kind == Line {
			return true
		}
	}
	return false
}

// hasIllegibleBands reports whether a band floods the plot or covers much of another band.
func (f Figure) hasIllegibleBands(looks []look) bool {
	_, r := f.spans()
	height := func(v float64) float64 { return f.Y.fraction(r, r.nearest(v)) }
	for i, s := range f.Series {
		if !looks[i].band {
			continue
		}
		if f.Y.Scale == Log && s.floods(height) {
			return true
		}
		for k, other := range f.Series[:i] {
			if looks[k].band && s.overlapsHeavily(other, height) {
				return true
			}
		}
	}
	return false
}

// floods reports whether the band reaches from well inside the plot to its bottom, at two points in a row.
func (s Series) floods(height func(float64) float64) bool {
	for i := 1; i < len(s.X); i++ {
		if height(max(s.Low[i-1], s.Low[i])) == 0 && height(min(s.Y[i-1], s.Y[i])) > 0.15 {
			return true
		}
	}
	return false
}

// overlapsHeavily reports whether two bands share over 10% of the plot's height, at a quarter of the points or more.
func (s Series) overlapsHeavily(other Series, height func(float64) float64) bool {
	count := 0
	for i, x := range s.X {
		k, _ := slices.BinarySearch(other.X, x)
		if k < len(other.X) && x >= other.X[0] && height(min(s.High[i], other.High[k]))-height(max(s.Low[i], other.Low[k])) > 0.1 {
			count++
		}
	}
	return count > 0 && 4*count >= len(s.X)
}

// fraction returns the position of v on an axis with range r, from 0 at its start to 1 at its end.
func (a Axis) fraction(r span, v float64) float64 {
	if a.Scale == Log {
		return (portable.Log(v) - portable.Log(r.min)) / (portable.Log(r.max) - portable.Log(r.min))
	}
	return (v - r.min) / (r.max - r.min)
}

// separateErrorBars moves a series sideways if one of its error bars would cover that of an earlier series. All of its
// markers move equally, so that its line keeps its shape. Interactive charts move nothing, because the reader can hide a series there.
func (f Figure) separateErrorBars(looks []look) {
	const gap = 2.4
	placed := map[float64][]Series{} // by shift
	for i, s := range f.Series {
		l := &looks[i]
		if !l.errorBar || s.Kind == Bars {
			continue
		}
		for slices.ContainsFunc(placed[l.shift], s.coversErrorBarOf) { // tries 0, gap, -gap, 2 gap, and so on
			if l.shift = -l.shift; l.shift >= 0 {
				l.shift += gap
			}
		}
		placed[l.shift] = append(placed[l.shift], s)
	}
}

func (s Series) coversErrorBarOf(other Series) bool {
	for i, x := range s.X {
		if k := slices.Index(other.X, x); k >= 0 && other.Low[k] < s.High[i] && s.Low[i] < other.High[k] {
			return true
		}
	}
	return false
}

func (l look) bandOpacity() float64 {
	if l.outlined {
		return outlinedAlpha
	}
	return bandAlpha
}

// drawBand fills the area between two edges, which both run from left to right.
func drawBand(c draw.Canvas, l look, low, high []vg.Point) {
	outline := slices.Concat(low, high)
	slices.Reverse(outline[len(low):])
	if inside := c.ClipPolygonXY(outline); len(inside) > 2 {
		c.FillPolygon(translucent(l.color, l.bandOpacity()), inside)
	}
	if l.outlined {
		c.StrokeLines(draw.LineStyle{Color: translucent(l.color, 0.7), Width: 0.4}, c.ClipLinesXY(low, high)...)
	}
}

// drawErrorBars gives the bars caps, unless they are ranges of trials. An unbounded end is an arrow at the edge of the plot.
func (t trace) drawErrorBars(f Figure, at []vg.Point, col color.Color) {
	const halfHead, headLength = 2.0, 4.5
	isRange := t.Role == Measured && strings.HasPrefix(f.Interval, "range of") && !strings.Contains(f.Interval, "CI")
	for i, p := range at {
		low, high := t.height(t.Low[i]), t.height(t.High[i])
		if !t.c.ContainsX(p.X) || high < t.c.Min.Y || low > t.c.Max.Y || low == high {
			continue
		}
		errorBar(t.c, col, p.X, low, high, !isRange && !math.IsInf(t.Low[i], 0), !isRange && !math.IsInf(t.High[i], 0))
		for _, end := range []float64{t.Low[i], t.High[i]} {
			if tip := t.height(end); math.IsInf(end, 0) {
				base := tip - vg.Length(math.Copysign(headLength, end))
				t.c.FillPolygon(col, []vg.Point{{X: p.X, Y: tip}, {X: p.X - halfHead, Y: base}, {X: p.X + halfHead, Y: base}})
			}
		}
	}
}

// errorBar draws a vertical bar. An end that lies outside c is cut off and has no cap.
func errorBar(c draw.Canvas, col color.Color, x, low, high vg.Length, hasCap ...bool) {
	style := draw.LineStyle{Color: col, Width: 0.8}
	const halfCap = 1.8
	c.StrokeLine2(style, x, max(low, c.Min.Y), x, min(high, c.Max.Y))
	for i, end := range []vg.Length{low, high} {
		if c.ContainsY(end) && (hasCap == nil || hasCap[i]) {
			c.StrokeLine2(style, x-halfCap, end, x+halfCap, end)
		}
	}
}
