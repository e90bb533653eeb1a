package curves

import (
	"cmp"
	"math"
	"slices"
	"sort"

	"github.com/swimlab/swimlab/internal/trial"
)

// settlingFactor is how long a curve must be back before a fault's end counts as a new disturbance, as a multiple of the
// time that it took to return.
const settlingFactor = 3

// A Crossing is where a curve meets a level. X is interpolated between the points at Earliest and Latest.
type Crossing struct{ X, Earliest, Latest float64 }

// FindFirst returns where the curve first reaches a level, if it ever does.
func (c Curve) FindFirst(level float64) (Crossing, bool) {
	for i, y := range c.Y {
		if y == level || i > 0 && (c.Y[i-1] < level) != (y < level) {
			return c.crossBefore(i, level), true
		}
	}
	return Crossing{}, false
}

// FindRecovery returns the curve's last return to the side of a level that it was on before the time after. It looks as
// far as the next fault, and has no result if the curve is away there or at its end. A curve that stays on its side
// recovers at once. A fault that starts before the first return is part of the same disturbance.
func (c Curve) FindRecovery(level, after float64) (Crossing, bool) {
	if len(c.X) == 0 {
		return Crossing{}, false
	}
	// A point exactly at after may already show the fault that starts then, so the side is that of the point before.
	start := max(sort.SearchFloat64s(c.X, after)-1, 0)
	side := cmp.Compare(c.Y[start], level)
	changes, separate := c.Changes, c.findSeparateFault(after)
	last, isAway, hasReturned := Crossing{after, after, after}, false, false
	isNextFault := func(change trial.Change) bool {
		switch {
		case !hasReturned:
			return !isAway && change.From >= separate
		case change.IsEnd:
			return !isAway && change.From >= last.X+float64(settlingFactor*(last.X-after))
		}
		return true
	}
	for i := start + 1; i < len(c.X); i++ {
		isBack := c.Y[i] == level || cmp.Compare(c.Y[i], level) == side
		if isAway && isBack {
			last, isAway, hasReturned = c.crossBefore(i, level), false, true
		}
		for ; len(changes) > 0 && changes[0].From <= c.X[i]+rounding; changes = changes[1:] {
			if changes[0].From > after+rounding && isNextFault(changes[0]) {
				return last, !isAway
			}
		}
		isAway = !isBack
	}
	return last, !isAway
}

// findSeparateFault returns the start of the first fault that follows the one at the time after, and doesn't overlap it
// or any in between. It's infinite if there is none.
func (r *Reader) findSeparateFault(after float64) float64 {
	own := slices.IndexFunc(r.Changes, func(c trial.Change) bool { return !c.IsEnd && c.Until+rounding >= after })
	if own < 0 {
		return math.Inf(1)
	}
	until := after
	for i, c := range r.Changes[own:] {
		if i > 0 && !c.IsEnd && c.From > until+rounding {
			return c.From
		}
		until = max(until, c.Until)
	}
	return math.Inf(1)
}

// crossBefore returns where the line that leads to point i meets a level.
func (c Curve) crossBefore(i int, level float64) Crossing {
	found := Crossing{X: c.X[i], Earliest: c.X[max(i-1, 0)], Latest: c.X[i]}
	if c.Y[i] != level {
		share := (level - c.Y[i-1]) / (c.Y[i] - c.Y[i-1])
		found.X = found.Earliest + float64(share*(found.Latest-found.Earliest))
	}
	return found
}
