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

// lastingFactor is how long a curve must be back before its next departure may be mere noise, as a multiple of the time
// that it has been away.
const lastingFactor = 10

// A Crossing is where a curve meets a level. X is interpolated between the points at Earliest and Latest. One that
// wasn't found has only Earliest, which is the least that it can be.
type Crossing struct {
	X, Earliest, Latest float64
	// Lasting is an earlier return after which the curve was calm for so long that X may be noise, or 0.
	Lasting float64
}

// FindFirst returns where the curve first reaches a level, if it ever does.
func (c Curve) FindFirst(level float64) (Crossing, bool) {
	for i, y := range c.Y {
		if y == level || i > 0 && (c.Y[i-1] < level) != (y < level) {
			return c.crossBefore(i, level), true
		}
	}
	if len(c.X) == 0 {
		return Crossing{}, false
	}
	return Crossing{Earliest: c.X[len(c.X)-1]}, false
}

// FindRecovery returns the curve's last return to the side of a level that it was on before the time after. It looks as
// far as the next fault, and has no result if the curve is away there or at its end. A curve that stays on its side
// recovers at once. A fault that starts before the first return is part of the same disturbance. There is no result either
// if the trial ended before the disturbance did, or before the lists lost its crashed members, because the curve may still leave.
func (c Curve) FindRecovery(level, after float64) (Crossing, bool) {
	if len(c.X) == 0 {
		return Crossing{}, false
	}
	// A point exactly at after may already show the fault that starts then, so the side is that of the point before.
	start := max(sort.SearchFloat64s(c.X, after)-1, 0)
	side := cmp.Compare(c.Y[max(sort.SearchFloat64s(c.X, c.findOnset(after))-1, 0)], level)
	isBack := func(i int) bool { return c.Y[i] == level || cmp.Compare(c.Y[i], level) == side }
	changes, separate := c.Changes, c.findSeparateFault(after)
	last, isAway, hasReturned := Crossing{X: after, Earliest: after, Latest: after}, !isBack(start), false
	away, lasting := 0.0, 0.0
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
		if isAway && isBack(i) {
			last, isAway, hasReturned = c.crossBefore(i, level), false, true
			last.X, last.Lasting = max(last.X, after), lasting
		}
		for ; len(changes) > 0 && changes[0].From <= c.X[i]+rounding; changes = changes[1:] {
			if changes[0].From > after+rounding && isNextFault(changes[0]) {
				return c.recovered(last, isAway, i-1)
			}
		}
		if away > 0 && !isAway && lasting == 0 && c.X[i]-last.X > lastingFactor*away {
			lasting = last.X
		}
		if isAway = !isBack(i); isAway {
			away, last.Lasting = away+c.X[i]-c.X[i-1], lasting
		}
	}
	settled := math.Inf(1)
	if hasReturned {
		settled = last.X + float64(settlingFactor*(last.X-after))
	}
	awaitsRemovals := side > 0 && c.finalSize < level
	if !isAway && (awaitsRemovals || c.endsDuringFault(after, separate, settled)) {
		return Crossing{Earliest: cmp.Or(last.Lasting, max(last.Earliest, after))}, false
	}
	return c.recovered(last, isAway, len(c.X)-1)
}

// endsDuringFault reports whether the curve ends before a fault that starts between two times does. If none starts that
// late, the earlier ones count. A fault that goes on until the curve has settled doesn't count, and one without an end lasts
// as long as the trial was configured to.
func (c Curve) endsDuringFault(from, to, settled float64) bool {
	starts := slices.DeleteFunc(slices.Clone(c.Changes), func(change trial.Change) bool { return change.IsEnd || change.From >= to })
	first := max(slices.IndexFunc(starts, func(start trial.Change) bool { return start.To+rounding >= from }), 0)
	return slices.ContainsFunc(starts[first:], func(start trial.Change) bool {
		if start.Until == start.To {
			return math.IsInf(settled, 1) && c.stopWhen != "" && c.EndsBefore(c.PlannedEnd)
		}
		return c.EndsBefore(start.Until) && start.Until < settled
	})
}

// findOnset returns the start of the fault that ends at the time after, if no other change comes between, and otherwise after.
// For a curve of errors, a fault's end is a disturbance of its own.
func (r *Reader) findOnset(after float64) float64 {
	last := sort.Search(len(r.Changes), func(i int) bool { return r.Changes[i].From > after+rounding }) - 1
	if last < 1 || !r.CanJump() {
		return after
	}
	if start, end := r.Changes[last-1], r.Changes[last]; end.IsEnd && !start.IsEnd && end.To+rounding >= after {
		return start.From
	}
	return after
}

// recovered returns the result of [Curve.FindRecovery], given the last point that it looked at.
func (c Curve) recovered(last Crossing, isAway bool, i int) (Crossing, bool) {
	if isAway {
		return Crossing{Earliest: cmp.Or(last.Lasting, c.X[i])}, false
	}
	return last, true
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
