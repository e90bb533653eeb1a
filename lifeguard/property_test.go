package lifeguard_test

import (
	"math"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/swimlab/swimlab/internal/checks/swimtest"
	"github.com/swimlab/swimlab/lifeguard"
	"github.com/swimlab/swimlab/swim"
)

// twins is a group in a bad network, in which everything that happens to a member
// with a Lifeguard happens to its twin without one, too. What the former sends is
// what travels.
type twins struct {
	now      time.Duration
	members  []*swim.Node
	policies []*lifeguard.Policy
	plain    []*swim.Node
	flying   []swimtest.Flight
	before   []swim.Entry // what the member that acted last believed of each member before it did
	compare  func(id swim.ID, with, without swim.Output)
}

func newTwins(cfg swim.Config, c lifeguard.Config, n int, seed uint64) *twins {
	w := &twins{}
	for id := range swim.ID(n) {
		make := func() *swim.Node {
			rng := rand.New(rand.NewPCG(seed, uint64(id)))
			return swim.NewNode(id, &cfg, swim.NewDenseTableOf(id, n, rng), rng)
		}
		p := lifeguard.New(cfg, c)
		with, without := make(), make()
		_ = with.SetPolicy(p.Policy)
		w.policies = append(w.policies, p)
		w.members, w.plain = append(w.members, with), append(w.plain, without)
		with.Start(time.Duration(id) * interval / 7)
		without.Start(time.Duration(id) * interval / 7)
	}
	return w
}

// live has the group live through a schedule drawn from a seed.
func (w *twins) live(seed uint64, steps int) {
	schedule := rand.New(rand.NewPCG(seed, math.MaxUint64))
	held := make([]bool, len(w.members))
	for range steps {
		switch kind := schedule.IntN(100); {
		case kind < 45: // time goes on and everybody is on time
			w.now += time.Duration(schedule.IntN(250)) * time.Millisecond
			for id := range w.members {
				w.both(id, func(n *swim.Node, out *swim.Output) { n.Tick(w.now, out) })
			}
		case kind < 48: // one member alone gets to run, the others are late
			w.now += time.Duration(schedule.IntN(2000)) * time.Millisecond
			w.both(schedule.IntN(len(w.members)), func(n *swim.Node, out *swim.Output) { n.Tick(w.now, out) })
		case kind < 50: // one is held, or let go on
			id := schedule.IntN(len(w.members))
			held[id] = !held[id]
			w.both(id, func(n *swim.Node, out *swim.Output) {
				if held[id] {
					n.BlockSends()
				} else {
					n.UnblockSends(w.now, out)
				}
			})
		case len(w.flying) > 0: // a message arrives, out of order, or is lost, or comes twice
			i := schedule.IntN(len(w.flying))
			f := w.flying[i]
			if kind < 98 {
				w.flying = slices.Delete(w.flying, i, i+1)
			}
			if kind < 90 {
				w.both(int(f.To), func(n *swim.Node, out *swim.Output) { n.Handle(w.now, f.From, &f.Message, out) })
			}
		}
	}
}

// both has a member and its twin do the same, and compares.
func (w *twins) both(id int, act func(*swim.Node, *swim.Output)) {
	w.before = w.before[:0]
	for other := range swim.ID(len(w.members)) {
		w.before = append(w.before, w.members[id].Lookup(other))
	}
	var with, without swim.Output
	act(w.members[id], &with)
	act(w.plain[id], &without)
	w.compare(swim.ID(id), with, without)
	for _, s := range with.Sends {
		w.flying = append(w.flying, swimtest.Flight{From: swim.ID(id), To: s.To, Message: s.Message})
	}
}

// drawGroup is a configuration of SWIM, as published or deployed.
func drawGroup(t *rapid.T) swim.Config {
	cfg := rapid.SampledFrom([]func() swim.Config{swim.Paper, swim.Deployed, swim.Recommended}).Draw(t, "preset")()
	cfg.ProtocolPeriod, cfg.PingTimeout = interval, timeout
	cfg.SuspicionMult = rapid.SampledFrom([]float64{1, 3, 5}).Draw(t, "α")
	cfg.PushPullInterval = min(cfg.PushPullInterval, 3*interval)
	return cfg
}

// drawLifeguard is any parameters, all components off.
func drawLifeguard(t *rapid.T) lifeguard.Config {
	c := rapid.SampledFrom([]func() lifeguard.Config{lifeguard.Paper, lifeguard.Deployed}).Draw(t, "lifeguard")()
	c.LHAProbe, c.LHASuspicion, c.Buddy = false, false, false
	c.S = rapid.IntRange(0, 10).Draw(t, "S")
	c.K = rapid.IntRange(0, 4).Draw(t, "K")
	c.Beta = rapid.Float64Range(1, 8).Draw(t, "β")
	return c
}

func drawTwins(t *rapid.T, cfg swim.Config, c lifeguard.Config) (*twins, func()) {
	require.NoError(t, cfg.Validate())
	require.NoError(t, c.Validate())
	seed := rapid.Uint64().Draw(t, "seed")
	w := newTwins(cfg, c, rapid.IntRange(2, 6).Draw(t, "members"), seed)
	return w, func() { w.live(seed, rapid.IntRange(0, 500).Draw(t, "steps")) }
}

// With all components off it is plain SWIM, event for event, message for message,
// deadline for deadline.
func TestAllOffIsPlainSWIM(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		w, live := drawTwins(t, drawGroup(t), drawLifeguard(t))
		w.compare = func(id swim.ID, with, without swim.Output) {
			require.Equal(t, without.Events, with.Events)
			require.Equal(t, without.Sends, with.Sends)
			require.Equal(t, w.plain[id].Deadline(), w.members[id].Deadline())
		}
		live()
	})
}

// The Buddy System alone changes pings of suspects: the suspicion goes first.
func TestBuddyAloneChangesPingsOfSuspects(t *testing.T) {
	told := 0
	rapid.Check(t, func(t *rapid.T) {
		cfg, c := drawGroup(t), drawLifeguard(t)
		cfg.MaxUpdates, cfg.SuspicionWithoutGossip = 64, false // so that what goes first displaces nothing
		c.Buddy = true
		w, live := drawTwins(t, cfg, c)
		w.compare = func(id swim.ID, with, without swim.Output) {
			require.Equal(t, without.Events, with.Events)
			require.Equal(t, w.plain[id].Deadline(), w.members[id].Deadline())
			require.Len(t, with.Sends, len(without.Sends))
			for i := range with.Sends {
				got, plain := with.Sends[i], without.Sends[i]
				if assert.ObjectsAreEqual(plain, got) {
					continue
				}
				told++
				require.Equal(t, swim.Ping, got.Message.Kind)
				rest := slices.DeleteFunc(slices.Clone(plain.Message.Updates), func(u swim.Update) bool { return u.Member == got.To })
				belief := w.members[id].Lookup(got.To)
				if cfg.AnswerFirst { // a helper pings before it reads the request's updates, which may refute the suspicion
					belief = w.before[got.To]
				}
				suspicion := swim.Update{Member: got.To, Incarnation: belief.Incarnation, From: id, State: swim.Suspect}
				require.Equal(t, append([]swim.Update{suspicion}, rest...), got.Message.Updates)
				got.Message.Updates, plain.Message.Updates = nil, nil
				require.Equal(t, plain, got)
			}
		}
		live()
	})
	assert.Greater(t, told, often(100), "the schedules bring about what they are for")
}

// LHA-Probe of members that never doubt themselves, S = 0, changes nothing except that
// nacks are asked for and sent.
func TestLHAProbeWithoutDoubtAddsNacksAlone(t *testing.T) {
	nacks := 0
	rapid.Check(t, func(t *rapid.T) {
		cfg, c := drawGroup(t), drawLifeguard(t)
		// A nack carries updates, which then count as told: without gossip by itself, how
		// often an update was told changes nothing but what is on board.
		cfg.GossipInterval = 0
		c.LHAProbe, c.S = true, 0
		w, live := drawTwins(t, cfg, c)
		w.compare = func(id swim.ID, with, without swim.Output) {
			require.Equal(t, without.Events, with.Events)
			var rest []swim.Send
			for _, s := range with.Sends {
				if s.Message.Kind == swim.Nack {
					nacks++
				} else {
					rest = append(rest, s)
				}
			}
			require.Len(t, rest, len(without.Sends))
			for i, s := range rest {
				plain := without.Sends[i]
				require.Equal(t, s.Message.Kind == swim.PingReq, s.Message.Nack)
				if s.Message.Kind == swim.PushPull || s.Message.Kind == swim.PushPullReply {
					require.Equal(t, plain.Message.Updates, s.Message.Updates)
				}
				s.Message.Nack, s.Message.Updates, plain.Message.Updates = false, nil, nil
				require.Equal(t, plain, s)
			}
		}
		live()
	})
	assert.Greater(t, nacks, often(100), "the schedules bring about what they are for")
}

// often is how many cases a property's schedules bring about at the least; those of
// -short, a fifth as many, may bring about a twentieth.
func often(cases int) int {
	if testing.Short() {
		return cases / 20
	}
	return cases
}

// The time-out falls with each confirmation, from Max to Min, and never leaves them.
func TestSuspicionTimeoutFalls(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		shortest := time.Duration(rapid.Int64Range(1, int64(time.Hour)).Draw(t, "Min"))
		longest := shortest + time.Duration(rapid.Int64Range(0, int64(time.Hour)).Draw(t, "Max−Min"))
		k := rapid.IntRange(0, lifeguard.MaxK).Draw(t, "K")
		last := longest
		for c := range k + 3 {
			got := lifeguard.ConfirmedTimeout(shortest, longest, c, k)
			require.LessOrEqual(t, got, last)
			require.GreaterOrEqual(t, got, shortest)
			last = got
		}
		require.Equal(t, shortest, last)
	})
}
