package swim_test

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/swim"
)

// The tests of this file go through the paper section by section. Each takes
// what one passage says, cites it, sets up one member or a small group, acts,
// and checks. What the simulator measures in distribution (detection times,
// infection curves, false detections) is not here.

// ---- Section 3.1: the failure detector

// Each protocol period a member picks one other from its list and sends it a ping;
// who is pinged answers with an ack.
// Reference: section 3.1.
func TestPeriodBeginsWithOnePing(t *testing.T) {
	s := newSubject(t, 5, paper())

	for period := range 10 {
		begin := time.Duration(period) * T
		require.Equal(t, begin, s.Deadline())
		out := s.tick(begin)
		require.Len(t, out.Sends, 1)
		ping := out.Sends[0]
		assert.Equal(t, swim.Ping, ping.Message.Kind)
		assert.Contains(t, []swim.ID{1, 2, 3, 4}, ping.To)
		assert.Equal(t, ping.To, ping.Message.Target)
		s.ack(begin+rtt/2, ping)
	}
}

func TestPingIsAnsweredWithAck(t *testing.T) {
	s := newSubject(t, 3, paper())
	s.period(0)

	out := s.hear(rtt, 2, swim.Message{Kind: swim.Ping, Seq: 77, Target: 0})

	require.Len(t, out.Sends, 1)
	assert.Equal(t, swim.Send{To: 2, Message: swim.Message{Kind: swim.Ack, Seq: 77, Target: 0}}, out.Sends[0])
}

// An ack in time ends the matter: no helper is asked, nothing is concluded.
// Reference: section 3.1.
func TestAckInTimeEndsProbe(t *testing.T) {
	s := newSubject(t, 5, paper())
	ping := s.period(0)

	s.ack(rtt/2, ping)

	assert.Equal(t, T, s.Deadline(), "nothing is due before the next period")
	out := s.tick(T)
	assert.Empty(t, out.Events)
	assert.Len(t, out.Sends, 1, "the next ping alone")
}

// Without an ack after the time-out, k members chosen at random are each sent a
// ping-req that names the target.
// Reference: section 3.1.
func TestPingReqThroughKMembersAfterTimeout(t *testing.T) {
	for _, k := range []int{0, 1, 3, 8} {
		t.Run(fmt.Sprintf("k=%d", k), func(t *testing.T) {
			s := newSubject(t, 10, paper(func(c *swim.Config) { c.PingReqMembers = k }))
			ping := s.period(0)
			require.Empty(t, s.tick(rtt-1).Sends, "not before the time-out")

			out := s.tick(rtt)

			require.Len(t, out.Sends, k)
			helpers := map[swim.ID]bool{}
			for _, req := range out.Sends {
				assert.Equal(t, swim.PingReq, req.Message.Kind)
				assert.Equal(t, ping.To, req.Message.Target)
				assert.NotEqual(t, ping.To, req.To, "the target does not help to probe itself")
				assert.NotEqual(t, swim.ID(0), req.To)
				helpers[req.To] = true
			}
			assert.Len(t, helpers, k, "k different members")
			assert.Empty(t, out.Events, "nothing is concluded yet")
			assert.Equal(t, T, s.Deadline())
		})
	}
}

// A group that has no k helpers to offer is asked for those that it has.
func TestFewerThanKHelpers(t *testing.T) {
	for _, c := range []struct{ n, helpers int }{{2, 0}, {3, 1}, {4, 2}, {5, 3}, {6, 3}} {
		s := newSubject(t, c.n, paper(func(c *swim.Config) { c.PingReqMembers = 3 }))
		s.period(0)
		assert.Len(t, sends(s.tick(rtt), swim.PingReq), c.helpers, "group of %d", c.n)
	}
}

// A group of one has nobody to ping and keeps its peace.
func TestGroupOfOne(t *testing.T) {
	s := newSubject(t, 1, paper())
	for period := range 5 {
		out := s.tick(time.Duration(period) * T)
		assert.Empty(t, out.Sends)
		assert.Empty(t, out.Events)
	}
	assert.Equal(t, 1, s.GroupSize())
}

// A helper pings the target and, on its ack, passes an ack on to the member
// that asked, under the number under which that one waits.
// Reference: section 3.1.
func TestHelperPingsTargetAndRelaysAck(t *testing.T) {
	s := newSubject(t, 5, paper())
	s.period(0)

	out := s.hear(rtt, 3, swim.Message{Kind: swim.PingReq, Seq: 42, Target: 4})
	require.Len(t, out.Sends, 1)
	ping := out.Sends[0]
	assert.Equal(t, swim.ID(4), ping.To)
	assert.Equal(t, swim.Ping, ping.Message.Kind)

	out = s.ack(rtt+rtt/2, ping)
	require.Len(t, out.Sends, 1)
	assert.Equal(t, swim.Send{To: 3, Message: swim.Message{Kind: swim.Ack, Seq: 42, Target: 4}}, out.Sends[0])

	assert.Empty(t, s.ack(rtt+rtt/2, ping).Sends, "a duplicate of the ack is not passed on")
}

// A helper has no opinion of its own: an unanswered relayed ping is no failed probe.
func TestHelperDoesNotJudge(t *testing.T) {
	s := newSubject(t, 3, paper())
	own := s.period(0)
	s.ack(rtt/2, own)
	s.hear(rtt, 1, swim.Message{Kind: swim.PingReq, Seq: 42, Target: 2})

	assert.Empty(t, s.tick(T).Events)
}

// A relayed ack that comes a protocol period later helps nobody.
func TestHelperForgetsAfterPeriod(t *testing.T) {
	s := newSubject(t, 5, paper())
	s.period(0)
	ping := s.hear(rtt, 3, swim.Message{Kind: swim.PingReq, Seq: 42, Target: 4}).Sends[0]

	assert.Empty(t, s.ack(rtt+T, ping).Sends)
}

// An indirect ack is as good as a direct one.
// Reference: section 3.1.
func TestIndirectAckSavesTarget(t *testing.T) {
	s := newSubject(t, 5, paper())
	ping := s.period(0)
	req := s.tick(rtt).Sends[0]

	s.hear(T-1, req.To, swim.Message{Kind: swim.Ack, Seq: req.Message.Seq, Target: ping.To})

	assert.Empty(t, s.tick(T).Events)
	assert.Equal(t, swim.Alive, s.state(ping.To))
}

// A member waits for acks, direct or not, until the protocol period ends, and
// only then declares the target failed: with the whole period in hand a
// late direct ack still counts.
// Reference: section 3.1.
func TestFailureIsDeclaredOnlyAtEndOfPeriod(t *testing.T) {
	t.Run("no ack", func(t *testing.T) {
		s := newSubject(t, 5, paper(func(c *swim.Config) { c.Suspicion = false }))
		ping := s.period(0)
		require.Empty(t, s.tick(rtt).Events)
		require.Empty(t, s.tick(T-1).Events)
		require.Equal(t, swim.Alive, s.state(ping.To))

		out := s.tick(T)

		assert.Equal(t, []swim.EventKind{swim.ProbeFailed, swim.DeclaredFaulty}, kinds(out))
		assert.Equal(t, ping.To, out.Events[0].Member)
		assert.Equal(t, swim.ID(0), out.Events[0].By)
		assert.Equal(t, swim.Faulty, s.state(ping.To))
		assert.Equal(t, 4, s.GroupSize())
	})
	t.Run("late direct ack", func(t *testing.T) {
		s := newSubject(t, 5, paper())
		ping := s.period(0)
		s.tick(rtt)
		s.ack(T-1, ping)
		assert.Empty(t, s.tick(T).Events)
	})
}

// Messages carry the protocol period's own number, so that an ack of an earlier
// period is not taken for one of this.
// Reference: section 3.1.
func TestStaleAckIsIgnored(t *testing.T) {
	s := newSubject(t, 2, paper()) // the only other is the target of every period
	first := s.period(0)
	s.tick(rtt)
	second := s.period(T)
	require.Equal(t, first.To, second.To)
	require.NotEqual(t, first.Message.Seq, second.Message.Seq)
	require.Equal(t, swim.Suspect, s.state(1))

	s.ack(T+rtt/2, first)

	assert.Equal(t, swim.Suspect, s.state(1), "a stale ack clears nobody")
	assert.Contains(t, kinds(s.tick(2*T)), swim.ProbeFailed)
}

// Targets are drawn uniformly at random, every period anew.
// Reference: section 3.1.
func TestRandomTargetIsUniform(t *testing.T) {
	const n, periods = 11, 10_000
	s := newSubject(t, n, paper(func(c *swim.Config) { c.Selection = swim.RandomTarget }))
	times := make([]int, n)
	repeats, last := 0, swim.Nobody
	for period := range periods {
		ping := s.period(time.Duration(period) * T)
		s.ack(time.Duration(period)*T+rtt/2, ping)
		times[ping.To]++
		if ping.To == last {
			repeats++
		}
		last = ping.To
	}
	assert.Zero(t, times[0])
	for id, got := range times[1:] {
		assert.InDelta(t, periods/(n-1), got, 150, "member %d", id+1) // 5 sd
	}
	assert.InDelta(t, periods/(n-1), repeats, 150, "the same twice running, one time in n−1")
}

// The load of a member does not depend on the size of the group: in the mean one ping
// and one ack sent, and as much received, in a protocol period.
// Reference: section 3.1 and figure 2.
func TestMessageLoadIsTwoAPeriod(t *testing.T) {
	for _, n := range []int{2, 5, 28, 55} {
		c := newCluster(paper(), n, T/64, rtt/10, 1)
		c.Run(T) // everybody has begun
		c.Sent = map[swim.Kind]int{}

		c.Run(40 * T)

		assert.Equal(t, map[swim.Kind]int{swim.Ping: 40 * n, swim.Ack: 40 * n}, c.Sent, "group of %d", n)
	}
}

// ---- Section 3.2: dissemination by multicast

// Who detects a failure multicasts it; who receives the multicast deletes the
// failed member from its list.
// Reference: section 3.2.
func TestFailureIsMulticast(t *testing.T) {
	basic := paper(func(c *swim.Config) { c.Dissemination, c.Suspicion = swim.Multicast, false })

	t.Run("sent by the one who detects", func(t *testing.T) {
		s := newSubject(t, 5, basic)
		ping := s.period(0)
		s.tick(rtt)

		updates := sends(s.tick(T), swim.Gossip)

		require.Len(t, updates, 1)
		assert.Equal(t, swim.Nobody, updates[0].To, "to everybody")
		assert.Equal(t, []swim.Update{{Member: ping.To, From: 0, State: swim.Faulty}}, updates[0].Message.Updates)
	})
	t.Run("heeded and not passed on", func(t *testing.T) {
		s := newSubject(t, 5, basic)
		s.period(0)

		out := s.hear(rtt, 1, swim.Message{Kind: swim.Gossip, Updates: []swim.Update{faulty(3, 0)}})

		assert.Equal(t, swim.Faulty, s.state(3))
		assert.Equal(t, 4, s.GroupSize())
		assert.Empty(t, out.Sends)
	})
	t.Run("nothing is piggybacked", func(t *testing.T) {
		s := newSubject(t, 5, basic)
		s.hear(0, 1, swim.Message{Kind: swim.Gossip, Updates: []swim.Update{faulty(3, 0)}})
		assert.Empty(t, s.period(0).Message.Updates)
	})
}

// ---- Section 4.1: infection-style dissemination

// News rides on ping, ping-req and ack messages alike; there are no others.
// Reference: section 4.1.
func TestAnUpdateIsPiggybackedOnEveryKindOfMessage(t *testing.T) {
	s := newSubject(t, 5, paper())
	out := s.learn(0, 1, faulty(4, 0))

	want := []swim.Update{faulty(4, 0)}
	assert.Equal(t, want, sends(out, swim.Ack)[0].Message.Updates)
	assert.Equal(t, want, s.period(0).Message.Updates)
	assert.Equal(t, want, sends(s.tick(rtt), swim.PingReq)[0].Message.Updates)
}

// One member piggybacks one update on at most λ·log n messages; section 5 takes
// 3·⌈ln(n+1)⌉.
// Reference: section 4.1 and section 5.
func TestUpdateIsPiggybackedLambdaLogNTimes(t *testing.T) {
	for _, c := range []struct{ n, times int }{{2, 6}, {6, 6}, {7, 9}, {19, 9}, {20, 12}, {53, 12}, {54, 15}, {1000, 21}} {
		t.Run(fmt.Sprintf("n=%d", c.n), func(t *testing.T) {
			s := newSubject(t, c.n, paper())
			require.Equal(t, c.times, paper().RetransmitLimit(c.n))
			suspicion := suspect(1, 0) // the group keeps its size

			borne := 0
			for range 3 * c.times {
				out := s.learn(0, 1, suspicion) // hearing it again does not start it anew
				borne += len(out.Sends[0].Message.Updates)
			}

			assert.Equal(t, c.times, borne)
		})
	}
}

// Where there are more updates than room, what was gossiped fewer times is preferred;
// of updates gossiped as often, ours takes the newest.
// Reference: section 4.1.
func TestFewestSentGoFirst(t *testing.T) {
	s := newSubject(t, 20, paper(func(c *swim.Config) { c.MaxUpdates, c.Balanced = 2, false }))
	s.learn(0, 1, suspect(5, 0), suspect(6, 0)) // the ack carries both
	s.hear(0, 1, swim.Message{Kind: swim.Gossip, Updates: []swim.Update{suspect(7, 0), suspect(8, 0), suspect(9, 0)}})

	for _, c := range []struct {
		bears [2]swim.ID
		sent  string // before: how often were 5, 6, 7, 8, 9
	}{
		{[2]swim.ID{9, 8}, "1 1 0 0 0"},
		{[2]swim.ID{7, 9}, "1 1 0 1 1"},
		{[2]swim.ID{8, 7}, "1 1 1 1 2"},
		{[2]swim.ID{6, 5}, "1 1 2 2 2"},
		{[2]swim.ID{9, 8}, "2 2 2 2 2"},
	} {
		updates := s.learn(0, 1).Sends[0].Message.Updates
		require.Len(t, updates, 2)
		assert.Equal(t, c.bears, [2]swim.ID{updates[0].Member, updates[1].Member}, "sent %s times", c.sent)
	}
}

// A message carries at most m updates: 6.
// Reference: section 5.
func TestAtMostMUpdatesAMessage(t *testing.T) {
	s := newSubject(t, 30, paper())
	var many []swim.Update
	for id := swim.ID(10); id < 20; id++ {
		many = append(many, suspect(id, 0))
	}

	out := s.learn(0, 1, many...)

	assert.Len(t, out.Sends[0].Message.Updates, 6)
}

// The updates come in equal number from two lists, of members not declared faulty
// and of members that recently failed.
// Reference: section 4.1 and section 5.
func TestUpdatesComeFromBothListsEqually(t *testing.T) {
	for _, c := range []struct{ live, failed, bornLive, bornFailed int }{
		{10, 10, 3, 3},
		{10, 2, 4, 2}, // what one list cannot fill the other may
		{1, 10, 1, 5},
		{10, 0, 6, 0},
		{2, 2, 2, 2},
	} {
		s := newSubject(t, 40, paper())
		var mixed []swim.Update
		for i := range c.live {
			mixed = append(mixed, suspect(swim.ID(5+i), 0))
		}
		for i := range c.failed {
			mixed = append(mixed, faulty(swim.ID(20+i), 0))
		}

		live, failed := 0, 0
		for _, u := range s.learn(0, 1, mixed...).Sends[0].Message.Updates {
			if u.State.InGroup() {
				live++
			} else {
				failed++
			}
		}

		assert.Equal(t, []int{c.bornLive, c.bornFailed}, []int{live, failed}, "%d live, %d failed", c.live, c.failed)
	}
}

// A member that hears an update takes it in and spreads it in turn; an old update is not spread again.
// Reference: section 4.1.
func TestAnUpdateInfectsTheHearerOnce(t *testing.T) {
	s := newSubject(t, 5, paper())

	out := s.learn(0, 1, faulty(4, 0))
	assert.Equal(t, []swim.EventKind{swim.DeclaredFaulty}, kinds(out))
	assert.Equal(t, swim.ID(99), out.Events[0].By, "the first to say so")
	assert.Equal(t, swim.Faulty, s.state(4))

	out = s.learn(0, 2, faulty(4, 0))
	assert.Empty(t, out.Events)
}
