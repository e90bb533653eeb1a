package sim

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"time"

	"github.com/swimlab/swimlab/internal/shell"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/swim"
	"github.com/swimlab/swimlab/vivaldi"
)

// coordinateStream is of the random numbers that coordinates take. It lies beyond
// those of the members, so that members with coordinates and without send the same.
const (
	coordinateStream uint64 = 1<<63 + iota
	dedicatedStream
)

// tracker keeps the members' network coordinates, in the way of HashiCorp's Serf:
// a member's acks carry its coordinate and error estimate, and a member learns from
// its own direct probes that are answered within the ping time-out. It sends
// nothing. An ack passed on by a helper, or sent over a stream, says nothing about
// the way to the target.
type tracker struct {
	cluster *Cluster
	config  vivaldi.MemberConfig
	rng     *rand.Rand
	nodes   []*vivaldi.Member[uint32]
	stacks  []shell.CoordinateStack // nil for a member that has had no coordinate layer
	probes  [][]directProbe         // by member, the pings that can still yield a sample
	samples []int
	// heard has, by member and peer, the coordinate on the peer's last ack. It is nil without layers.
	heard   map[[2]uint32]vivaldi.Coordinate
	doubled *dedicated // nil unless a measure asked for it
	// onSample are called when a member has learnt from a probe.
	onSample []func(id uint32)
	errors   []float64 // reused, because a large cluster has gigabytes of pairs
}

// directProbe is a ping that awaits its ack.
type directProbe struct {
	id       scenario.Probe
	target   uint32
	sent     time.Duration // by the member's own clock
	timeout  time.Duration // a later ack is no sample
	answered bool
	place    vivaldi.Coordinate // what the target's ack carries
	estimate float64
}

// trackCoordinates has the members keep the coordinates that the scenario asks for.
func (c *Cluster) trackCoordinates() {
	c.tracker = c.newTracker(c.scenario.System.Coordinates.Config())
	if c.layered {
		c.tracker.heard = map[[2]uint32]vivaldi.Coordinate{}
	}
}

// newTracker has the members keep coordinates.
func (c *Cluster) newTracker(config vivaldi.MemberConfig) *tracker {
	config.Filter.Peers = min(config.Filter.Peers, len(c.members)) // a filter reserves its memory
	s := &tracker{
		cluster: c,
		config:  config,
		rng:     stream(c.scenario.Seed, coordinateStream),
		nodes:   make([]*vivaldi.Member[uint32], len(c.members)),
		stacks:  make([]shell.CoordinateStack, len(c.members)),
		probes:  make([][]directProbe, len(c.members)),
		samples: make([]int, len(c.members)),
	}
	for id := range s.nodes {
		s.nodes[id] = newVivaldi(s.config, s.rng)
	}
	c.log.OnMessage(scenario.Written, s.sent)
	c.log.OnMessage(scenario.Read, s.received)
	return s
}

// reset gives a restarted member the state of a new process. s may be nil.
func (s *tracker) reset(id uint32) {
	if s == nil {
		return
	}
	s.nodes[id], s.stacks[id], s.probes[id] = newVivaldi(s.config, s.rng), nil, nil
	maps.DeleteFunc(s.heard, func(pair [2]uint32, _ vivaldi.Coordinate) bool { return pair[0] == id })
	if d := s.doubled; d != nil {
		d.nodes[id] = newVivaldi(s.config, d.rng)
	}
}

// newVivaldi cannot fail: the scenario has been checked.
func newVivaldi(config vivaldi.MemberConfig, rng *rand.Rand) *vivaldi.Member[uint32] {
	node, err := vivaldi.NewMember[uint32](config, rng)
	if err != nil {
		panic(fmt.Sprintf("sim: coordinates that were checked: %v", err))
	}
	return node
}

func (s *tracker) sent(now time.Duration, m *scenario.Message) {
	if m.BeginsProbe {
		s.awaitAck(now, m)
		return
	}
	if p := s.probeAnsweredBy(m); p != nil && !p.answered {
		p.answered = true
		p.place, p.estimate = s.reply(m.From, m.To)
	}
}

// awaitAck notes a ping. Without layers, a member waits only for its latest one. Layers may send several at a time,
// and extend their timeout.
func (s *tracker) awaitAck(now time.Duration, ping *scenario.Message) {
	sender := &s.cluster.members[ping.From]
	p := directProbe{id: ping.Probe, target: ping.To, sent: sender.time(now), timeout: s.cluster.systemOf(ping.From).PingTimeout}
	open := s.probes[ping.From][:0]
	if layers := sender.swim().layers; layers != nil {
		p.timeout = max(p.timeout, layers.PingTimeout())
		open = slices.DeleteFunc(s.probes[ping.From], func(old directProbe) bool {
			return p.sent-old.sent > old.timeout || old.id == p.id && old.target == p.target
		})
	}
	s.probes[ping.From] = append(open, p)
}

func (s *tracker) received(now time.Duration, m *scenario.Message) {
	p := s.probeAnsweredBy(m)
	if p == nil {
		return
	}
	p.id = scenario.Probe{} // a second ack is no second sample
	now = s.cluster.members[m.To].time(now)
	if now-p.sent > p.timeout {
		return
	}
	believed, learnt, err := s.update(m.To, now, p)
	if err == nil && s.heard != nil {
		s.heard[[2]uint32{m.To, p.target}] = believed
	}
	if !learnt {
		return
	}
	s.samples[m.To]++
	for _, f := range s.onSample {
		f(m.To)
	}
}

// probeAnsweredBy is the receiver's ping that a message answers, if the target itself sends it.
func (s *tracker) probeAnsweredBy(m *scenario.Message) *directProbe {
	if ack := m.Content.(*swim.Message); ack.Kind != swim.Ack || ack.Stream {
		return nil
	}
	for i := range s.probes[m.To] {
		if p := &s.probes[m.To][i]; m.Probe == p.id && m.From == p.target {
			return p
		}
	}
	return nil
}

// dedicated is a Vivaldi of its own beside the members', as the paper's evaluation
// has it: each member samples fixed neighbours drawn at random. Whenever a member
// has learnt from a probe, its double here takes one sample too, so both have the
// same number and meet the same network.
type dedicated struct {
	cluster    *Cluster
	rng        *rand.Rand
	nodes      []*vivaldi.Member[uint32]
	neighbours [][]uint32
	at         []int
}

// dedicatedNeighbours is where the paper found little gain in more.
const dedicatedNeighbours = 32

// double is the dedicated Vivaldi, which it starts.
func (s *tracker) double() *dedicated {
	if s.doubled != nil {
		return s.doubled
	}
	c := s.cluster
	d := &dedicated{cluster: c, rng: stream(c.scenario.Seed, dedicatedStream), at: make([]int, len(c.members))}
	for id := range c.members {
		d.nodes = append(d.nodes, newVivaldi(s.config, d.rng))
		var others []uint32
		for _, other := range d.rng.Perm(len(c.members)) {
			if other != id && len(others) < dedicatedNeighbours {
				others = append(others, uint32(other))
			}
		}
		d.neighbours = append(d.neighbours, others)
	}
	s.doubled = d
	s.onSample = append(s.onSample, d.sample)
	return d
}

// sample has a member's double learn from its next neighbour that runs.
func (d *dedicated) sample(id uint32) {
	list := d.neighbours[id]
	for range list {
		if d.at[id] == len(list) {
			d.at[id] = 0
			d.rng.Shuffle(len(list), func(i, j int) { list[i], list[j] = list[j], list[i] })
		}
		if h := d.cluster.log.Histories[list[d.at[id]]]; h.Started == scenario.Never || h.Replaced {
			d.substitute(id, d.at[id])
		}
		peer := list[d.at[id]]
		d.at[id]++
		if !d.cluster.isRunning(peer) {
			continue
		}
		place := d.nodes[peer].Coordinate()
		network := d.cluster.links.Links
		network.Rng = d.rng // messages must not notice
		rtt := network.Travel(id, peer) + network.Travel(peer, id)
		// A refused sample is a sample all the same.
		_ = d.nodes[id].Update(d.cluster.now, peer, &place, d.nodes[peer].ErrorEstimate(), rtt)
		return
	}
}

// substitute replaces a member's neighbor with a random running member that isn't its neighbor yet, if there is one.
// Neighbors are first drawn from all members that the trial will ever have, and under churn few of those run at a time.
func (d *dedicated) substitute(id uint32, index int) {
	var candidates []uint32
	for _, other := range d.cluster.running() {
		if other != id && !slices.Contains(d.neighbours[id], other) {
			candidates = append(candidates, other)
		}
	}
	if len(candidates) > 0 {
		d.neighbours[id][index] = candidates[d.rng.IntN(len(candidates))]
	}
}
