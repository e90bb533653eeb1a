package faults

import (
	"math/rand/v2"
	"slices"
	"time"
)

// Times are multiples of tick, plus a few microseconds that differ between faults. The steps of two faults therefore
// never coincide, which would leave their order open, except that some faults deliberately start together.
const tick = 100 * time.Millisecond

var (
	membershipKinds = []string{"crash", "leave", "restart", "join", "churn"}
	processKinds    = []string{"pause", "slow", "cpu_exhaustion", "clock", "behave"}
	stallingKinds   = []string{"pause", "slow", "cpu_exhaustion"}
	networkKinds    = []string{"partition", "one_way", "loss", "rule"}
)

var swimSystems = []string{
	"preset: lan, push_pull_interval: 5s",
	"preset: deployed, push_pull_interval: 5s",
	"preset: local",
	withoutTCP,
}

const withoutTCP = "preset: paper, protocol_period: 500ms, ping_timeout: 150ms"

type generator struct {
	*rand.Rand
	definition
	likely    []int // members that are probably running
	next      int   // the number of the next new member, or -1 if that is hard to predict
	untouched int   // roughly how many members no fault has targeted
	reorders  int
	hasLinks  bool
	offset    time.Duration // added to the current fault's durations
}

func pick[T any](rng *rand.Rand, choices ...T) T { return choices[rng.IntN(len(choices))] }

func (g *generator) oneIn(n int) bool { return g.IntN(n) == 0 }

func (g *generator) ticks(least, most int) time.Duration {
	return time.Duration(least+g.IntN(most-least+1))*tick + g.offset
}

// drawDefinition draws two to five faults. The first one usually changes the membership, and the others follow closely.
func drawDefinition(seed int) definition {
	g := &generator{Rand: rand.New(rand.NewPCG(uint64(seed), 1))}
	g.seed, g.members, g.duration = seed, 6+g.IntN(4), 30*time.Second
	g.protocol = pick(g.Rand, "swim", "swim", "swim", "swim", "heartbeat", "gossip", "rapid")
	if g.protocol == "swim" {
		g.system = pick(g.Rand, swimSystems...) + ", wire: {codec: memberlist, count_only: true}, layers: [stopwatch]"
	}
	g.likely, g.next, g.untouched = numbers(0, g.members), g.members, g.members
	g.drawNetwork()
	at := g.ticks(1, 30)
	for i := range 2 + g.IntN(4) {
		kind := pick(g.Rand, "crash", "leave", "restart", "restart", "restart", "join", "churn")
		if g.oneIn(2) && (i > 0 || g.oneIn(2)) {
			kind = pick(g.Rand, slices.Concat(processKinds, networkKinds, []string{"rule", "rule", "slow", "behave"})...)
		}
		if i > 0 && slices.Contains(processKinds, g.faults[i-1].kind) && g.oneIn(3) {
			kind = "restart"
		}
		g.offset = 0
		if i > 0 && g.faults[i-1].every == 0 && g.oneIn(10) {
			g.offset = time.Duration(i) * 37 * time.Nanosecond
		} else {
			at = at.Truncate(tick) + g.ticks(1, 40) + time.Duration(i+1)*time.Microsecond
		}
		f := g.drawFault(kind, at)
		if g.offset > 0 {
			f.every = 0 // otherwise, even its first step would come in an unspecified order
		}
		g.faults = append(g.faults, f)
	}
	if g.oneIn(8) { // the list needn't be in order of time
		slices.Reverse(g.faults)
	}
	return g.definition
}

func numbers(first, count int) (all []int) {
	for i := range count {
		all = append(all, first+i)
	}
	return all
}

func (g *generator) drawNetwork() {
	n := &g.network
	if !g.oneIn(5) {
		n.sites = pick(g.Rand, []int{3, g.members - 3}, []int{2, g.members - 4, 2})
	}
	if n.dataset = g.oneIn(4); !n.dataset {
		n.latency = 2 * time.Millisecond
		if n.sites != nil && g.oneIn(2) {
			n.betweenSites = 7 * time.Millisecond
		}
	}
	if g.oneIn(8) {
		n.jitter = 500 * time.Nanosecond // too little to hide which delays apply
	}
	n.lose = pick[percent](g.Rand, 0, 0, 0, 0, 10)
	n.duplicate = pick[percent](g.Rand, 0, 0, 0, 30)
	if g.oneIn(8) {
		g.drawReordering(&n.effects)
	}
	for range pick(g.Rand, 0, 0, 0, 1, 1, 2) {
		n.rules = append(n.rules, g.drawRule(g.fixedSelector))
	}
}

// drawReordering gives each source of reordering its own bit in the microseconds, so that a delay shows which applied.
func (g *generator) drawReordering(e *effects) {
	e.reorder, e.reorderDelay = pick[percent](g.Rand, 25, 50), 30*time.Millisecond+time.Microsecond<<g.reorders
	g.reorders++
}

func (g *generator) fixedSelector() selector {
	if g.network.sites != nil && (len(g.likely) == 0 || !g.oneIn(3)) {
		return selector{site: pick(g.Rand, siteNames[:len(g.network.sites)]...)}
	}
	if len(g.likely) == 0 {
		return selector{members: 1, overlap: true}
	}
	var ids []int
	for _, i := range g.Perm(len(g.likely))[:min(len(g.likely), 1+g.IntN(3))] {
		ids = append(ids, g.likely[i])
	}
	return selector{ids: ids}
}

func (g *generator) selector() selector {
	if last := len(g.faults) - 1; last >= 0 && g.oneIn(2) { // aim at the same members again
		previous := g.faults[last]
		if !previous.who.isOmitted() && !previous.who.isRandom() && (previous.who.site != "" && previous.every > 0 || !slices.Contains(membershipKinds, previous.kind)) {
			return previous.who
		}
	}
	if g.oneIn(2) {
		return g.fixedSelector()
	}
	s := selector{members: 1 + g.IntN(3)}
	if g.oneIn(2) {
		s = selector{fraction: pick[percent](g.Rand, 25, 25, 34, 34, 50, 50, 100)}
	}
	s.overlap = g.oneIn(4) || g.size(s) > g.untouched && !g.oneIn(8)
	return s
}

// size estimates the number of targets.
func (g *generator) size(s selector) int {
	if s.site != "" {
		return g.network.sites[slices.Index(siteNames, s.site)]
	}
	return s.members + len(s.ids) + (int(s.fraction)*g.members+50)/100
}

func (g *generator) drawRule(side func() selector) (r rule) {
	switch g.IntN(7) {
	case 0:
	case 1:
		r.to = side()
	case 2, 3:
		r.from = side()
	case 4, 5:
		r.from, r.to = side(), side()
	case 6:
		r.from = side()
		r.to = r.from
	}
	r.bothWays = g.oneIn(2)
	if !g.hasLinks && g.oneIn(6) {
		g.hasLinks, r.links = true, pick[percent](g.Rand, 30, 60)
		r.effects = pick(g.Rand, effects{block: "datagrams"}, effects{delay: 40*time.Millisecond + 256*time.Microsecond})
		return r
	}
	switch g.IntN(6) {
	case 0:
		r.block = pick(g.Rand, "everything", "datagrams", "connections")
	case 1:
		r.lose = pick[percent](g.Rand, 20, 50, 100)
	case 2:
		r.duplicate = pick[percent](g.Rand, 20, 50, 100)
	case 3:
		g.drawReordering(&r.effects)
	}
	if r.effects == (effects{}) || r.block == "" && g.oneIn(3) {
		r.delay = time.Duration(1+g.IntN(9)) * 10 * time.Millisecond
	}
	if g.protocol == "swim" && (r.lose > 0 || r.block == "datagrams") && g.oneIn(3) {
		r.largerThan = pick(g.Rand, 30, 60)
	}
	return r
}

func (g *generator) drawFault(kind string, at time.Duration) fault {
	if kind == "behave" && g.protocol != "swim" {
		kind = "pause"
	}
	f := fault{kind: kind, at: exactly(at), who: g.selector()}
	if !slices.Contains(membershipKinds, kind) && (slices.Contains(stallingKinds, kind) || !g.oneIn(5)) {
		f.lasts = exactly(g.ticks(10, 150))
		if g.oneIn(6) {
			f.lasts = span{2 * time.Second, 6 * time.Second}
		}
	}
	if kind != "restart" && kind != "churn" && g.oneIn(8) {
		f.at.most += time.Second
	}
	switch kind {
	case "crash", "leave":
		g.forget(f.who)
	case "restart":
		g.drawRestart(&f)
	case "join":
		g.drawJoin(&f)
	case "churn":
		g.drawChurn(&f)
	case "pause":
		f.suspend = g.oneIn(3)
	case "slow", "cpu_exhaustion":
		f.stall, f.run = g.ticks(2, 30), g.ticks(1, 15)
		f.wholeBlocks = kind == "slow" && f.lasts.most > 0 && f.lasts.isConstant() && g.oneIn(3)
		if g.oneIn(8) {
			f.backlog = 3
		}
	case "clock":
		if f.speed = pick(g.Rand, 0, 0.5, 2); f.speed == 0 || g.oneIn(3) {
			f.jump = g.ticks(5, 30)
		}
		if f.speed == 0 {
			f.lasts = span{}
		}
	case "behave":
		f.tag, f.healthy = len(g.faults)+1, g.oneIn(3)
	case "loss":
		f.lossRate, f.direction = pick[percent](g.Rand, 30, 60, 100), pick(g.Rand, "", "in", "out", "both")
	case "one_way":
		f.rule.from, f.rule.to, f.who = f.who, g.selector(), selector{}
	case "rule":
		f.rule, f.who = g.drawRule(g.selector), selector{}
	}
	if kind != "join" {
		g.untouched -= g.size(f.who) + g.size(f.rule.from) + g.size(f.rule.to)
	}
	return f
}

// forget keeps later faults from naming members that this one probably stops. A few still do, to test the error.
func (g *generator) forget(s selector) {
	if s.ids == nil && !g.oneIn(6) {
		g.likely = nil
	}
	g.likely = slices.DeleteFunc(g.likely, func(id int) bool { return slices.Contains(s.ids, id) })
}

func (g *generator) drawRestart(f *fault) {
	f.sameName = g.protocol == "swim" && (g.oneIn(2) || f.who.fraction > 0)
	f.newAddress = f.sameName && g.oneIn(6)
	if f.who.fraction > 0 && !f.sameName {
		f.who.members, f.who.fraction = g.size(f.who), 0
	}
	if !f.sameName {
		g.next = -1
	}
	if g.oneIn(2) {
		f.every = g.ticks(5, 50)
	}
	var stopped selector
	hasStopped := false
	for _, earlier := range g.faults {
		if earlier.kind == "crash" || earlier.kind == "leave" {
			stopped, hasStopped = earlier.who, true
		}
	}
	if hasStopped && g.oneIn(2) || g.oneIn(10) {
		if f.who = (selector{members: pick(g.Rand, 1, 1, 2)}); hasStopped && !stopped.isRandom() && g.oneIn(2) {
			f.who = stopped
		}
		if f.who.ids == nil || g.has("crash") || g.oneIn(2) {
			return
		}
	}
	f.down, f.leave = g.ticks(1, 60), g.oneIn(3)
	if f.who.members > 0 && f.who.overlap {
		f.who.members += g.IntN(3)
	}
	if f.every == 0 || g.oneIn(2) { // otherwise, later faults may name members that await their turn
		g.forget(f.who)
	}
}

func (g *generator) drawJoin(f *fault) {
	f.who, f.via = selector{members: 1 + g.IntN(3)}, pick(g.Rand, "", "random")
	if g.oneIn(2) {
		f.every = g.ticks(1, pick(g.Rand, 20, 20, 150))
	}
	if g.oneIn(3) {
		f.giveUpAfter = g.ticks(5, 30)
	}
	if g.untouched += f.who.members; g.next >= 0 {
		g.likely = append(g.likely, g.next)
		g.next += f.who.members
	}
}

func (g *generator) drawChurn(f *fault) {
	f.who, f.down, f.leaves = selector{}, g.ticks(0, 30), pick[percent](g.Rand, 0, 0, 50, 100)
	if !g.oneIn(4) {
		f.lasts = exactly(g.ticks(30, 150))
	}
	switch life := g.ticks(30, 90); g.IntN(4) {
	case 0:
		f.lifetime = exactly(life)
	case 1:
		f.lifetime = span{life, life + 4*time.Second}
	default:
		f.departures = pick(g.Rand, 0.1, 0.5, 1)
	}
	g.likely, g.next = nil, -1
}
