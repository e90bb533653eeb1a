package swim_test

import (
	"fmt"
	"math"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"pgregory.net/rapid"

	"github.com/swimlab/swimlab/swim"
)

// ---- Section 4.2: suspicion

// A failed probe makes a suspect, not a failure; a suspect stays on the list and
// is chosen like any other.
// Reference: section 4.2.
func TestFailedProbeSuspects(t *testing.T) {
	s := newSubject(t, 5, paper())
	ping := s.period(0)
	s.tick(rtt)

	out := s.tick(T)

	assert.Equal(t, []swim.EventKind{swim.ProbeFailed, swim.Suspected}, kinds(out))
	assert.Equal(t, swim.Suspect, s.state(ping.To))
	assert.Equal(t, 5, s.GroupSize())
	assert.Contains(t, sends(out, swim.Ping)[0].Message.Updates,
		swim.Update{Member: ping.To, From: 0, State: swim.Suspect}, "and the word goes out at once")
}

func TestSuspectsAreStillProbed(t *testing.T) {
	s := newSubject(t, 4, paper())
	s.learn(0, 1, suspect(2, 0))

	probed := map[swim.ID]bool{}
	for period := range time.Duration(3) {
		ping := s.period(period * T)
		probed[ping.To] = true
		if ping.To != 2 {
			s.ack(period*T+rtt/2, ping)
		}
	}

	assert.True(t, probed[2])
}

func TestSuspectsAreStillAskedForHelp(t *testing.T) {
	s := newSubject(t, 3, paper())
	ping := s.period(0)
	other := 3 - ping.To
	s.learn(0, ping.To, suspect(other, 0))

	req := sends(s.tick(rtt), swim.PingReq)

	require.Len(t, req, 1)
	assert.Equal(t, other, req[0].To)
}

// A member that pings a suspect successfully un-marks it and spreads Alive.
// Reference: section 4.2.
func TestSuccessfulPingClearsSuspect(t *testing.T) {
	s := newSubject(t, 2, paper())
	s.learn(0, 1, suspect(1, 0))
	ping := s.period(0)
	require.Equal(t, swim.Suspect, s.state(1))

	out := s.ack(rtt/2, ping)

	assert.Equal(t, []swim.EventKind{swim.Cleared}, kinds(out))
	assert.Equal(t, swim.Entry{State: swim.Alive}, s.Lookup(1))
	assert.Contains(t, s.period(T).Message.Updates, swim.Update{Member: 1, From: 0, State: swim.Alive})
	s.ack(T+rtt/2, ping)
	for period := time.Duration(2); period < 20; period++ {
		s.ack(period*T+rtt/2, s.period(period*T))
	}
	assert.Equal(t, swim.Alive, s.state(1), "its time-out no longer runs")
}

func TestHelpersPingClearsSuspectToo(t *testing.T) {
	s := newSubject(t, 4, paper())
	s.learn(0, 1, suspect(3, 0))
	ping := s.hear(rtt, 2, swim.Message{Kind: swim.PingReq, Seq: 42, Target: 3}).Sends[0]

	out := s.ack(rtt+rtt/2, ping)

	assert.Equal(t, []swim.EventKind{swim.Cleared}, kinds(out))
	require.Len(t, out.Sends, 1)
	assert.Contains(t, out.Sends[0].Message.Updates, swim.Update{Member: 3, From: 0, State: swim.Alive}, "told to the one who asked")
}

func TestOnlyRefutationClearsWithoutPingerClears(t *testing.T) {
	s := newSubject(t, 2, paper(func(c *swim.Config) { c.PingerClears = false }))
	s.learn(0, 1, suspect(1, 0))

	s.ack(rtt/2, s.period(0))
	assert.Equal(t, swim.Suspect, s.state(1))

	s.learn(rtt, 1, alive(1, 1))
	assert.Equal(t, swim.Entry{State: swim.Alive, Incarnation: 1}, s.Lookup(1))
}

// A member that hears that it is suspected in its present incarnation raises the
// incarnation and spreads Alive with it. Nobody else ever raises it.
// Reference: section 4.2.
func TestSuspectRefutesWithHigherIncarnation(t *testing.T) {
	s := newSubject(t, 5, paper())
	require.Zero(t, s.Incarnation(), "zero when it joins")

	out := s.learn(0, 1, suspect(0, 0))
	assert.Equal(t, []swim.EventKind{swim.Refuted}, kinds(out))
	assert.Equal(t, uint32(1), s.Incarnation())
	assert.Contains(t, out.Sends[0].Message.Updates, alive(0, 1), "the answer is on the next message")

	out = s.learn(0, 2, suspect(0, 0))
	assert.Empty(t, out.Events, "an old suspicion is refuted already")
	assert.Equal(t, uint32(1), s.Incarnation())

	s.learn(0, 2, suspect(0, 1))
	assert.Equal(t, uint32(2), s.Incarnation())
}

// The highest incarnation has none above it: rather than begin again at zero,
// which would break the order of all that was said before, it stays.
func TestIncarnationDoesNotWrap(t *testing.T) {
	s := newSubject(t, 3, paper())
	s.Restore(math.MaxUint32)

	out := s.learn(0, 1, suspect(0, math.MaxUint32))

	assert.Equal(t, uint32(math.MaxUint32), s.Incarnation())
	assert.Empty(t, out.Events)
}

// The order of precedence, each pair of states with each order of incarnations.
// Reference: section 4.2.
func TestPrecedence(t *testing.T) {
	const U, A, S, F, L = swim.Unknown, swim.Alive, swim.Suspect, swim.Faulty, swim.Left
	for _, c := range []struct {
		update, held       swim.State
		older, same, newer bool // an update of an older, the same, a newer incarnation overrides
	}{
		{A, A, false, false, true},
		{A, S, false, false, true},
		{A, F, false, false, false},
		{A, L, false, false, false},
		{S, A, false, true, true},
		{S, S, false, false, true},
		{S, F, false, false, false},
		{S, L, false, false, false},
		{F, A, true, true, true},
		{F, S, true, true, true},
		{F, F, false, false, false},
		{F, L, false, false, false},
		{L, A, true, true, true},
		{L, S, true, true, true},
		{L, F, false, false, false},
		{L, L, false, false, false},
		// Of a member never heard of, whatever says something is new;
		{A, U, true, true, true},
		{S, U, true, true, true},
		{F, U, true, true, true},
		{L, U, true, true, true},
		// what says nothing never is.
		{U, U, false, false, false},
		{U, A, false, false, false},
		{U, S, false, false, false},
		{U, F, false, false, false},
		{U, L, false, false, false},
		{L + 1, U, false, false, false},
		{L + 1, A, false, false, false},
	} {
		for i, want := range []bool{c.older, c.same, c.newer} {
			update := swim.Update{Member: 1, Incarnation: uint32(4 + i), State: c.update}
			held := swim.Entry{Incarnation: 5, State: c.held}
			assert.Equal(t, want, swim.PaperPrecedence.Overrides(update, held), "%v %d over %v %d", update.State, update.Incarnation, held.State, held.Incarnation)
		}
	}
}

// The list follows the order of precedence, whatever the order of arrival.
// Reference: section 4.2.
func TestListFollowsPrecedence(t *testing.T) {
	for _, c := range []struct {
		name  string
		heard []swim.Update
		want  swim.Entry
	}{
		{"suspicion", []swim.Update{suspect(3, 0)}, swim.Entry{State: swim.Suspect}},
		{"refuted", []swim.Update{suspect(3, 0), alive(3, 1)}, swim.Entry{State: swim.Alive, Incarnation: 1}},
		{"refutation overtakes suspicion", []swim.Update{alive(3, 1), suspect(3, 0)}, swim.Entry{State: swim.Alive, Incarnation: 1}},
		{"suspected again", []swim.Update{alive(3, 1), suspect(3, 1)}, swim.Entry{State: swim.Suspect, Incarnation: 1}},
		{"alive of the same incarnation comes late", []swim.Update{suspect(3, 0), alive(3, 0)}, swim.Entry{State: swim.Suspect}},
		{"confirmed", []swim.Update{faulty(3, 0), alive(3, 7)}, swim.Entry{State: swim.Faulty}},
		{"confirmed of an old incarnation", []swim.Update{alive(3, 2), faulty(3, 0)}, swim.Entry{State: swim.Faulty, Incarnation: 2}},
		{"left", []swim.Update{left(3, 0), suspect(3, 0), faulty(3, 0)}, swim.Entry{State: swim.Left}},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := newSubject(t, 5, paper())
			s.learn(0, 1, c.heard...)
			assert.Equal(t, c.want, s.Lookup(3))
		})
	}
}

// A suspect that stays one for the time-out is declared faulty and the word is
// spread; the time-out is 3·⌈ln(n+1)⌉ protocol periods, 9, 12 and 15 with steps
// at 20 and 54 members.
// Reference: section 4.2, section 5 and figure 3(c).
func TestSuspicionTimeout(t *testing.T) {
	for _, c := range []struct{ n, periods int }{{7, 9}, {8, 9}, {19, 9}, {20, 12}, {53, 12}, {54, 15}, {56, 15}} {
		t.Run(fmt.Sprintf("n=%d", c.n), func(t *testing.T) {
			s := newSubject(t, c.n, paper())
			expiry := rtt/2 + time.Duration(c.periods)*T
			require.Equal(t, expiry-rtt/2, paper().SuspicionTimeout(c.n))
			ping := s.period(0)
			s.ack(0, ping)
			s.learn(rtt/2, ping.To, suspect(1, 0))
			for period := time.Duration(1); period <= time.Duration(c.periods); period++ {
				ping := s.period(period * T)
				if ping.To == 1 { // nothing of it; the others answer
					continue
				}
				s.ack(period*T, ping)
			}
			s.tick(expiry - 1)
			require.Equal(t, swim.Suspect, s.state(1))

			out := s.tick(expiry)

			assert.Equal(t, []swim.EventKind{swim.DeclaredFaulty}, kinds(out))
			assert.Equal(t, swim.Faulty, s.state(1))
			assert.Equal(t, c.n-1, s.GroupSize())
			assert.Contains(t, s.learn(expiry, 2).Sends[0].Message.Updates, swim.Update{Member: 1, From: 0, State: swim.Faulty})
		})
	}
}

// A suspicion of a newer incarnation is a new suspicion with its own time; a
// second one of the same incarnation is not.
// Reference: section 4.2.
func TestNewSuspicionHasItsOwnTime(t *testing.T) {
	timeout := paper().SuspicionTimeout(3) // 6 T
	for _, c := range []struct {
		second swim.Update
		expiry time.Duration
	}{
		{suspect(2, 0), timeout},
		{suspect(2, 1), timeout + T/2},
	} {
		s := newSubject(t, 3, paper(func(c *swim.Config) { c.PingerClears = false }))
		s.learn(0, 1, suspect(2, 0))
		s.learn(T/2, 1, c.second)

		s.tick(c.expiry - 1)
		require.Equal(t, swim.Suspect, s.state(2), "%v", c.second)
		s.tick(c.expiry)
		assert.Equal(t, swim.Faulty, s.state(2), "%v", c.second)
	}
}

// A Confirm is final: a member declared faulty cannot come back under its
// name. What it does when it hears of it the paper leaves open.
// Reference: section 4.2.
func TestMemberDeclaredFaulty(t *testing.T) {
	t.Run("stops", func(t *testing.T) {
		s := newSubject(t, 5, paper())
		s.period(0)

		out := s.learn(rtt/2, 1, faulty(0, 0), suspect(3, 0))

		assert.Equal(t, []swim.EventKind{swim.Excluded, swim.Stopped}, kinds(out))
		assert.Empty(t, out.Sends, "not even an ack")
		assert.True(t, s.Stopped())
		assert.Equal(t, time.Duration(math.MaxInt64), s.Deadline(), "and nothing is due any more")
		assert.Empty(t, s.tick(100*T).Sends)
		assert.Empty(t, s.learn(100*T, 1).Sends)
	})
	t.Run("goes on if told so", func(t *testing.T) {
		s := newSubject(t, 5, paper(func(c *swim.Config) { c.StopWhenExcluded = false }))
		s.period(0)

		out := s.learn(rtt/2, 1, faulty(0, 0))

		assert.Equal(t, []swim.EventKind{swim.Excluded}, kinds(out))
		assert.Len(t, out.Sends, 1)
		assert.False(t, s.Stopped())
	})
}

// Without suspicion the first failed probe is final.
// Reference: section 5, SWIM+Inf. beside SWIM+Inf.+Susp.
func TestWithoutSuspicionFailedProbeIsFinal(t *testing.T) {
	s := newSubject(t, 5, paper(func(c *swim.Config) { c.Suspicion = false }))
	ping := s.period(0)
	s.tick(rtt)

	out := s.tick(T)

	assert.Equal(t, []swim.EventKind{swim.ProbeFailed, swim.DeclaredFaulty}, kinds(out))
	assert.Contains(t, sends(out, swim.Ping)[0].Message.Updates, swim.Update{Member: ping.To, From: 0, State: swim.Faulty})
}

// ---- Section 4.3: round-robin probe target selection

// Each pass takes every member once; the order is drawn anew after each.
// Reference: section 4.3.
func TestRoundRobinTakesEverybodyOnceAPass(t *testing.T) {
	const n, passes = 9, 20
	s := newSubject(t, n, paper())

	orders := map[string]bool{}
	for pass := range passes {
		var order []swim.ID
		for turn := range n - 1 {
			at := time.Duration(pass*(n-1)+turn) * T
			ping := s.period(at)
			s.ack(at+rtt/2, ping)
			order = append(order, ping.To)
		}
		assert.ElementsMatch(t, []swim.ID{1, 2, 3, 4, 5, 6, 7, 8}, order)
		orders[fmt.Sprint(order)] = true
	}

	assert.Len(t, orders, passes, "of 40,320 orders, twenty different ones")
}

// A joining member is inserted at a place that is chosen uniformly at random.
// Reference: section 4.3.
func TestNewcomerIsInsertedAtRandomPlace(t *testing.T) {
	const n, trials = 6, 6000
	turns := make([]int, n) // at which turn of its first pass the joining member came
	for trial := range uint64(trials) {
		rng := rand.New(rand.NewPCG(trial, 0))
		table := swim.NewDenseTableOf(0, n, rng)
		table.Store(n, swim.Entry{State: swim.Alive}, rng)
		for turn := range n {
			if id, _ := table.Next(rng); id == n {
				turns[turn]++
			}
		}
	}
	for turn, got := range turns {
		assert.InDelta(t, trials/n, got, 150, "turn %d", turn) // 5 sd
	}
}

// Two selections of the same member are at most 2n−1 periods apart, n being the
// size of the list, whenever others join. Where members depart as well, n counts
// all who were on the list in between.
// Reference: section 4.3.
func TestSuccessiveSelectionsAreAtMost2nMinus1Apart(t *testing.T) {
	for _, departures := range []bool{false, true} {
		t.Run(fmt.Sprintf("departures=%t", departures), func(t *testing.T) {
			rapid.Check(t, func(t *rapid.T) {
				rng := rand.New(rand.NewPCG(rapid.Uint64().Draw(t, "seed"), 0))
				n := rapid.IntRange(2, 12).Draw(t, "members")
				table := swim.NewDenseTableOf(0, n, rng)
				type wait struct{ periods, n int }
				waits := map[swim.ID]*wait{}
				for id := swim.ID(1); id < swim.ID(n); id++ {
					waits[id] = &wait{n: table.Live()}
				}
				next := swim.ID(n)
				for _, what := range rapid.SliceOfN(rapid.IntRange(0, 9), 1, 200).Draw(t, "events") {
					switch {
					case what == 9: // a joining member
						table.Store(next, swim.Entry{State: swim.Alive}, rng)
						for _, w := range waits {
							w.n++
						}
						waits[next] = &wait{n: table.Live()}
						next++
					case what == 8 && departures && table.Live() > 1:
						gone, _ := table.Pick(rng)
						table.Store(gone, swim.Entry{State: swim.Left}, rng)
						delete(waits, gone)
					default:
						id, ok := table.Next(rng)
						if !ok || waits[id] == nil {
							t.Fatalf("selected %d, %t: not on the list", id, ok)
						}
						for who, w := range waits {
							w.periods++
							if w.periods > 2*w.n-1 {
								t.Fatalf("member %d waited %d periods on a list of %d", who, w.periods, w.n)
							}
						}
						*waits[id] = wait{n: table.Live()}
					}
				}
			})
		})
	}
}

// The bound is reached: last in one pass and first in the next are 1 apart, first and
// then last 2n−1.
// Reference: section 4.3.
func TestBoundIsTight(t *testing.T) {
	const size = 3 // of the list
	rng := rand.New(rand.NewPCG(1, 1))
	table := swim.NewDenseTableOf(0, size+1, rng)
	last, apart := map[swim.ID]int{}, map[int]bool{}
	for period := range 1000 {
		id, _ := table.Next(rng)
		if before, ok := last[id]; ok {
			apart[period-before] = true
		}
		last[id] = period
	}
	assert.Equal(t, map[int]bool{1: true, 2: true, 3: true, 4: true, 5: true}, apart)
}

// ---- Section 5: the constants of the prototype

// Reference: section 5.
func TestPaperConstants(t *testing.T) {
	cfg := swim.Paper()
	require.NoError(t, cfg.Validate())
	assert.Equal(t, 2*time.Second, cfg.ProtocolPeriod)
	assert.Equal(t, 1, cfg.PingReqMembers)
	assert.Equal(t, 6, cfg.MaxUpdates)
	assert.Equal(t, swim.RoundRobin, cfg.Selection)
	assert.Equal(t, swim.Infection, cfg.Dissemination)
	assert.True(t, cfg.Suspicion)
	assert.True(t, cfg.Balanced)
	assert.True(t, cfg.PingerClears)
	assert.GreaterOrEqual(t, cfg.ProtocolPeriod, 3*cfg.PingTimeout, "T' is at least three round trips (section 3.1)")
	for n := 1; n <= 56; n++ {
		want := 3 * math.Ceil(math.Log(float64(n+1)))
		assert.Equal(t, int(want), cfg.RetransmitLimit(n), "n=%d", n)
		assert.Equal(t, time.Duration(want)*2*time.Second, cfg.SuspicionTimeout(n), "n=%d", n)
	}
}
