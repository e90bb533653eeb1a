package live_test

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"sync/atomic"
	"testing"
	"time"

	"github.com/hashicorp/go-msgpack/v2/codec"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/swim/live"
	"github.com/swimlab/swimlab/swim/live/serf"
	"github.com/swimlab/swimlab/swim/live/wire"
)

func userEvents(events *live.Subscription) map[string]int {
	times := map[string]int{}
	for e := range drain(events) {
		if e.Kind == live.UserMessage {
			times[e.Member+" "+string(e.Payload)]++
		}
	}
	return times
}

func TestEveryMemberGetsEachEventOfABurstOnce(t *testing.T) {
	inWorld(t, 4, nil, func(w *world) {
		var all []*live.Subscription
		for _, m := range w.members {
			all = append(all, m.Subscribe(1000))
		}
		want := map[string]int{}
		for i := range 400 {
			require.NoError(w, w.members[i%2].UserEvent("deploy", fmt.Append(nil, i), false))
			want[fmt.Sprint("deploy ", i)] = 1
		}
		time.Sleep(5 * time.Minute)
		for _, events := range all {
			assert.Equal(w, want, userEvents(events))
		}

		late := w.start()
		events := late.Subscribe(1000)
		_, err := late.Join(w.Context(), w.members[0].Addr().String())
		require.NoError(w, err)
		time.Sleep(2 * time.Minute)
		assert.Empty(w, userEvents(events), "they are from before it joined")
		assert.ErrorContains(w, late.UserEvent("", nil, false), "has no name")
		assert.ErrorContains(w, late.UserEvent("large", make([]byte, 1400), false), "don't fit in a UDP packet")
	})
}

func TestASecondJoinLetsNoOldEventsIn(t *testing.T) {
	inWorld(t, 2, nil, func(w *world) {
		for i := range 5 {
			require.NoError(w, w.members[0].UserEvent("old", fmt.Append(nil, i), false))
		}
		time.Sleep(time.Minute)
		late, fresh := w.start(), w.start()
		events := late.Subscribe(1000)
		for _, contact := range []*live.Member{w.members[0], fresh} {
			_, err := late.Join(w.Context(), contact.Addr().String())
			require.NoError(w, err)
		}
		time.Sleep(2 * time.Minute)
		require.NoError(w, fresh.UserEvent("new", nil, false))
		time.Sleep(2 * time.Minute)
		assert.Equal(w, map[string]int{"new ": 1}, userEvents(events))
	})
}

// Events beyond the memory for them are dropped, and do not come again as new ones.
func TestAttackEventsInListsFillNoMemory(t *testing.T) {
	inWorld(t, 2, nil, func(w *world) {
		stranger := w.asker("stranger", wire.Options{})
		defer stranger.end()
		state := wire.SerfPushPull{}
		for i := range 4000 {
			state.Events = append(state.Events, wire.SerfEvent{LTime: 5, Name: fmt.Append(nil, i), Payload: make([]byte, 1000)})
		}
		encoded, events := state.Append(nil), w.members[0].Subscribe(10_000)
		for range 3 {
			answer := stranger.pushPull(w.members[0], encoded)
			assert.Less(w, len(answer.UserState), 3<<19)
			time.Sleep(time.Second)
		}
		got := userEvents(events)
		assert.NotEmpty(w, got)
		for _, times := range got {
			require.Equal(w, 1, times)
		}
		events = w.members[1].Subscribe(1000)
		require.NoError(w, w.members[0].UserEvent("honest", nil, false))
		time.Sleep(time.Second)
		assert.Equal(w, 1, userEvents(events)["honest "])
	})
}

func TestForceLeaveEndsTheAttemptsToReconnect(t *testing.T) {
	byGossip := func(prune bool) func(*asker, *live.Member) {
		return func(a *asker, m *live.Member) {
			a.send(m, wire.AppendUser(nil, serf.Encode(&serf.Leave{LTime: 100, Node: "m1", Prune: prune})))
		}
	}
	byList := func(a *asker, m *live.Member) {
		var state []byte
		codec.NewEncoderBytes(&state, &codec.MsgpackHandle{}).MustEncode(map[string]any{
			"LTime": 101, "LeftMembers": []string{"m1"}, "StatusLTimes": map[string]int{"m0": 1, "m1": 100},
		})
		a.pushPull(m, append([]byte{byte(serf.TypePushPull)}, state...))
	}
	for name, c := range map[string]struct {
		force  func(*asker, *live.Member)
		status string
		size   int // of the group in the end
	}{
		"not forced": {func(*asker, *live.Member) {}, "failed", 2},
		"gossip":     {byGossip(false), "left", 1},
		"prune":      {byGossip(true), "unknown", 1},
		"push/pull":  {byList, "left", 1},
	} {
		t.Run(name, func(t *testing.T) {
			inWorld(t, 2, nil, func(w *world) {
				m, gone, operator := w.members[0], w.members[1], w.asker("operator", wire.Options{})
				defer operator.end()
				require.NoError(w, gone.Shutdown())
				w.believes(m, "m1", "failed", time.Minute)
				c.force(operator, m)
				time.Sleep(time.Minute)
				assert.Equal(w, c.status, statusOf(m, "m1"))

				w.edit = func(c *live.Config) { c.Name, c.Transport = "m1", w.net.ListenAt(gone.Addr()) }
				again := w.start()
				time.Sleep(10 * time.Minute)
				assert.Equal(w, c.size, m.GroupSize())

				_, err := again.Join(w.Context(), m.Addr().String())
				require.NoError(w, err)
				w.believes(m, "m1", "alive", time.Minute)
				require.NoError(w, again.Shutdown())
				w.believes(m, "m1", "failed", time.Minute)
			})
		})
	}
}

// The whole group restarts at its addresses. Without a clock file the query does run again, as docs/use-the-go-library.md says.
func TestAttackARecordedQueryAfterARestartOfAll(t *testing.T) {
	for name, c := range map[string]struct {
		keepsClocks bool
		runs        int64
	}{"with a clock file": {true, 1}, "without": {false, 2}} {
		t.Run(name, func(t *testing.T) {
			var runs atomic.Int64
			recorded, file := &tap{}, filepath.Join(t.TempDir(), "clocks")
			edit := func(cfg *live.Config) {
				if cfg.Keys = ringOf(t, keyOf(1)); cfg.Name != "m1" {
					return
				}
				if recorded.Transport == nil {
					recorded.Transport, cfg.Transport = cfg.Transport, recorded
				}
				if c.keepsClocks {
					cfg.ClockFile = file
				}
				cfg.Queries = func(context.Context, serf.UserQuery) ([]byte, error) { runs.Add(1); return nil, nil }
			}
			inWorld(t, 2, edit, func(w *world) {
				ask := func() {
					answers, err := w.members[0].Ask(w.Context(), serf.Question{Name: "restart-database"})
					require.NoError(w, err)
					for range answers {
					}
				}
				ask()
				before := w.members
				w.members = nil
				for _, m := range before {
					require.NoError(w, m.Shutdown())
				}
				for _, m := range before {
					w.edit = func(cfg *live.Config) { cfg.Transport, cfg.Seed = w.net.ListenAt(m.Addr()), 99; edit(cfg) }
					w.start()
				}
				_, err := w.members[1].Join(w.Context(), w.members[0].Addr().String())
				require.NoError(w, err)
				thief := w.net.Listen()
				defer thief.Close()
				for _, b := range recorded.seen {
					require.NoError(w, thief.WritePacket(b, w.members[1].Addr()))
				}
				time.Sleep(time.Second)
				assert.Equal(w, c.runs, runs.Load())
				ask()
				assert.Equal(w, c.runs+1, runs.Load(), "a new query runs")
			})
		})
	}
}

func TestAClockFileThatIsNoneIsRefused(t *testing.T) {
	cfg := live.LAN("m")
	cfg.Transport, cfg.ClockFile = new(live.Network).Listen(), filepath.Join(t.TempDir(), "clocks")
	require.NoError(t, os.WriteFile(cfg.ClockFile, []byte("notes"), 0o600))
	_, err := live.Start(cfg)
	assert.ErrorContains(t, err, cfg.ClockFile+" is not a valid clock file")
}
