package blame

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"time"
)

// addAbsences extends faults with forced removals, splits, outages, restarts, and members that are still out at the
// end. It avoids reporting an absence that another fault explains.
func (t *timeline) addAbsences(faults []Fault, events []Event, lives []*life, culprits []string, at func(time.Time) string) []Fault {
	causes := slices.DeleteFunc(slices.Clone(faults), func(f Fault) bool { return f.Symptom || f.Kind == Remark || f.Kind == Cut || f.Kind == Stalled })
	splits := t.findSplits(events, at)
	gone := membersOf(slices.DeleteFunc(slices.Clone(splits), func(f Fault) bool { return f.Kind != Dead }))
	for _, l := range lives {
		if o := l.open(); o != nil {
			gone[l.name] = true
		}
	}
	outages, explained := t.findOutages(events, gone, at)
	outages = append(outages, t.findHealedSplits(events, membersOf(outages), at)...)
	maps.Copy(explained, membersOf(slices.Concat(causes, splits)))
	restarts := restartsIn(lives, explained, at)
	causes = append(causes, slices.DeleteFunc(slices.Clone(restarts), func(f Fault) bool { return f.Kind != CrashLoop })...)
	told := concerned(causes)
	// A wrong encryption key or label explains a failure to join, even if the logs don't show who is misconfigured.
	barrier := slices.IndexFunc(faults, func(f Fault) bool { return f.Kind == WrongKey || f.Kind == WrongLabel })
	var unexplained []Fault
	for _, f := range splits {
		untold := slices.DeleteFunc(slices.Concat(f.Members, f.Concerns), func(name string) bool { return told[name] })
		if barrier >= 0 && (f.Kind == Unclear || f.Kind == Split && len(f.Members) == 1) {
			faults[barrier].Concerns = append(faults[barrier].Concerns, untold...)
		} else if len(untold) > 0 {
			unexplained = append(unexplained, f)
		}
	}
	out := t.outAtTheEnd(append(causes, splits...), culprits, at)
	removals := t.noteRemovals(out, at)
	return slices.Concat(removals, faults, Shorten(unexplained), outages, restarts, out)
}

// wasRemoved says whether a member was forced to leave, and has shown no sign of life since.
func (t *timeline) wasRemoved(name string) bool {
	return t.removed[name].After(t.inContact[name]) && !t.ranAfter(name, t.removed[name])
}

// autopilotDelay is how soon Autopilot removes a dead Consul or Nomad server. It looks for one every 10 s.
const autopilotDelay = 15 * time.Second

// wasRetired reports whether ep's member was evidently removed on purpose: it left, or it logged its own shutdown and
// was removed later than Autopilot would have done it. A removal alone doesn't show that.
func (t *timeline) wasRetired(ep *episode) bool {
	contact, byOperator := t.inContact[ep.of], t.removed[ep.of].Sub(ep.declared) > autopilotDelay
	return t.wasRemoved(ep.of) && (t.left[ep.of].After(contact) || t.stopped[ep.of].After(contact) && byOperator)
}

// noteRemovals adds each forced removal to its member's diagnosis in out, and returns notes about the other removals.
func (t *timeline) noteRemovals(out []Fault, at func(time.Time) string) []Fault {
	diagnoses := map[string]*Fault{}
	for i, f := range out {
		if len(f.Members) == 1 {
			diagnoses[f.Members[0]] = &out[i]
		}
	}
	var lines []string
	for _, name := range slices.Sorted(maps.Keys(t.removed)) {
		if !t.wasRemoved(name) {
			continue
		}
		removal := "removed at " + at(t.removed[name]) + ", by Autopilot or force-leave."
		if f := diagnoses[name]; f != nil {
			f.Evidence += " It was " + removal
			continue
		}
		before := ""
		if t.stopped[name].After(t.inContact[name]) {
			before = "stopped without a leave at " + at(t.stopped[name]) + " and "
		} else if ep := t.at(name, t.removed[name]); ep != nil {
			before = "first missed at " + at(ep.from()) + " and "
		}
		lines = append(lines, name+" was "+before+removal)
	}
	return faultsOf(Remark, lines...)
}

// outAtTheEnd reports the members that were declared dead and haven't returned, unless a known fault explains that.
// Only a member's own log distinguishes a crash, where the log ends, from a partition, where it continues.
func (t *timeline) outAtTheEnd(known []Fault, culprits []string, at func(time.Time) string) (faults []Fault) {
	told, blamed := concerned(known), membersOf([]Fault{{Members: culprits}})
	var unseen []*episode // whose logs are missing
	var dead, running, doubtful []Fault
	for _, ep := range t.episodes {
		if !ep.lasts() || told[ep.of] {
			continue
		}
		told[ep.of] = true
		if t.wasRetired(ep) {
			continue
		}
		timers, accusers := t.timers[ep.pool], ep.accusers()
		trusted := slices.DeleteFunc(slices.Clone(accusers), func(name string) bool { return blamed[name] })
		agreed := len(trusted) > 1 || ep.confirmed || ep.listed && len(ep.observers) > 1
		f := Fault{Members: []string{ep.of}, Since: at(ep.from()), State: StillOut}
		logEnds := t.logEndsBy(ep.of, ep.from())
		staysFailed := ep.listed && t.end.Sub(ep.declared) > timers.together() // no "EventMemberJoin" follows "EventMemberFailed"
		mayReturn := t.end.Sub(ep.declared) < 2*timers.patience && (blamed[ep.of] || t.flaps(ep))
		switch {
		case mayReturn && !(logEnds && t.outlastsPauses(ep)), !ep.listed && len(trusted) == 0:
			if ep.listed && !blamed[ep.of] {
				f.Kind, f.Members, f.Concerns = Unclear, nil, f.Members
				f.Evidence = fmt.Sprintf("%s has been unreachable from %s until at least %s. It has dropped out and come back before, so it may have recovered since.", ep.of, f.Since, at(t.end))
				doubtful = append(doubtful, f)
			}
		case !t.hasLog(ep.of) || logEnds && t.mayBeCutOff(ep):
			if ep.listed {
				unseen = append(unseen, ep)
			}
		case staysFailed && t.ranAfter(ep.of, ep.declared):
			f.Kind, f.Evidence = Unreachable, fmt.Sprintf("%s has been unreachable from %s to the end of the logs at %s, although its own log continues until %s. Check whether it has stopped gossiping, and whether other members can reach it.",
				ep.of, f.Since, at(t.end), at(t.lastLine[ep.of]))
			running = append(running, f)
		case logEnds && (agreed || len(t.members) <= fewest || staysFailed || t.wasRemoved(ep.of)):
			f.Kind, f.Evidence = Dead, fmt.Sprintf("%s is down: it has not responded or logged anything from %s to the end of the logs at %s. Check that its host and agent are running.", ep.of, f.Since, at(t.end))
			if ep.filtered || !ep.listed && len(t.rejoined) == 0 {
				f.State, f.Evidence = "", f.Evidence+" These logs record no starts or joins, so if they are filtered, it may be back."
			}
			dead = append(dead, f)
		}
	}
	return slices.Concat(Shorten(dead), Shorten(running), t.unseen(unseen, at), Shorten(doubtful))
}

// mayBeCutOff reports whether the end of a member's own log proves no crash. That's so if it has lost a member that lost
// it. An empty log may just begin too late, so it counts only if several members miss it, and no other empty log's member.
func (t *timeline) mayBeCutOff(ep *episode) bool {
	isEmpty := func(name string) bool { return t.hasLog(name) && t.lastLine[name].Equal(t.begin) }
	if isEmpty(ep.of) && len(t.members) > fewest && !ep.missedBeyond(ep.misses[0].by) {
		return true
	}
	return slices.ContainsFunc(t.episodes, func(other *episode) bool {
		isMutual := other.missedBy(ep.of) && ep.missedBy(other.of)
		return other.of != ep.of && other.lasts() && (isMutual || isEmpty(ep.of) && isEmpty(other.of))
	})
}

// outlastsPauses reports whether ep is unlikely to be just another pause: the member has recovered at most once
// before, or has been listed as dead for half a minute, and over twice as long as any earlier pause.
func (t *timeline) outlastsPauses(ep *episode) bool {
	pauses, longest := 0, time.Duration(0)
	for _, before := range t.of[ep.of] {
		if before.answered() {
			pauses, longest = pauses+1, max(longest, before.until.Sub(before.from()))
		}
	}
	return pauses <= 1 || t.end.Sub(ep.declared) > max(2*longest, absence/2)
}

// outSince reports whether a member is out of the cluster at the last event, and since when.
func (t *timeline) outSince(name string) (since time.Time, out bool) {
	if ep := t.at(name, t.end); ep != nil && ep.lasts() && ep.listed {
		return ep.from(), true
	}
	since, out = t.apart[name]
	return since, out
}

// areBack reports whether all of the members are back in the cluster: each has had contact with a peer since its latest
// start, and isn't unreachable when the logs end.
func (t *timeline) areBack(members []string) bool {
	return !slices.ContainsFunc(members, func(name string) bool {
		ep, all := t.at(name, t.end), t.of[name]
		return ep != nil && ep.end == 0 || len(all) > 0 && all[len(all)-1].disputed || t.rejoined[name].Sub(t.inContact[name]) > settling
	})
}

// addTimes appends to f's evidence which of its members are still unreachable, skipping those in told, which are
// already reported. If there are none, it appends their past downtime.
func (t *timeline) addTimes(f *Fault, lives []*life, told map[string]bool, at func(time.Time) string) {
	if f.Since+f.Until != "" || f.Kind == Remark || f.Symptom {
		return
	}
	var out []string
	since := never
	for _, name := range slices.Concat(f.Members, f.Concerns) {
		if from, is := t.outSince(name); is && !told[name] && !t.wasRemoved(name) {
			out, since = append(out, name), slices.MinFunc([]time.Time{since, from}, time.Time.Compare)
		}
	}
	switch len(out) {
	case 0:
		t.addPastAbsences(f, lives, at)
		return
	case 1:
		f.Evidence += " " + Sentence(fmt.Sprintf("%s has been unreachable from %s until at least %s.", out[0], at(since), at(t.end)))
	default:
		f.Evidence += " " + Sentence(fmt.Sprintf("%s have been unreachable from %s until at least %s.", List(out), at(since), at(t.end)))
	}
	if slices.Equal(out, f.Members) {
		f.Since, f.State = at(since), StillOut
	}
}

// addPastAbsences adds a sentence such as "It was out for 40s, from … to …, and is back." to a fault about slow or
// restarted members, and sets its times and state.
func (t *timeline) addPastAbsences(f *Fault, lives []*life, at func(time.Time) string) {
	if !slices.Contains([]FaultKind{Slow, Flapping, CrashLoop, RollingRestart, Restart}, f.Kind) {
		return
	}
	var froms, untils, unended []time.Time
	back := t.areBack(f.Members)
	for _, name := range f.Members {
		i, found := slices.BinarySearchFunc(lives, name, func(l *life, name string) int { return cmp.Compare(l.name, name) })
		if !found {
			continue
		}
		for _, o := range lives[i].downtimes {
			from, until, over, showsJoins := o.from, o.until, !o.until.IsZero(), o.left
			if ep := t.at(name, from); ep != nil {
				from, over, showsJoins = ep.from(), over && !ep.lasts(), o.left || ep.listed // its own log may go on while it is out
			}
			if showsJoins && o.contact.Sub(until) > settling { // it restarted, but only rejoined later
				until = o.contact
			}
			switch {
			case !over:
				back = false
			case showsJoins && t.inContact[name].Before(from):
				back, unended = false, append(unended, from)
			default:
				froms, untils = append(froms, from), append(untils, until)
			}
		}
	}
	if len(froms) == 0 {
		if len(unended) > 0 {
			f.Since = at(slices.MinFunc(unended, time.Time.Compare))
			f.Evidence += fmt.Sprintf(" The outage began at %s, and the logs show no join since then.", f.Since)
		}
		return
	}
	from, until := slices.MinFunc(froms, time.Time.Compare), slices.MaxFunc(untils, time.Time.Compare)
	f.Since, f.Until = at(from), at(until)
	who, are, how := "It was", "is", fmt.Sprintf("for %v", until.Sub(from).Round(time.Second))
	if len(f.Members) > 1 {
		who, are = "They were", "are"
	}
	if len(froms) > 1 {
		how = fmt.Sprintf("%d times", len(froms))
	}
	f.Evidence += fmt.Sprintf(" %s out %s, from %s to %s", who, how, f.Since, f.Until)
	if back {
		f.State, f.Evidence = Back, f.Evidence+", and "+are+" back"
	}
	f.Evidence += "."
}

// flaps reports whether ep's member had already been declared dead shortly before this failure, and had come back
// without a restart.
func (t *timeline) flaps(ep *episode) bool {
	all := t.of[ep.of]
	return slices.ContainsFunc(all[max(0, len(all)-mostNear):], func(before *episode) bool {
		return before.answered() && !before.declared.IsZero() && ep.from().Sub(before.until) < t.timers[ep.pool].periods(nearTrouble)
	})
}

// restless reports whether ep may be a false positive, because its member was declared dead near the end of the
// logs, when several members were being falsely suspected.
func (t *timeline) restless(ep *episode) bool {
	timers, wrongly := t.timers[ep.pool], map[string]bool{}
	if t.end.Sub(ep.declared) > 2*timers.patience {
		return false
	}
	for _, other := range t.episodes[max(0, len(t.episodes)-mostNear):] {
		if other.end != Started && other.end != Left && !other.lasts() && t.end.Sub(other.stop()) < 2*timers.periods(nearTrouble) {
			wrongly[other.of] = true
		}
	}
	return len(wrongly) >= fewest
}

// unseen reports unreachable members whose own logs are missing, or too short. If several vanished together, or only one member
// noticed, the result is Unclear, because the problem may be with the members whose logs we have.
func (t *timeline) unseen(out []*episode, at func(time.Time) string) []Fault {
	var alone, unclear []Fault
	for len(out) > 0 {
		ep, n := out[0], 1
		for n < len(out) && out[n].from().Sub(out[n-1].from()) <= t.timers[ep.pool].together() {
			n++
		}
		var names []string
		for _, one := range out[:n] {
			names = append(names, one.of)
		}
		slices.Sort(names)
		f, add := Fault{Kind: Unclear, Since: at(ep.from()), State: StillOut, Concerns: names}, "Add"
		if t.hasLog(ep.of) {
			add = "Add more of"
		}
		switch {
		case n > 1:
			f.Evidence = fmt.Sprintf("%s have been unreachable from %s until at least %s. Either they were stopped, or there is a network partition. %s one of their logs to find out which.", List(names), f.Since, at(t.end), add)
			unclear = append(unclear, f)
		case t.restless(ep):
			f.Evidence = fmt.Sprintf("%s has been unreachable from %s until at least %s. Several other members were falsely suspected, so this may be a false positive too.", ep.of, f.Since, at(t.end))
			unclear = append(unclear, f)
		case !ep.missedBeyond(ep.misses[0].by):
			f.Evidence = fmt.Sprintf("%s has been unreachable from %s until at least %s. Only %s is known to have suspected it, so either it is down, or one of the two is cut off. %s its own log to find out which.", ep.of, f.Since, at(t.end), ep.misses[0].by, add)
			unclear = append(unclear, f)
		default:
			f.Kind, f.Members = Unreachable, names
			f.Evidence = fmt.Sprintf("%s has been unreachable from %s until at least %s. It is down or cut off. %s its own log to find out which.", ep.of, f.Since, at(t.end), add)
			alone = append(alone, f)
		}
		out = out[n:]
	}
	return append(Shorten(alone), Shorten(unclear)...)
}
