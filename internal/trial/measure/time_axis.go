package measure

import "github.com/swimlab/swimlab/internal/trial"

// overSeconds is the axis of a curve over the seconds since the trial began.
func overSeconds(trial.Spec) trial.TimeAxis {
	return trial.TimeAxis{Label: "Time", Unit: "s", PerSecond: 1}
}

// sinceEach is the axis of a curve that starts anew at each event, such as a join.
func sinceEach(event, unit string) func(trial.Spec) trial.TimeAxis {
	return func(trial.Spec) trial.TimeAxis { return trial.TimeAxis{Label: "Time since the " + event, Unit: unit} }
}
