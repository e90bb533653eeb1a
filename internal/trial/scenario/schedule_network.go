package scenario

import (
	"fmt"
	"slices"
)

// This file carries out the network faults, each of which puts some rules in force.

// side is one end of a rule.
type side struct {
	covers  Set
	members []uint32 // those that ran when the rule began
}

// LayNetwork puts the rules that always hold into force, once. Begin does it, unless a world
// wants to know them earlier.
func (s *Schedule) LayNetwork() {
	if s.laid {
		return
	}
	s.laid = true
	var distances []*Rule
	for i := 0; i < len(s.Network.Sites) && !s.Network.BetweenSites.Zero(); i++ {
		here := s.table.membersOn(func(h *host) bool { return h.site == i })
		distances = append(distances, &Rule{From: here, To: here.others(), Effect: Effect{Delay: s.Network.BetweenSites}})
	}
	s.rule(distances, nil)
	for i := range s.Network.Rules {
		s.current = fmt.Sprintf("network.rules.%d", i)
		rule, _, _ := s.drawRule(s.current, &s.Network.Rules[i], "lost on the way")
		s.rule([]*Rule{rule}, nil)
	}
}

func (s *Schedule) partition(step faultStep) {
	blocked := RuleFault{From: &step.Partition.Target, BothWays: true, Effect: Effect{Block: Everything}}
	rule, who, _ := s.drawRule(step.name(), &blocked, "lost at the partition")
	s.locked(func() {
		s.found(len(s.Log.Histories)-len(who), 1, "at least one member on the other side of the partition")
	})
	s.enforce(step, who, nil, rule)
}

func (s *Schedule) blockOneWay(step faultStep) {
	blocked := RuleFault{From: &step.OneWay.From, To: &step.OneWay.To, Effect: Effect{Block: Everything}}
	rule, who, peers := s.drawRule(step.name(), &blocked, "lost on the one-way link")
	s.enforce(step, who, peers, rule)
}

func (s *Schedule) loseMessages(step faultStep) {
	f := step.Loss
	lossy := s.chooseSide(f.Target)
	// Of messages between two of them, those that survive the sender's loss still face the receiver's.
	var rules []*Rule
	if f.Direction != "in" {
		rules = append(rules, &Rule{From: lossy.covers, Effect: Effect{Lose: f.Rate}, Why: "lost by its lossy sender"})
	}
	if f.Direction != "out" {
		rules = append(rules, &Rule{To: lossy.covers, Effect: Effect{Lose: f.Rate}, Why: "lost by its lossy receiver"})
	}
	s.enforce(step, lossy.members, nil, rules...)
}

func (s *Schedule) applyRule(step faultStep) {
	rule, who, peers := s.drawRule(step.name(), step.Rule, "dropped by a network rule")
	if step.Rule.From == nil && step.Rule.To == nil {
		who = []uint32{Nobody} // it affects the whole network, so all members still count as healthy
	}
	s.enforce(step, who, peers, rule)
}

// drawRule chooses the members and links of the rule at key. Its targets are the members in From, or in To if there is
// no From. peers are those in To if it has both.
func (s *Schedule) drawRule(key string, f *RuleFault, why string) (r *Rule, targets, peers []uint32) {
	r = &Rule{Links: f.Links, BothWays: f.BothWays, Effect: f.Effect, Why: why, key: key}
	switch {
	case f.From != nil && f.To != nil:
		from := s.chooseSide(*f.From)
		to := s.chooseSide(*f.To)
		r.From, r.To, targets, peers = from.covers, to.covers, from.members, to.members
		isShared := func(id uint32) bool { return slices.Contains(peers, id) }
		if (f.From.isRandom() || f.To.isRandom()) && !f.From.Overlap && !f.To.Overlap && slices.ContainsFunc(targets, isShared) {
			s.warn(key + " drew the same member for from and to. Choose them with ids or site, or set overlap: true to allow it.")
		}
	case f.From != nil:
		from := s.chooseSide(*f.From)
		r.From, r.To, targets = from.covers, s.otherSide(key, from), from.members
	case f.To != nil:
		to := s.chooseSide(*f.To)
		r.From, r.To, targets = s.otherSide(key, to), to.covers, to.members
	}
	if f.Links > 0 {
		s.locked(func() { r.Draw = s.Rng.Uint64() })
	}
	return r, targets, peers
}

// chooseSide returns a target's members. A site also covers its hosts on which no member runs right now.
func (s *Schedule) chooseSide(t Target) (chosen side) {
	chosen.members = s.choose(t, "is not running when a fault begins at its site")
	s.locked(func() {
		site := s.Network.siteIndex(t.Site)
		chosen.covers = s.table.membersOn(func(h *host) bool { return h.site == site && s.mayAnswer(h) })
		for _, id := range chosen.members {
			chosen.covers[id] = true
		}
	})
	return chosen
}

// mayAnswer reports whether a host may yet respond to a message. If not, messages to it are lost under any rule, and
// leaving it out of its site keeps the random numbers that earlier releases drew for them. The log must be locked.
func (s *Schedule) mayAnswer(h *host) bool {
	if s.isInUse(h) || s.Network.Hosts.ShowsStoppedMembers() || s.Environment.Now() <= s.churnUntil {
		return true
	}
	for i, f := range s.Faults {
		if s.toCome[i] == 0 {
			continue
		}
		if r := f.Restart; r != nil && (r.Down == 0 || h.isKeptDownBy("leave") && r.takesLeavers()) {
			if r.isRandom() || slices.Contains(s.named(r.Target), int(h.current.member)) {
				return true
			}
		}
		if f.Churn != nil {
			return true
		}
	}
	return false
}

// isInUse reports whether a member runs on a host, or is due to start there. The log must be locked.
func (s *Schedule) isInUse(h *host) bool {
	id := h.current.member
	return id == Nobody || s.Log.Histories[id].Running() || h.isAwaited()
}

// otherSide returns the members outside one side of the rule at key, and warns if none of them runs or is due to start.
func (s *Schedule) otherSide(key string, one side) Set {
	others, hasMembers := one.covers.others(), false
	s.locked(func() {
		for id, isOther := range others {
			h := s.table.hostOfMember(uint32(id))
			isLatest := h.current.member == uint32(id) || h.current.member == Nobody
			hasMembers = hasMembers || isOther && (s.Log.Histories[id].Running() || isLatest && s.isInUse(h))
		}
	})
	if !hasMembers {
		s.warn(key + " selected every running member, so nobody was on its other side. " +
			"Select fewer members, or use a rule without from and to for the whole network.")
	}
	return others
}

// enforce applies the rules for as long as the fault lasts, and logs that for the affected members.
func (s *Schedule) enforce(step faultStep, who, peers []uint32, rules ...*Rule) {
	kind, cause := step.kind(), step.cause()
	cause.Peers = peers
	for _, id := range who {
		s.logFault(cause, id, FaultBegan, kind.begins)
	}
	s.rule(rules, nil)
	if kind.lasts == 0 {
		return
	}
	s.Environment.At(s.Environment.Now()+kind.lasts, func() {
		s.rule(nil, rules)
		for _, id := range who {
			s.end(cause, id, kind.ends)
		}
	})
}

// rule puts some rules in force, and ends others.
func (s *Schedule) rule(begin, end []*Rule) {
	if len(begin)+len(end) == 0 {
		return
	}
	s.locked(func() {
		s.inForce = append(slices.DeleteFunc(s.inForce, func(r *Rule) bool { return slices.Contains(end, r) }), begin...)
	})
	s.Environment.Rule(begin, end)
}

// passRulesOn has the rules in force treat a member as they treat the one whose host it takes over. Messages to a member
// that was replaced before a rule began are left alone. The log must be locked.
func (s *Schedule) passRulesOn(old, id uint32) {
	for _, r := range s.inForce {
		for _, set := range []Set{r.From, r.To} {
			if set != nil {
				set[id] = set[old]
			}
		}
		if r.Links > 0 && r.Links < 1 && (r.From.has(id) || r.To.has(id)) {
			s.warnings = append(s.warnings, r.key+".links drew new links for a member that replaced another under a new name. "+
				"To keep the old links, restart members with same_name: true.")
		}
	}
}
