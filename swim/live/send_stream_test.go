package live_test

import (
	"io"
	"math/rand/v2"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/swim/live"
)

// slowApplication takes its time over each message and state.
type slowApplication struct {
	takes             time.Duration
	received, merging atomic.Int32
}

func (a *slowApplication) Receive([]byte)  { time.Sleep(a.takes); a.received.Add(1) }
func (*slowApplication) State(bool) []byte { return []byte("state") }

func (a *slowApplication) Merge([]byte, bool) {
	a.merging.Add(1)
	defer a.merging.Add(-1)
	time.Sleep(a.takes)
}

func (a *slowApplication) edit(c *live.Config) { c.Family, c.Tags, c.Application = live.Plain, nil, a }

func incompressible(size int) []byte {
	b := make([]byte, size)
	_, _ = rand.NewChaCha8([32]byte{}).Read(b)
	return b
}

// Bursts of messages, with sizes around the powers of two at which buffers grow, overrun a recipient's TCP budget.
func TestSendStreamSucceedsOnlyForMessagesThatArrive(t *testing.T) {
	refused := 0
	for seed := range uint64(24) {
		rng, app := rand.New(rand.NewPCG(seed, 3)), &slowApplication{takes: 400 * time.Millisecond}
		inWorld(t, 2, func(c *live.Config) {
			app.edit(c)
			c.Limits.StreamBytes, c.Limits.Outbound, c.Compress, c.Label = smallLimit, 40, seed%4 == 3, "a label"
			if seed%2 == 1 {
				c.Keys = ringOf(t, keyOf(1))
			}
		}, func(w *world) {
			var sent atomic.Int32
			var senders sync.WaitGroup
			const burst = 30
			for range burst {
				message, after := incompressible(8<<10<<rng.IntN(5)-rng.IntN(2)<<10-rng.IntN(30)), time.Duration(rng.IntN(600))*time.Millisecond
				senders.Go(func() {
					time.Sleep(after)
					if w.members[0].SendStream(w.Context(), "m1", message) == nil {
						sent.Add(1)
					}
				})
			}
			senders.Wait()
			time.Sleep(time.Second)
			assert.Equal(w, sent.Load(), app.received.Load(), "seed %d", seed)
			refused += burst - int(sent.Load())
		})
	}
	assert.Positive(t, refused, "no burst overran the budget")
}

func TestOnlyLongMessagesWaitForReceive(t *testing.T) {
	app := &slowApplication{takes: time.Second}
	inWorld(t, 2, app.edit, func(w *world) {
		send := func(size int) (time.Duration, error) {
			began := time.Now()
			err := w.members[0].SendStream(w.Context(), "m1", make([]byte, size))
			return time.Since(began).Round(time.Second), err
		}
		for size, want := range map[int]time.Duration{15 << 10: 0, 15<<10 + 1: time.Second} {
			took, err := send(size)
			require.NoError(w, err)
			assert.Equal(w, want, took, "%d bytes", size)
		}
		_, err := send(7 << 20)
		assert.ErrorContains(w, err, "(Limits.StreamBytes of m1)")

		require.NoError(w, w.members[1].Shutdown())
		silent := w.net.ListenAt(w.members[1].Addr())
		defer silent.Close()
		go func() {
			if conn, err := silent.Accept(); err == nil {
				_, _ = io.Copy(io.Discard, conn)
			}
		}()
		took, err := send(1 << 20)
		assert.NoError(w, err, "silence isn't a refusal")
		assert.Equal(w, live.LAN("").StreamTimeout, took)
	})
}

func TestShutdownWaitsForTheMergeOfAJoin(t *testing.T) {
	inWorld(t, 1, recorders{}.edit, func(w *world) {
		app := &slowApplication{takes: 5 * time.Second}
		w.edit = app.edit
		m := w.start()
		var join sync.WaitGroup
		defer join.Wait()
		join.Go(func() { _, _ = m.Join(w.Context(), w.members[0].Addr().String()) })
		w.until(time.Second, func() bool { return app.merging.Load() > 0 }, "Merge is called")
		require.NoError(w, m.Shutdown())
		assert.Zero(w, app.merging.Load())
	})
}
