package sim

import (
	"time"

	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/swim"
)

// This file models members' sites, the mean RTTs between members, and bandwidth limits.

// siteName returns the name of a member's site, or "" without network.sites.
func (l *links) siteName(id swim.ID) string {
	if len(l.Sites) == 0 {
		return ""
	}
	return l.Sites[l.siteOf(uint32(id))].Name
}

// trueRTT is the mean RTT between two members under the rules in force now. docs/events.md defines it.
func (l *links) trueRTT(a, b swim.ID) time.Duration { return l.meanRTT(a, b, l.InForce) }

// roundTrip returns the RTT that coordinates should predict. It equals trueRTT, except that with a dataset it leaves
// out jitter, which counts as measurement noise.
func (l *links) roundTrip(a, b uint32) time.Duration {
	rtt := l.trueRTT(swim.ID(a), swim.ID(b))
	if l.rtts != nil {
		rtt -= 2 * l.Jitter.Mean()
	}
	return rtt
}

// distance returns the mean RTT between two members, ignoring faults. Metrics must use trueRTT instead.
func (l *links) distance(a, b swim.ID) time.Duration { return l.meanRTT(a, b, l.standing) }

func (l *links) meanRTT(a, b swim.ID, rules []*scenario.Rule) time.Duration {
	if a == b {
		return 0
	}
	return l.meanDelay(uint32(a), uint32(b), rules) + l.meanDelay(uint32(b), uint32(a), rules)
}

// meanDelay returns the expected one-way delay between two members: the base
// latency, jitter, any delay specific to that pair, and the delay of each
// rule that applies.
func (l *links) meanDelay(from, to uint32, rules []*scenario.Rule) time.Duration {
	d := l.Latency.Mean() + l.Jitter.Mean()
	if l.Way != nil {
		d += l.Way(from, to)
	}
	for _, r := range rules {
		if r.Applies(from, to) {
			d += r.Delay.Mean()
		}
	}
	return d
}

// bottlenecks records when each link with limited bandwidth is next idle. Messages wait for a link in an unbounded FIFO
// queue.
type bottlenecks struct {
	uplinks []time.Duration // by member
	between []time.Duration // by the sites of sender and receiver
}

// newBottlenecks returns the state for simulating queues on links with
// limited bandwidth, or nil if the network has no such limit.
func newBottlenecks(s *scenario.Scenario) *bottlenecks {
	if s.Network.Bandwidth+s.Network.BandwidthBetweenSites == 0 {
		return nil
	}
	sites := len(s.Network.Sites)
	return &bottlenecks{make([]time.Duration, s.Capacity()), make([]time.Duration, sites*sites)}
}

// occupy queues a message on its sender's uplink and, if it crosses sites, on the link between them. It returns the
// time until both links have transmitted it.
func (l *links) occupy(now time.Duration, from, to uint32, bytes int) (wait time.Duration) {
	use := func(free *time.Duration, b scenario.Bandwidth) {
		*free = max(*free, now) + b.Takes(bytes)
		wait = max(wait, *free-now)
	}
	if l.Bandwidth > 0 {
		use(&l.narrow.uplinks[from], l.Bandwidth)
	}
	if l.BandwidthBetweenSites > 0 && len(l.Sites) > 0 && l.siteOf(from) != l.siteOf(to) {
		use(&l.narrow.between[l.siteOf(from)*len(l.Sites)+l.siteOf(to)], l.BandwidthBetweenSites)
	}
	return wait
}
