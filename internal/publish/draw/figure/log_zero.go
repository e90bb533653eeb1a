package figure

import (
	"image/color"
	"math"
	"slices"

	"gonum.org/v1/plot/vg"
	"gonum.org/v1/plot/vg/draw"

	"github.com/swimlab/swimlab/internal/trial/portable"
)

// The gaps between a log axis's place for 0 and its smallest positive value, as fractions of the positive values' range.
// Labels are wider than they are tall, so the x axis needs more room.
const (
	gapBelowY  = 0.08
	gapBeforeX = 0.16
)

// placeZero gives a log axis its place for 0, below positive values from low to high. least is the smallest value of all.
func (a *Axis) placeZero(low, high, least, gap float64) {
	if a.Min != nil {
		low = *a.Min
	}
	if low >= high { // little or nothing is positive
		low = min(low, 1)
		high = 10 * low
	}
	a.zero, a.afterZero = mark{low * portable.Pow(low/high, gap), "0"}, low
	if least < 0 {
		a.zero.label = "≤ 0"
	}
}

// moveToZeroOfX moves the points whose x isn't positive to the log axis's place for 0. A formula has no value there.
func (f *Figure) moveToZeroOfX() {
	low, high, least := math.Inf(1), math.Inf(-1), math.Inf(1)
	// A min that hides positive values hides 0 too, because a line from there would skip them. A step needs its height.
	isZoomed := f.X.Min != nil && f.X.zero.value == 0 && slices.ContainsFunc(f.Series, func(s Series) bool {
		return s.Role != Analytic && slices.ContainsFunc(s.X, func(x float64) bool { return 0 < x && x < *f.X.Min })
	})
	for i, s := range f.Series {
		showsZero := s.Role != Analytic && (!isZoomed || s.Kind == Step)
		f.Series[i] = s.keep(func(k int) bool { return showsZero || s.X[k] > 0 })
		for _, x := range f.Series[i].X {
			if least = min(least, x); x > 0 {
				low, high = min(low, x), max(high, x)
			}
		}
	}
	if least > 0 {
		return
	}
	if f.X.zero.value == 0 { // A panel already has the place that it shares with the others.
		if f.X.Max != nil {
			low, high = min(low, *f.X.Max/10), *f.X.Max
		}
		f.X.placeZero(low, high, least, gapBeforeX)
	}
	for i, s := range f.Series {
		// A value that the axis's min hides must not come before 0, but a step still needs its height.
		s = s.keep(func(k int) bool { return s.X[k] <= 0 || s.X[k] > f.X.zero.value || s.Kind == Step })
		for k, x := range s.X {
			if x <= 0 {
				s.X[k] = f.X.zero.value
			} else if s.Kind == Step {
				s.X[k] = max(x, f.X.afterZero)
			}
		}
		f.Series[i] = s
	}
}

// shareZeroOfX gives a panel's x axis the place for 0 that it would have with the data of all panels that share it.
func (f Figure) shareZeroOfX(x Axis) Axis {
	all := Figure{X: x}
	for _, panel := range f.Panels {
		if panel.X.Unit == x.Unit {
			all.Series = slices.Concat(all.Series, panel.Series)
		}
	}
	return all.drawable().X
}

// drawXAxisBreak cuts a logarithmic x axis with range r just after its place for 0. The axis lies padding below the data.
func (a Axis) drawXAxisBreak(data draw.Canvas, r span, padding float64) {
	x, y := data.X(a.fraction(r, a.zero.value)+0.03), data.Min.Y-vg.Length(padding)
	left := []vg.Point{{X: x, Y: y - 3}, {X: x + 2, Y: y + 2.5}}
	right := []vg.Point{{X: x + 4.5, Y: y + 2.5}, {X: x + 2.5, Y: y - 3}}
	data.FillPolygon(color.White, slices.Concat(left, right))
	data.StrokeLines(draw.LineStyle{Color: axisColor, Width: 0.7}, left, right)
}
