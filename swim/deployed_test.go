package swim_test

import (
	"fmt"
	"math"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/swim"
)

// The tests of this file go through what deployments added to the paper, an
// option at a time; docs/memberlist.md has the same order. Each option is switched on
// alone, on top of the paper's configuration.

// ---- Precedence

// memberlist's precedence order, each pair of states with each order of
// incarnations.
func TestDeployedOrder(t *testing.T) {
	const U, A, S, F, L = swim.Unknown, swim.Alive, swim.Suspect, swim.Faulty, swim.Left
	for _, c := range []struct {
		update, held       swim.State
		older, same, newer bool // an update of an older, the same, a newer incarnation overrides
	}{
		{A, A, false, false, true},
		{A, S, false, false, true},
		{A, F, false, false, true}, // who was declared faulty may come back,
		{A, L, false, false, true}, // as may who left
		{S, A, false, true, true},
		{S, S, false, false, false}, // but see confirmations
		{S, F, false, false, false},
		{S, L, false, false, false},
		{F, A, false, true, true}, // an old Confirm is stale
		{F, S, false, true, true},
		{F, F, false, false, false},
		{F, L, false, false, false},
		{L, A, false, true, true},
		{L, S, false, true, true},
		{L, F, false, false, false},
		{L, L, false, false, false},
		// Only an Alive makes a member known.
		{A, U, true, true, true},
		{S, U, false, false, false},
		{F, U, false, false, false},
		{L, U, false, false, false},
		{U, U, false, false, false},
		{U, A, false, false, false},
		{U, S, false, false, false},
		{U, F, false, false, false},
		{U, L, false, false, false},
		{L + 1, U, false, false, false},
		{L + 1, A, false, false, false},
	} {
		for i, want := range []bool{c.older, c.same, c.newer} {
			update := swim.Update{Member: 1, Incarnation: uint32(4 + i), From: 2, State: c.update}
			held := swim.Entry{Incarnation: 5, State: c.held}
			if c.held == U {
				held = swim.Entry{}
			}
			rng := rand.New(rand.NewPCG(1, 1))
			table := &swim.DenseTable{}
			table.Store(1, held, rng)
			s := subject{swim.NewNode(0, new(paper(func(c *swim.Config) { c.Precedence = swim.DeployedPrecedence })), table, rng), t}
			s.Start(0)

			s.learn(0, 2, update)

			after := held
			if want {
				after = swim.Entry{Incarnation: update.Incarnation, State: update.State}
			}
			assert.Equal(t, after, s.Lookup(1), "%v over %v %d", update, held.State, held.Incarnation)
			// A node skips most stale updates before it asks the rule, so ask the rule too.
			assert.Equal(t, want, swim.DeployedPrecedence.Overrides(update, held), "%v over %v %d", update, held.State, held.Incarnation)
		}
	}
}

func comesBack(c *swim.Config) { c.Precedence, c.StopWhenExcluded = swim.DeployedPrecedence, false }

// selfOnly leaves clearing a suspect to the suspect itself.
func selfOnly(c *swim.Config) { c.PingerClears = false }

// A member that hears it was declared faulty, or that it left, refutes it as it
// would a suspicion; so it does an update of an incarnation that it has not had itself,
// which is a former life's.
func TestRefutingAConfirm(t *testing.T) {
	for _, c := range []struct {
		update      swim.Update
		incarnation uint32 // after it, from 1
	}{
		{suspect(0, 1), 2},
		{faulty(0, 1), 2},
		{left(0, 1), 2},
		{faulty(0, 7), 8},
		{left(0, 7), 8},
		{alive(0, 7), 8},
		{faulty(0, 0), 1}, // stale
		{left(0, 0), 1},
		{alive(0, 1), 1}, // itself
		{faulty(0, math.MaxUint32), 1},
	} {
		p := atEase()
		s := newAdapted(t, 5, paper(comesBack), p)
		s.learn(0, 1, suspect(0, 0))
		require.Equal(t, uint32(1), s.Incarnation())
		require.Equal(t, 1, p.refuted)

		out := s.learn(0, 1, c.update)

		assert.Equal(t, c.incarnation, s.Incarnation(), "%v", c.update)
		assert.Equal(t, c.incarnation > 1, p.refuted > 1, "%v: the policy is told", c.update)
		assert.False(t, s.Stopped())
		require.Len(t, out.Sends, 1)
		assert.Contains(t, out.Sends[0].Message.Updates, alive(0, c.incarnation))
	}
}

// One that is leaving does not contradict those that say so.
func TestLeaverRefutesNothing(t *testing.T) {
	s := newSubject(t, 5, paper(comesBack))
	var out swim.Output
	s.Leave(0, &out)

	s.learn(0, 1, left(0, 0), faulty(0, 0), suspect(0, 0))

	assert.Zero(t, s.Incarnation())
}

// A process that comes back under the identity of one that was declared faulty, or
// left, long ago is told of that with the list, refutes it, and is in.
func TestRestartUnderTheSameIdentity(t *testing.T) {
	for _, pushPull := range []time.Duration{0, 30 * T} {
		for _, former := range []swim.Update{faulty(3, 4), left(3, 4)} {
			cfg := paper(comesBack, func(c *swim.Config) {
				c.GossipToTheDead, c.GossipInterval, c.GossipNodes, c.PushPullInterval = 2*T, T/5, 1, pushPull
			})
			contact := newSubject(t, 5, cfg)
			contact.learn(0, 1, alive(3, 4), former)
			contact.live(10 * T) // forgotten by gossip, but not on the list
			require.False(t, contact.state(3).InGroup())
			rng := rand.New(rand.NewPCG(2, 2))
			restarted := subject{swim.NewNode(3, &cfg, &swim.DenseTable{}, rng), t}

			var out swim.Output
			restarted.Join(10*T, 0, &out)
			request := out.Sends[0].Message
			assert.Equal(t, pushPull > 0, request.Stream, "with push/pull, joining is one")
			answer := sends(contact.hear(10*T, 3, request), swim.Welcome)
			require.Len(t, answer, 1)
			assert.Equal(t, pushPull > 0, answer[0].Message.Stream)
			restarted.hear(10*T, 0, answer[0].Message)
			ping := restarted.period(10 * T).Message
			contact.hear(10*T, 3, ping)

			assert.Equal(t, uint32(5), restarted.Incarnation())
			assert.Equal(t, swim.Entry{Incarnation: 5, State: swim.Alive}, contact.Lookup(3))
		}
	}
}

// ---- Log10

// The suspicion time-out is SuspicionMult·max(1, log10 n) periods, cut to thousandths,
// and the retransmit limit RetransmitMult·⌈log10(n+1)⌉.
// Reference: memberlist util.go, suspicionTimeout and retransmitLimit.
func TestCommonLog(t *testing.T) {
	for _, c := range []struct {
		n       int
		timeout time.Duration // of multiplier 4 and a period of 1 s
		limit   int           // of multiplier 4
	}{
		{1, 4 * time.Second, 4},
		{9, 4 * time.Second, 4},
		{10, 4 * time.Second, 8},
		{99, 7980 * time.Millisecond, 8},
		{100, 8 * time.Second, 12},
		{128, 8428 * time.Millisecond, 12},
		{1000, 12 * time.Second, 16},
		{10000, 16 * time.Second, 20},
	} {
		cfg := swim.Deployed()
		assert.Equal(t, c.timeout, cfg.SuspicionTimeout(c.n), "n = %d", c.n)
		assert.Equal(t, c.limit, cfg.RetransmitLimit(c.n), "n = %d", c.n)
	}
	for mult, want := range map[float64]time.Duration{5: 10535 * time.Millisecond, 4: 8428 * time.Millisecond, 2: 4214 * time.Millisecond} {
		cfg := swim.Deployed()
		cfg.SuspicionMult = mult
		assert.Equal(t, want, cfg.SuspicionTimeout(128), "α = %v", mult)
	}
}

// ---- RetransmitMinMembers

func TestSmallClusterRetransmitsAsOftenAsTheMinimumSize(t *testing.T) {
	cfg := swim.Deployed()
	cfg.RetransmitMinMembers = 10
	for n, limit := range map[int]int{1: 8, 9: 8, 10: 8, 99: 8, 100: 12} {
		assert.Equal(t, limit, cfg.RetransmitLimit(n), "n = %d", n)
	}
	cfg.RetransmitMult = 2
	assert.Equal(t, 4, cfg.RetransmitLimit(3), "the multiplier still applies")
	cfg.FixedRetransmitLimit = 1
	assert.Equal(t, 1, cfg.RetransmitLimit(3), "a fixed limit takes precedence")
	cfg.RetransmitMinMembers = 1000
	assert.Equal(t, swim.Deployed().SuspicionTimeout(3), cfg.SuspicionTimeout(3))
}

// ---- GossipInterval, GossipNodes

// forever keeps updates from ever having been told often enough.
func forever(c *swim.Config) { c.RetransmitMult = 1e6 }

func gossips(nodes int) func(*swim.Config) {
	return func(c *swim.Config) { c.GossipInterval, c.GossipNodes = T/5, nodes }
}

// Every GossipInterval updates are sent by themselves to GossipNodes different members.
func TestGossipHasItsOwnTick(t *testing.T) {
	s := newSubject(t, 10, paper(gossips(3), forever))
	s.learn(0, 1, suspect(5, 0))

	updates := ofKind(s.live(4*T), swim.Gossip)

	require.Len(t, updates, 20*3)
	require.Less(t, updates[0].at, T/5, "the first at a random phase")
	for i := 0; i < len(updates); i += 3 {
		round := updates[i : i+3]
		to := map[swim.ID]bool{}
		for _, m := range round {
			assert.Equal(t, updates[0].at+time.Duration(i/3)*T/5, m.at)
			assert.Equal(t, []swim.Update{suspect(5, 0)}, m.Message.Updates)
			assert.False(t, m.Message.Stream)
			to[m.To] = true
		}
		assert.Len(t, to, 3, "three different members")
		assert.NotContains(t, to, swim.ID(0))
	}
}

func TestWithoutUpdatesNoGossip(t *testing.T) {
	s := newSubject(t, 10, paper(gossips(3)))
	assert.Empty(t, ofKind(s.live(4*T), swim.Gossip))
}

// What is gossiped counts towards the limit as what is piggybacked does.
func TestGossipCountsTowardsTheLimit(t *testing.T) {
	s := newSubject(t, 10, paper(gossips(3)))
	borne := len(s.learn(0, 1, suspect(5, 0)).Sends[0].Message.Updates) // on the ack

	for _, m := range s.live(8 * T) {
		borne += len(m.Message.Updates)
	}

	assert.Equal(t, paper().RetransmitLimit(10), borne)
}

// ---- GossipToTheDead

// One that was declared faulty is gossiped to for a while yet.
func TestGossipToTheDead(t *testing.T) {
	for _, c := range []struct {
		keep time.Duration
		last time.Duration // until when 2 is gossiped to
	}{{0, 0}, {3 * T, 3 * T}} {
		s := newSubject(t, 3, paper(gossips(2), forever, func(cfg *swim.Config) { cfg.GossipToTheDead = c.keep }))
		s.learn(0, 1, faulty(2, 0))

		rounds := map[time.Duration][]swim.ID{}
		for _, m := range ofKind(s.live(6*T), swim.Gossip) {
			rounds[m.at] = append(rounds[m.at], m.To)
		}

		require.Len(t, rounds, 30)
		for at, to := range rounds {
			if at < c.last {
				assert.ElementsMatch(t, []swim.ID{1, 2}, to, "%v", at)
			} else {
				assert.Equal(t, []swim.ID{1}, to, "%v", at)
			}
		}
	}
}

func TestNoGossipToLeft(t *testing.T) {
	for spared, want := range map[bool][]swim.ID{false: {1, 2, 3}, true: {1, 2}} {
		s := newSubject(t, 4, paper(gossips(3), forever, func(cfg *swim.Config) { cfg.GossipToTheDead, cfg.NoGossipToLeft = 3*T, spared }))
		s.learn(0, 1, faulty(2, 0), left(3, 0))

		var to []swim.ID
		for _, m := range ofKind(s.live(T), swim.Gossip)[:len(want)] {
			to = append(to, m.To)
		}

		assert.ElementsMatch(t, want, to)
	}
}

func TestShortRelay(t *testing.T) {
	for short, want := range map[bool]int{false: 1, true: 0} {
		cfg := paper(func(cfg *swim.Config) { cfg.ShortRelay = short })
		s := newSubject(t, 3, cfg)
		ping := s.hear(0, 1, swim.Message{Kind: swim.PingReq, Seq: 7, Target: 2}).Sends[0].Message

		relayed := s.hear(cfg.PingTimeout, 2, swim.Message{Kind: swim.Ack, Seq: ping.Seq, Target: 2}).Sends

		assert.Len(t, relayed, want, "short: %v", short)
	}
}

// Even one that believes itself alone tells the others, who may believe the same.
func TestGossipToTheDeadByTheLast(t *testing.T) {
	s := newSubject(t, 2, paper(gossips(3), func(c *swim.Config) { c.GossipToTheDead = 30 * T }))
	s.learn(0, 1, faulty(1, 0))
	require.Equal(t, 1, s.GroupSize())

	updates := ofKind(s.live(T), swim.Gossip)

	require.NotEmpty(t, updates)
	assert.Equal(t, swim.ID(1), updates[0].To)
}

// The living and the dead are drawn alike, and nobody twice in a round. One that
// came back and went again counts once.
func TestGossipDrawsLivingAndDeadAlike(t *testing.T) {
	s := newSubject(t, 12, paper(gossips(3), forever, comesBack, func(c *swim.Config) { c.GossipToTheDead = 1e6 * T }))
	s.learn(0, 1, faulty(2, 0), faulty(3, 0), faulty(4, 0), faulty(5, 0))
	s.learn(0, 1, alive(5, 1), faulty(5, 1), alive(4, 1))

	times, rounds := map[swim.ID]int{}, map[string]bool{}
	for _, m := range ofKind(s.live(600*T), swim.Gossip) {
		times[m.To]++
		key := fmt.Sprint(m.at, m.To)
		require.False(t, rounds[key], "member %d twice at %v", m.To, m.at)
		rounds[key] = true
	}

	assert.Len(t, times, 11)
	for id, n := range times {
		assert.InDelta(t, 3000*3/11, n, 125, "member %d", id) // 5 sd
	}
}
