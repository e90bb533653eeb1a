package judge

import (
	"fmt"
	"math"
	"slices"
	"sort"

	"github.com/swimlab/swimlab/internal/text/number"
	"github.com/swimlab/swimlab/internal/trial"
)

// This file has the functions that turn each trial's curve into one value: at and crossing.

// readAt is the step of at(curve, x).
func readAt(args []float64) (step, bool) {
	x := args[0]
	return step{name: fmt.Sprint("at", x), x: x, curve: func(xs, ys []float64) []float64 { return valueAt(x, xs, ys) }}, len(args) == 1
}

// valueAt is a curve's value at x: that of its last point at or before x, and its
// first value before them all.
func valueAt(x float64, xs, ys []float64) []float64 {
	if len(xs) == 0 {
		return nil
	}
	return []float64{ys[findPoint(x, xs)]}
}

// findPoint returns the index of the last point at or before x, or 0 if there is none.
func findPoint(x float64, xs []float64) int {
	return max(sort.Search(len(xs), func(i int) bool { return xs[i] > x })-1, 0)
}

// findPointBefore returns the index of the last point before x, or 0 if there is none.
func findPointBefore(x float64, xs []float64) int {
	return findPoint(math.Nextafter(x, math.Inf(-1)), xs)
}

// crossing is the arguments of crossing(curve, y) or crossing(curve, y, after).
type crossing struct {
	level, after float64
	isReturn     bool // after was given
}

// readCrossing is the step of crossing.
func readCrossing(args []float64) (step, bool) {
	c := &crossing{level: args[0], isReturn: len(args) > 1}
	if c.isReturn {
		c.after = args[1]
	}
	return step{name: fmt.Sprint("crossing", args), x: c.after, curve: c.find, crossing: c}, len(args) <= 2
}

// crossing returns nil unless the sample's values come from that function.
func (s *sample) crossing() *crossing {
	if len(s.steps) == 0 {
		return nil
	}
	return s.steps[0].crossing
}

func (c *crossing) describe(curve string) string {
	text := "crossing(" + curve + ", " + number.Measured(c.level, nil)
	if c.isReturn {
		text += ", " + number.Measured(c.after, nil)
	}
	return text + ")"
}

// find returns the x of the crossing, or no value if there is none.
func (c *crossing) find(xs, ys []float64) []float64 {
	if !c.isReturn || len(xs) == 0 {
		return firstAt(c.level, xs, ys)
	}
	// A point exactly at after may already show the fault that starts then, so the side is that of the point before.
	start := findPointBefore(c.after, xs)
	side := c.sideOf(ys[start])
	away := slices.IndexFunc(ys[start:], func(y float64) bool { return c.sideOf(y) != side && y != c.level })
	if away < 0 {
		return []float64{c.after}
	}
	return firstAt(c.level, xs[start+away:], ys[start+away:])
}

// sideOf is -1 below the level, 1 above it, and 0 on it.
func (c *crossing) sideOf(y float64) int { return int(truth(y > c.level) - truth(y < c.level)) }

// firstAt is the x at which a curve first reaches y; a curve that never does gives no value.
func firstAt(y float64, xs, ys []float64) []float64 {
	for i := range ys {
		switch {
		case ys[i] == y:
			return []float64{xs[i]}
		case i > 0 && (ys[i-1] < y) != (ys[i] < y):
			share := (y - ys[i-1]) / (ys[i] - ys[i-1])
			return []float64{xs[i-1] + float64(share*(xs[i]-xs[i-1]))}
		}
	}
	return nil
}

// findWaits has the curve's last x if it never crosses, or never returns.
func (c *crossing) findWaits(r *Evidence, metric string, curve trial.Series) trial.Waits {
	if len(c.find(curve.X, curve.Y)) > 0 || len(curve.X) == 0 || !c.isReturn && c.startsBeyond(r, metric, curve.Y) {
		return trial.Waits{}
	}
	return trial.Waits{Missing: curve.X[len(curve.X)-1:]}
}

// describeMissing is the [trial.Traits.MissingNote] of a crossing.
func (c *crossing) describeMissing() string {
	if c.isReturn {
		return "leave out %d of %d trials, whose curve never came back"
	}
	return "leave out %d of %d trials, whose curve never reached that level"
}

// startsBeyond reports whether a curve that never crosses is already past the level at its first point. The function
// crossing names no direction, so that of the experiment's other curves counts. If none of them crosses, a curve is past
// the level if it ends farther from it than it started.
func (c *crossing) startsBeyond(r *Evidence, metric string, ys []float64) bool {
	sides, _ := r.crossedFrom.Get(fmt.Sprint(metric, c.level), func() (map[int]bool, error) {
		sides := map[int]bool{}
		for _, trials := range r.Trials {
			for _, seen := range trials {
				if curve := seen.Series[metric]; len(c.find(curve.X, curve.Y)) > 0 && curve.Y[0] != c.level {
					sides[c.sideOf(curve.Y[0])] = true
				}
			}
		}
		return sides, nil
	})
	if len(sides) > 0 {
		return !sides[c.sideOf(ys[0])]
	}
	return math.Abs(ys[len(ys)-1]-c.level) > math.Abs(ys[0]-c.level)
}

// ofCurve makes a function of curves and of a place, or for one measure of several. read returns the step for the place and
// any further arguments, and whether it takes so many.
func ofCurve(name, argument string, read func(args []float64) (step, bool)) func([]any) (any, error) {
	return func(args []any) (any, error) {
		if len(args) < 2 {
			return nil, errMisfit
		}
		further, areNumbers := numbersOf(args[2:])
		take := func(s *sample, place float64) (*sample, error) {
			t, fits := read(append([]float64{place}, further...))
			if !fits || !areNumbers {
				return nil, errMisfit
			}
			if !s.isCurve() {
				return nil, fmt.Errorf("%s requires a curve, but %s is not a curve", name, s.measure)
			}
			return s.with(t), nil
		}
		s, isSample := args[0].(*sample)
		g, isGroups := args[0].(groups)
		place, isNumber := args[1].(float64)
		places, isList := args[1].(list)
		switch {
		case isSample && isNumber:
			return take(s, place)
		case isGroups && isNumber:
			return g.each(func(s *sample) (*sample, error) { return take(s, place) })
		case isSample && isList:
			for _, place := range places.values {
				part, err := take(s, place)
				if err != nil {
					return nil, err
				}
				g.parts, g.labels = append(g.parts, part), append(g.labels, fmt.Sprint(argument, "=", place))
			}
			return g, nil
		}
		return nil, errMisfit
	}
}
