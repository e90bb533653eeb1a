package measure

import (
	"slices"
	"time"

	"github.com/swimlab/swimlab/internal/trial"
)

// ErrorCurveTerms describes the points of [Source.WatchErrors].
const ErrorCurveTerms = "by protocol period (from period 1, at points about 25% apart, and at the end; " +
	"there is also a point 1 ms before each start or end of a fault, and the spacing starts anew there; " +
	"churn, or the range of a random time, gets up to 100 evenly spaced points)"

// mostEvenPoints limits the points in the span of one change, because each costs time in the square of the cluster's size.
const mostEvenPoints = 100

// WatchErrors makes a curve of the error of coordinates by protocol period. A time at which look gives no value has no point.
func (s *Source) WatchErrors(look func() []float64) func() trial.Series {
	curve := trial.Series{X: []float64{}, Y: []float64{}}
	add := func(at time.Duration) {
		for _, y := range look() {
			curve.X, curve.Y = append(curve.X, s.periods(float64(at))), append(curve.Y, y)
		}
	}
	var await func(times []time.Duration)
	await = func(times []time.Duration) { // Each timer is set as late as possible, so that it follows a fault at the same instant.
		if len(times) > 0 {
			s.At(times[0], func() {
				add(times[0])
				await(times[1:])
			})
		}
	}
	await(s.listErrorTimes())
	return func() trial.Series {
		if s.endTime() == s.Duration {
			add(s.Duration)
		}
		return curve
	}
}

// listErrorTimes returns the times of the points before the trial's end. They depend only on the definition, so all of
// its trials share them.
func (s *Source) listErrorTimes() (times []time.Duration) {
	thinOut := func(from, to time.Duration) {
		for n := time.Duration(1); from+n*s.Period < to; n = max(n+1, n*5/4) {
			times = append(times, from+n*s.Period)
		}
	}
	thinOut(0, s.Duration)
	changes := s.schedule.Changes()
	for i, c := range changes {
		times = append(times, c.From-time.Millisecond, c.To)
		step := ((c.To-c.From-1)/(mostEvenPoints*s.Period) + 1) * s.Period
		for at := c.From; at < min(c.To, s.Duration); at += step {
			times = append(times, at)
		}
		next := s.Duration
		if i+1 < len(changes) && changes[i+1].To >= c.To {
			next = min(next, changes[i+1].From)
		}
		thinOut(c.To, next)
	}
	slices.Sort(times)
	return slices.DeleteFunc(slices.Compact(times), func(at time.Duration) bool { return at < s.Period || at >= s.Duration })
}
