package judge

import (
	"cmp"
	"fmt"
	"math"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/curves"
	"github.com/swimlab/swimlab/internal/text/number"
	"github.com/swimlab/swimlab/internal/trial"
)

// This file has the functions that turn each trial's curve into one value: at and crossing.

// readAt is the step of at(curve, x).
func readAt(args []float64) (step, bool) {
	x := args[0]
	read := func(c curves.Curve) []float64 { return valuesOf(c.At(x)) }
	between := func(c curves.Curve) span {
		before, after := c.Neighbors(x)
		return span{min(before, after), max(before, after)}
	}
	return step{name: fmt.Sprint("at", x), x: x, curve: read, between: between}, len(args) == 1
}

func valuesOf(value float64, exists bool) []float64 {
	if !exists {
		return nil
	}
	return []float64{value}
}

// readerOf returns the reader of a metric's curves in one configuration.
func (r *Evidence) readerOf(metric string, cell int) *curves.Reader {
	type key struct {
		metric string
		cell   int
	}
	reader, _ := r.readers.Get(key{metric, cell}, func() (*curves.Reader, error) {
		return curves.NewReader(r.Plan.Cells[cell].World, r.Plan.Cells[cell].Setup(), metric), nil
	})
	return reader
}

// CurveOf returns one trial's curve. A made-up curve never ends.
func (r *Evidence) CurveOf(metric string, cell, seed int) curves.Curve {
	if r.MadeUp {
		return curves.NewReader(nil, nil, metric).Read(r.Trials[cell][seed])
	}
	return r.readerOf(metric, cell).Read(r.Trials[cell][seed])
}

// checkEnd returns an error if at() reads a curve where one of the trials has no value, because the others alone would be a
// biased sample. It does the same if a time to recover starts after a curve's end.
func (s *sample) checkEnd() error {
	if len(s.steps) == 0 || s.steps[0].curve == nil || s.crossing() != nil && !s.crossing().isReturn {
		return nil
	}
	for _, cell := range s.cells {
		for seed := range s.eval.results.Trials[cell] {
			lack, advice := s.explainGap(cell, seed)
			if lack == "" {
				continue
			}
			if s.eval.pastEnd = lack + advice; s.eval.results.MadeUp {
				return nil // A rehearsal goes on to check the rest of the expression.
			}
			return undecidable{NoValue(lack), s.eval.pastEnd}
		}
	}
	return nil
}

// explainGap says why a trial's curve has no value at the sample's x, and what to do. Both are empty if it has one.
func (s *sample) explainGap(cell, seed int) (lack, advice string) {
	r, x := s.eval.results, s.steps[0].x
	c := r.readerOf(s.measure, cell).Read(r.Trials[cell][seed])
	if r.MadeUp { // Only the configured end is known.
		c = curves.Curve{Reader: c.Reader, End: c.PlannedEnd}
	}
	if _, ok := c.At(x); ok || !c.EndsBefore(x) && (len(c.X) == 0 || s.crossing() != nil) {
		return "", ""
	}
	place := func(x float64) string { return strings.TrimSpace(fmt.Sprintf("%.6g %s", x, c.Unit)) }
	switch {
	case x > c.PlannedEnd:
		return fmt.Sprintf("%s ends at %s and has no value at %s", s.measure, place(c.PlannedEnd), place(x)), lengthenTrials
	case x < c.X[0]:
		return fmt.Sprintf("%s starts at %s and has no value at %s", s.measure, place(c.X[0]), place(x)), "; use a later x"
	case !c.EndsBefore(x):
		return fmt.Sprintf("%s has no point between a fault and %s", s.measure, place(x)), "; use an x that `repro export` lists"
	case r.Plan.Cells[cell].Setup().StopWhen() != "":
		return fmt.Sprintf("%s has no value at %s in a trial that stopped earlier", s.measure, place(x)), "; remove run.stop_when"
	}
	return fmt.Sprintf("%s ends at %s and has no value at %s", s.measure, place(c.End), place(x)), "; use an earlier x, or longer trials"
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
	between := func(curve curves.Curve) span {
		found, _ := c.locate(curve)
		if !curve.CanJump() && !curve.IsSparseAt(found.X) {
			return span{cmp.Or(found.Lasting, found.X), found.X}
		}
		return span{cmp.Or(found.Lasting, min(max(found.Earliest, c.after), found.X)), found.Latest}
	}
	return step{name: fmt.Sprint("crossing", args), x: c.after, curve: c.find, between: between, crossing: c}, len(args) <= 2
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
func (c *crossing) find(curve curves.Curve) []float64 {
	found, exists := c.locate(curve)
	return valuesOf(found.X, exists)
}

func (c *crossing) locate(curve curves.Curve) (curves.Crossing, bool) {
	if c.isReturn {
		return curve.FindRecovery(c.level, c.after)
	}
	return curve.FindFirst(c.level)
}

// sideOf is -1 below the level, 1 above it, and 0 on it.
func (c *crossing) sideOf(y float64) int { return int(truth(y > c.level) - truth(y < c.level)) }

// findWaits says how far a curve was watched if it never crosses, or never returns.
func (c *crossing) findWaits(r *Evidence, metric string, curve curves.Curve) trial.Waits {
	found, exists := c.locate(curve)
	if exists || len(curve.X) == 0 || !c.isReturn && c.startsBeyond(r, metric, curve.Y) {
		return trial.Waits{}
	}
	return trial.Waits{Missing: []float64{found.Earliest}}
}

// describeMissing is the [trial.Traits.MissingNote] of a crossing.
func (c *crossing) describeMissing() string {
	if c.isReturn {
		return "lack the times of %d of %d trials, whose curve never came back, or ended during the fault"
	}
	return "lack the times of %d of %d trials, whose curve never reached that level"
}

// startsBeyond reports whether a curve that never crosses is already past the level at its first point. The function
// crossing names no direction, so that of the experiment's other curves counts. If none of them crosses, a curve is past
// the level if it ends farther from it than it started.
func (c *crossing) startsBeyond(r *Evidence, metric string, ys []float64) bool {
	sides, _ := r.crossedFrom.Get(fmt.Sprint(metric, c.level), func() (map[int]bool, error) {
		sides := map[int]bool{}
		for cell, trials := range r.Trials {
			for seed := range trials {
				if curve := r.CurveOf(metric, cell, seed); len(c.find(curve)) > 0 && curve.Y[0] != c.level {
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
