package sim

import (
	"sort"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/measure"
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// overPeriods is the axis of a curve over the protocol periods since the trial began.
func overPeriods(spec trial.Spec) trial.TimeAxis {
	axis := trial.TimeAxis{Label: "Time", Unit: "protocol periods"}
	spec, _, _ = trial.Unpool(spec)
	if s, err := scenario.Decode(spec); err == nil { // Planning has reported any error.
		period := s.System.ProtocolPeriod
		axis.Scale, axis.PerSecond = period.String()+" periods", 1/period.Seconds()
	}
	return axis
}

// adaptPeriods is how soon after a change a curve needs a point. A member takes one sample per period, and a few
// dozen samples remove most of the error that a change causes.
const adaptPeriods = 20

// change is when something happened that can raise the error of the coordinates.
type change struct {
	period float64
	kind   scenario.Kind
	cause  int // the fault's position in the definition, or -1
}

// warnOfMissedFaults is the caveat of the curves of coordinate errors, whose points get further apart as a trial goes on.
func warnOfMissedFaults(s *measure.Source) func(trial.Series) string {
	var changes []change
	s.Listen(func(e *scenario.Event) {
		if e.Kind == scenario.FaultBegan || e.Kind == scenario.FaultEnded || e.Kind == scenario.Started {
			c := change{float64(e.At) / float64(s.Period), e.Kind, -1}
			if e.Cause != nil {
				c.cause = e.Cause.Index
			}
			changes = append(changes, c)
		}
	})
	return func(curve trial.Series) string {
		if len(curve.X) == 0 || !missesChange(curve.X, changes, float64(s.Now())/float64(s.Period)) {
			return ""
		}
		return "has no point soon after a fault began or ended, so it may look flat although the error rose. " +
			"Its points are about 25% apart. Start the fault earlier, or sweep run.duration and measure the error at the end."
	}
}

// missesChange reports whether a curve has no point within adaptPeriods after a change, or none during a fault.
func missesChange(points []float64, changes []change, end float64) bool {
	firstInFault := map[int]int{} // for each fault, the first point since it began
	for _, c := range changes {
		i := sort.Search(len(points), func(i int) bool { return points[i] > c.period })
		next := end
		if i < len(points) {
			next = points[i]
		}
		switch {
		case next-c.period > adaptPeriods:
			return true
		case i == len(points) && c.period < end:
			return true
		case c.kind == scenario.FaultBegan:
			firstInFault[c.cause] = i
		case c.kind == scenario.FaultEnded && i == firstInFault[c.cause]:
			return true
		}
	}
	return false
}
