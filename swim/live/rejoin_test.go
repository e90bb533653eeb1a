package live_test

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/swim/live"
)

// A member misses the gossip about an event, and calls Join before a push/pull has brought it.
func TestJoiningItsOwnClusterAgainLosesNoEvent(t *testing.T) {
	for name, c := range map[string]struct{ who, through int }{
		"the same seed":                   {1, 0},
		"another member":                  {1, 2},
		"the first member's first Join":   {0, 2},
		"a member that it hasn't met yet": {1, 4},
	} {
		inWorld(t, 4, nil, func(w *world) {
			time.Sleep(10 * time.Second)
			m := w.members[c.who]
			events := m.Subscribe(100)
			m.SetFaults(live.Faults{LossIn: 1})
			require.NoError(w, w.members[3].UserEvent("deploy", nil, false))
			time.Sleep(time.Second)
			_, err := w.start().Join(w.Context(), w.members[3].Addr().String())
			require.NoError(w, err)
			require.Empty(w, userEvents(events))
			events = m.Subscribe(100)
			_, err = m.Join(w.Context(), w.members[c.through].Addr().String())
			require.NoError(w, err)
			m.SetFaults(live.Faults{})
			time.Sleep(2 * time.Minute)
			assert.Equal(w, map[string]int{"deploy ": 1}, userEvents(events), name)
		})
	}
}

func TestJoiningAgainThroughManyNewcomersLosesNoEvent(t *testing.T) {
	inWorld(t, 2, nil, func(w *world) {
		time.Sleep(10 * time.Second)
		m := w.members[1]
		events := m.Subscribe(100)
		m.SetFaults(live.Faults{LossIn: 1})
		require.NoError(w, w.members[0].UserEvent("deploy", nil, false))
		time.Sleep(time.Second)
		for range 3 {
			_, err := w.start().Join(w.Context(), w.members[0].Addr().String())
			require.NoError(w, err)
		}
		require.Empty(w, userEvents(events))
		events = m.Subscribe(100)
		_, err := m.Join(w.Context(), w.members[4].Addr().String())
		require.NoError(w, err)
		m.SetFaults(live.Faults{})
		time.Sleep(2 * time.Minute)
		assert.Equal(w, map[string]int{"deploy ": 1}, userEvents(events))
	})
}

// Members restart, and meet each other before they find the cluster, which still lists them at their old addresses.
func TestRestartedMembersThatMeetFirstGetNoOldEvents(t *testing.T) {
	for _, restarted := range []int{2, 3} {
		inWorld(t, 4, nil, func(w *world) {
			require.NoError(w, w.members[0].UserEvent("old", nil, false))
			time.Sleep(10 * time.Second)
			for _, old := range w.members[4-restarted : 4] {
				require.NoError(w, old.Shutdown())
				w.edit = func(c *live.Config) { c.Name = old.Name() }
				w.start()
			}
			m := w.members[4]
			events := m.Subscribe(100)
			for _, seed := range slices.Concat(w.members[5:], w.members[:1]) {
				_, err := m.Join(w.Context(), seed.Addr().String())
				require.NoError(w, err)
			}
			time.Sleep(2 * time.Minute)
			assert.Empty(w, userEvents(events), "%d of 4 restarted", restarted)
		})
	}
}

func TestValidateAcceptsOnlyIncarnationsThatPeersAccept(t *testing.T) {
	const largest = 1<<24 - 1
	inWorld(t, 2, func(c *live.Config) { c.Incarnation = largest }, func(w *world) {
		assert.Equal(w, "alive", statusOf(w.members[0], "m1"))
	})
	cfg := live.LAN("m")
	cfg.Incarnation = largest + 1
	assert.ErrorContains(t, cfg.Validate(), "Incarnation of 16777216; use at most 16777215")
}
