package live_test

import (
	"context"
	"encoding/binary"
	"fmt"
	"net"
	"net/netip"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/swim/live"
	"github.com/swimlab/swimlab/swim/live/serf"
	"github.com/swimlab/swimlab/swim/live/wire"
)

// Attacks of package guard's documentation, each with the bound that it promises.

// madeUp is a list of members that do not exist, each alive and then as it left, compressed.
func madeUp(t testing.TB, n int, at netip.AddrPort) []byte {
	env, err := wire.NewEnvelope(wire.Options{Compress: true})
	require.NoError(t, err)
	list := (&wire.PushPullHeader{Nodes: 2 * n}).Append(nil)
	for i := range n {
		row := wire.Row{Name: fmt.Appendf(nil, "x%08d", i), Addr: at, Incarnation: 1, Vsn: wire.SerfVersions.Bytes()}
		list = row.Append(list)
		row.State = wire.StateLeft
		list = row.Append(list)
	}
	b, err := env.AppendRequest(nil, list)
	require.NoError(t, err)
	return b
}

// The member releases its lock while it reads a list, so a caller gets to see it with only some of the rows counted.
func TestAttackALongListHoldsNobodyUp(t *testing.T) {
	const size = 42_000
	ann, bob := pair(t, func(c *live.Config) { c.StreamTimeout = time.Hour })
	list := madeUp(t, size, addrOf(stranger(t)))
	sawPart := false
	for end := time.Now().Add(repaired); !sawPart && time.Now().Before(end); { // A busy machine may not run the caller in time.
		before := ann.Status().Refused["unproven"]
		var isAnswered atomic.Bool
		var caller sync.WaitGroup
		caller.Go(func() {
			for !isAnswered.Load() && !sawPart {
				rows := ann.Status().Refused["unproven"] - before
				sawPart = rows > size/10 && rows < size
			}
		})
		func() {
			defer isAnswered.Store(true)
			ask(t, ann, list)
		}()
		caller.Wait()
	}
	assert.True(t, sawPart)
	assert.Len(t, ann.Members(), 2)
	requireWell(t, ann, bob)
}

// As many honest members, made up and never there, once made a crash go unnoticed for a minute.
func TestAttackMadeUpNamesDoNotHideACrash(t *testing.T) {
	inWorld(t, 8, nil, func(w *world) {
		forger := w.net.Listen()
		defer func() { require.NoError(w, forger.Close()) }()
		list := madeUp(w, 16_000, netip.MustParseAddrPort("10.9.9.9:9"))
		for _, m := range w.members {
			conn, err := forger.Dial(w.Context(), m.Addr())
			require.NoError(w, err)
			_, err = conn.Write(list)
			require.NoError(w, err)
			_, _ = conn.Read(make([]byte, 1<<16))
			require.NoError(w, conn.Close())
		}
		require.NoError(w, w.members[7].Shutdown())
		_, latest := window(live.LAN("").Protocol, 8)
		w.believes(w.members[0], "m7", "failed", latest+slack)
	})
}

// Somebody says once that v lives at a third address, and then asks in v's name.
func TestAttackAThirdPartyGetsNoMoreThanWasSent(t *testing.T) {
	inWorld(t, 8, nil, func(w *world) {
		victim, forger := w.net.Listen(), w.net.Listen()
		defer func() { require.NoError(w, forger.Close()) }()
		var got atomic.Int64
		done := make(chan struct{})
		go func() {
			defer close(done)
			for b := make([]byte, wire.MaxPacket); ; {
				n, _, err := victim.ReadPacket(b)
				if err != nil {
					return
				}
				got.Add(int64(n))
			}
		}()
		sent := 0
		say := func(m *live.Member, message []byte) {
			sent += len(message)
			require.NoError(w, forger.WritePacket(message, m.Addr()))
		}
		at := victim.Addr()
		for _, m := range w.members {
			say(m, (&wire.Alive{Incarnation: 1, Node: []byte("v"), Addr: at, Vsn: wire.SerfVersions.Bytes()}).Append(nil))
		}
		claims := sent
		time.Sleep(time.Minute)
		for i := range uint32(1000) {
			m := w.members[i%8]
			say(m, (&wire.Ping{SeqNo: i, Source: at, SourceNode: []byte("v")}).Append(nil))
			say(m, (&wire.Ping{SeqNo: i, Source: at}).Append(nil))
			say(m, wire.AppendUser(nil, serf.Encode(&serf.Query{
				LTime: 1, ID: i, Addr: at.Addr().AsSlice(), Port: at.Port(), SourceNode: "v", Flags: serf.Ack, Timeout: time.Second, RelayFactor: 5,
			})))
			time.Sleep(time.Millisecond)
		}
		time.Sleep(time.Minute)
		require.NoError(w, victim.Close())
		<-done
		w.Logf("%d bytes sent, %d of them to claim an address: it got %d", sent, claims, got.Load())
		assert.LessOrEqual(w, got.Load(), int64(claims))
	})
}

// Streams that say one byte, with and without the key of the group, keep nobody from joining.
func TestAttackSilentStreamsKeepNobodyFromJoining(t *testing.T) {
	for name, keys := range map[string]*wire.Keyring{"plain": nil, "encrypted": ringOf(t, keyOf(1))} {
		t.Run(name, func(t *testing.T) {
			edit := func(c *live.Config) { c.Keys, c.StreamTimeout = keys, time.Hour } // No timeout makes room.
			ann, _ := pair(t, edit)
			first := []byte{byte(wire.TypePushPull)}
			if keys != nil {
				first = []byte{byte(wire.TypeEncrypt)}
			}
			keepOpen(t, 200, ann, first)
			time.Sleep(300 * time.Millisecond)
			assert.Equal(t, 3, requireJoins(t, ann, edit).GroupSize())
		})
	}
}

// Frames that announce much and never end share the memory that there is for streams, and whoever joins
// meanwhile is let in.
func TestAttackEndlessFramesFillNoMemory(t *testing.T) {
	const size = 1 << 20
	edit := func(c *live.Config) {
		c.Keys, c.Limits.StreamBytes, c.StreamTimeout = ringOf(t, keyOf(1)), size, time.Hour
	}
	ann, bob := pair(t, edit)
	before := heap()
	frame := binary.BigEndian.AppendUint32([]byte{byte(wire.TypeEncrypt)}, size-100)
	frame = append(frame, make([]byte, size-200)...)
	keepOpen(t, 200, ann, frame)
	time.Sleep(300 * time.Millisecond)
	var took int64
	live.WithLock(ann, func() { took = heap() - before }) // No stream gets more memory meanwhile, so none becomes garbage.
	t.Logf("200 frames of %d bytes take %d", size, took)
	assert.Less(t, took, int64(16*size))
	assert.Equal(t, 3, requireJoins(t, ann, edit).GroupSize())
	requireKnown(t, ann, bob)
}

// keepOpen has n streams say the same to a member, each again when it is cut off.
func keepOpen(t *testing.T, n int, m *live.Member, say []byte) {
	ctx, cancel := context.WithCancel(t.Context())
	var attack sync.WaitGroup
	for range n {
		attack.Go(func() {
			for ctx.Err() == nil {
				var d net.Dialer
				conn, err := d.DialContext(ctx, "tcp", m.Addr().String())
				if err != nil {
					continue
				}
				stop := context.AfterFunc(ctx, func() { _ = conn.Close() })
				_, _ = conn.Write(say)
				_, _ = conn.Read(make([]byte, 1<<10))
				stop()
				_ = conn.Close()
			}
		})
	}
	t.Cleanup(func() {
		cancel()
		attack.Wait()
	})
}

// requireJoins has another member join through one that is under attack, and returns it.
func requireJoins(t *testing.T, through *live.Member, edit func(*live.Config)) *live.Member {
	cfg := live.LAN("cat")
	cfg.Bind = "127.0.0.1:0"
	edit(&cfg)
	cat, err := live.Start(cfg)
	require.NoError(t, err)
	t.Cleanup(func() { cat.Shutdown() }) //nolint:errcheck // the test ends
	began := time.Now()
	_, err = cat.Join(within(t, repaired), through.Addr().String())
	require.NoError(t, err)
	t.Logf("joined after %v", time.Since(began).Round(time.Millisecond))
	return cat
}

// However many long names a member lists, others can read its list, who have the same limits.
func TestAttackAFullListCanBeJoined(t *testing.T) {
	const size = 256 << 10
	limited := func(c *live.Config) {
		c.Trusting, c.Limits.StreamBytes = true, size // made-up members may as well answer
	}
	ann, _ := pair(t, limited)
	for i := range 4 {
		ask(t, ann, madeUpAlive(300*i, 300, 500, addrOf(stranger(t))))
	}
	require.Greater(t, len(ann.Members()), 1200)
	time.Sleep(300 * time.Millisecond) // the last list that was made is given to others for a while
	assert.Greater(t, requireJoins(t, ann, limited).GroupSize(), 200)
}

// ask says something over a stream and waits for the answer.
func ask(t *testing.T, m *live.Member, message []byte) {
	conn, err := net.Dial("tcp", m.Addr().String())
	require.NoError(t, err)
	defer conn.Close()
	_, err = conn.Write(message)
	require.NoError(t, err)
	_, _ = conn.Read(make([]byte, 1<<10))
}

// Whoever asks for the list and does not read it has no copy of its own.
func TestAttackUnreadAnswersFillNoMemory(t *testing.T) {
	ann, bob := pair(t, func(c *live.Config) { c.Trusting, c.StreamTimeout = true, time.Hour })
	ask(t, ann, madeUpAlive(0, 8000, 400, addrOf(stranger(t))))
	require.Greater(t, len(ann.Members()), 7000)
	before := heap()
	for range 64 {
		conn, err := net.Dial("tcp", ann.Addr().String())
		require.NoError(t, err)
		defer conn.Close()
		_ = conn.(*net.TCPConn).SetReadBuffer(4096)
		_, err = conn.Write((&wire.PushPullHeader{}).Append(nil))
		require.NoError(t, err)
		ann.GroupSize() // This would never return if an unread answer kept the lock.
	}
	time.Sleep(300 * time.Millisecond)
	took := heap() - before
	t.Logf("64 unread lists take %d bytes", took)
	assert.Less(t, took, int64(12<<20))
	requireKnown(t, ann, bob)
}

// madeUpAlive is a list of n members that do not exist, with so many bytes of metadata.
func madeUpAlive(first, n, meta int, at netip.AddrPort) []byte {
	list := (&wire.PushPullHeader{Nodes: n}).Append(nil)
	for i := first; i < first+n; i++ {
		row := wire.Row{Name: fmt.Appendf(nil, "x%08d", i), Addr: at, Incarnation: 1, Meta: make([]byte, meta), Vsn: wire.SerfVersions.Bytes()}
		list = row.Append(list)
	}
	return list
}

func requireKnown(t *testing.T, ann, bob *live.Member) {
	t.Helper()
	for _, each := range [][2]*live.Member{{ann, bob}, {bob, ann}} {
		believes(t, each[0], each[1].Name(), "alive", repaired)
	}
}

// tap is a transport whose datagrams somebody records on the way in.
type tap struct {
	live.Transport
	mu   sync.Mutex
	seen [][]byte
}

func (t *tap) ReadPacket(p []byte) (int, netip.AddrPort, error) {
	n, from, err := t.Transport.ReadPacket(p)
	if err == nil {
		t.mu.Lock()
		t.seen = append(t.seen, append([]byte(nil), p[:n]...))
		t.mu.Unlock()
	}
	return n, from, err
}

// What a member did in a former life it does not do again for somebody who has recorded the query.
func TestAttackARecordedQueryIsNotAnsweredByARestartedMember(t *testing.T) {
	var done atomic.Int64
	recorded := &tap{}
	inWorld(t, 3, func(c *live.Config) {
		c.Keys = ringOf(t, keyOf(1))
		if c.Name == "m2" {
			if recorded.Transport == nil {
				recorded.Transport = c.Transport
				c.Transport = recorded
			}
			c.Queries = func(context.Context, serf.UserQuery) ([]byte, error) {
				done.Add(1)
				return []byte("ok"), nil
			}
		}
	}, func(w *world) {
		time.Sleep(time.Second)
		answers, err := w.members[0].Ask(w.Context(), serf.Question{Name: "restart-database"})
		require.NoError(w, err)
		for range answers {
		}
		require.EqualValues(w, 1, done.Load())
		require.NoError(w, w.members[2].Shutdown())
		thief := w.net.Listen()
		defer func() { require.NoError(w, thief.Close()) }()
		w.members = w.members[:2]
		again := w.start()
		replay := func() {
			for _, b := range recorded.seen {
				require.NoError(w, thief.WritePacket(b, again.Addr()))
				time.Sleep(2 * time.Millisecond)
			}
			time.Sleep(time.Second)
		}
		replay()
		_, err = again.Join(w.Context(), w.members[0].Addr().String())
		require.NoError(w, err)
		time.Sleep(time.Second)
		replay()
		assert.EqualValues(w, 1, done.Load(), "it was asked once")

		time.Sleep(time.Minute) // its name is known at the new address
		answers, err = w.members[0].Ask(w.Context(), serf.Question{Name: "restart-database"})
		require.NoError(w, err)
		for range answers {
		}
		assert.EqualValues(w, 2, done.Load(), "and what is new it answers")
	})
}

// One port acks for 200 names, and falls silent when a real member crashes.
func TestAttackOnePortHasFewNames(t *testing.T) {
	inWorld(t, 8, nil, func(w *world) {
		time.Sleep(time.Minute)
		forger := w.asker("forger", wire.Options{})
		for i := range 200 {
			for _, m := range w.members {
				forger.send(m, (&wire.Alive{Incarnation: 1, Node: fmt.Append(nil, "x", i), Addr: forger.host.Addr(), Vsn: wire.SerfVersions.Bytes()}).Append(nil))
			}
			time.Sleep(100 * time.Millisecond)
		}
		forger.end()
		assert.Equal(w, 8+3, w.members[0].GroupSize())
		require.NoError(w, w.members[7].Shutdown())
		crashed := time.Now()
		w.believes(w.members[0], "m7", "failed", 20*time.Second)
		w.Logf("declared failed after %v", time.Since(crashed))
	})
}

// Nearly as many streams as a system lets wait say the start of a frame, each again when it is cut off.
func TestAttackThousandsOfSilentStreamsKeepNobodyFromJoining(t *testing.T) {
	for _, says := range []int{1, 1000} {
		inWorld(t, 1, func(c *live.Config) { c.Keys = ringOf(t, keyOf(1)) }, func(w *world) {
			frame := append(binary.BigEndian.AppendUint32([]byte{byte(wire.TypeEncrypt)}, 1<<20), make([]byte, says)...)[:says]
			ctx, cancel := context.WithCancel(w.Context())
			stranger, at := w.net.Listen(), w.members[0].Addr()
			var attack sync.WaitGroup
			for range 3500 {
				attack.Go(func() {
					for ctx.Err() == nil {
						if conn, err := stranger.Dial(ctx, at); err == nil {
							_, _ = conn.Write(frame)
							_, _ = conn.Read(make([]byte, 1))
							_ = conn.Close()
						}
					}
				})
			}
			time.Sleep(10 * time.Millisecond)
			began := time.Now()
			_, err := w.start().Join(within(w.T, 2*time.Second), at.String())
			assert.NoError(w, err)
			w.Logf("joined after %v", time.Since(began))
			cancel()
			require.NoError(w, w.members[0].Shutdown())
			attack.Wait()
		})
	}
}
