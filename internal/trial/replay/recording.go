package replay

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"
	"unicode"

	"github.com/swimlab/swimlab/internal/text/table"
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// Recording is what can be seen of a trial from outside its members: what they said and what they sent.
type Recording struct {
	*scenario.Log
	// Messages are in the order in which they were written. Only those of a program keep their content,
	// and only its label once the recording holds maxRecordedBytes.
	Messages []*scenario.MessageRecord

	steps    []*scenario.ProgramStep       // those with a timer, a print or a state change
	causes   map[int]*scenario.ProgramStep // by index in Events
	lastStep *scenario.ProgramStep
	protocol scenario.Protocol
	fullAt   time.Duration // when the recording began to drop details
}

// maxRecorded bounds a recording to a few hundred megabytes.
const maxRecorded = 2_000_000

// maxRecordedBytes limits the message bodies that a recording keeps and, separately, the timers and prints.
const maxRecordedBytes = 8 << 20

// byteBudget counts bytes up to maxRecordedBytes.
type byteBudget int

// reserve counts n more bytes, and reports whether they fit.
func (b *byteBudget) reserve(n int) bool {
	*b = min(*b+byteBudget(n), maxRecordedBytes)
	return *b < maxRecordedBytes
}

// droppedBody replaces the content of a program's message when the recording is full.
type droppedBody struct {
	label string
	words int
}

func (d droppedBody) String() string { return d.label }

// CountWords counts the words and numbers in a program's message, even if its body wasn't kept.
func CountWords(m *scenario.MessageRecord) int {
	if dropped, is := m.Content.(droppedBody); is {
		return dropped.words
	}
	return len(bytes.FieldsFunc(bodyOf(m), func(r rune) bool {
		return r > unicode.MaxASCII || !unicode.IsLetter(r) && !unicode.IsDigit(r) && !strings.ContainsRune("_.+-", r)
	}))
}

// recordSteps keeps the steps of member programs. A full recording keeps only those that changed a state, shortened.
func (r *Recording) recordSteps() {
	const stepBytes = 200 // the struct itself
	var budget byteBudget
	var pending causeQueue
	r.causes = map[int]*scenario.ProgramStep{}
	r.OnEmit(scenario.MemberProgram, func(e scenario.Emission) {
		r.lastStep = cmp.Or(e.Step, r.lastStep)
		if e.Step == nil || e.Step.Type != "timer" && e.Step.Conclusions == 0 && len(e.Step.Prints) == 0 {
			return
		}
		step := *e.Step
		if step.Conclusions == 0 {
			step.Timers = nil // each appears as a step of its own when it fires
		}
		size := stepBytes + len(step.Body) + len(step.SetDuring.Body)
		for _, line := range step.Prints {
			size += len(line)
		}
		for _, timer := range step.Timers {
			size += len(timer.Body)
		}
		if !budget.reserve(size) {
			r.fullAt = min(r.fullAt, step.At)
			if step.Conclusions == 0 {
				return
			}
			step.Timers = nil
			step.Prints, step.Body, step.SetDuring.Body = nil, []byte(quoteBody(step.Body)), []byte(quoteBody(step.SetDuring.Body))
		}
		r.steps = append(r.steps, &step)
		pending.push(&step)
	})
	r.Listen(func(e *scenario.Event) {
		if step := pending.pop(e); step != nil {
			r.causes[len(r.Events)-1] = step
		}
	})
}

// Record runs a trial and keeps all its events and messages.
func Record(ctx context.Context, s *scenario.Session) (*Recording, error) {
	r := &Recording{Log: s.Log, protocol: s.Protocol, fullAt: never}
	r.recordSteps()
	s.Log.Keep(scenario.AllKinds)
	var budget byteBudget
	s.Log.Record(func(m *scenario.MessageRecord) bool {
		if len(r.Messages) == maxRecorded {
			return false
		}
		if content, isProgram := m.Content.(scenario.ProgramMessage); !isProgram {
			m.Content = title(&m.Message)
		} else if !budget.reserve(len(content.Body)) {
			m.Content, r.fullAt = droppedBody{labelOf(m), CountWords(m)}, min(r.fullAt, m.Written)
		}
		r.Messages = append(r.Messages, m)
		return true
	})
	_, err := s.Run(ctx)
	if err != nil && s.Now != nil { // an aborted trial can still be drawn
		r.End = s.Now()
	}
	if err == nil && len(r.Messages) == maxRecorded {
		err = fmt.Errorf("the trial has over %d messages, too many to draw; use fewer members or a shorter run", maxRecorded)
	}
	return r, err
}

// stateAfter is what a member says of another after each kind of conclusion.
var stateAfter = map[scenario.Kind]string{
	scenario.Suspected: "suspect", scenario.Faulty: "faulty", scenario.Left: "faulty", scenario.Cleared: "alive", scenario.Joined: "alive",
}

// FirstEvent finds the first event of one of some kinds about a member.
func (r *Recording) FirstEvent(about uint32, kinds ...scenario.Kind) (e scenario.Event, found bool) {
	for _, e := range r.Events {
		if e.Subject == about && slices.Contains(kinds, e.Kind) {
			return e, true
		}
	}
	return e, false
}

// LastWord is a member's last conclusion about another; its Kind is 0 if there is none.
func (r *Recording) LastWord(by, about uint32) scenario.Event {
	for _, e := range slices.Backward(r.Events) {
		if e.Observer == by && e.Subject == about && stateAfter[e.Kind] != "" {
			return e
		}
	}
	return scenario.Event{}
}

// LastToLearn finds the running member that is the last to declare a crashed one faulty for good, and when
// it does. That is [scenario.Never] if it never does.
func (r *Recording) LastToLearn(crashed uint32) (member uint32, at time.Duration) {
	for _, id := range r.Running() {
		word := r.LastWord(id, crashed)
		if word.Kind == 0 && r.Histories[id].Started > r.Histories[crashed].Crashed {
			continue // it has never listed the crashed member
		}
		if word.Kind != scenario.Faulty {
			return id, never
		}
		if word.At >= at {
			member, at = id, word.At
		}
	}
	return member, at
}

// FindRelapse finds the last time that a member put a crashed one back on its list after the crash.
func (r *Recording) FindRelapse(by, crashed uint32) (relapse scenario.Event, found bool) {
	removed := false
	for _, e := range r.Events {
		if e.Observer != by || e.Subject != crashed {
			continue
		}
		removed = removed || e.Kind == scenario.Faulty
		if removed && e.Kind == scenario.Joined && e.At >= r.Histories[crashed].Crashed {
			relapse, found = e, true
		}
	}
	return relapse, found
}

// labelOf names a recorded message. A program's is named by its field "type", or else by its beginning.
func labelOf(m *scenario.MessageRecord) string {
	if body := bodyOf(m); body != nil {
		return labelOfBody(body)
	}
	return fmt.Sprint(m.Content)
}

// bodyOf returns the body of a member program's message, or nil if there is none or it wasn't kept.
func bodyOf(m *scenario.MessageRecord) []byte {
	content, _ := m.Content.(scenario.ProgramMessage)
	return content.Body
}

func labelOfBody(text []byte) string {
	var body struct{ Type string }
	if json.Unmarshal(text, &body) != nil || body.Type == "" {
		body.Type = string(text)
	}
	return fmt.Sprintf("%.24s", table.Printable(body.Type))
}

// statement tells what a program has said, and where that is wrong.
func statement(e *scenario.Event) string {
	if e.Kind == scenario.Stopped {
		return "stops running"
	}
	if stateAfter[e.Kind] == "" {
		return ""
	}
	text := fmt.Sprintf("says that %d is %s", e.Subject, stateAfter[e.Kind])
	if e.Kind == scenario.Joined {
		// The program may never have said "alive". It also adds a member by calling it suspect, and its seed by starting.
		text = fmt.Sprintf("adds %d to its list", e.Subject)
	}
	switch saysAlive := stateAfter[e.Kind] == "alive"; {
	case e.Kind == scenario.Left:
		text += " (it has left)"
	case e.SubjectRunning && !saysAlive:
		text += fmt.Sprintf(", but %d is running", e.Subject)
	case !e.SubjectRunning && saysAlive:
		text += fmt.Sprintf(", but %d is no longer running", e.Subject)
	}
	return text
}
