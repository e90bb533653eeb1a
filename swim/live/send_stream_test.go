package live_test

import (
	"context"
	"errors"
	"io"
	"math/rand/v2"
	"net"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/swim/live"
	"github.com/swimlab/swimlab/swim/live/wire"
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

// A socket takes the whole message before the recipient has read it, so a successful write proves even less.
func TestSendStreamOverSocketsSucceedsOnlyForMessagesThatArrive(t *testing.T) {
	for _, keys := range []*wire.Keyring{nil, ringOf(t, keyOf(1))} {
		app := &slowApplication{takes: 400 * time.Millisecond}
		ann, _ := pair(t, func(c *live.Config) {
			app.edit(c)
			c.Keys, c.Limits.StreamBytes, c.Limits.Outbound, c.StreamTimeout = keys, smallLimit, 40, time.Hour
		})
		var sent atomic.Int32
		var senders sync.WaitGroup
		for i := range 24 {
			senders.Go(func() {
				if ann.SendStream(t.Context(), "bob", make([]byte, 16_000+10_000*i)) == nil {
					sent.Add(1)
				}
			})
		}
		senders.Wait()
		require.Eventually(t, func() bool { return app.received.Load() >= sent.Load() }, repaired, 10*time.Millisecond)
	}
}

// The rest of a message is held up in the network, and another message needs its memory. The sender may have written all of
// it by then, and would take a bare close for success.
func TestAnEvictedMessageIsRefused(t *testing.T) {
	for _, keys := range []*wire.Keyring{nil, ringOf(t, keyOf(1))} {
		inWorld(t, 2, func(c *live.Config) {
			new(slowApplication).edit(c)
			c.Keys, c.Limits.StreamBytes = keys, smallLimit
		}, func(w *world) {
			env, err := wire.NewEnvelope(wire.Options{Keys: keys})
			require.NoError(w, err)
			message := make([]byte, 200_000)
			request, err := env.AppendRequest(nil, (&wire.UserMessage{Data: message}).Append(nil))
			require.NoError(w, err)
			host := w.net.Listen()
			defer host.Close()
			conn, err := host.Dial(w.Context(), w.members[1].Addr())
			require.NoError(w, err)
			defer conn.Close()
			_, err = conn.Write(request[:len(request)-1])
			require.NoError(w, err)
			time.Sleep(time.Second)

			var other sync.WaitGroup
			defer other.Wait()
			other.Go(func() { assert.NoError(w, w.members[0].SendStream(w.Context(), "m1", message)) })
			answer, err := env.ReadAnswer(conn)
			require.NoError(w, err)
			assert.Contains(w, string(answer.Error.Text), "while others bring as much")
		})
	}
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

// replier takes its time over each long message, and then replies from inside Receive.
type replier struct {
	slowApplication
	reply              func()
	replies, receiving atomic.Int32
	overlapped         atomic.Bool // more than eight long messages were in Receive at once
}

func (r *replier) Receive(message []byte) {
	if len(message) == 1 {
		r.replies.Add(1)
		return
	}
	if r.receiving.Add(1) > 8 {
		r.overlapped.Store(true)
	}
	defer r.receiving.Add(-1)
	r.slowApplication.Receive(message)
	r.reply()
}

// Both members send a burst that exceeds the other's memory, so the senders must keep to the recipients' pace.
func TestShortRepliesPassABurstOfLongMessages(t *testing.T) {
	const burst = 40
	apps := map[string]*replier{"m0": {}, "m1": {}}
	inWorld(t, 2, func(c *live.Config) { c.Family, c.Tags, c.Application = live.Plain, nil, apps[c.Name] }, func(w *world) {
		send := func(from int, size int) {
			assert.NoError(w, w.members[from].SendStream(w.Context(), w.members[1-from].Name(), make([]byte, size)))
		}
		for i, m := range w.members {
			apps[m.Name()].takes, apps[m.Name()].reply = 100*time.Millisecond, func() { send(i, 1) }
		}
		began := time.Now()
		var senders sync.WaitGroup
		for i := range 2 * burst {
			senders.Go(func() { send(i%2, 300_000) })
		}
		senders.Wait()
		assert.Less(w, time.Since(began), time.Second, "in virtual time")
		time.Sleep(time.Second)
		for name, app := range apps {
			assert.EqualValues(w, burst, app.received.Load(), name)
			assert.EqualValues(w, burst, app.replies.Load(), name)
			assert.False(w, app.overlapped.Load(), name)
		}
	})
}

// serialApplication handles one message at a time, like an application with a lock.
type serialApplication struct {
	slowApplication
	lock chan struct{}
}

func (a *serialApplication) Receive(message []byte) {
	a.lock <- struct{}{}
	defer func() { <-a.lock }()
	a.slowApplication.Receive(message)
}

// The short messages fill all of the recipient's places. If it closed a long one's connection to make room, the sender would
// take that for completion, and send more than the memory holds.
func TestShortMessagesGetNoLongOneRefused(t *testing.T) {
	const messages = 200
	for _, workers := range []int{16, 32, messages} {
		app := &serialApplication{slowApplication: slowApplication{takes: 20 * time.Millisecond}}
		inWorld(t, 2, func(c *live.Config) { c.Family, c.Tags, c.Application = live.Plain, nil, app }, func(w *world) {
			app.lock = make(chan struct{}, 1)
			long, work := make([]byte, 500_000), make(chan []byte)
			var senders sync.WaitGroup
			for range workers {
				senders.Go(func() {
					for message := range work {
						assert.NoError(w, w.members[0].SendStream(w.Context(), "m1", message), "%d workers", workers)
					}
				})
			}
			for i := range messages {
				if i%5 == 0 {
					work <- long
				} else {
					work <- long[:100]
				}
			}
			close(work)
			senders.Wait()
			time.Sleep(10 * time.Second)
			assert.EqualValues(w, messages, app.received.Load(), "%d workers", workers)
		})
	}
}

// A refusal may still be on its way when the sender stops waiting.
func TestACanceledSendStreamReportsNoSuccess(t *testing.T) {
	inWorld(t, 2, (&slowApplication{takes: 5 * time.Second}).edit, func(w *world) {
		m, message := w.members[0], make([]byte, 20_000)
		assert.NoError(w, m.SendStream(within(w.T, time.Second), "m1", message), "silence until the caller's timeout")

		ctx, cancel := context.WithCancel(w.Context())
		time.AfterFunc(time.Second, cancel)
		assert.ErrorIs(w, m.SendStream(ctx, "m1", message), context.Canceled)

		time.AfterFunc(time.Second, func() { _ = m.Shutdown() })
		assert.ErrorIs(w, m.SendStream(w.Context(), "m1", message), net.ErrClosed)
	})
}

// tunnel is a transport whose inbound connections have no deadlines, like the channels of SSH.
type tunnel struct{ live.Transport }

func (t tunnel) Accept() (net.Conn, error) {
	conn, err := t.Transport.Accept()
	return tunneled{conn}, err
}

type tunneled struct{ net.Conn }

func (tunneled) SetDeadline(time.Time) error      { return errors.ErrUnsupported }
func (tunneled) SetReadDeadline(time.Time) error  { return errors.ErrUnsupported }
func (tunneled) SetWriteDeadline(time.Time) error { return errors.ErrUnsupported }

func TestSilentConnectionsWithoutDeadlinesAreEvicted(t *testing.T) {
	inWorld(t, 1, func(c *live.Config) { c.Transport = tunnel{c.Transport} }, func(w *world) {
		seed, host := w.members[0].Addr(), w.net.Listen()
		defer host.Close()
		for range 70 { // more than a member serves at a time
			conn, err := host.Dial(w.Context(), seed)
			require.NoError(w, err)
			defer conn.Close()
		}
		_, err := w.start().JoinOnce(w.Context(), seed.String())
		assert.NoError(w, err)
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
