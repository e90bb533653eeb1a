package differential

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
)

// Serf's counts vary from run to run, because memberlist has no seed. The verdict doesn't: swim/live either accepts
// everything, or its limit is one that Serf can't pass. A new case must also keep swim/live's bursts well below the
// 1,024 datagrams that a host can hold, or the scheduler decides whether some are lost.
func TestDeliversAllThatItAcceptsAndNoLessThanSerf(t *testing.T) {
	for name, x := range map[string]traffic{
		"events/4 members at 100 a second":      {members: 4, senders: 1, count: 2000, perSecond: 100},
		"events/16 members at 100 a second":     {members: 16, senders: 1, count: 2000, perSecond: 100},
		"events/48 members and 4 senders":       {members: 48, senders: 4, count: 1000, perSecond: 100},
		"events/8 senders at 300 a second":      {members: 16, senders: 8, count: 3000, perSecond: 300},
		"events/1000 a second":                  {members: 4, senders: 1, count: 5000, perSecond: 1000},
		"events/a burst beyond Serf's window":   {members: 4, senders: 1, count: 600},
		"events/bursts of 8 senders":            {members: 8, senders: 8, count: 4000},
		"events/large payloads in bursts":       {members: 8, senders: 4, count: 2000, bytes: 450},
		"events/large payloads at 100 a second": {members: 8, senders: 2, count: 2000, perSecond: 100, bytes: 450},
		"events/slow subscribers":               {members: 4, senders: 1, count: 500, perSecond: 100, takes: 50 * time.Millisecond},

		"queries/a burst":                      {queries: true, members: 3, senders: 1, count: 50},
		"queries/4 askers at 60 a second":      {queries: true, members: 4, senders: 4, count: 600, perSecond: 60},
		"queries/16 members and 4 askers":      {queries: true, members: 16, senders: 4, count: 1000, perSecond: 100},
		"queries/bursts of 8 askers":           {queries: true, members: 8, senders: 8, count: 400, timeout: 10 * time.Second},
		"queries/a burst beyond Serf's window": {queries: true, members: 4, senders: 1, count: 600, timeout: 30 * time.Second},
		"queries/a burst between two members":  {queries: true, members: 2, senders: 1, count: 600},
		"queries/large payloads":               {queries: true, members: 4, senders: 4, count: 500, perSecond: 25, bytes: 800},
		"queries/slow handlers":                {queries: true, members: 4, senders: 2, count: 400, perSecond: 20, takes: 20 * time.Second, timeout: 30 * time.Second},
		"queries/handlers that take minutes":   {queries: true, members: 4, senders: 1, count: 5, takes: 2 * time.Minute, timeout: 3 * time.Minute},
	} {
		t.Run(name, func(t *testing.T) {
			theirs, own := x.deliver(t, startSerfMessenger), x.deliver(t, startLiveMessenger)
			t.Logf("of %d, Serf delivered %d, and swim/live accepted %d and delivered %d", x.count, theirs.delivered, own.accepted, own.delivered)
			assert.Equal(t, own.accepted, own.delivered)
			assert.GreaterOrEqual(t, own.delivered, theirs.delivered)
			assert.Positive(t, theirs.delivered, "the comparison is empty")
		})
	}
}

// Serf's gossip misses a member now and then, so these loads are those that its syncs repair, or that need no forwarding.
func TestDeliversInAClusterWithSerfAgents(t *testing.T) {
	for name, c := range map[string]struct {
		traffic
		accepted int // at least, because a round of gossip during a burst makes room for more
	}{
		"a burst of events":         {traffic{members: 4, senders: 1, count: 600}, 512},
		"events of both libraries":  {traffic{members: 8, senders: 4, count: 500, perSecond: 200}, 500},
		"a burst of queries":        {traffic{queries: true, members: 2, senders: 1, count: 200, timeout: 10 * time.Second}, 200},
		"queries of both libraries": {traffic{queries: true, members: 2, senders: 2, count: 400, perSecond: 40}, 400},
	} {
		t.Run(name, func(t *testing.T) {
			got := c.deliver(t, startLiveMessenger, startSerfMessenger)
			assert.GreaterOrEqual(t, got.accepted, c.accepted)
			assert.Equal(t, got.accepted, got.delivered)
		})
	}
}
