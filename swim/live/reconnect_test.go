package live_test

import (
	"net/netip"
	"sync/atomic"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/swim/live"
	"github.com/swimlab/swimlab/swim/live/wire"
)

// cut parts a group: members of different sides hear nothing of each other. No sides heal it.
func (w *world) cut(side func(i int) int) {
	sides := map[netip.AddrPort]int{}
	for i, m := range w.members {
		if side != nil {
			sides[m.Addr()] = side(i)
		}
	}
	for _, m := range w.members {
		cut := func(a netip.AddrPort) bool { return sides[a] != sides[m.Addr()] }
		m.SetFaults(live.Faults{Cut: cut, CutStreams: cut})
	}
}

// A switch fails for a minute, or for long, and the group is whole again soon after it works, with and
// without keys. As long as somebody is missing, one of them is tried every 30 s.
func TestAGroupIsWholeAgainAfterACut(t *testing.T) {
	keyed := func(c *live.Config) { c.Keys, _ = wire.NewKeyring(make([]byte, 16)) }
	for name, side := range map[string]func(int) int{
		"halves":     func(i int) int { return i % 2 },
		"one alone":  func(i int) int { return min(i, 1) },
		"each alone": func(i int) int { return i },
	} {
		for _, edit := range []func(*live.Config){nil, keyed} {
			for _, lasts := range []time.Duration{time.Minute, 10 * time.Minute} {
				t.Run(name, func(t *testing.T) {
					inWorld(t, 8, edit, func(w *world) {
						time.Sleep(time.Minute) // in which they have all acked one another
						w.cut(side)
						time.Sleep(lasts)
						require.Less(w, w.members[0].GroupSize(), 8)
						w.cut(nil)
						healed := time.Now()
						for _, m := range w.members {
							w.until(2*time.Minute, func() bool { return m.GroupSize() == 8 }, "%s knows %d", m.Name(), m.GroupSize())
						}
						t.Logf("cut for %v, whole after %v", lasts, time.Since(healed))
					})
				})
			}
		}
	}
}

// Nobody who stayed is suspected, or thinks itself ignored, because somebody was away who declared them all
// failed. Only the member that it contacts hears of that, and refutes. The seed decides who contacts whom.
func TestWhoComesBackAccusesNobody(t *testing.T) {
	for seed := range uint64(8) {
		inWorld(t, 8, func(c *live.Config) { c.Seed += 100 * seed }, func(w *world) {
			time.Sleep(time.Minute)
			w.cut(func(i int) int { return min(i, 1) })
			time.Sleep(5 * time.Minute)
			var stayed []*live.Subscription
			for _, m := range w.members[1:] {
				stayed = append(stayed, m.Subscribe(1000))
			}
			w.cut(nil)
			time.Sleep(5 * time.Minute)
			require.Equal(w, 8, w.members[0].GroupSize())
			refutations := 0
			for _, events := range stayed {
				for e := range drain(events) {
					if e.Kind == live.Refuted {
						refutations++
					} else {
						assert.Equal(w, "m0", e.Member, "%v", e)
					}
				}
			}
			assert.LessOrEqual(w, refutations, 1)
		})
	}
}

// A list names a third party's address, and that member is never there. It is declared failed, and
// then nobody is sent to its address again.
func TestAttackWhoNeverAckedIsNotTriedAgain(t *testing.T) {
	inWorld(t, 1, nil, func(w *world) {
		victim := w.net.Listen()
		var streams atomic.Int32
		go func() {
			for {
				conn, err := victim.Accept()
				if err != nil {
					return
				}
				streams.Add(1)
				_ = conn.Close()
			}
		}()
		forger := w.asker("forger", wire.Options{})
		forger.serveLists(new(atomic.Int32), func() []wire.Row {
			return []wire.Row{{Name: []byte("victim"), Addr: victim.Addr(), Incarnation: 1, Vsn: wire.SerfVersions.Bytes()}}
		})
		_, err := w.members[0].Join(w.Context(), forger.host.Addr().String())
		require.NoError(w, err)
		w.believes(w.members[0], "victim", "failed", 2*time.Minute)
		before := streams.Load() // its probes were repeated over a stream
		time.Sleep(time.Hour)
		assert.Equal(w, before, streams.Load())
		forger.end()
		require.NoError(w, victim.Close())
	})
}
