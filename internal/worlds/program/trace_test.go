//go:build unix

package program

import (
	"context"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/replay"
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

func record(t *testing.T, onEvent, spec string) *replay.Recording {
	s, err := World{}.Session(specOf(t, spec))
	require.NoError(t, err)
	r, err := replay.Record(Allow(t.Context(), script(t, onEvent)), s)
	require.NoError(t, err)
	return r
}

func traceOf(t *testing.T, c *Command, spec string) string {
	var text strings.Builder
	require.NoError(t, replay.Trace(Allow(t.Context(), c), World{}, specOf(t, spec), trial.TraceOptions{Messages: true}, &text))
	return text.String()
}

func TestSimultaneousTimersEachCauseTheirOwnChange(t *testing.T) {
	r := record(t, `case $event in
*start*'"me":1'*) actions='{"send":0,"body":"news"}' ;;
*news*) actions='{"after":2,"body":"first"},{"after":3,"body":"idle"},{"after":4,"body":"last"}' ;;
*first*) actions='{"say":"suspect","about":1}' ;;
*last*) echo giving up; actions='{"say":"faulty","about":1}' ;;
esac`, `faults: [{at: 1s, pause: {ids: [0], for: 8s}}]`)
	suspected, _ := r.FirstEvent(1, scenario.Suspected)
	assert.Equal(t, `timer "first", set at 0.010 s while handling message "news" from member 1`, r.Cause(suspected))
	d := r.DrawAccusation(r.LastWord(0, 1))
	require.Len(t, d.Notes, 2)
	assert.Regexp(t, `^Note 2: At 9.000 s.*Caused by timer "last".*It printed: giving up`, d.Notes[1])
	assert.Contains(t, d.Marks, trial.SpaceTimeMark{At: 10 * time.Millisecond, Text: "sets the timer for note 2", Detail: `"last"`, Minor: true})
	require.Len(t, d.Messages, 1)
	assert.Equal(t, `"news"`, d.Messages[0].Detail)
}

func TestDiagramShowsWhatTheObserverReceivedAndCountsTheRest(t *testing.T) {
	r := record(t, `case $event in
*start*'"me":0'*) actions='{"send":2,"body":"req"},{"after":0.5,"body":1}' ;;
*req*) actions='`+strings.Repeat(`{"send":1,"body":"noise"},`, 30)+`{"send":0,"body":{"type":"ack"}}' ;;
*timer*) actions='{"say":"faulty","about":1}' ;;
esac`, `system: {members: 3}`)
	d := r.DrawAccusation(r.LastWord(0, 1))
	require.Len(t, d.Messages, 32-14)
	assert.Equal(t, "ack", d.Messages[17].Label)
	assert.Contains(t, d.Notes[1], "Not shown: 14 other messages (14 to member 1).")
}

func TestAbortedTrialIsDrawnAndItsOutputIsEscaped(t *testing.T) {
	s, err := World{}.Session(specOf(t, ""))
	require.NoError(t, err)
	c := script(t, `actions='{"after":2,"body":1}'; [ $n = 2 ] && printf 'a\033[2J\rb\n{"do":[\007\n'`)
	r, err := replay.Record(Allow(t.Context(), c), s)
	assert.ErrorContains(t, err, `{"do":[\a`)
	assert.ErrorContains(t, err, `a\x1b[2J\rb`)
	d := r.DrawLastMessages("")
	require.Len(t, d.Marks, 2)
	assert.Equal(t, `prints: a\x1b[2J\rb`, d.Marks[1].Text)
}

func TestKeptBodiesAreBoundedByBytes(t *testing.T) {
	body := []byte(`{"type":"big","pad":"` + strings.Repeat("x", 60_000) + `"}`)
	m, log := &member{group: newGroup()}, scenario.NewLog(2, 2)
	m.group.Members = 2
	r, err := replay.Record(t.Context(), &scenario.Session{Log: log, Run: func(context.Context) (uint64, error) {
		for serial := range uint64(300) {
			m.recordExchange(Event{Body: body}, nil)
			log.Pass(0, scenario.Written, &scenario.Message{Serial: serial, To: 1, Content: scenario.ProgramMessage{Body: body}})
		}
		return 0, nil
	}})
	require.NoError(t, err)
	assert.Less(t, len(m.transcript), 300)
	assert.IsType(t, scenario.ProgramMessage{}, r.Messages[0].Content)
	assert.Equal(t, "big", fmt.Sprint(r.Messages[299].Content))
	assert.Equal(t, 4, replay.CountWords(r.Messages[299]))
}

func TestDiagramFollowsTheTimersOfTheLastStateChange(t *testing.T) {
	r := record(t, `case $event in
*start*'"me":0'*) actions='{"after":2,"body":"probe"},{"after":3,"body":"retry"}' ;;
*probe*) actions='{"say":"suspect","about":1},{"after":6,"body":{"type":"expire"}},{"after":5000,"body":"late"}' ;;
*retry*) actions='{"after":6,"body":{"type":"expire"}}' ;;
*expire*) echo canceled ;;
esac`, `{system: {protocol_period: 1s}, faults: [{at: 1s, crash: {ids: [1]}}]}`)
	d := r.DrawOpinions(0, 1, "")
	assert.Greater(t, d.To, 8*time.Second)
	assert.Contains(t, d.Notes, `At 2.000 s, member 0 also set timer {"type":"expire"}. It fired at 8.000 s and changed no state. It printed: canceled`)
	assert.Contains(t, d.Notes, `At 2.000 s, member 0 also set timer "late". Its delay is 5000.000 s, and it never fired.`)
	var marks []string
	for _, m := range d.Marks {
		marks = append(marks, fmt.Sprint(m.At, " ", m.Text))
	}
	assert.Subset(t, marks, []string{"2s sets timer: expire", "3s sets another: expire", "8s timer: expire"})
}

func TestTraceQuotesOnlyStatesThatTheProgramReported(t *testing.T) {
	text := traceOf(t, script(t, `case $event in
*start*'"me":0'*) actions='{"say":"faulty","about":1},{"say":"suspect","about":1}' ;;
esac`), "")
	assert.Regexp(t, `(?s)says that 1 is faulty.*adds 1 to its list.*says that 1 is suspect`, text)
	assert.NotContains(t, text, "alive")
}
