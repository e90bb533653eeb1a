package live_test

import (
	"context"
	"net/netip"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/swim"
	"github.com/swimlab/swimlab/swim/live"
	"github.com/swimlab/swimlab/swim/live/serf"
	"github.com/swimlab/swimlab/swim/live/wire"
)

// kindsOf takes the events that wait.
func kindsOf(s *live.Subscription) (kinds []live.EventKind) {
	for len(s.C) > 0 {
		kinds = append(kinds, (<-s.C).Kind)
	}
	return kinds
}

func TestASecondMemberOfOneNameIsReported(t *testing.T) {
	inWorld(t, 3, nil, func(w *world) {
		contact := w.members[0].Subscribe(4096)
		w.edit = func(c *live.Config) { c.Name = "m1" }
		twin := w.start()
		own := twin.Subscribe(4096)
		_, err := twin.Join(w.Context(), w.members[0].Addr().String())
		require.NoError(w, err)
		time.Sleep(5 * time.Second)
		assert.Contains(w, kindsOf(own), live.NameConflict, "at the second m1")
		assert.Contains(w, kindsOf(contact), live.NameConflict, "at the member that refused it")
	})
}

func TestARestartedMemberIsAnsweredAtOnce(t *testing.T) {
	inWorld(t, 2, nil, func(w *world) {
		old := w.members[1]
		require.NoError(w, old.Leave(w.Context()))
		require.NoError(w, old.Shutdown())
		w.edit = func(c *live.Config) { c.Name, c.Transport = old.Name(), w.net.ListenAt(old.Addr()) }
		began := time.Now()
		_, err := w.start().Join(w.Context(), w.members[0].Addr().String())
		require.NoError(w, err)
		assert.Less(w, time.Since(began), 20*time.Millisecond, "a round trip takes 2 ms")
	})
}

// growing is an application whose state is all that it has merged.
type growing struct {
	mu    sync.Mutex
	state []byte
}

func (g *growing) Receive([]byte) {}

func (g *growing) State(bool) []byte {
	g.mu.Lock()
	defer g.mu.Unlock()
	return slices.Clone(g.state)
}

func (g *growing) Merge(state []byte, _ bool) {
	g.mu.Lock()
	defer g.mu.Unlock()
	g.state = append(g.state, state...)
}

func TestAPushPullIsAnsweredWithTheStateBeforeIt(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		apps := []*growing{{state: []byte("a")}, {state: []byte("bbbb")}}
		w := &world{T: t}
		w.edit = func(c *live.Config) { c.Family, c.Tags, c.Application = live.Plain, nil, apps[len(w.members)] }
		a, b := w.start(), w.start()
		defer a.Shutdown()
		defer b.Shutdown()
		_, err := b.Join(t.Context(), a.Addr().String())
		require.NoError(t, err)
		assert.Equal(t, "bbbba", string(apps[1].State(false)), "the asker does not get its own state back")
		assert.Equal(t, "abbbb", string(apps[0].State(false)))
	})
}

func TestJoinOfTheOwnAddressReturnsAtOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := (&world{T: t}).start()
		defer a.Shutdown()
		ctx, cancel := context.WithTimeout(t.Context(), time.Hour)
		defer cancel()
		began := time.Now()
		live.Resolve(t, a.Addr().Addr())
		joined, err := a.Join(ctx, a.Addr().String(), "seeds.example.org")
		assert.NoError(t, err)
		assert.Zero(t, joined)
		assert.Zero(t, time.Since(began))
	})
}

func TestALoneMemberIsHealthyAndDoubtsItselfInCompany(t *testing.T) {
	inWorld(t, 1, nil, func(w *world) {
		a := w.members[0]
		time.Sleep(time.Hour)
		own, _ := a.Lookup(a.Name())
		require.Equal(w, swim.Alive, own.State)
		for range 2 {
			assert.Zero(w, a.Status().Health, "alone")
			b := w.start()
			_, err := b.Join(w.Context(), a.Addr().String())
			require.NoError(w, err)
			assert.Equal(w, 3, a.Status().Health, "the contact")
			assert.Equal(w, 3, b.Status().Health, "the joining member")
			require.NoError(w, b.Leave(w.Context()))
			w.believes(a, b.Name(), "left", time.Second)
		}
	})
}

// A member that has left and is started again must refute its end. That should take a round of gossip.
func TestAMemberGossipsFromTheStart(t *testing.T) {
	for _, profile := range []live.Config{live.LAN(""), live.WAN("")} {
		var took []time.Duration
		for seed := range uint64(20) {
			edit := func(c *live.Config) { c.Protocol = profile.Protocol }
			inWorld(t, 2, edit, func(w *world) {
				contact, old := w.members[0], w.members[1]
				require.NoError(w, old.Leave(w.Context()))
				require.NoError(w, old.Shutdown())
				time.Sleep(10 * time.Second)
				w.edit = func(c *live.Config) {
					edit(c)
					c.Name, c.Transport, c.Seed = old.Name(), w.net.ListenAt(old.Addr()), 100+seed
				}
				_, err := w.start().Join(w.Context(), contact.Addr().String())
				require.NoError(w, err)
				began := time.Now()
				for contact.GroupSize() < 2 && time.Since(began) < time.Minute {
					time.Sleep(10 * time.Millisecond)
				}
				took = append(took, time.Since(began))
			})
		}
		slices.Sort(took)
		round := profile.Protocol.GossipInterval
		t.Logf("gossip every %v: listed again after %v in the median, %v at most", round, took[10], took[19])
		assert.LessOrEqual(t, took[19], round+20*time.Millisecond)
	}
}

func TestSerfsStateIsAnsweredAsItWasBeforeThePushPull(t *testing.T) {
	inWorld(t, 1, nil, func(w *world) {
		agent := w.asker("agent", wire.Options{})
		defer agent.end()
		clockIn := func(state []byte) uint64 {
			var answer wire.SerfPushPull
			require.NoError(w, answer.Decode(agent.pushPull(w.members[0], state).UserState[1:]))
			return answer.EventLTime
		}
		assert.Less(w, clockIn((&wire.SerfPushPull{EventLTime: 70}).Append(nil)), uint64(70))
		assert.Equal(w, uint64(70), clockIn(nil))
	})
}

func TestAGroupThatStartsWithinASecondIsCompleteWithinFive(t *testing.T) {
	const size = 64
	for seed, spread := range []time.Duration{0, time.Second} {
		inWorld(t, 1, func(c *live.Config) { c.Seed += 100 * uint64(seed) }, func(w *world) {
			began, contact := time.Now(), w.members[0].Addr().String()
			var joins sync.WaitGroup
			for range size - 1 {
				m := w.start()
				joins.Go(func() {
					_, err := m.Join(w.Context(), contact)
					assert.NoError(w, err)
				})
				time.Sleep(spread / size)
			}
			joins.Wait()
			w.settled(size)
			assert.Less(w, time.Since(began), 5*time.Second, "joins within %v", spread)
		})
	}
}

func TestTheFollowUpOfAJoinRepairsTheListAndReplaysNoEvent(t *testing.T) {
	for _, visitor := range []bool{false, true} {
		inWorld(t, 1, nil, func(w *world) {
			contact := w.members[0]
			w.edit = func(c *live.Config) { c.Visitor = visitor }
			m, agent := w.start(), w.asker("agent", wire.Options{})
			defer agent.end()
			_, err := m.Join(w.Context(), contact.Addr().String())
			require.NoError(w, err)
			events := m.Subscribe(100)
			toJoiner := func(to netip.AddrPort) bool { return to == m.Addr() }
			contact.SetFaults(live.Faults{Cut: toJoiner}) // so only a push/pull tells it of anything
			alive := wire.Alive{Incarnation: 1, Node: []byte("agent"), Addr: agent.host.Addr(), Vsn: wire.SerfVersions.Bytes()}
			agent.send(contact, alive.Append(nil))
			agent.send(contact, wire.AppendUser(nil, serf.Encode(&serf.UserEvent{LTime: 7, Name: "deploy"})))
			time.Sleep(5 * time.Second)
			_, listed := m.Lookup("agent")
			assert.Equal(w, !visitor, listed, "visitor: %v", visitor)
			assert.Empty(w, userEvents(events))
		})
	}
}

// All members are restarted without the visitor, and one more joins through it. That is a new member or one of the
// former, and it comes when the visitor has declared all failed, or still suspects them.
func TestAStrandedVisitorBringsItsGuestToTheGroup(t *testing.T) {
	for _, c := range []struct{ guest, others string }{{"new", "failed"}, {"m2", "failed"}, {"new", "suspect"}} {
		t.Run(c.guest+" while "+c.others, func(t *testing.T) {
			inWorld(t, 3, nil, func(w *world) {
				v, _ := w.visit()
				time.Sleep(time.Minute)
				former := w.members[:3]
				for _, m := range former {
					require.NoError(w, m.Shutdown())
				}
				w.until(5*time.Minute, func() bool { return v.Status().Members[c.others] == 3 }, "not all are %s", c.others)
				restart := func(name string, contact *live.Member) *live.Member {
					w.edit = func(cfg *live.Config) {
						cfg.Name = name
						if at := slices.IndexFunc(former, func(m *live.Member) bool { return m.Name() == name }); at >= 0 {
							cfg.Transport = w.net.ListenAt(former[at].Addr())
						}
					}
					m := w.start()
					if contact != nil {
						_, err := m.Join(w.Context(), contact.Addr().String())
						require.NoError(w, err)
					}
					return m
				}
				guest := restart(c.guest, v)
				time.Sleep(2 * time.Minute)
				require.Equal(w, 2, guest.GroupSize())
				first := restart("m0", nil)
				second := restart("m1", first)
				for _, m := range []*live.Member{v, guest, first, second} {
					w.until(5*time.Minute, func() bool { return m.GroupSize() == 4 }, "%s lacks somebody", m.Name())
				}
				if c.guest != "m2" { // the search is over; the others would not try a member that they never knew
					alone := restart("m2", nil)
					time.Sleep(10 * time.Minute)
					assert.Equal(w, 1, alone.GroupSize())
				}
			})
		})
	}
}
