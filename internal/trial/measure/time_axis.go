package measure

import (
	"time"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// OverSeconds is the axis of a curve over the seconds since the trial began.
func OverSeconds(trial.Spec) trial.TimeAxis {
	return trial.TimeAxis{Label: "Time", Unit: "s", PerSecond: 1}
}

// everySecondTerms describes the points of [Source.SampleEverySecond].
const everySecondTerms = " Sampled every second, and at the end. If the trial stops early, a last change appears at the next whole second."

// SampleEverySecond makes a curve over the whole trial, including its warm-up, of what look gives at each point's time.
func (s *Source) SampleEverySecond(look func(at time.Duration) float64) func() trial.Series {
	var curve trial.Series
	add := func(at time.Duration, y float64) {
		curve.X, curve.Y = append(curve.X, at.Seconds()), append(curve.Y, y)
	}
	var sample func()
	sample = func() {
		add(s.Now(), look(s.Now()))
		s.At(s.Now()+time.Second, sample)
	}
	s.At(0, sample)
	return func() trial.Series {
		// The last part of a second gets its point at the configured end, or after an early stop at the next
		// regular time, which other trials share.
		last, y := len(curve.X)-1, look(s.endTime())
		next := min(time.Duration(last+1)*time.Second, s.Duration)
		if last < 0 || next.Seconds() > curve.X[last] && (s.endTime() == s.Duration || y != curve.Y[last]) {
			add(next, y)
		}
		return curve
	}
}

// sinceEach is the axis of a curve that starts anew at each event, such as a join.
func sinceEach(event, unit string) func(trial.Spec) trial.TimeAxis {
	return func(trial.Spec) trial.TimeAxis {
		return trial.TimeAxis{Label: "Time since the " + event, Unit: unit, StartsAtEvent: true}
	}
}

// OverPeriods is the axis of a curve over the protocol periods since the trial began.
func OverPeriods(spec trial.Spec) trial.TimeAxis {
	axis := trial.TimeAxis{Label: "Time", Unit: "protocol periods"}
	spec, _, _ = trial.Unpool(spec)
	if s, err := scenario.Decode(spec); err == nil { // Planning has reported any error.
		period := s.System.ProtocolPeriod
		axis.Scale, axis.PerSecond = period.String()+" periods", 1/period.Seconds()
	}
	return axis
}
