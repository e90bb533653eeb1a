package program

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"

	"github.com/swimlab/swimlab/internal/text/table"
)

// ErrNotRepeatable is wrapped by the [Mistake] of a program that isn't deterministic.
var ErrNotRepeatable = errors.New("answers differently in two runs with the same seed")

// A member's transcript ends when it reaches either limit.
const (
	maxTranscript      = 3000     // events
	maxTranscriptBytes = 16 << 20 // divided among the members
)

// exchange is an event and the actions that answered it.
type exchange struct {
	event   Event
	actions []Action
}

func (m *member) recordExchange(e Event, actions []Action) {
	if len(m.transcript) == maxTranscript || m.transcriptBytes > maxTranscriptBytes/m.group.Members {
		return
	}
	m.transcript = append(m.transcript, exchange{e, actions})
	m.transcriptBytes += len(e.Body)
	for _, a := range actions {
		m.transcriptBytes += len(a.Body)
	}
}

// checkRepeatable replays one member's events to a fresh process, and requires the same answers. Replaying every
// member would double a trial's cost, so it picks the one with the most state changes, which ran the most code.
// [Options.RepeatAllMembers] replays the others too.
func (g *group) checkRepeatable() {
	members := slices.SortedFunc(maps.Values(g.members), func(a, b *member) int {
		return cmp.Or(cmp.Compare(b.changes, a.changes), cmp.Compare(b.events, a.events), cmp.Compare(a.id(), b.id()))
	})
	if !g.options.RepeatAllMembers {
		members = members[:1]
	}
	for _, m := range members {
		m.checkRepeatable()
	}
}

func (m *member) checkRepeatable() {
	advice := `take random numbers only from "seed" and the time only from "now", and don't iterate over a hash map or set`
	if m.group.options.Reuse && m.offeredReuse {
		advice = `reset all state on "start", because the process may be reused. Also ` + advice
	}
	// Bodies are delivered as written, because programs may rely on the order of their keys.
	// If that order varies between runs, it is harmless only as long as the receiver ignores it.
	if m.replayTranscript(bytes.Clone, advice) {
		m.replayTranscript(SortKeys, "it writes JSON keys in a varying order and depends on that order when it reads them, so sort the keys")
	}
}

// replayTranscript aborts the trial if a fresh process answers differently, given bodies that have passed
// through rewrite. It reports whether any answer differed only in the order of its keys.
func (m *member) replayTranscript(rewrite func([]byte) []byte, advice string) (reordered bool) {
	twin := m.group.launchProcess(m.id(), Options{})
	defer twin.Close()
	for _, first := range m.transcript {
		first.event.Body = rewrite(first.event.Body)
		second, err := twin.Answer(first.event)
		if err != nil {
			abortAt(first.event, second, err)
		}
		if reflect.DeepEqual(first.actions, second.Actions) {
			continue
		}
		a, b := SortKeys(encode(first.actions)), SortKeys(encode(second.Actions))
		if !bytes.Equal(a, b) {
			abortAt(first.event, second, fmt.Errorf("%w; %s\n%s", ErrNotRepeatable, advice, showDifference(a, b)))
		}
		reordered = true
	}
	return reordered
}

// showDifference quotes two answers around their first difference, and points at it. It keeps the start of
// a long answer, which usually tells what kind of message it is.
func showDifference(first, second []byte) string {
	const head, before, after = 40, 30, 60 // characters
	a, b := []rune(table.Escape(string(first))), []rune(table.Escape(string(second)))
	same := 0
	for same < min(len(a), len(b)) && a[same] == b[same] {
		same++
	}
	common := a[:same]
	if same > head+before {
		common = slices.Concat(a[:head], []rune("…"), a[same-before:same])
	}
	quote := func(rest []rune) string {
		if len(rest) > after {
			return string(common) + string(rest[:after]) + "…"
		}
		return string(common) + string(rest)
	}
	return fmt.Sprintf("  First run:  %s\n  Second run: %s\n              %*s^ first difference", quote(a[same:]), quote(b[same:]), len(common), "")
}

// SortKeys sorts the keys of every object in a JSON value. Numbers keep all their digits.
func SortKeys(text []byte) []byte {
	decoder := json.NewDecoder(bytes.NewReader(text))
	decoder.UseNumber()
	var value any
	if decoder.Decode(&value) != nil { // an event without a body
		return text
	}
	return encode(value)
}
