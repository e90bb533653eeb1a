package judge

import (
	"fmt"
	"math"
	"slices"
)

// settlingFactor is how long a curve must be back before a fault's end counts as a new disturbance, as a multiple of the
// time that it took to return.
const settlingFactor = 3

var atLastReturn = rereading{"last", foundCrossing.findLastReturn}

// warnOfRelapse warns if crossing(curve, y, after) looks like a time to recover, but the curves leave their side again.
func (e *Evaluation) warnOfRelapse(x *Expression, r reading, key string) string {
	if !r.sample.crossing().isReturn {
		return ""
	}
	s := e.findShift(x, r, r.sample.crossing().after, atLastReturn)
	if s == nil {
		return ""
	}
	return fmt.Sprint("Warning: ", e.results.Plan.Definition.Blame(key,
		"%s takes the first return, although the curve leaves again: %s is %s, but %s with the last return; "+
			"to show that the curve has settled, check all of its later points with at(%s, FROM..TO)",
		r.sample.subject(), s.subject, s.value, s.others[0], r.sample.measure))
}

// findLastReturn returns the x from which the curve stays on its usual side. It looks only as far as the next start or end of
// a fault, which may disturb the curve on purpose. A swing that is still going on then, or at the last point, ends there.
// An end that closely follows the first return is part of the same disturbance, as with a short pause.
func (f foundCrossing) findLastReturn() float64 {
	if !f.isReturn {
		return f.x
	}
	xs, ys := f.curve.X, f.curve.Y
	end := math.Inf(1)
	settled := f.x + float64(settlingFactor*(f.x-f.after))
	if at := slices.IndexFunc(f.changes, func(c faultChange) bool { return c.x >= settled || c.x >= f.x && !c.isEnd }); at >= 0 {
		end = f.changes[at].x
	}
	side := f.sideOf(ys[findPointBefore(f.after, xs)])
	for i := findPointBefore(end, xs); i >= 0 && xs[i] > f.x; i-- {
		if isAway := f.sideOf(ys[i]) != side && ys[i] != f.level; isAway {
			returns := append(firstAt(f.level, xs[i:], ys[i:]), xs[len(xs)-1])
			return min(returns[0], end)
		}
	}
	return f.x
}
