package faults

import (
	"cmp"
	"slices"
	"time"
)

// checkChurn finds the times at which churn drew a host, checks what followed each, and then checks the times.
func (a *audit) checkChurn(f *injection) {
	down, last := max(f.down, time.Millisecond), min(f.end, a.end)
	var want []step
	for _, r := range f.rows {
		switch {
		case isLeave(r) || isCrash(r) && !a.isAbsent(f, r.process.host, r.at):
			f.absences = append(f.absences, absence{r.process, span{r.at, r.at + down}})
			want = append(want, departure(r.process, r.at, isLeave(r)))
			a.checkManner(f, r)
		case r.Kind == "process_start" && !a.isAbsent(f, r.process.host, r.at):
			old := r.process.host.current(a.momentOf(f.index, r.at-down))
			if old == nil || old.runsAt(a.momentOf(f.index, r.at-down)) {
				a.failf(f.key, "member %d starts at %v, but nobody departed for it", r.Member, r.at)
				return
			}
			f.absences = append(f.absences, absence{old, span{r.at - down, r.at}})
			a.promise(f.key, revival, required)
		}
	}
	slices.SortStableFunc(f.absences, func(x, y absence) int { return cmp.Compare(x.least, y.least) })
	for i, away := range f.absences {
		isWaiting := func(other absence) bool { return other.old.host == away.old.host && other.most > away.least }
		if away.least < f.start || away.least > last || slices.ContainsFunc(f.absences[:i], isWaiting) {
			a.failf(f.key, "member %d can't depart at %v", away.old.member, away.least)
		}
		want = append(want, a.predictReplacement(f, away)...)
	}
	a.expectSteps(f, want)
	isIdle := len(f.rows) == 0
	for _, h := range a.hosts {
		if a.mayHideDraw(f, h, span{f.start, last}) {
			isIdle = false
			a.promise(f.key, revival, allowed)
			a.promise(f.key, overtakenChurn, allowed)
		}
		if f.departures == 0 {
			a.checkLifetimes(f, h, down, last)
		}
	}
	if len(f.rows) == 0 {
		a.promise(f.key, idleChurn, requiredIf(isIdle))
	}
	if f.departures > 0 {
		a.checkRate(f, min(last, a.end-down))
	}
}

// isAbsent reports whether a host is waiting for one of the fault's replacements, or gets it at this very time.
func (a *audit) isAbsent(f *injection, h *host, at time.Duration) bool {
	return slices.ContainsFunc(f.absences, func(away absence) bool { return away.old.host == h && away.contains(at) })
}

func (a *audit) checkManner(f *injection, r *row) {
	if !r.process.runsAt(r.moment) || f.leaves == 0 && isLeave(r) || f.leaves == 100 && !isLeave(r) {
		a.failf(f.key, "unexpected departure %v", stepsOf(rows{r}))
	}
	a.tallies.addChance("graceful departures", f.leaves.fraction(), isLeave(r))
}

func (a *audit) predictReplacement(f *injection, away absence) []step {
	p, due := away.old, a.momentOf(f.index, away.most)
	if p.host.current(due) != p {
		a.promise(f.key, overtakenChurn, requiredIf(away.most <= a.end))
		return nil
	}
	if isOtherFault := func(r *row) bool { return (isLeave(r) || isCrash(r)) && r.FaultIndex != f.index }; p.did(due, isOtherFault) ||
		a.isStoppedForGood(p, a.momentOf(f.index, away.least), due) {
		a.promise(f.key, revival, allowed)
	}
	return []step{{away.most, "process_start", "join", p.member}}
}

// mayHideDraw reports whether churn may have drawn a host within some time without leaving a row. That needs a member
// that something else has stopped, and that is replaced by another fault or only after the trial.
func (a *audit) mayHideDraw(f *injection, h *host, within span) bool {
	down := max(f.down, time.Millisecond)
	for i, p := range h.processes {
		hidden := span{max(p.stopTime(), a.end-down), a.end}
		if i+1 < len(h.processes) {
			next := h.processes[i+1].start
			if hidden = (span{max(p.stopTime(), next.at-down), next.at}); next.FaultIndex == f.index {
				continue
			}
		}
		if max(hidden.least, within.least) <= min(hidden.most, within.most) {
			return true
		}
	}
	return false
}

// checkLifetimes follows one host's departures.
func (a *audit) checkLifetimes(f *injection, h *host, down, last time.Duration) {
	absences := filter(f.absences, func(away absence) bool { return away.old.host == h })
	birth := exactly(max(f.start, h.processes[0].start.at))
	for {
		due := birth.plus(f.lifetime)
		switch {
		case len(absences) > 0 && due.contains(absences[0].least):
			if birth.isConstant() && !due.isConstant() && due.most < last && !a.mayHideDraw(f, h, due) {
				a.tallies.addChance("short lifetimes", 0.5, absences[0].least < (due.least+due.most)/2)
			}
			birth, absences = exactly(absences[0].most), absences[1:]
			a.cover("churn by lifetime")
		case due.least < last && a.mayHideDraw(f, h, due):
			birth = span{due.least, max(due.least, due.most)}.plus(exactly(down))
			if len(absences) == 0 && due.most >= last {
				return
			}
		case len(absences) == 0 && due.most >= last:
			return
		default:
			a.failf(f.key, "the member on the first host of member %d should depart at %v", h.processes[0].member, due)
			return
		}
	}
}

// checkRate counts the departures of running members, which all have rows. Each host that isn't waiting has an equal
// share of the rate.
func (a *audit) checkRate(f *injection, last time.Duration) {
	times := []time.Duration{f.start, last}
	for _, p := range a.processes {
		times = append(times, p.start.at, p.stopTime())
	}
	for _, away := range f.absences {
		times = append(times, away.least, away.most)
	}
	times = filter(times, span{f.start, last}.contains)
	slices.Sort(times)
	times = slices.Compact(times)
	for i := 1; i < len(times); i++ {
		middle := (times[i-1] + times[i]) / 2
		m := a.momentOf(f.index, middle)
		free := a.current(m, func(p *process) bool { return !a.isAbsent(f, p.host, middle) })
		for _, p := range free {
			if p.runsAt(m) {
				mean := f.departures * (times[i] - times[i-1]).Seconds() / float64(len(free))
				a.tallies.add(churnTally(f, p), tally{expected: mean, variance: mean})
			}
		}
	}
	for _, r := range f.rows {
		if (isLeave(r) || isCrash(r)) && r.at <= last {
			a.tallies.add(churnTally(f, r.process), tally{observed: 1})
		}
	}
}

func churnTally(f *injection, p *process) string {
	if p.start.Reason == "initial" || p.start.FaultIndex == f.index {
		return "departures of initial members and their replacements"
	}
	return "departures of members that other faults started"
}
