package sim

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/swim"
)

// The schedule pauses 3, crashes 4 and has 8 join; the log tells it in order, and what
// the others make of it.
func TestTheLogTellsOfScheduleMembersAndMessages(t *testing.T) {
	c, err := NewWorld(nil).cluster(specOf(t, 2, lan, `
run: {duration: 60s}
faults:
  - {at: 5s, pause: {ids: [3], for: 3s}}
  - {at: 10s, crash: {ids: [4]}}
  - {at: 30s, join: {members: 1}}`))
	require.NoError(t, err)
	l := c.log
	l.Keep(scenario.AllKinds)
	var pings []*scenario.MessageRecord
	l.Record(func(r *scenario.MessageRecord) bool {
		if r.To != 3 || r.Content.(*swim.Message).Kind != swim.Ping {
			return false
		}
		pings = append(pings, r)
		return true
	})
	require.NoError(t, c.run(t.Context()))

	var schedule []string
	removed := map[uint32]bool{}
	for _, e := range l.Events {
		if e.Observer == scenario.Nobody {
			schedule = append(schedule, e.Kind.String()+": "+e.Words)
		}
		if e.Kind == scenario.Faulty && e.Subject == 4 {
			assert.False(t, e.SubjectRunning)
			removed[e.Observer] = true
		}
	}
	assert.Equal(t, []string{"fault began: is paused", "paused: ", "fault ended: goes on", "resumed: ", "crashed: crashes", "started: joins through 0"}, schedule)
	assert.Len(t, removed, 7)
	assert.Equal(t, 60*time.Second, l.End)
	late := 0
	for _, p := range pings {
		if p.Sent < 8*time.Second && p.Read >= 8*time.Second {
			assert.Equal(t, 8*time.Second, p.Read)
			assert.Less(t, p.Arrived, p.Read)
			late++
		}
	}
	assert.Positive(t, late, "pings wait for who is paused")
}
