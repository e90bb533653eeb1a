package faults

import (
	"iter"
	"math"
	"slices"
	"time"
)

// A rollout is what a restart does to one choice of targets.
type rollout struct {
	steps               []step
	absences            []absence
	skips, isUnfinished bool
}

// checkRestart looks for a choice of targets that explains the rows. A target that was skipped, or whose turn never
// came, has no row, so the rows alone don't show the choice.
func (a *audit) checkRestart(f *injection) {
	stopped, c := a.chooseForRestart(f)
	if (c.count > 0 || len(stopped) == 0) && !a.isPossible(f, c) {
		return
	}
	// A member that is already leaving may or may not be told again.
	f.rows = f.rows.where(func(r *row) bool { return !isLeave(r) || !r.process.did(r.moment, isLeave) })
	best, fewest := rollout{}, math.MaxInt
	for running := range subsets(c.candidates, c.count) {
		r := a.predictRollout(f, stopped, running)
		if extra, missing := difference(stepsOf(f.rows), r.steps); len(extra)+len(missing) < fewest {
			best, fewest = r, len(extra)+len(missing)
		}
	}
	a.expectSteps(f, best.steps)
	f.absences = best.absences
	if best.skips {
		a.promise(f.key, skippedRestart, required)
	}
	if best.isUnfinished {
		a.promise(f.key, unfinishedRestart, required)
	}
	if len(stopped) > 0 {
		a.cover("restart of stopped members")
	}
}

// chooseForRestart returns the targets that are already down or leaving, and the choice of the running ones.
func (a *audit) chooseForRestart(f *injection) (stopped []*process, rest choice) {
	isNamed := func(p *process) bool {
		return f.who.isRandom() || slices.Contains(f.who.ids, p.member) || f.who.site == p.host.site
	}
	crashed := a.current(f.moment, func(p *process) bool {
		return isNamed(p) && (p.did(f.moment, isCrash) || a.isKeptDown(p, "crash", f.moment))
	})
	left := a.current(f.moment, func(p *process) bool {
		return isNamed(p) && (p.did(f.moment, isLeaveFault) && !p.did(f.moment, isCrash) || a.isKeptDown(p, "leave", f.moment))
	})
	if a.has("crash") && f.down == 0 {
		left = filter(left, func(p *process) bool { return !slices.Contains(crashed, p) })
	}
	wanted := f.who.members + len(f.who.ids)
	switch {
	case f.down > 0 && f.who.ids == nil:
		return nil, a.choose(f, f.who)
	case f.who.site != "" && a.has("crash"):
		return slices.Concat(crashed, left), choice{}
	case f.who.site != "":
		rest = a.choose(f, f.who)
		rest.candidates = filter(rest.candidates, func(p *process) bool { return !slices.Contains(left, p) })
		return left, choice{len(rest.candidates), rest.candidates}
	case f.down == 0 && a.has("crash"):
		stopped = slices.Concat(crashed, left)
		stopped = stopped[:min(wanted, len(stopped))]
		return stopped, choice{count: wanted - len(stopped)}
	}
	stopped, rest = left[:min(wanted, len(left))], a.choose(f, f.who)
	rest.candidates = filter(rest.candidates, func(p *process) bool { return !slices.Contains(stopped, p) })
	rest.count -= len(stopped)
	return stopped, rest
}

func (a *audit) predictRollout(f *injection, stopped, running []*process) (r rollout) {
	down, reason := f.down, "join"
	if down == 0 && !a.has("crash") {
		down = time.Millisecond
	}
	if f.sameName {
		reason = "restart"
	}
	for i, p := range slices.Concat(stopped, running) {
		turn := f.start + time.Duration(i)*f.every
		atTurn, due := a.momentOf(f.index, turn), turn+down
		if turn > a.end {
			r.isUnfinished = true
			break
		}
		since := f.moment // from when a crash or leave fault keeps the member down
		if i < len(stopped) {
			r.absences = append(r.absences, absence{p, span{f.start, due}})
			if down > 0 {
				p = a.latest(p.member, atTurn)
			}
		} else if p = a.latest(p.member, atTurn); !p.runsAt(atTurn) || isToldToLeave(p, f.moment, atTurn) {
			r.skips = true
			continue
		} else {
			since, r.absences = atTurn, append(r.absences, absence{p, span{turn, due}})
		}
		isLeaving := p.did(atTurn, isLeave) && (f.leave || down == 0)
		if p.runsAt(atTurn) && !isLeaving {
			r.steps = append(r.steps, departure(p, turn, f.leave))
		}
		whenDue := a.momentOf(f.index, due)
		current := p.host.current(whenDue)
		if (f.leave || down == 0) && p.runsAt(whenDue) && due <= a.end && !a.isStoppedForGood(p, since, whenDue) {
			r.steps = append(r.steps, step{due, "process_stop", "leave_timeout", p.member})
		}
		switch {
		case due > a.end:
			r.isUnfinished = true
		case a.isStoppedForGood(p, since, whenDue) || current.member != p.member || current != p && current.runsAt(whenDue):
			r.skips = true
		default:
			r.steps = append(r.steps, step{due, "process_start", reason, p.member})
		}
	}
	return r
}

// isKeptDown reports whether a crash or leave of a site has hit a member in the middle of a restart.
func (a *audit) isKeptDown(p *process, kind string, before moment) bool {
	for _, stop := range filter(a.injected, func(f *injection) bool { return f.kind == kind && f.who.site == p.host.site && f.moment < before }) {
		for _, f := range a.injected {
			if f.kind == "restart" && slices.ContainsFunc(f.absences, func(away absence) bool { return away.old == p && away.contains(stop.start) }) {
				return true
			}
		}
	}
	return false
}

func isToldToLeave(p *process, from, to moment) bool {
	return p.did(to, func(r *row) bool { return r.moment >= from && isLeaveFault(r) })
}

// isStoppedForGood reports whether a crash or leave fault hits a member or its site between two moments.
func (a *audit) isStoppedForGood(p *process, from, to moment) bool {
	return slices.ContainsFunc(a.injected, func(f *injection) bool {
		isHit := f.who.site == p.host.site || slices.Contains(f.rows.members(), p.member)
		return (f.kind == "crash" || f.kind == "leave") && isHit && from <= f.moment && f.moment < to
	})
}

// subsets yields every way to choose some of the items, in their order.
func subsets[T any](items []T, size int) iter.Seq[[]T] {
	return func(yield func([]T) bool) {
		if size == 0 {
			yield(nil)
			return
		}
		for i, first := range items {
			for rest := range subsets(items[i+1:], size-1) {
				if !yield(append([]T{first}, rest...)) {
					return
				}
			}
		}
	}
}
