package replay

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/swimlab/swimlab/internal/text/number"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// These limits keep a diagram readable. Its notes count whatever they exclude.
const (
	maxColumns = 6
	maxTimers  = 6 // besides those that caused a state change
	maxPrints  = 12
)

// sketch is a diagram of a recording while its columns and messages are chosen.
type sketch struct {
	viewer
	recording *Recording
	// Before detailFrom, only the first column's state changes get marks. The others appear as colored bars.
	detailFrom time.Duration
	footnotes  int
	timerNotes []string // these come after the footnotes
	shownSteps map[*scenario.ProgramStep]bool
}

func (r *Recording) newSketch(from, to time.Duration) *sketch {
	s := &sketch{viewer: viewer{column: map[uint32]int{}, open: map[span]time.Duration{}}, recording: r}
	s.shownSteps = map[*scenario.ProgramStep]bool{}
	s.shows.From, s.shows.To = max(0, from-r.Period/10), min(to, r.End)+r.Period/10
	return s
}

// addColumn gives a member a column if there is room, and says whether it has one.
func (s *sketch) addColumn(id uint32, role string) bool {
	if !s.hasColumn(id) && len(s.column) < maxColumns {
		s.column[id] = len(s.shows.Members)
		s.shows.Members = append(s.shows.Members, trial.SpaceTimeMember{ID: int(id), Role: role})
	}
	return s.hasColumn(id)
}

// addMessages adds the first messages in the window that are wanted and whose receiver has a column.
func (s *sketch) addMessages(most int, wanted func(*scenario.MessageRecord) bool) {
	for _, m := range s.recording.Messages {
		if most > 0 && s.inWindow(m.Written) && wanted(m) && s.addMessage(m) {
			most--
		}
	}
}

// addMessage reports false if the message can't be drawn or is already in the diagram.
func (s *sketch) addMessage(m *scenario.MessageRecord) bool {
	if m.From == m.To || !s.hasColumn(m.To) || slices.ContainsFunc(s.messages, func(shown *shownMessage) bool { return shown.MessageRecord == m }) {
		return false
	}
	s.messages = append(s.messages, &shownMessage{m, labelOf(m), true})
	return true
}

// addReceived adds the message that a member read at e.At, even if it was sent before the window.
// If e has a body, that and the sender select among the messages of that instant.
func (s *sketch) addReceived(member uint32, e scenario.ProgramEvent) {
	for _, m := range s.recording.Messages {
		if m.To == member && m.Read == e.At && (e.Body == nil || m.From == e.From && bytes.Equal(bodyOf(m), e.Body)) {
			s.addMessage(m)
			return
		}
	}
}

// addTimers shows the last timers that fired at a member up to a time.
func (s *sketch) addTimers(member uint32, until time.Duration) {
	room := maxTimers
	for _, step := range slices.Backward(s.recording.steps) {
		if room > 0 && step.Member == member && step.Type == "timer" && step.At <= until {
			s.shownSteps[step] = true
			room--
		}
	}
}

func minorMark(member uint32, at time.Duration, text, detail string) trial.SpaceTimeMark {
	return trial.SpaceTimeMark{Member: int(member), At: at, Text: text, Detail: detail, Minor: true}
}

// addStateChange marks the recording's i-th event, and explains it in a footnote.
func (s *sketch) addStateChange(i int) {
	r := s.recording
	e, step := r.Events[i], r.causes[i]
	s.footnotes++
	ref := fmt.Sprintf("note %d", s.footnotes)
	lead := fmt.Sprintf("Note %d: At %s, member %d ", s.footnotes, seconds(e.At), e.Observer)
	label := "says " + stateAfter[e.Kind]
	if e.Kind == scenario.Joined {
		label = "adds it"
	}
	s.mark(e.Observer, e.At, label+" ("+ref+")")
	if step == nil { // a built-in protocol, which reports its own reasons
		before := r.Events[max(i-1, 0)]
		probed := before.Kind == scenario.ProbeFailed && before.At == e.At && before.Observer == e.Observer
		s.shows.Notes = append(s.shows.Notes, lead+conclusion(&e, probed, r.protocol)+".")
		s.addReceived(e.Observer, scenario.ProgramEvent{At: e.At})
		return
	}
	s.shows.Notes = append(s.shows.Notes, lead+statement(&e)+". Caused by "+describeStep(step)+"."+quotePrints(step))
	s.shownSteps[step] = true
	trigger := step.ProgramEvent
	if step.Type == "timer" && s.inWindow(step.SetDuring.At) {
		trigger = step.SetDuring
		s.shows.Marks = append(s.shows.Marks, minorMark(step.Member, trigger.At, "sets the timer for "+ref, quoteBody(step.Body)))
	}
	if trigger.Type == "message" {
		s.addReceived(step.Member, trigger)
	}
}

// quotePrints returns a sentence to append to a note, or "" if the step printed nothing.
func quotePrints(step *scenario.ProgramStep) string {
	if len(step.Prints) == 0 {
		return ""
	}
	return " It printed: " + shorten(strings.Join(step.Prints, " / "), maxQuoted)
}

// markSteps marks the chosen timers and the latest prints, and notes how many it leaves out.
func (s *sketch) markSteps() {
	var marks []trial.SpaceTimeMark
	var hiddenTimers, prints int
	for _, step := range slices.Backward(s.recording.steps) {
		if !s.hasColumn(step.Member) || !s.inWindow(step.At) {
			continue
		}
		for _, line := range slices.Backward(step.Prints) {
			if prints++; prints <= maxPrints {
				marks = append(marks, minorMark(step.Member, step.At, "prints: "+shorten(strings.Join(strings.Fields(line), " "), 36), line))
			}
		}
		switch {
		case step.Type != "timer":
		case s.shownSteps[step]:
			marks = append(marks, minorMark(step.Member, step.At, "timer: "+labelOfBody(step.Body), describeStep(step)))
		default:
			hiddenTimers++
		}
	}
	slices.Reverse(marks)
	s.shows.Marks = append(marks, s.shows.Marks...)
	slices.SortStableFunc(s.shows.Marks, func(a, b trial.SpaceTimeMark) int { return cmp.Compare(a.At, b.At) })
	if hiddenTimers > 0 {
		s.omitted = append(s.omitted, number.Counted(hiddenTimers, "other timer"))
	}
	if prints > maxPrints {
		s.omitted = append(s.omitted, number.Counted(prints-maxPrints, "earlier print"))
	}
	if fullAt := s.recording.fullAt; fullAt <= s.shows.To {
		s.omitted = append(s.omitted, "some bodies, timers or prints after "+seconds(fullAt)+", which were too large to keep")
	}
}

// finish adds the faults, and each change in what the columns say about a member, together with its cause.
func (s *sketch) finish(about uint32) trial.SpaceTime {
	for i, e := range s.recording.Events {
		if e.Observer == scenario.Nobody {
			s.event(&e)
		}
		if e.Kind == scenario.Crashed || e.Kind == scenario.Stopped {
			s.turn(e.Subject, trial.Suspecting, false, e.At)
			s.turn(e.Subject, trial.Convinced, false, e.At)
		}
		if e.Subject != about || stateAfter[e.Kind] == "" || !s.hasColumn(e.Observer) {
			continue
		}
		s.turn(e.Observer, trial.Suspecting, e.Kind == scenario.Suspected, e.At)
		s.turn(e.Observer, trial.Convinced, e.Kind == scenario.Faulty || e.Kind == scenario.Left, e.At)
		if s.inWindow(e.At) && (e.At >= s.detailFrom || s.column[e.Observer] == 0) {
			s.addStateChange(i)
		}
	}
	s.shows.Notes = append(s.shows.Notes, s.timerNotes...)
	s.markSteps()
	s.traffic = s.recording.Messages
	slices.SortStableFunc(s.messages, func(a, b *shownMessage) int { return cmp.Compare(a.Serial, b.Serial) })
	shown := s.diagram()
	for i, m := range shown.Messages {
		if m.Lost != "" { // the trace has the cause, which is too long for an arrow
			shown.Messages[i].Lost = "lost"
		}
	}
	shown.Story = []string{shown.Title + "."}
	return shown
}
