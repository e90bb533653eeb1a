package faults

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/events"
)

// An audit compares one trial with the manual.
type audit struct {
	definition
	*timeline
	injected []*injection  // in the order in which they start
	horizon  time.Duration // until when the rows show which faults are in force
	promised map[notice]certainty
	problems []string
	tallies  tallies
	covered  map[string]bool
}

// An injection is a fault, together with what the audit has learned about it.
type injection struct {
	fault
	index      int
	key        string // as in warnings
	rows       rows   // those with its fault_index
	start, end time.Duration
	latestEnd  time.Duration // later than end if the rows don't show which duration was drawn
	moment     moment
	targets    []*process
	peers      []*process
	absences   []absence
}

// An absence is a time during which a host waits for a restart or churn to start its next process.
type absence struct {
	old *process
	span
}

func (a *audit) failf(key, format string, args ...any) {
	a.problems = append(a.problems, key+": "+fmt.Sprintf(format, args...))
}

func (a *audit) cover(words ...string) {
	name := words[0]
	for _, word := range words[1:] {
		name += " " + word
	}
	a.covered[name] = true
}

func newAudit(d definition, all rows) *audit {
	a := &audit{
		definition: d, timeline: newTimeline(d, all), horizon: d.duration,
		promised: map[notice]certainty{}, tallies: tallies{}, covered: map[string]bool{},
	}
	for i, f := range d.faults {
		in := &injection{fault: f, index: i, key: fmt.Sprint("faults.", i), start: f.at.least, end: never}
		in.rows = all.where(func(r *row) bool { return r.FaultIndex == i })
		if len(in.rows) > 0 && f.at.contains(in.rows[0].at) {
			in.start = in.rows[0].at
		}
		if in.moment = a.momentOf(i, in.start); f.lasts.most > 0 {
			in.end = in.start + f.lasts.least
		}
		a.injected = append(a.injected, in)
	}
	slices.SortStableFunc(a.injected, func(x, y *injection) int { return cmp.Compare(x.start, y.start) })
	return a
}

// check records every difference between the trial and the manual in a.problems.
func (a *audit) check(seen trial.Observations) {
	for _, f := range a.injected {
		a.checkFault(f)
	}
	if a.checkError(seen.Unmet) {
		return
	}
	a.checkProcessRows()
	a.checkSkips()
	a.checkNumbers()
	a.checkStalls()
	a.checkClocks()
	a.checkLayers()
	a.checkMessages()
	a.checkWarnings(seen.Warnings)
	a.problems = append(a.problems, a.tallies.implausible()...)
	a.coverCombinations()
}

func (a *audit) checkFault(f *injection) {
	if len(f.rows) == 0 && !f.at.isConstant() { // it must have failed, but the rows don't show when
		a.promise(f.key, failure, required)
		return
	}
	if !f.at.isConstant() {
		a.tallies.addChance("early starts", 0.5, f.start < (f.at.least+f.at.most)/2)
	}
	for _, r := range f.rows {
		if r.Fault != f.kind {
			a.failf(f.key, "its row at %v names the fault %q", r.at, r.Fault)
		}
	}
	switch f.kind {
	case "crash", "leave":
		a.checkStop(f)
	case "join":
		a.checkJoin(f)
	case "restart":
		a.checkRestart(f)
	case "churn":
		a.checkChurn(f)
	default:
		a.checkImpairment(f)
	}
	if (a.protocol == "gossip" || a.protocol == "rapid") && (f.kind == "leave" || f.leave || f.leaves > 0) {
		a.promise(f.key, silentLeave, requiredIf(len(f.rows.ofKind("leave")) > 0))
	}
}

// A step is a row that a fault causes. For a process_start, member is the one that it restarts or replaces.
type step struct {
	at           time.Duration
	kind, reason string
	member       int
}

func (s step) String() string { return fmt.Sprintf("{%v %s %s %d}", s.at, s.kind, s.reason, s.member) }

func stepsOf(all rows) (steps []step) {
	for _, r := range all {
		s := step{r.at, r.Kind, r.Reason, r.Member}
		if r.Kind == "process_start" && r.Reason == "join" {
			s.member = r.Replaces
		}
		steps = append(steps, s)
	}
	return steps
}

// difference returns the steps that only one of the lists has.
func difference(got, want []step) (extra, missing []step) {
	missing = slices.Clone(want)
	for _, s := range got {
		if i := slices.Index(missing, s); i >= 0 {
			missing = slices.Delete(missing, i, i+1)
		} else {
			extra = append(extra, s)
		}
	}
	return extra, missing
}

// expectSteps requires that the fault has exactly these rows.
func (a *audit) expectSteps(f *injection, want []step) {
	want = filter(want, func(s step) bool { return s.at <= a.end })
	if extra, missing := difference(stepsOf(f.rows), want); len(extra)+len(missing) > 0 {
		a.failf(f.key, "%s has the unexpected rows %v, and lacks %v", f.kind, extra, missing)
	}
}

// departure returns the row with which a fault stops a process or tells it to leave.
func departure(p *process, at time.Duration, graceful bool) step {
	if graceful {
		return step{at, "leave", "", p.member}
	}
	return step{at, "process_stop", "crash", p.member}
}

func (a *audit) checkStop(f *injection) {
	f.targets = a.checkTargets(f, f.who, f.rows)
	var want []step
	for _, p := range f.targets {
		want = append(want, departure(p, f.start, f.kind == "leave"))
	}
	a.expectSteps(f, want)
}

func (a *audit) checkJoin(f *injection) {
	var want []step
	for i := range f.who.members {
		at := f.start + time.Duration(i)*f.every
		if want = append(want, step{at, "process_start", "join", events.None}); at > a.end {
			a.promise(f.key, failure, required)
		}
	}
	for _, r := range f.rows.ofKind("process_start") {
		if f.via == "" && a.latest(0, r.moment).runsAt(r.moment) && r.Contact != 0 {
			a.failf(f.key, "member %d contacts %d, although member 0 is running", r.Member, r.Contact)
		}
		deadline := r.at + f.giveUpAfter
		m := a.momentOf(f.index, deadline)
		if f.giveUpAfter > 0 && r.process.runsAt(m) && !r.process.did(m, func(r *row) bool { return r.Kind == "add" }) {
			want = append(want, step{deadline, "process_stop", "join_timeout", r.Member})
		}
	}
	a.expectSteps(f, want)
}

// checkProcessRows checks what holds for every start and stop, whichever fault causes it.
func (a *audit) checkProcessRows() {
	for _, r := range a.rows.ofKind("process_start", "process_stop", "leave") {
		a.cover(r.Kind, r.Reason)
		isOwnDoing := slices.Contains([]string{"initial", "left", "excluded"}, r.Reason)
		if isOwnDoing == (r.FaultIndex != events.None) {
			a.failf("rows", "no fault explains %v", stepsOf(rows{r}))
		}
		if r.Reason == "left" && !r.process.did(r.moment, isLeave) {
			a.failf("rows", "member %d leaves at %v without being told to", r.Member, r.at)
		}
		if r.Kind != "process_start" || r.Reason == "initial" {
			continue
		}
		if old := r.process.host.current(r.moment); old.runsAt(r.moment) && (r.Fault != "churn" || !old.did(r.moment, isLeave)) {
			a.failf("rows", "member %d starts at %v on the host of member %d, which is running", r.Member, r.at, old.member)
		}
		running := membersOf(a.running(r.moment))
		isStaying := func(p *process) bool { return !p.did(r.moment, isLeave) }
		if !slices.Contains(running, r.Contact) && (r.Contact != events.None || slices.ContainsFunc(a.running(r.moment), isStaying)) {
			a.failf("rows", "member %d contacts %d at %v, but the running members are %v", r.Member, r.Contact, r.at, running)
		}
	}
}

// checkSkips checks that each fault_skip row is about a stopped member, at a site that a fault hits at that time.
// Naming such a member in ids is an error.
func (a *audit) checkSkips() {
	for _, r := range a.rows.ofKind("fault_skip") {
		namesSite := func(f *injection) bool {
			return f.start == r.at && slices.Contains([]string{f.who.site, f.rule.from.site, f.rule.to.site}, r.process.host.site)
		}
		if r.process == nil || r.process.runsAt(r.moment) || !slices.ContainsFunc(a.injected, namesSite) {
			a.failf("rows", "no fault should skip member %d at %v", r.Member, r.at)
		}
	}
}

// checkNumbers checks that faults reserve the numbers of new members in the order of the list.
func (a *audit) checkNumbers() {
	next, isExact := a.members, true
	for i, f := range a.faults {
		if f.kind != "join" && f.kind != "churn" && (f.kind != "restart" || f.sameName) {
			continue
		}
		reserved := f.who.members + len(f.who.ids)
		isExact = isExact && reserved > 0 // the manual doesn't say how many numbers churn and sites reserve
		first := next
		next += reserved
		for _, p := range a.processes {
			if p.start.FaultIndex != i {
				continue
			}
			if p.member < first || isExact && p.member >= first+reserved || p.start.Process != 0 {
				a.failf(fmt.Sprint("faults.", i), "it starts member %d, but its numbers begin at %d", p.member, first)
			}
			next = max(next, p.member+1)
		}
	}
}

func (a *audit) coverCombinations() {
	a.cover("protocol", a.protocol)
	for i, f := range a.injected {
		a.cover(f.kind, "by", cmp.Or(f.who.key(), f.rule.from.key()))
		for _, earlier := range a.injected[:i] {
			a.cover(f.kind, "after", earlier.kind)
		}
	}
}
