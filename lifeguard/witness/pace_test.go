package witness_test

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/swim"
	"github.com/swimlab/swimlab/swim/live/profile"
)

// isLastProbe tells a last probe's messages from an ordinary probe's, whose sequence numbers count up from 1.
func isLastProbe(s swim.Send) bool { return s.Message.Seq > 1<<16 }

// timesOfLastProbes runs a court until a time, and returns when its last probes began.
func timesOfLastProbes(c *court, end time.Duration) (began []time.Duration) {
	for c.node.Deadline() <= end {
		c.sent = nil
		if c.runUntil(c.node.Deadline()); slices.ContainsFunc(c.sent, isLastProbe) {
			began = append(began, c.now)
		}
	}
	return began
}

func TestLastProbesSlowDownWithTheMembersHealthOnlyIfNobodyReplies(t *testing.T) {
	oneNack := func(asked int, _ swim.Send) []swim.Kind {
		if asked%3 == 0 {
			return []swim.Kind{swim.Nack}
		}
		return nil
	}
	for name, tc := range map[string]struct {
		helpers func(int, swim.Send) []swim.Kind
		apart   time.Duration
	}{"no reply": {always(), 8 * time.Second}, "one nack": {oneNack, time.Second}} {
		c := newCourt(t, profile.LAN(), 16, tc.helpers)
		timeout, _ := c.bounds(16)
		c.runUntil(timeout - time.Millisecond)
		for incarnation := range uint32(7) { // Each refutation raises the health score.
			c.tell(2, swim.Message{Kind: swim.Gossip, Updates: []swim.Update{{Member: accuser, From: 2, Incarnation: incarnation, State: swim.Suspect}}})
		}
		require.Equal(t, 7, c.lifeguard.Health().Score())

		began := timesOfLastProbes(c, timeout+10*time.Second)

		require.NotEmpty(t, began, name)
		first := timeout - time.Second // it leads the timeout by one period
		assert.InDelta(t, tc.apart, began[0]-first, float64(time.Millisecond), name)
	}
}

func TestLastProbeAsksMembersThatAreNotSuspected(t *testing.T) {
	c := newCourt(t, profile.LAN(), 8, always(swim.Nack))
	timeout, _ := c.bounds(8)
	c.runUntil(timeout - 2*time.Second)
	for id := swim.ID(2); id <= 4; id++ {
		c.tell(7, swim.Message{Kind: swim.Gossip, Updates: []swim.Update{{Member: id, From: 7, State: swim.Suspect}}})
	}

	c.runUntil(timeout + time.Second)

	var asked []swim.ID
	for _, s := range c.sent {
		if isLastProbe(s) && s.Message.Kind == swim.PingReq {
			asked = append(asked, s.To)
		}
	}
	assert.ElementsMatch(t, []swim.ID{5, 6, 7}, asked)
}
