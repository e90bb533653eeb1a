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

// serveLists answers each push/pull with a list of the asker itself and of those
// whom names gives.
func (a *asker) serveLists(exchanges *atomic.Int32, rows func() []wire.Row) {
	go func() {
		for {
			conn, err := a.host.Accept()
			if err != nil {
				return
			}
			in, err := a.env.ReadRequest(conn)
			if err == nil && in.Type == wire.TypePushPull {
				exchanges.Add(1)
				all := append(rows(), wire.Row{Name: []byte(a.name), Addr: a.host.Addr(), Incarnation: 1, Vsn: wire.SerfVersions.Bytes()})
				list := (&wire.PushPullHeader{Nodes: len(all)}).Append(nil)
				for i := range all {
					list = all[i].Append(list)
				}
				answer, err := a.env.AppendAnswer(nil, list)
				assert.NoError(a, err)
				_, err = conn.Write(answer)
				assert.NoError(a, err)
			}
			_ = conn.Close()
		}
	}()
}

// Consul's agents ignore a member of another data centre without a word: they ack its
// pings, and answer with lists that it is not on.
func TestAMemberThatIsIgnoredFindsOut(t *testing.T) {
	inWorld(t, 1, nil, func(w *world) {
		m := w.members[0]
		a := w.asker("agent", wire.Options{})
		var exchanges atomic.Int32
		var lists atomic.Bool
		a.serveLists(&exchanges, func() []wire.Row {
			if !lists.Load() {
				return nil
			}
			return []wire.Row{{Name: []byte("m0"), Addr: m.Addr(), Incarnation: 1, Vsn: wire.SerfVersions.Bytes()}}
		})
		events := m.Subscribe(256)
		unlisted := func() (n int) {
			for len(events.C) > 0 {
				if e := <-events.C; e.Kind == live.Unlisted {
					assert.Equal(w, "m0", e.Member)
					assert.Equal(w, "agent", e.By)
					assert.False(w, e.Addr.IsValid(), "it is not on that list")
					n++
				}
			}
			return n
		}
		_, err := m.Join(w.Context(), a.host.Addr().String())
		require.NoError(w, err)
		assert.Zero(w, unlisted(), "that list was made before")
		w.until(repaired, func() bool { return exchanges.Load() == 2 }, "no second exchange")
		time.Sleep(moment)
		assert.Equal(w, 1, unlisted(), "it had been told")
		assert.Equal(w, 1.0, metric(t, m, "swimlab_unlisted_total"))

		lists.Store(true)
		time.Sleep(5 * time.Minute)
		assert.Greater(w, exchanges.Load(), int32(5))
		assert.Zero(w, unlisted(), "it is listed")
		a.end()
	})
}

// Where each exchange is with another, some lists in a row say it, too.
func TestAMemberThatAllIgnoreFindsOutByTheListsOfSeveral(t *testing.T) {
	inWorld(t, 1, nil, func(w *world) {
		m := w.members[0]
		var exchanges atomic.Int32
		for _, name := range []string{"a", "b", "c", "d", "e", "f", "g", "h"} {
			a := w.asker(name, wire.Options{})
			a.serveLists(&exchanges, func() []wire.Row { return nil })
			a.joins()
			defer a.end()
		}
		w.until(5*time.Minute, func() bool { return exchanges.Load() >= 3 }, "too few exchanges")
		time.Sleep(moment)
		assert.NotZero(w, metric(t, m, "swimlab_unlisted_total"))
	})
}

// first waits for an event of a kind.
func (w *world) first(events *live.Subscription, kind live.EventKind, limit time.Duration) live.Event {
	w.Helper()
	for timer := time.After(limit); ; {
		select {
		case e := <-events.C:
			if e.Kind == kind {
				return e
			}
		case <-timer:
			require.FailNow(w, "no such event", "%v within %v", kind, limit)
		}
	}
}

func TestAMemberLearnsThatItIsListed(t *testing.T) {
	inWorld(t, 3, nil, func(w *world) {
		m := w.start()
		assert.False(w, m.Status().Listed)
		events := m.Subscribe(100)
		_, err := m.Join(w.Context(), w.members[0].Addr().String())
		require.NoError(w, err)
		assert.Equal(w, "m3", w.first(events, live.Listed, 3*time.Second).Member)
		assert.True(w, m.Status().Listed)
	})
}

// retold is how long a member that is refused its place waits until it asks again, and a moment.
const retold = 11 * time.Second

// An orchestrator starts a member again at another address, under its name. It hears why it is refused,
// and takes its place soon after a failed member may move.
func TestAMemberThatMovesHearsWhyItIsRefused(t *testing.T) {
	inWorld(t, 3, nil, func(w *world) {
		old := w.members[2]
		require.NoError(w, old.Shutdown())
		time.Sleep(3 * time.Second)
		w.members, w.edit = w.members[:2], func(c *live.Config) { c.Name = "m2" }
		again := w.start()
		events := again.Subscribe(100)
		_, err := again.Join(w.Context(), w.members[0].Addr().String())
		require.NoError(w, err)

		refused := w.first(events, live.Unlisted, moment)
		assert.Equal(w, "m0", refused.By)
		assert.Equal(w, old.Addr(), refused.Addr)
		assert.False(w, again.Status().Listed)

		w.believes(w.members[0], "m2", "failed", time.Minute)
		listed := w.first(events, live.Listed, 45*time.Second)
		assert.Greater(w, listed.Delay, 30*time.Second)
		t.Logf("refused for %v", listed.Delay)
		w.until(retold, func() bool { p, _ := w.members[0].Lookup("m2"); return p.Addr == again.Addr() }, "it is where it was")
	})
}

// Another runs under the name: it acks a ping.
func TestAMemberWhoseNameIsTakenIsTold(t *testing.T) {
	inWorld(t, 3, nil, func(w *world) {
		first := w.members[2]
		w.edit = func(c *live.Config) { c.Name = "m2" }
		second := w.start()
		events := second.Subscribe(100)
		_, err := second.Join(w.Context(), w.members[0].Addr().String())
		require.NoError(w, err)
		assert.Equal(w, first.Addr(), w.first(events, live.NameConflict, moment).Addr)
	})
}

// It tells an address at which nobody reaches it, as from within a container, and reaches the others itself.
func TestAMemberThatNobodyReachesIsTold(t *testing.T) {
	nowhere := netip.MustParseAddrPort("10.9.9.9:7946")
	keyed := func(c *live.Config) { c.Keys, _ = wire.NewKeyring(make([]byte, 16)) }
	inWorld(t, 4, keyed, func(w *world) {
		w.edit = func(c *live.Config) { keyed(c); c.Advertise = nowhere }
		m := w.start()
		events := m.Subscribe(1000)
		_, err := m.Join(w.Context(), w.members[0].Addr().String())
		require.NoError(w, err)
		unreached := w.first(events, live.Unreached, time.Minute)
		assert.Equal(w, nowhere, unreached.Addr)
		assert.False(w, m.Status().Listed)
	})
}

// After a cut the others list a member as failed: they answer it and do not ping it, until lists are
// exchanged. That is no fault of its address, however long it takes.
func TestAMemberThatWasCutOffIsReached(t *testing.T) {
	inWorld(t, 30, nil, func(w *world) {
		time.Sleep(time.Minute)
		events := w.members[0].Subscribe(1000)
		w.cut(func(i int) int { return min(i, 1) })
		time.Sleep(25 * time.Second)

		for _, m := range w.members {
			m.SetFaults(live.Faults{CutStreams: func(netip.AddrPort) bool { return true }})
		}
		time.Sleep(time.Minute)
		require.Greater(w, w.members[0].GroupSize(), 1)

		w.cut(nil)
		w.believes(w.members[1], "m0", "alive", 5*time.Minute)
		time.Sleep(time.Minute)
		for e := range drain(events) {
			assert.NotEqual(w, live.Unreached, e.Kind, "%v", e)
		}
	})
}

// A firewall begins to drop what comes for a member that has long been in the group. If it passes
// streams, the member stays one.
func TestAMemberThatIsNoLongerReachedIsTold(t *testing.T) {
	for _, passesStreams := range []bool{true, false} {
		inWorld(t, 8, nil, func(w *world) {
			time.Sleep(time.Minute)
			m := w.members[0]
			events := m.Subscribe(1000)
			for _, other := range w.members[1:] {
				other.SetFaults(live.Faults{
					Cut:        func(to netip.AddrPort) bool { return to == m.Addr() },
					CutStreams: func(to netip.AddrPort) bool { return to == m.Addr() && !passesStreams },
				})
			}
			w.first(events, live.Unreached, 25*time.Second)
			assert.Equal(w, passesStreams, m.Status().Listed)

			w.cut(nil)
			w.first(events, live.Listed, 2*time.Minute)
		})
	}
}

// A machine is taken from one group without a goodbye, and put into another at its old address. The
// first group finds it there.
func TestTwoGroupsBecomeOneOnlyIfTheyMay(t *testing.T) {
	for _, refuse := range []bool{false, true} {
		inWorld(t, 4, func(c *live.Config) { c.RefuseMerge = refuse }, func(w *world) {
			other := []*live.Member{w.start(), w.start()}
			_, err := other[1].Join(w.Context(), other[0].Addr().String())
			require.NoError(w, err)
			time.Sleep(10 * time.Second)
			events := other[0].Subscribe(100)

			_, err = w.members[0].Join(w.Context(), other[0].Addr().String())

			met := w.first(events, live.OtherGroup, moment)
			assert.Equal(w, "m0", met.Member)
			time.Sleep(5 * time.Minute)
			if refuse {
				assert.ErrorContains(w, err, "refused: another group's")
				assert.Equal(w, []int{4, 2}, []int{w.members[1].GroupSize(), other[1].GroupSize()})
			} else {
				require.NoError(w, err)
				assert.Equal(w, []int{6, 6}, []int{w.members[1].GroupSize(), other[1].GroupSize()})
			}
		})
	}
}
