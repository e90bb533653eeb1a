package faults

import (
	"fmt"
	"slices"
	"time"
)

// A side is the senders or receivers of a rule. It's nil if the rule omits it.
type side func(*process) bool

// A placedRule is a rule whose hosts and times are known.
type placedRule struct {
	rule
	key                string
	senders, receivers side
	during             span
	moment             moment // when it starts
	latestEnd          time.Duration
}

func anyone(*process) bool { return true }

// newSide returns the side of a rule that chose some processes at a moment. It also has those that later succeed them.
func newSide(s selector, chosen []*process, m moment) side {
	switch {
	case s.isOmitted():
		return nil
	case s.site != "":
		return func(p *process) bool { return p.host.site == s.site }
	}
	return func(p *process) bool {
		return slices.Contains(chosen, p) || p.start.moment >= m && slices.Contains(chosen, p.host.current(m))
	}
}

func (r *placedRule) selects(from, to *process) bool {
	switch {
	case r.senders == nil && r.receivers == nil:
		return true
	case r.senders == nil:
		return r.receivers(to) && !r.receivers(from)
	case r.receivers == nil:
		return r.senders(from) && !r.senders(to)
	}
	return r.senders(from) && r.receivers(to)
}

func (r *placedRule) covers(from, to *process) bool {
	return r.selects(from, to) || r.bothWays && r.selects(to, from)
}

// placeRules turns network.rules and the network faults into rules between hosts.
func (a *audit) placeRules() (rules []*placedRule) {
	start := a.processes[a.members-1].start.moment + 1
	for i, r := range a.network.rules {
		initial := func(s selector) side {
			return newSide(s, filter(a.processes[:a.members], func(p *process) bool { return slices.Contains(s.ids, p.member) }), start)
		}
		rules = append(rules, &placedRule{r, fmt.Sprint("network.rules.", i), initial(r.from), initial(r.to), span{0, never}, start, never})
		a.cover("network.rules")
	}
	for _, f := range filter(a.injected, func(f *injection) bool { return slices.Contains(networkKinds, f.kind) }) {
		r := placedRule{f.rule, f.key, newSide(f.rule.from, f.targets, f.moment), newSide(f.rule.to, f.peers, f.moment), span{f.start, f.end}, f.moment, f.latestEnd}
		if f.rule.from.isOmitted() {
			r.receivers = newSide(f.rule.to, f.targets, f.moment)
		}
		switch f.kind {
		case "one_way":
			r.block = "everything"
		case "partition":
			r.senders, r.bothWays, r.block = newSide(f.who, f.targets, f.moment), true, "everything"
		case "loss":
			rules = append(rules, placeLoss(f, r)...)
			continue
		}
		rules = append(rules, &r)
		if slices.ContainsFunc(f.peers, func(p *process) bool { return slices.Contains(f.targets, p) }) {
			if from, to := f.rule.from, f.rule.to; (from.isRandom() || to.isRandom()) && !from.overlap && !to.overlap {
				a.promise(f.key, sharedSides, required)
			}
		}
	}
	return rules
}

// placeLoss returns one rule for each direction, because both ends of a link can lose a datagram.
func placeLoss(f *injection, r placedRule) (rules []*placedRule) {
	r.lose = f.lossRate
	out, in := r, r
	out.senders, out.receivers = newSide(f.who, f.targets, f.moment), anyone
	in.senders, in.receivers = anyone, out.senders
	if f.direction != "in" {
		rules = append(rules, &out)
	}
	if f.direction != "out" {
		rules = append(rules, &in)
	}
	return rules
}

// promiseRuleWarnings expects the warnings about a rule's other side and its links.
func (a *audit) promiseRuleWarnings(r *placedRule) {
	hasLink := func(processes []*process) bool {
		return slices.ContainsFunc(processes, func(from *process) bool {
			return slices.ContainsFunc(processes, func(to *process) bool { return from.host != to.host && r.covers(from, to) })
		})
	}
	atStart := a.running(r.moment)
	ever := filter(a.processes, func(p *process) bool { return p.start.at < r.latestEnd && p.stopTime() > r.during.least })
	if !hasLink(atStart) {
		later := filter(a.processes, func(p *process) bool { return p.stopTime() > r.during.least })
		a.promise(r.key, emptySide, requiredIf(!hasLink(later) && (r.senders == nil) != (r.receivers == nil)))
	}
	for _, p := range ever {
		if r.links > 0 && p.start.Replaces >= 0 && p.start.at > r.during.least {
			isCovered := func(other *process) bool { return other.host != p.host && (r.covers(p, other) || r.covers(other, p)) }
			a.promise(r.key, newLinks, requiredIf(slices.ContainsFunc(a.processes, isCovered) && p.start.at < r.during.most))
		}
	}
}

func (r *placedRule) isInForce(at time.Duration) bool {
	return r.during.least <= at && at < r.during.most
}
