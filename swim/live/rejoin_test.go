package live_test

import (
	"slices"
	"sync"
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

// Two members restart at once, and share the seed list with three that keep running. The member that joins first, or
// every member that joins seed by seed, meets the other newcomer before the cluster.
func TestMembersThatStartTogetherGetNoOldEventsAndLoseNoNewOnes(t *testing.T) {
	atOnce := func(w *world, m *live.Member, seeds []string) {
		_, err := m.Join(w.Context(), seeds...)
		require.NoError(w, err)
	}
	seedBySeed := func(w *world, m *live.Member, seeds []string) {
		for _, seed := range seeds {
			_, _ = m.JoinOnce(w.Context(), seed)
		}
	}
	withStaleSeed := func(w *world, m *live.Member, seeds []string) {
		silent := w.net.Listen()
		defer silent.Close()
		seedBySeed(w, m, slices.Insert(slices.Clone(seeds), 2, silent.Addr().String()))
	}
	for name, join := range map[string]func(*world, *live.Member, []string){"at once": atOnce, "seed by seed": seedBySeed, "with a stale seed": withStaleSeed} {
		// Without periodic syncs, only Join can bring the old event.
		inWorld(t, 5, func(c *live.Config) { c.Protocol.PushPullInterval = time.Hour }, func(w *world) {
			require.NoError(w, w.members[4].UserEvent("old", nil, false))
			time.Sleep(20 * time.Second)
			var seeds []string
			for _, m := range w.members {
				seeds = append(seeds, m.Addr().String())
			}
			var subscriptions []*live.Subscription
			for i, old := range w.members[:2] {
				require.NoError(w, old.Shutdown())
				w.edit = func(c *live.Config) {
					c.Name, c.Transport, c.Protocol.PushPullInterval = old.Name(), w.net.ListenAt(old.Addr()), time.Hour
				}
				subscriptions = append(subscriptions, w.start().Subscribe(100))
				require.Equal(w, seeds[i], w.members[5+i].Addr().String())
			}
			var joins sync.WaitGroup
			for i, m := range w.members[5:] {
				joins.Go(func() {
					time.Sleep(time.Duration(i) * 50 * time.Millisecond)
					join(w, m, seeds)
				})
			}
			joins.Wait()

			// Both miss the gossip about a new event, and call Join again right away.
			for _, m := range w.members[5:] {
				m.SetFaults(live.Faults{LossIn: 1})
			}
			require.NoError(w, w.members[4].UserEvent("new", nil, false))
			time.Sleep(time.Second)
			for i, m := range w.members[5:] {
				atOnce(w, m, seeds)
				assert.Equal(w, map[string]int{"new ": 1}, userEvents(subscriptions[i]), name)
			}
		})
	}
}

// A member that has only been joined can wait beside other newcomers for longer than its startup.
func TestALateFirstJoinGetsNoOldEvents(t *testing.T) {
	inWorld(t, 3, func(c *live.Config) { c.Protocol.PushPullInterval = 0 }, func(w *world) {
		require.NoError(w, w.members[0].UserEvent("old", nil, false))
		waiting, other := w.start(), w.start()
		events := waiting.Subscribe(100)
		for _, join := range [][2]*live.Member{{other, waiting}, {other, w.members[0]}, {waiting, w.members[0]}} {
			_, err := join[0].Join(w.Context(), join[1].Addr().String())
			require.NoError(w, err)
			if join[1] == waiting {
				time.Sleep(time.Minute)
			}
		}
		assert.Empty(w, userEvents(events))
	})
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
