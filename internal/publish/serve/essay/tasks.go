package essay

import (
	"fmt"
	"slices"

	"github.com/swimlab/swimlab/internal/text/number"
)

// Each find function judges one task. It returns when the run solved it, or 0, and what happened. The time comes as the event
// that solved the task, or as an event without a kind if no single one did.

// slowMember is the member that the tasks ask the reader to overload.
const slowMember = 2

// justBefore is subtracted from an event's time to see the state that the event changed.
const justBefore = 1e-6

// letter is the name that readers see for a member. URLs identify members by number.
func letter(id int) rune { return 'A' + rune(id) }

// eventsOf lists the events of a kind between two instants.
func (r *GroupRun) eventsOf(kind string, from, to float64) []event {
	return slices.DeleteFunc(slices.Clone(r.Events), func(e event) bool { return e.Kind != kind || e.At < from || e.At > to })
}

func (r *GroupRun) conditionAt(id int, t float64) string { return r.Members[id].valueAt(t).Condition }

// listOthersRunning lists the members that have not crashed at an instant, except one.
func (r *GroupRun) listOthersRunning(except int, t float64) (others []int) {
	for id := range r.Members {
		if id != except && r.conditionAt(id, t) != crashed {
			others = append(others, id)
		}
	}
	return others
}

// isUnanimous reports whether every other running member lists the member about in the given state at time t. It is false if
// no other member is running.
func (r *GroupRun) isUnanimous(about int, state string, t float64) bool {
	others := r.listOthersRunning(about, t)
	return len(others) > 0 && !slices.ContainsFunc(others, func(id int) bool { return r.Lists[id][about].valueAt(t).State != state })
}

// hasDone says whether a member caused an event of a kind between two instants.
func (r *GroupRun) hasDone(id int, kind string, from, to float64) bool {
	return slices.ContainsFunc(r.eventsOf(kind, from, to), func(e event) bool { return e.By == id })
}

// findCrashKnownToAll returns the time at which every running member listed a
// crashed member as dead, and a message for the reader. It returns 0 if that
// never happened.
func findCrashKnownToAll(r *GroupRun) (event, string) {
	for _, crash := range r.eventsOf(crashed, 0, r.End) {
		told := 0
		for _, e := range r.eventsOf(dead, crash.At, r.End) {
			if e.About != crash.About {
				continue
			}
			if e.Hearsay {
				told++
			}
			if r.isUnanimous(e.About, dead, e.At) {
				how := "Each found out by itself."
				if told > 0 {
					how = number.Counted(told, "member") + " learned it from gossip."
				}
				return e, fmt.Sprintf("Everybody knew %.0f seconds after member %c crashed. %s", e.At-crash.At, letter(e.About), how)
			}
		}
	}
	return event{}, ""
}

// findFatalDrop looks for a message that the reader dropped, after which the
// prober declared its healthy target dead. It returns the time of that false
// positive and a message for the reader, or 0.
func findFatalDrop(r *GroupRun) (event, string) {
	for _, m := range r.Messages {
		if m.Lost != "dropped" {
			continue
		}
		for _, e := range r.eventsOf(dead, m.Ended, m.Ended+r.Period) {
			if e.By == int(m.probe.Prober) && e.About == int(m.Target) && r.conditionAt(e.About, e.At) == healthy {
				return e, fmt.Sprintf("One lost %s was enough: member %c declared healthy member %c dead.",
					m.Kind, letter(e.By), letter(e.About))
			}
		}
	}
	return event{}, ""
}

// findRescuedProbe returns the time at which an indirect prober got an ack
// back to the original prober, and a message for the reader. It returns 0 if
// that never happened.
func findRescuedProbe(r *GroupRun) (event, string) {
	for _, m := range r.Messages {
		if m.Kind == "ack" && m.Helped && m.To == int(m.probe.Prober) && m.Lost == "" && m.Ended <= r.End {
			return event{At: m.Ended}, fmt.Sprintf("Member %c got no ack from %c, but %c did, and passed it on at %.0f s.",
				letter(m.To), letter(int(m.Target)), letter(m.From), m.Sent)
		}
	}
	return event{}, ""
}

// findExpulsion returns the first time at which all other running members
// listed a healthy member as dead, and a message for the reader. It returns 0
// if that never happened.
func findExpulsion(r *GroupRun) (event, string) {
	for _, e := range r.Events {
		if r.conditionAt(e.About, e.At) == healthy && (e.Kind == dead || e.Kind == healthy) && r.isUnanimous(e.About, dead, e.At) {
			return e, fmt.Sprintf("Member %c is running, yet everybody lists it as dead. It has no way to correct them.", letter(e.About))
		}
	}
	return event{}, ""
}

// findRefutation returns the time at which a suspect's refutation had made
// every running member list it as alive again, and a message for the reader.
// It returns 0 if that never happened.
func findRefutation(r *GroupRun) (event, string) {
	for _, e := range r.eventsOf(alive, 0, r.End) {
		entry := r.Lists[e.By][e.About]
		before := entry.valueAt(e.At - justBefore)
		// A restart ends a suspicion too, but refutes nothing.
		if before.State == suspect && r.hasDone(e.About, "refute", 0, e.At) && r.isUnanimous(e.About, alive, e.At) {
			return e, fmt.Sprintf("Member %[1]c raised its incarnation, and “%[1]c alive #%[2]d” overrode “%[1]c suspect #%[3]d”.",
				letter(e.About), entry.valueAt(e.At).Incarnation, before.Incarnation)
		}
	}
	return event{}, ""
}

// findSlowAccuser returns the time at which slowMember, which the reader is
// asked to overload, itself declared a healthy member dead, and a message for
// the reader. It returns 0 if that never happened.
func findSlowAccuser(r *GroupRun) (event, string) {
	for _, e := range r.eventsOf(dead, 0, r.End) {
		if e.By != slowMember || e.Hearsay || r.conditionAt(e.About, e.At) != healthy {
			continue
		}
		outcome := fmt.Sprintf("Member %c declared healthy member %c dead.", letter(e.By), letter(e.About))
		accused := r.Lists[e.By][e.About].valueAt(e.At).Incarnation
		refutes := func(u update) bool { return u.Member == e.About && u.State == alive && u.Incarnation > accused }
		for _, m := range r.Messages {
			if arrived := m.Sent + r.Latency; m.To == e.By && arrived < e.At && e.At < m.Ended && slices.ContainsFunc(m.Updates, refutes) {
				return e, fmt.Sprintf("%s The refutation had been lying in its inbox for %.0f seconds.", outcome, e.At-arrived)
			}
		}
		return e, outcome
	}
	return event{}, ""
}

// findRecovery returns the first time after from at which all running members list each other as alive, or 0.
func (r *GroupRun) findRecovery(from float64) float64 {
	for _, e := range r.Events {
		isDisputed := func(id int) bool { return !r.isUnanimous(id, alive, e.At) }
		if e.At >= from && !slices.ContainsFunc(r.listOthersRunning(-1, e.At), isDisputed) {
			return e.At
		}
	}
	return 0
}

// findRecoveryFromSqueeze checks whether the reader dragged two members'
// coordinates too close together. It returns when Vivaldi had brought the
// error back below 5% and a message for the reader, or 0.
func findRecoveryFromSqueeze(r *SpringRun) (event, string) {
	squeezed, samples := false, 0
	for _, f := range r.Frames {
		rtt, distance := r.RTTs[f.Network][0][1], f.Places[0].distanceTo(f.Places[1])
		if f.Verb != measure {
			squeezed, samples = f.Verb == "move" && distance < 0.9*rtt, 0
		} else if samples++; squeezed && f.Error < 0.05 {
			return event{At: f.At}, fmt.Sprintf("The spring pushed them apart. After %s, their distance is within 5%% of the round-trip time.",
				number.Counted(samples, "measurement"))
		}
	}
	return event{}, ""
}

// findImpossibleTriangle checks whether the reader lengthened a link enough
// to violate the triangle inequality. It returns a time a few seconds later
// and a message for the reader, or 0.
func findImpossibleTriangle(r *SpringRun) (event, string) {
	const struggle = 8 // seconds for which the reader watches the springs try
	var lengthenings []frame
	for _, f := range r.Frames {
		if f.Verb == "lengthen" {
			lengthenings = append(lengthenings, f)
		}
		for _, lengthened := range lengthenings {
			if f.At < lengthened.At+struggle {
				break
			}
			if outcome := describeDetour(r.RTTs[f.Network], lengthened.By, lengthened.Peer); outcome != "" {
				return event{At: f.At}, outcome
			}
		}
	}
	return event{}, ""
}

// describeDetour describes a violation of the triangle inequality: the fastest path from a to b through a third member. It
// returns "" if no such path is faster than the direct one.
func describeDetour(rtt [][]float64, a, b int) (outcome string) {
	shortest := rtt[a][b]
	for via := range rtt {
		if detour := rtt[a][via] + rtt[via][b]; detour < shortest {
			shortest = detour
			outcome = fmt.Sprintf("From %c to %c takes %.0f ms, but only %.0f ms by way of %c. "+
				"No map has such a triangle, so the springs never rest.", letter(a), letter(b), rtt[a][b], detour, letter(via))
		}
	}
	return outcome
}
