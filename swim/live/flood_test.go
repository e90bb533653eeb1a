package live_test

import (
	"context"
	"fmt"
	"runtime"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/swim/live"
	"github.com/swimlab/swimlab/swim/live/serf"
	"github.com/swimlab/swimlab/swim/live/wire"
)

// These tests flood a member that has the default limits. They measure the process, so they don't run in parallel.

// floodWith sends a member 60,000 messages within six seconds.
func (a *asker) floodWith(m *live.Member, message func(i uint64) serf.Message) {
	for i := range uint64(60_000) {
		a.send(m, wire.AppendUser(nil, serf.Encode(message(i))))
		if i%10 == 0 {
			time.Sleep(time.Millisecond)
		}
	}
}

func TestAttackAFloodOfEventsFillsBoundedMemory(t *testing.T) {
	for name, ltime := range map[string]func(uint64) uint64{
		"rising times": func(i uint64) uint64 { return i },
		"one time":     func(uint64) uint64 { return 1 },
	} {
		inWorld(t, 2, nil, func(w *world) {
			stranger := w.asker("stranger", wire.Options{})
			defer stranger.end()
			m, before := w.members[0], heap()
			stuck := m.Subscribe(1)
			stranger.floodWith(m, func(i uint64) serf.Message {
				return &serf.UserEvent{LTime: ltime(i), Name: fmt.Sprint(i), Payload: make([]byte, 900)}
			})
			grown := heap() - before
			w.Logf("%s: %.1f MiB", name, float64(grown)/(1<<20))
			assert.Less(w, grown, int64(22<<20), name)
			assert.NotZero(w, stuck.Dropped())
			assert.Equal(w, "alive", statusOf(w.members[1], "m0"))

			honest := w.members[1].Subscribe(100_000)
			require.NoError(w, m.UserEvent("honest", nil, false))
			time.Sleep(time.Minute)
			assert.Equal(w, 1, userEvents(honest)["honest "], name)
		})
	}
}

func TestAttackAFloodOfQueriesRunsBoundedHandlers(t *testing.T) {
	var running atomic.Int64
	inWorld(t, 2, func(c *live.Config) {
		c.Queries = func(ctx context.Context, _ serf.UserQuery) ([]byte, error) {
			running.Add(1)
			defer running.Add(-1)
			<-ctx.Done()
			return nil, nil
		}
	}, func(w *world) {
		a := w.asker("asker", wire.Options{})
		defer a.end()
		a.joins()
		m, before, goroutines := w.members[0], heap(), runtime.NumGoroutine()
		a.floodWith(m, func(i uint64) serf.Message {
			q := a.query(uint32(i), "hang")
			q.LTime, q.Flags, q.Timeout, q.Payload = i, serf.NoBroadcast, 1<<62, make([]byte, 900)
			if i%2 == 0 {
				q.SourceNode = "unknown"
			}
			return q
		})
		grown := heap() - before
		w.Logf("%.1f MiB, and %d goroutines", float64(grown)/(1<<20), runtime.NumGoroutine()-goroutines)
		assert.Less(w, grown, int64(24<<20))
		assert.Equal(w, int64(8192), running.Load())
		assert.Less(w, runtime.NumGoroutine()-goroutines, 8192+100)
		_, err := m.Ask(w.Context(), serf.Question{Name: "health"})
		assert.ErrorContains(w, err, "8192 handlers of earlier queries are still running")

		time.Sleep(time.Hour + time.Second)
		assert.Zero(w, running.Load())
	})
}

func TestAttackAFloodOfQueriesFillsABoundedQueue(t *testing.T) {
	inWorld(t, 2, nil, func(w *world) {
		stranger := w.asker("stranger", wire.Options{})
		defer stranger.end()
		before := heap()
		stranger.floodWith(w.members[0], func(i uint64) serf.Message {
			q := stranger.query(uint32(i), "q")
			q.LTime, q.Flags, q.Payload = i, 0, make([]byte, 900)
			return q
		})
		grown := heap() - before
		w.Logf("%.1f MiB", float64(grown)/(1<<20))
		assert.Less(w, grown, int64(6<<20))
	})
}
