// Package curves reads a trial's curve between and beyond its points. Expressions, figures, and exports all use it, so
// they agree on where a curve has a value.
package curves

import (
	"math"
	"slices"
	"sort"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/worlds/settings"
)

// rounding is the error of converting a time to an axis's unit.
const rounding = 1e-7

// A Reader holds what a configuration says about one metric's curves.
type Reader struct {
	trial.TimeAxis
	Traits trial.Traits
	// PlannedEnd is the x at which the trials are configured to end. It's infinite if that is unknown.
	PlannedEnd float64

	metric   string
	mayStop  bool // a trial can end before PlannedEnd
	stopWhen string
	// finalSize is an upper bound on the size of the lists once they have lost all stopped members. It's infinite if unknown.
	finalSize float64
}

// NewReader describes a metric in one configuration. Without a world, each curve keeps its last value forever.
func NewReader(w trial.World, setup *settings.Setup, metric string) *Reader {
	r := &Reader{metric: metric, PlannedEnd: math.Inf(1), finalSize: math.Inf(1)}
	if w == nil {
		return r
	}
	m := trial.DescribeMeasure(w, setup.Spec(), metric)
	if r.Traits = m.Traits; m.TimeAxis == nil {
		return r
	}
	r.TimeAxis = m.TimeAxis(setup.Spec())
	r.Changes = setup.ListChanges(r.TimeAxis)
	if end := setup.FindEnd(r.TimeAxis); end > 0 {
		r.PlannedEnd = end
	}
	r.stopWhen, r.mayStop = setup.StopWhen(), setup.MayStopEarly()
	if metric == "group_size" || metric == "group_size_first" {
		if survivors, isKnown := setup.CountMostSurvivors(); isKnown {
			r.finalSize = float64(survivors)
		}
	}
	return r
}

// A Curve is one trial's points, with the rules for reading them.
type Curve struct {
	trial.Series
	*Reader
	// The trial watched the curve until Stop, and the curve has values until End.
	Stop, End float64
}

// Read returns a trial's curve.
func (r *Reader) Read(seen trial.Observations) Curve {
	c := Curve{Series: seen.Series[r.metric], Reader: r, Stop: r.PlannedEnd, End: r.PlannedEnd}
	if len(c.X) == 0 {
		return c
	}
	last := c.X[len(c.X)-1]
	isOnTrialsClock := r.PerSecond > 0 || r.PerCount != nil
	c.End = max(r.PlannedEnd, last)
	if c.Stop = c.End; r.mayStop || !isOnTrialsClock {
		c.Stop = max(seen.Virtual.Seconds()*r.PerSecond, last) // Stored results lack Virtual.
	}
	isUnfinished := r.Traits.IsUnfinished != nil && r.Traits.IsUnfinished(c.Series)
	if isUnfinished || r.Traits.IsRate || r.Traits.IsSmooth || r.stopWhen == "detected" && isOnTrialsClock {
		c.End = c.Stop
	}
	for _, change := range r.Changes { // A count that has settled stays only until another fault could move it.
		if r.stopWhen == "removed" && isOnTrialsClock && change.ActsUntil > c.Stop {
			c.End = min(c.End, max(c.Stop, change.From-2*rounding))
		}
	}
	return c
}

// At returns the curve's value at x, if it has one.
func (c Curve) At(x float64) (y float64, ok bool) {
	i := sort.Search(len(c.X), func(i int) bool { return c.X[i] > x }) - 1
	if i < 0 || c.EndsBefore(x) {
		return 0, false
	}
	hasNext := i+1 < len(c.X)
	switch {
	case x == c.X[i]:
	case c.Traits.IsSmooth && hasNext && !c.mayChange(c.X[i], c.X[i+1]):
		return c.Y[i] + float64((x-c.X[i])/(c.X[i+1]-c.X[i])*(c.Y[i+1]-c.Y[i])), true
	case c.Traits.IsRate && hasNext:
		return c.Y[i+1], true
	case c.Traits.IsSmooth && x-c.X[i] >= 1 && c.surelyChanges(c.X[i], x): // The point is from before a fault.
		return 0, false
	}
	return c.Y[i], true
}

// CanJump reports whether the curve is one over time that can change at any moment between two points, as a count of members
// does.
func (r *Reader) CanJump() bool { return r.Unit != "" && !r.Traits.IsSmooth }

// Neighbors returns the values of the points on both sides of x, if the curve can jump between them. A curve of errors can
// if a fault with a random time may lie there, or if its points are sparse. Otherwise, both are the value at x.
func (c Curve) Neighbors(x float64) (before, after float64) {
	before, _ = c.At(x)
	i := sort.SearchFloat64s(c.X, x-rounding)
	switch {
	case i == 0 || i == len(c.X):
		return before, before
	case c.IsSparseAt(x) && c.Traits.IsRate: // Point i is the average around x, so its neighbors are on both sides.
		around := c.Y[i-1 : min(i+2, len(c.Y))]
		return slices.Min(around), slices.Max(around)
	case c.IsSparseAt(x):
		return c.Y[i-1], c.Y[i]
	}
	isRandomHere := func(change trial.Change) bool {
		return change.From < c.X[i] && c.X[i-1] < change.To && change.From < change.To
	}
	if !c.Traits.IsRate && (c.CanJump() || slices.ContainsFunc(c.Changes, isRandomHere)) {
		return before, c.Y[i]
	}
	return before, before
}

// IsSparseAt reports whether x lies between two points of a curve of errors that are too far apart for a straight line. An
// error changes fastest after the trial's start, a fault, or the start of an attack, so a gap must be short beside the time
// since the last of those. A curve of averages lags behind the error everywhere.
func (c Curve) IsSparseAt(x float64) bool {
	const widestGap = 1.0 / 3
	i := sort.SearchFloat64s(c.X, x-rounding)
	if !c.Traits.IsSmooth || i == 0 || i == len(c.X) || c.X[i] <= x+rounding {
		return false
	}
	disturbed := 0.0
	for _, change := range append([]trial.Change{{To: c.AttackStart}}, c.Changes...) {
		if change.To < x {
			disturbed = max(disturbed, change.To)
		}
	}
	return c.Traits.IsRate || c.X[i]-c.X[i-1] > widestGap*(c.X[i-1]-disturbed)
}

// EndsBefore reports whether x lies past the curve's end.
func (c Curve) EndsBefore(x float64) bool { return x > c.End+rounding }

// mayChange reports whether a fault can start or end after a point at from, and by the time to.
func (r *Reader) mayChange(from, to float64) bool {
	for _, c := range r.Changes {
		if from+rounding < c.To && c.From <= to+rounding {
			return true
		}
	}
	return false
}

// surelyChanges is like mayChange, but for every trial.
func (r *Reader) surelyChanges(from, to float64) bool {
	for _, c := range r.Changes {
		if from+rounding < c.From && c.To <= to+rounding {
			return true
		}
	}
	return false
}
