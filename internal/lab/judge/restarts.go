package judge

import (
	"slices"

	"github.com/swimlab/swimlab/internal/trial"
)

// A restart under the same name ends the measurement of a crash, which drops the slowest values of a waiting time. The
// trials count those crashes, and this file says when they are missing events.

const (
	restartWords  = "leave out %d of %d crashes, whose member restarted under the same name before they had a value"
	restartRemedy = "raise restart.down, or measure flaps, which counts a member that is declared dead after its restart"
	restartAdvice = "To include them, " + restartRemedy
	endedTooSoon  = "the outcome depends on crashes whose measurement a restart under the same name ended, so " + restartRemedy
)

// countsRestarts reports whether such crashes can change the claim's outcome. They get their note in any case.
func (e *Evaluation) countsRestarts() bool { return !e.isExempt(required | controls) }

// lostCrashes are the crashes of one configuration that lack a value because their member restarted too soon.
type lostCrashes struct {
	lost, crashes int
	hasNoValue    bool // in the whole configuration
}

// findLost counts a configuration's lost crashes. There are none if no restart has a value but other crashes do, because the
// restarts are then meant to be too quick for detection, as in ideas/detectors.
func (s *sample) findLost(cell int) lostCrashes {
	restarts, values, omitted := s.countRestarts(cell), 0, 0
	for _, seen := range s.eval.results.Trials[cell] {
		values, omitted = values+len(seen.Samples[s.measure]), omitted+seen.Omitted[s.measure]
	}
	crashes := values + omitted + restarts.TooSoon
	if areQuick := restarts.Measured == 0 && values > 0; areQuick || restarts.TooSoon == 0 || !s.traits().IsWaitingTime {
		return lostCrashes{crashes: crashes}
	}
	return lostCrashes{restarts.TooSoon, crashes, values == 0}
}

func (s *sample) countRestarts(cells ...int) (all trial.Restarts) {
	for _, cell := range cells {
		for _, seen := range s.eval.results.Trials[cell] {
			all = all.Plus(seen.Restarts[s.measure])
		}
	}
	return all
}

// hasUncountedRestarts reports whether a configuration has such restarts but no count of them, as in the stored results of
// 0.8.0 and earlier releases. Their claims keep their outcomes.
func (s *sample) hasUncountedRestarts() bool {
	return slices.ContainsFunc(s.cells, func(cell int) bool {
		return s.eval.results.Plan.Cells[cell].KillsUnderSameName() && s.countRestarts(cell) == trial.Restarts{}
	})
}

func (s *sample) losesCrashes() bool {
	return slices.ContainsFunc(s.cells, func(cell int) bool { return s.findLost(cell).lost > 0 })
}

// losesAllCrashes reports whether restarts left one of the sample's configurations without any value.
func (s *sample) losesAllCrashes() bool {
	return slices.ContainsFunc(s.cells, func(cell int) bool { return s.findLost(cell).hasNoValue })
}
