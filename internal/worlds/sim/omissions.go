package sim

import (
	"slices"
	"time"

	"github.com/swimlab/swimlab/internal/shell"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/swim"
)

// The presets that model memberlist omit some of its behavior, and keep doing so because published results depend on
// them. This file warns when an omission has probably decided a result, and names the key that adds the behavior. A
// definition that sets the key, to any value, has made its choice and gets no warning.

// watchOmissions starts a watcher for each omission that applies to the trial.
func (c *Cluster) watchOmissions(spec trial.Spec, joins *joins) watcher {
	var watchers []watcher
	preset := c.scenario.System.Preset
	watch := func(key, problem, value string, start func() func(*trial.Observations) bool) {
		if preset != "deployed" && preset != "memberlist-2017" || spec.System[key] != nil {
			return
		}
		occurred := start()
		watchers = append(watchers, func(o *trial.Observations) []string {
			if !occurred(o) {
				return nil
			}
			return []string{problem + " To model that, which the " + preset + " preset doesn't, set system." + key + ": " + value + "."}
		})
	}
	if c.config.ReconnectInterval == 0 { // A member that reconnects, as in Serf, must remember the dead in order to try them.
		watch("reap_after", "the lists still differed at the end, because a member ignored news of another that it had removed long before. "+
			"memberlist forgets removed members, so it can add them again.", max(c.config.GossipToTheDead, time.Second).String(), c.watchRememberedDead)
	}
	if preset == "deployed" { // memberlist v0.1.0 doesn't tell members that left from dead ones.
		watch("no_gossip_to_left", "gossip missed a member while much of it went to members that had left, so the time until the lists agree may be wrong. "+
			"memberlist sends no gossip to members that have left.", "true", c.watchGossipToLeft)
	}
	watch("delay_first_round", "members joined faster than they would in memberlist, so the lists may agree too soon, and absence_s may be too low. "+
		"A new memberlist process waits for a whole interval before it first gossips or probes.", "true",
		func() func(*trial.Observations) bool { return joins.dependOnFirstRound })
	watch("skip_suspects", "a member suspected most of the cluster when a network fault ended, so false positives may be too rare. "+
		"memberlist asks no suspect to probe for it, so it misses fewer nacks and keeps probing faster.", "true", c.watchSuspectHelpers)
	return func(o *trial.Observations) (warnings []string) {
		for _, w := range watchers {
			warnings = append(warnings, w(o)...)
		}
		return warnings
	}
}

// dependOnFirstRound reports whether it matters that new members gossip and probe as soon as they have a list.
//
// A member whose contact is still joining gets an incomplete list. If it probes at once, the ack brings the rest from
// the contact's gossip queue. One interval later that queue is empty, and the member may have to wait for a push/pull.
//
// Any other join is less than one gossip interval too fast. That matters if such intervals add up, and there is no other
// absence to hide them. With next to no absence, the members restarted before anyone removed them, and needed no gossip.
func (j *joins) dependOnFirstRound(o *trial.Observations) bool {
	absence, omitted := o.Samples["absence_s"], (time.Duration(j.count) * j.config.GossipInterval).Seconds()
	addsUp := omitted >= 1 && len(absence) > 0 && absence[0] > omitted/5 && absence[0] < omitted
	return j.throughJoiner || addsUp
}

// watchRememberedDead returns whether a running member still lacks another at the end, although a list from a third
// one would have made memberlist add it again.
func (c *Cluster) watchRememberedDead() func(*trial.Observations) bool {
	c.ignoredReturns = map[[2]uint32]bool{}
	return func(*trial.Observations) bool {
		for pair := range c.ignoredReturns {
			reader, subject := pair[0], pair[1]
			if c.isRunning(reader) && c.isRunning(subject) && c.node(swim.ID(reader)).Lookup(swim.ID(subject)).State >= swim.Faulty {
				return true
			}
		}
		return false
	}
}

// noteIgnoredReturns is called after a member has read a list. It notes the members that the list calls alive, and
// that the reader has rejected only because it hasn't forgotten them.
func (c *Cluster) noteIgnoredReturns(reader uint32, s *slot) {
	m := &c.members[reader]
	for _, u := range s.message.Updates {
		isHearsay := u.State == swim.Alive && uint32(u.Member) != s.from // The sender itself gets the chance to refute.
		if isHearsay && shell.IsLongGone(&m.swim().Node, u.Member, m.time(c.now)) {
			c.ignoredReturns[[2]uint32{reader, uint32(u.Member)}] = true
		}
	}
}

// watchGossipToLeft returns whether a member missed a join or a leave, in a trial that sent a large share of its gossip
// to members that had left. A single leave wastes too little to matter, although its share can be large by chance.
func (c *Cluster) watchGossipToLeft() func(*trial.Observations) bool {
	if !slices.ContainsFunc(c.scenario.Faults, func(f scenario.Fault) bool {
		return f.Leave != nil || f.Restart != nil && f.Restart.Leave || f.Churn != nil && f.Churn.Leaves > 0
	}) {
		return func(*trial.Observations) bool { return false }
	}
	const largeShare = 0.2
	var sent, wasted float64
	c.log.OnMessage(scenario.Written, func(_ time.Duration, m *scenario.Message) {
		if m.Content.(*swim.Message).Kind == swim.Gossip && m.To != scenario.Nobody {
			sent++
			if c.node(swim.ID(m.From)).Lookup(swim.ID(m.To)).State == swim.Left {
				wasted++
			}
		}
	})
	missed, leaves, lastChange := false, 0, time.Duration(0)
	hindered := map[uint32]bool{} // A member that was paused or cut off has another reason to be late.
	c.log.ListenFor(scenario.Of(scenario.Joined, scenario.Suspected), func(e *scenario.Event) {
		isExcused := hindered[e.Observer] || hindered[e.Subject]
		switch histories := c.log.Histories; e.Kind {
		case scenario.Joined:
			missed = missed || !isExcused && c.isOverdue(max(histories[e.Subject].Started, histories[e.Observer].Started))
		case scenario.Suspected:
			missed = missed || !isExcused && c.isOverdue(histories[e.Subject].Leaving)
		case scenario.FaultBegan:
			hindered[e.Subject] = true
		case scenario.Leaving:
			leaves, lastChange = leaves+1, e.At
		case scenario.Started, scenario.Crashed:
			lastChange = e.At
		}
	})
	return func(*trial.Observations) bool {
		running := c.running()
		isShort := func(id uint32) bool { return c.node(swim.ID(id)).GroupSize() < len(running) }
		return leaves > 1 && wasted > largeShare*sent && (missed || len(hindered) == 0 && c.isOverdue(lastChange) && slices.ContainsFunc(running, isShort))
	}
}

// watchSuspectHelpers returns whether a network fault ended while one of its members had too few peers that it didn't
// suspect to make up its indirect probers. Its local health score then depends on whether it asks suspects. That score
// decides whether it probes again before its suspicions time out, and the others would now believe its verdicts.
func (c *Cluster) watchSuspectHelpers() func(*trial.Observations) bool {
	occurred, wanted := false, c.config.PingReqMembers
	c.log.ListenFor(scenario.Of(scenario.FaultEnded), func(e *scenario.Event) {
		if occurred || e.Kind != scenario.FaultEnded || e.Subject == scenario.Nobody || e.Cause == nil || !c.isRunning(e.Subject) {
			return
		}
		node, f := c.node(swim.ID(e.Subject)), e.Cause.Fault
		cutsLinks := f.Partition != nil || f.OneWay != nil || f.Rule != nil
		if !cutsLinks || !c.systemOf(e.Subject).Lifeguard.LHAProbe || node.GroupSize() > 4*wanted { // It can't suspect most of a large cluster.
			return
		}
		inState := map[swim.State]int{}
		node.Each(func(_ swim.ID, entry swim.Entry) { inState[entry.State]++ })
		occurred = inState[swim.Alive] < wanted && inState[swim.Suspect] > inState[swim.Alive] && inState[swim.Faulty] == 0
	})
	return func(*trial.Observations) bool { return occurred }
}
