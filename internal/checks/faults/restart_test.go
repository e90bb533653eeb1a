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
	isNamed := func(p *process) bool { return f.who.ids == nil || slices.Contains(f.who.ids, p.member) }
	crashed := a.current(f.moment, func(p *process) bool { return isNamed(p) && p.did(f.moment, isCrash) })
	left := a.current(f.moment, func(p *process) bool {
		return isNamed(p) && p.did(f.moment, isLeaveFault) && !slices.Contains(crashed, p)
	})
	wanted := f.who.members + len(f.who.ids)
	switch {
	case f.down > 0 && f.who.ids == nil:
		return nil, a.choose(f, f.who)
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
		wasStopped := i < len(stopped)
		if !wasStopped {
			p = a.latest(p.member, atTurn)
		}
		if p.host.current(atTurn) != p || !wasStopped && (!p.runsAt(atTurn) || p.did(atTurn, isLeaveFault)) {
			r.skips = true
			continue
		}
		if p.runsAt(atTurn) && !(f.leave && p.did(atTurn, isLeave)) {
			r.steps = append(r.steps, departure(p, turn, f.leave))
		}
		whenDue := a.momentOf(f.index, due)
		isHit := p.did(whenDue, func(r *row) bool { return r.moment >= atTurn && (r.Fault == "crash" || r.Fault == "leave") })
		r.absences = append(r.absences, absence{p, span{turn, due}})
		switch {
		case due > a.end:
			r.isUnfinished = true
		case isHit || a.stopsSite(p.host.site, turn, due, f.index) || p.host.current(whenDue) != p:
			r.skips = true
		default:
			if f.leave && p.runsAt(whenDue) {
				r.steps = append(r.steps, step{due, "process_stop", "leave_timeout", p.member})
			}
			r.steps = append(r.steps, step{due, "process_start", reason, p.member})
		}
	}
	return r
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
