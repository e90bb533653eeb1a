package swim_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/checks/swimtest"
	"github.com/swimlab/swimlab/swim"
)

// reconnecting is a group that tries those it has lost every 30 s.
func reconnecting(c *swim.Config) { c.ReconnectInterval = 30 * T }

// cut parts a group: those below at from the others, or with 0 everybody from everybody.
func cut(c *swimtest.Cluster, at int) {
	for i := range c.Members {
		for j := range c.Members {
			if i != j && (at == 0 || i < at != (j < at)) {
				c.Drop(swim.ID(i), swim.ID(j), 0, -1)
			}
		}
	}
}

// whole says whether everybody lists everybody.
func whole(c *swimtest.Cluster) bool {
	for _, m := range c.Members {
		if m.GroupSize() != len(c.Members) {
			return false
		}
	}
	return true
}

// After a cut of a minute, by which each side has declared the other faulty, the group finds
// together again; without a way back it never does.
func TestAGroupFindsTogetherAfterACut(t *testing.T) {
	for _, from := range []struct {
		name      string
		at, after int // the cut; intervals until the group is whole, at most
	}{{"halves", 4, 2}, {"one alone", 1, 5}, {"each alone", 0, 5}} {
		t.Run(from.name, func(t *testing.T) {
			for seed := range uint64(10) {
				cfg := swim.Deployed()
				for _, cfg.ReconnectInterval = range []time.Duration{0, 30 * time.Second} {
					c := newCluster(cfg, 8, 100*time.Millisecond, time.Millisecond, seed)
					c.Run(10 * time.Second)
					cut(c, from.at)
					c.Run(time.Minute)
					require.False(t, whole(c))
					c.Heal()
					c.Run(time.Duration(from.after) * 30 * time.Second)
					assert.Equal(t, cfg.ReconnectInterval > 0, whole(c), "seed %d, reconnect interval %v", seed, cfg.ReconnectInterval)
				}
			}
		})
	}
}

// The group as a whole tries a member that has crashed about once an interval, however many they
// are; with ReconnectAll each of them does.
func TestHowOftenAFaultyMemberIsTried(t *testing.T) {
	const intervals = 200
	for _, all := range []bool{false, true} {
		tries := 0
		for id := range 7 {
			s := newSubject(t, 8, paper(comesBack, reconnecting, func(c *swim.Config) { c.ReconnectAll = all }))
			s.BumpIncarnation(0, &swim.Output{})
			for range id { // each at other moments
				s.live(T)
			}
			s.learn(0, 1, faulty(7, 0))
			for _, m := range ofKind(s.live(intervals*30*T), swim.PushPull) {
				assert.EqualValues(t, 7, m.To)
				tries++
			}
		}
		if all {
			assert.Equal(t, 7*intervals, tries)
		} else {
			assert.InDelta(t, intervals, tries, 66) // 5 sd
		}
	}
}

// Those that have left of their own will are left alone, and while nobody is missing there is
// nothing to wake up for.
func TestNobodyIsTriedWhoLeft(t *testing.T) {
	s := newSubject(t, 2, paper(comesBack, reconnecting))
	s.learn(0, 1, left(1, 0))
	assert.Empty(t, ofKind(s.live(300*T), swim.PushPull))
}

// The cut lasts so long that each side forgets the other, and keeps only the IDs to reconnect to.
func TestReconnectionEndsWhenAForgottenMemberIsBack(t *testing.T) {
	cfg := swim.Deployed()
	cfg.ReapAfterPass, cfg.ReconnectInterval, cfg.PushPullInterval = true, 30*time.Second, 0
	c := newCluster(cfg, 8, 100*time.Millisecond, time.Millisecond, 1)
	cut(c, 4)
	c.Run(5 * time.Minute)
	require.Equal(t, swim.Unknown, c.Members[0].Lookup(7).State)
	c.Heal()
	c.Run(10 * time.Minute)
	require.True(t, whole(c))
	clear(c.Sent)
	c.Run(5 * time.Minute)
	assert.Zero(t, c.Sent[swim.PushPull])
}
