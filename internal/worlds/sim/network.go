package sim

import (
	"time"

	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/swim"
)

// links is the network at work: who can reach whom, and how fast.
type links struct {
	scenario.Links
	rtts *recordings // nil without a dataset
	host []int       // the dataset's host that each member runs on; nil without a dataset

	siteOf   func(id uint32) int // see [scenario.Schedule.SiteOf]
	standing []*scenario.Rule    // the rules that always hold
	narrow   *bottlenecks        // nil without a bandwidth
}

// newLinks is the network of a scenario.
func newLinks(s *scenario.Scenario, rtts *recordings) links {
	l := links{Links: scenario.Links{Network: s.Network, Rng: stream(s.Seed, networkStream)}, rtts: rtts, narrow: newBottlenecks(s)}
	if rtts != nil {
		host := s.PlaceOnHosts(rtts.RTTs, stream(s.Seed, hostStream))
		l.host = host
		l.Way = func(from, to uint32) time.Duration { return rtts.oneWay(host[from], host[to]) }
		if of, is := rtts.RTTs.(leaky); is {
			if _, told := of.Loss(0, 0); told {
				l.Leaks = func(from, to uint32) float64 {
					share, _ := of.Loss(host[from], host[to])
					return share
				}
			}
		}
	}
	return l
}

// transmitCopy has the network lose a message, or deliver it, once or twice. What is lost is decided in
// [scenario.Links], the same for all worlds.
func (c *Cluster) transmitCopy(slot, to uint32) {
	from := c.slots[slot].from
	c.pass(scenario.Sent, to, &c.slots[slot], "")
	delay, again, lost := time.Duration(0), never, ""
	if c.slots[slot].message.Stream {
		delay, lost = c.streamDelay(slot, to)
	} else if c.misses(&c.slots[slot], to) {
		lost = toFormerAddress
	} else {
		delay, again, lost = c.links.Datagram(from, to, c.weigh(slot))
	}
	if c.links.narrow != nil { // what is lost on the way has used the link, too
		wait := c.links.occupy(c.now, from, to, c.size(slot))
		if delay += wait; again != never {
			again += wait
		}
	}
	if lost != "" {
		c.pass(scenario.Lost, to, &c.slots[slot], lost)
		return
	}
	if c.isAwaited(slot, swim.Ping, from) {
		c.dialThenWrite(slot, to, delay)
		return
	}
	c.arrive(slot, to, delay)
	if again != never {
		c.arrive(slot, to, again)
	}
}

// streamDelay draws how long a message over TCP takes, or says why it is lost.
func (c *Cluster) streamDelay(slot, to uint32) (delay time.Duration, lost string) {
	s := &c.slots[slot]
	followed := c.follow(s, to)
	switch {
	case c.misses(s, to):
		return 0, toFormerAddress
	case followed != nil:
		return c.dial(followed)
	}
	delay, lost = c.links.stream(s.from, to, s.message.Kind)
	if c.isAwaited(slot, swim.Ack, to) && lost == "" {
		delay = c.links.Travel(s.from, to) // it needs no handshake
	}
	if lost == "" {
		var resent time.Duration
		resent, lost = c.lossDelay(slot, to)
		delay += resent
	}
	if lost == "" && s.message.Kind == swim.Ping && c.acceptsNoMore(to) {
		lost = atFullQueue
	}
	return delay, lost
}

// weigh is how many bytes a datagram has, where that matters to the network.
func (c *Cluster) weigh(slot uint32) int {
	if !c.links.Weighs() {
		return 0
	}
	return c.size(slot)
}

// size is a message's, before any compression.
func (c *Cluster) size(slot uint32) int {
	s := &c.slots[slot]
	if s.other != nil {
		return s.otherBytes()
	}
	if c.sizes == nil {
		c.sizes = c.scenario.System.Sizes()
	}
	if c.layered {
		return c.sizes.BytesWithPayloads(&s.message)
	}
	return c.sizes.Bytes(&s.message)
}

// leaky is a dataset that may know the loss of each link, as [datasets.Matrix] does.
type leaky interface {
	Loss(i, j int) (share float64, told bool)
}
