package faults

import (
	"slices"
)

// A choice is what the manual says about a selector's targets.
type choice struct {
	count      int
	candidates []*process
}

// choose returns whom a selector may choose when its fault starts.
func (a *audit) choose(f *injection, s selector) choice {
	running := a.running(f.moment)
	if f.kind == "restart" && s.site != "" {
		running = filter(running, func(p *process) bool { return p.host.current(f.moment) == p })
	}
	c := choice{count: s.members, candidates: running}
	switch {
	case s.ids != nil:
		c.candidates = filter(running, func(p *process) bool { return slices.Contains(s.ids, p.member) })
		c.count = len(s.ids)
	case s.site != "":
		c.candidates = filter(running, func(p *process) bool { return p.host.site == s.site })
		c.count = len(c.candidates)
	case s.fraction > 0:
		c.count = (int(s.fraction)*len(running) + 50) / 100
	}
	if s.isRandom() && !s.overlap {
		targeted := a.rows[:f.moment].where(func(r *row) bool { return r.Kind == "fault_start" || isLeave(r) || isCrash(r) }).members()
		c.candidates = filter(running, func(p *process) bool { return !slices.Contains(targeted, p.member) })
	}
	return c
}

// isPossible reports whether there are enough candidates, and expects an error if there aren't.
func (a *audit) isPossible(f *injection, c choice) bool {
	if c.count == 0 || len(c.candidates) < c.count {
		a.promise(f.key, failure, required)
		return false
	}
	return true
}

// checkTargets checks that the rows name the right number of the selector's candidates, and returns those.
func (a *audit) checkTargets(f *injection, s selector, hit rows) []*process {
	c := a.choose(f, s)
	if !a.isPossible(f, c) {
		return nil
	}
	targets := filter(c.candidates, func(p *process) bool { return slices.Contains(hit.members(), p.member) })
	if len(targets) != c.count || len(hit) != c.count {
		a.failf(f.key, "%s by %s hits %v, but should hit %d of %v", f.kind, s.key(), hit.members(), c.count, membersOf(c.candidates))
	}
	if s.isRandom() {
		chance := float64(c.count) / float64(len(c.candidates))
		a.tallies.addChance("draws of the lowest candidate", chance, slices.Contains(targets, c.candidates[0]))
		if last := c.candidates[len(c.candidates)-1]; last.member >= a.members {
			a.tallies.addChance("draws of the newest candidate", chance, slices.Contains(targets, last))
		}
	}
	return targets
}

// checkImpairment checks the rows of a process or network fault. Its effects are checked later.
func (a *audit) checkImpairment(f *injection) {
	who, peers := f.who, selector{}
	if who.isOmitted() {
		if who, peers = f.rule.from, f.rule.to; who.isOmitted() {
			who, peers = peers, selector{}
		}
	}
	var want []step
	if !peers.isOmitted() {
		f.peers = a.checkTargets(f, peers, f.rows.ofKind("fault_peer"))
		for _, p := range f.peers {
			want = append(want, step{f.start, "fault_peer", "", p.member})
		}
	}
	members := []int{-1} // a rule for the whole network has one row, without a member
	if !who.isOmitted() {
		f.targets = a.checkTargets(f, who, f.rows.ofKind("fault_start"))
		members = membersOf(f.targets)
	}
	a.findEnd(f)
	for _, member := range members {
		want = append(want, step{f.start, "fault_start", "", member})
		m := a.momentOf(f.index, f.end)
		if p := a.latest(member, m); p == nil || !p.did(m, isCrash) {
			want = append(want, step{f.end, "fault_end", "", member})
		}
	}
	if f.kind == "clock" && f.speed == 0 {
		want = filter(want, func(s step) bool { return s.kind != "fault_end" })
	}
	if f.kind == "partition" && len(f.targets) == len(filter(a.processes, func(p *process) bool { return p.start.moment < f.moment && p.start.Reason != "restart" })) {
		a.promise(f.key, failure, allowed) // unless a member is still to join
	}
	if f.lasts.isConstant() || len(f.rows.ofKind("fault_end")) > 0 {
		a.expectSteps(f, want)
	}
	for _, r := range f.rows.ofKind("fault_start") {
		if r.Impairs != (!f.healthy && !who.isOmitted()) {
			a.failf(f.key, "impairs is %v for member %d", r.Impairs, r.Member)
		}
	}
	if slices.Contains(processKinds, f.kind) && who.site != "" {
		a.promiseMissedMembers(f)
	}
}

// findEnd sets the end of a fault whose duration is drawn, or that ends only with a stall.
func (a *audit) findEnd(f *injection) {
	if f.wholeBlocks {
		for f.end = f.start + f.stall; f.end < f.start+f.lasts.least; {
			f.end += f.run + f.stall
		}
	}
	if f.latestEnd = f.end; f.lasts.isConstant() {
		return
	}
	ends := f.rows.ofKind("fault_end")
	if len(ends) == 0 {
		a.horizon, f.latestEnd = min(a.horizon, f.end), f.start+f.lasts.most
		survives := func(p *process) bool { return !p.did(a.momentOf(f.index, f.latestEnd), isCrash) }
		if f.latestEnd <= a.end && (f.kind != "clock" || f.speed > 0) && slices.ContainsFunc(f.targets, survives) {
			a.failf(f.key, "it doesn't end within %v", f.lasts)
		}
		return
	}
	if f.end, f.latestEnd = ends[0].at, ends[0].at; !f.lasts.contains(f.end - f.start) {
		a.failf(f.key, "it lasts %v instead of %v", f.end-f.start, f.lasts)
	}
	a.tallies.addChance("short durations", 0.5, f.end-f.start < (f.lasts.least+f.lasts.most)/2)
}

// promiseMissedMembers expects a warning if a process fault hits a site while members are in the middle of a restart.
func (a *audit) promiseMissedMembers(f *injection) {
	for _, earlier := range a.injected {
		for _, away := range earlier.absences {
			if p := away.old; p.host.site == f.who.site && away.contains(f.start) && p.host.current(f.moment) == p && !p.runsAt(f.moment) {
				a.promise(f.key, missedMembers, requiredIf(earlier.kind == "restart" && !a.isStoppedForGood(p, earlier.moment, f.moment)))
			}
		}
	}
}
