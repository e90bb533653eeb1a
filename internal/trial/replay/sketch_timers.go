package replay

import (
	"bytes"
	"fmt"

	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// maxTimerPeriods is the longest timer, in protocol periods, that extends a diagram. A longer one gets only a note.
const maxTimerPeriods = 20

// followTimers shows the timers that a member set along with a state change, and what happened when they fired.
// If the member is stuck in that state, one of them often should have ended it. change may be nil.
func (s *sketch) followTimers(change *scenario.ProgramStep) {
	if change == nil || !s.inWindow(change.At) {
		return
	}
	r := s.recording
	for _, timer := range change.Timers[:min(len(change.Timers), maxTimers)] {
		body := quoteBody(timer.Body)
		s.shows.Marks = append(s.shows.Marks, minorMark(change.Member, change.At, "sets timer: "+labelOfBody(timer.Body), body))
		fired := r.findFiring(change, timer)
		s.timerNotes = append(s.timerNotes,
			fmt.Sprintf("At %s, member %d also set timer %s. %s", seconds(change.At), change.Member, body, r.describeFiring(timer, fired)))
		if fired != nil && fired.At <= change.At+maxTimerPeriods*r.Period {
			s.shownSteps[fired] = true
			s.shows.To = max(s.shows.To, fired.At+r.Period/10)
			s.markSimilarTimers(fired)
		}
	}
}

// findFiring returns the step in which a timer fired, or nil if the recording has none.
func (r *Recording) findFiring(set *scenario.ProgramStep, timer scenario.ProgramTimer) *scenario.ProgramStep {
	for _, step := range r.steps {
		if step.Member == set.Member && step.Type == "timer" && step.SetDuring.At == set.At && bytes.Equal(step.Body, timer.Body) {
			return step
		}
	}
	return nil
}

func (r *Recording) describeFiring(timer scenario.ProgramTimer, fired *scenario.ProgramStep) string {
	switch {
	case fired == nil && r.fullAt == never:
		return fmt.Sprintf("Its delay is %s, and it never fired.", seconds(timer.After))
	case fired == nil: // the step may have been dropped
		return fmt.Sprintf("Its delay is %s.", seconds(timer.After))
	case fired.Conclusions == 0:
		return fmt.Sprintf("It fired at %s and changed no state.%s", seconds(fired.At), quotePrints(fired))
	}
	return fmt.Sprintf("It fired at %s and changed the state of another member.%s", seconds(fired.At), quotePrints(fired))
}

// markSimilarTimers marks where the member set more timers of the same type while one was pending.
// That reveals a timeout that keeps being restarted.
func (s *sketch) markSimilarTimers(fired *scenario.ProgramStep) {
	label, room := labelOfBody(fired.Body), maxTimers
	for _, step := range s.recording.steps {
		whilePending := fired.SetDuring.At < step.SetDuring.At && step.SetDuring.At < fired.At
		if room > 0 && whilePending && step.Member == fired.Member && labelOfBody(step.Body) == label {
			s.shows.Marks = append(s.shows.Marks, minorMark(step.Member, step.SetDuring.At, "sets another: "+label, quoteBody(step.Body)))
			room--
		}
	}
}
