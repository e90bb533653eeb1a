package scenario_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/internal/trial/scenario"
)

const s = time.Second

func TestALogKeepsWhatItIsAskedFor(t *testing.T) {
	l := scenario.NewLog(2, 2)
	l.Keep(scenario.Of(scenario.Faulty))
	heard := 0
	l.Listen(func(*scenario.Event) { heard++ })
	l.Add(scenario.Event{At: 1 * s, Kind: scenario.Suspected, Observer: 0, Subject: 1, Source: 0})
	l.Add(scenario.Event{At: 6 * s, Kind: scenario.Faulty, Observer: 0, Subject: 1, Source: 0})
	assert.Len(t, l.Events, 1)
	assert.Equal(t, "declared faulty", l.Events[0].Kind.String())
	assert.Equal(t, 2, heard, "those who listen hear of all")
}

// Member 1 is paused at 5 s and crashes at 9 s; member 2 joins at 7 s.
func TestAnEventKnowsWhoWasHealthyAtItsTime(t *testing.T) {
	l := scenario.NewLog(2, 3)
	l.Keep(scenario.AllKinds)
	about := func(at time.Duration, observer, subject uint32) scenario.Event {
		l.Add(scenario.Event{At: at, Kind: scenario.ProbeFailed, Observer: observer, Subject: subject, Source: observer})
		return l.Events[len(l.Events)-1]
	}
	schedule := func(at time.Duration, k scenario.Kind, id uint32) {
		l.Add(scenario.Event{At: at, Kind: k, Observer: scenario.Nobody, Subject: id, Source: scenario.Nobody})
	}
	assert.True(t, about(5*s, 0, 1).SubjectHealthy, "until the schedule says otherwise")
	schedule(5*s, scenario.FaultBegan, 1)
	paused := about(5*s, 0, 1)
	assert.True(t, paused.SubjectRunning)
	assert.False(t, paused.SubjectHealthy)
	assert.False(t, about(6*s, 1, 0).ObserverHealthy)
	assert.False(t, about(6*s, 0, 2).SubjectRunning, "it has yet to join")
	schedule(7*s, scenario.Started, 2)
	assert.True(t, about(7*s, 0, 2).SubjectHealthy)
	schedule(9*s, scenario.Crashed, 1)
	assert.False(t, about(9*s, 0, 1).SubjectRunning)
	assert.True(t, about(4*s, 0, 1).SubjectHealthy, "a process that tells late tells of what was")
	assert.Equal(t, scenario.History{Touched: 5 * s, Leaving: scenario.Never, Crashed: 9 * s, Gone: 9 * s}, l.Histories[1])
}

func TestAMessageIsRecordedFromStationToStation(t *testing.T) {
	l := scenario.NewLog(3, 3)
	assert.False(t, l.Follows(scenario.Written))
	var records []*scenario.MessageRecord
	l.Record(func(r *scenario.MessageRecord) bool {
		records = append(records, r)
		return r.From == 0
	})
	assert.True(t, l.Follows(scenario.Written))
	pass := func(at time.Duration, station scenario.Station, m scenario.Message) { l.Pass(at, station, &m) }
	blocked := scenario.Message{Serial: 1, From: 0, To: 1}
	pass(1*s, scenario.Written, blocked)
	pass(3*s, scenario.Sent, blocked)
	pass(4*s, scenario.Waiting, blocked)
	pass(5*s, scenario.Read, blocked)
	pass(6*s, scenario.Lost, blocked) // a second copy of it
	unwanted := scenario.Message{Serial: 2, From: 1, To: 0}
	pass(1*s, scenario.Written, unwanted)
	pass(2*s, scenario.Read, unwanted)
	multicast := scenario.Message{Serial: 3, From: 0, To: scenario.Nobody, Multicast: true}
	pass(1*s, scenario.Written, multicast)
	multicast.To, multicast.Why = 2, "lost on the way"
	pass(1*s, scenario.Sent, multicast)
	pass(1*s, scenario.Lost, multicast)

	assert.Len(t, records, 3)
	stations := func(r *scenario.MessageRecord) []time.Duration {
		return []time.Duration{r.Sent, r.Arrived, r.Read, r.Lost}
	}
	assert.Equal(t, []time.Duration{3 * s, 4 * s, 5 * s, scenario.Never}, stations(records[0]))
	assert.Equal(t, []time.Duration{scenario.Never, scenario.Never, scenario.Never, scenario.Never}, stations(records[1]))
	assert.Equal(t, []time.Duration{1 * s, scenario.Never, scenario.Never, 1 * s}, stations(records[2]))
	assert.Equal(t, "lost on the way", records[2].Why)
}
