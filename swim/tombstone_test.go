package swim_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/swim"
	"github.com/swimlab/swimlab/swim/live/profile"
)

// A dead member that others call alive is pinged only once its tombstone is no longer recent, at most
// once a period, and is taken back when it acks (RFC.md, "Exchanging lists").
func TestOnlyTheLongDeadArePingedOnHearsay(t *testing.T) {
	const recent = 30 * time.Second
	s := newSubject(t, 3, paper(comesBack, func(c *swim.Config) { c.GossipToTheDead, c.ReconnectInterval = recent, time.Hour }))
	s.learn(0, 2, faulty(1, 0))
	pingsAt := func(at time.Duration) []swim.Send { return sends(s.learn(at, 2, alive(1, 0)), swim.Ping) }

	assert.Empty(t, pingsAt(recent-1), "a late copy of an old update")
	pings := pingsAt(recent)
	require.Len(t, pings, 1)
	assert.Empty(t, pingsAt(recent+T-1))
	assert.Equal(t, swim.Faulty, s.state(1))

	s.ack(recent+T, pings[0])
	assert.Equal(t, swim.Alive, s.state(1))
}

// healing returns member 0 at a time when it has held member 1 dead for long, and has just read 1's list.
// The list names a new member, 5, and makes 0 ping 1.
func healing(t *testing.T) (s subject, now time.Duration, ping swim.Send) {
	s = newSubject(t, 4, profile.LAN().Protocol)
	s.learn(0, 2, faulty(1, 0))
	s.live(60 * T)
	newcomer := swim.Update{Member: 5, From: 1, State: swim.Alive} // as a list has it: in its sender's name
	out := s.hear(60*T, 1, swim.Message{Kind: swim.PushPullReply, Stream: true, Updates: []swim.Update{alive(1, 0), newcomer}})
	require.Len(t, sends(out, swim.Ping), 1)
	return s, 60 * T, sends(out, swim.Ping)[0]
}

func TestTakingAMemberBackKeepsItsNewsQueued(t *testing.T) {
	s, now, ping := healing(t)
	require.Equal(t, 1, s.Queued(), "that 5 is alive")

	s.ack(now, ping)

	assert.Equal(t, 2, s.Queued(), "that 5 and 1 are alive")
}

func TestTheAckThatTakesAMemberBackIsRelayed(t *testing.T) {
	s, now, _ := healing(t) // that ping is lost
	forOther := sends(s.hear(now, 2, swim.Message{Kind: swim.PingReq, Seq: 7, Target: 1}), swim.Ping)[0]

	out := s.ack(now, forOther)

	assert.Equal(t, swim.Alive, s.state(1))
	assert.Len(t, sends(out, swim.Ack), 1)
}
