package scenario

// This file carries out the network faults, each of which puts some rules in force.

func (s *Schedule) partition(step faultStep) {
	blocked := RuleFault{From: &step.Partition.Target, BothWays: true, Effect: Effect{Block: Everything}}
	who, rules := blocked.rules(len(s.Log.Histories), s.choose, s.draw, "lost at the partition")
	s.locked(func() {
		s.found(len(s.Log.Histories)-len(who), 1, "at least one member on the other side of the partition")
	})
	s.enforce(step, who, rules)
}

func (s *Schedule) blockOneWay(step faultStep) {
	blocked := RuleFault{From: &step.OneWay.From, To: &step.OneWay.To, Effect: Effect{Block: Everything}}
	who, rules := blocked.rules(len(s.Log.Histories), s.choose, s.draw, "lost on the one-way link")
	s.enforce(step, who, rules)
}

func (s *Schedule) loseMessages(step faultStep) {
	who, rules := step.Loss.rules(len(s.Log.Histories), s.choose)
	s.enforce(step, who, rules)
}

func (s *Schedule) applyRule(step faultStep) {
	who, rules := step.Rule.rules(len(s.Log.Histories), s.choose, s.draw, "dropped by a network rule")
	if step.Rule.From == nil && step.Rule.To == nil {
		who = []uint32{Nobody} // it affects the whole network, so all members still count as healthy
	}
	s.enforce(step, who, rules)
}

// enforce applies the rules for as long as the fault lasts, and logs that for the affected members.
func (s *Schedule) enforce(step faultStep, who []uint32, rules []*Rule) {
	kind, cause := step.kind(), step.cause()
	if kind.other.Target != nil {
		cause.Peers = rules[0].To
	}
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
