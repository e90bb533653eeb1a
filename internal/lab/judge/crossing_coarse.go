package judge

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/swimlab/swimlab/internal/trial"
)

// widestSmoothGap is the gap between two points, as a fraction of the elapsed time, up to which interpolating a curve of
// coordinates is accurate. Their points are about 25% apart, but unlike counts of members, they change smoothly.
const widestSmoothGap = 0.3

var (
	atEarlierPoint = rereading{"earlier", func(f foundCrossing) float64 { earlier, _ := f.findBounds(); return earlier }}
	atLaterPoint   = rereading{"later", func(f foundCrossing) float64 { _, later := f.findBounds(); return later }}
)

// warnOfCoarseCrossing warns if a curve over time has too few points around its crossings to support the result. If there
// is no better way to measure it, this is a plain note.
func (e *Evaluation) warnOfCoarseCrossing(x *Expression, r reading, key string) string {
	metric, spec := r.sample.describeIn(r.sample.cells[0])
	if metric.TimeAxis == nil {
		return ""
	}
	s := e.findShift(x, r, 0, atEarlierPoint, atLaterPoint)
	if s == nil {
		return ""
	}
	label, advice := "Warning: ", ""
	switch name := r.sample.measure; {
	case name == "infected":
		advice = "for exact times, use infection_max, or a quantile of infection_latency"
	case name == "joins_open":
		advice = "for exact times, use join_complete"
	case strings.HasPrefix(name, "group_size") && !r.sample.hasFaultAfterCrossing():
		advice = "for an exact time, use agreement, which counts from the last fault"
	case canRecordMorePoints(spec):
		advice = "to record more points, set run.every to 1s"
	default:
		label, advice = "", "no metric is finer, so quote that range"
	}
	return fmt.Sprint(label, e.results.Plan.Definition.Blame(key,
		"the curve's points are too far apart for %s: %s is %s, but %s at the points before the crossings and %s at those after them; %s",
		r.sample.subject(), s.subject, s.value, s.others[0], s.others[1], advice))
}

// hasFaultAfterCrossing reports whether a fault starts or ends after the points around some trial's crossing.
func (s *sample) hasFaultAfterCrossing() bool {
	for _, cell := range s.cells {
		changes := s.listChanges(cell)
		for _, seen := range s.eval.results.Trials[cell] {
			curve := seen.Series[s.measure]
			for _, x := range s.crossing().find(curve.X, curve.Y) {
				next := curve.X[min(findPointBefore(x, curve.X)+1, len(curve.X)-1)]
				if len(changes) > 0 && changes[len(changes)-1].x > next {
					return true
				}
			}
		}
	}
	return false
}

// canRecordMorePoints reports whether Vivaldi's run.every, which defaults to 1% of the duration, is above its minimum.
func canRecordMorePoints(spec trial.Spec) bool {
	every := cmp.Or(readEarliest(spec.Run["every"]), readEarliest(spec.Run["duration"])/100)
	return spec.System["protocol"] == "vivaldi" && every >= 2*time.Second
}

// findBounds returns the x of the points around the crossing. If they are close together compared with the time since
// the last fault, it returns the crossing itself, so that a small difference of two accurate times doesn't warn.
// The same goes for a crossing at the very instant of a fault.
func (f foundCrossing) findBounds() (earlier, later float64) {
	xs := f.curve.X
	next, _ := slices.BinarySearch(xs, f.x)
	earlier, later = xs[findPointBefore(f.x, xs)], xs[min(next, len(xs)-1)]
	origin := f.after
	for _, change := range f.changes {
		if change.x <= later {
			origin = max(origin, change.x)
		}
	}
	widest := mostStale
	if strings.Contains(f.metric, "error") || strings.Contains(f.metric, "displacement") {
		widest = widestSmoothGap
	}
	if f.x == origin || later-earlier <= widest*(f.x-origin) {
		return f.x, f.x
	}
	return max(earlier, f.after), later
}
