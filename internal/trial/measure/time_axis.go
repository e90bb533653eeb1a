package measure

import (
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// overSeconds is the axis of a curve over the seconds since the trial began.
func overSeconds(trial.Spec) trial.TimeAxis {
	return trial.TimeAxis{Label: "Time", Unit: "s", PerSecond: 1}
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
