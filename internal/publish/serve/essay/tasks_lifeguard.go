package essay

import (
	"fmt"
	"slices"
)

// findConfirmedCrash returns the time at which a crashed member was declared
// dead after confirmations had shortened its suspicion timeout, and a message
// for the reader. It returns 0 if that never happened.
func findConfirmedCrash(r *GroupRun) (event, string) {
	for _, e := range r.eventsOf(dead, 0, r.End) {
		before := r.Lists[e.By][e.About].valueAt(e.At - justBefore)
		if !e.Hearsay && r.conditionAt(e.About, e.At) == crashed && before.Confirmations > 0 {
			return e, fmt.Sprintf("Others confirmed the suspicion, so member %c waited only %.0f seconds to declare %c dead.",
				letter(e.By), e.At-before.Began, letter(e.About))
		}
	}
	return event{}, ""
}

// findHarmlessOverload looks for an overload of slowMember that caused no
// false positive about another member. It returns when the cluster recovered
// (or else when the overload ended) and a message for the reader, or 0.
func findHarmlessOverload(r *GroupRun) (event, string) {
	isWrong := func(e event) bool { return e.About != slowMember && r.conditionAt(e.About, e.At) == healthy }
	for _, e := range r.eventsOf(overloaded, 0, r.End) {
		end := e.At + overloadTime.Seconds()
		before := end - justBefore
		if e.By != slowMember || r.hasDone(slowMember, crashed, e.At, before) || len(r.listOthersRunning(slowMember, before)) == 0 {
			continue
		}
		shown, recovery := end, "The overload is over"
		if healed := r.findRecovery(before); healed > 0 {
			shown, recovery = healed, "The cluster has recovered"
		}
		if !slices.ContainsFunc(r.eventsOf(dead, e.At, shown), isWrong) {
			return event{At: shown}, fmt.Sprintf("%s, and no healthy member was declared dead. Member %c’s local health score rose to %d.",
				recovery, letter(slowMember), r.Members[slowMember].valueAt(before).HealthScore)
		}
	}
	return event{}, ""
}

// findLateRefutation looks for a suspicion that an overloaded member held for longer than SWIM's fixed timeout, and then
// dropped because it read the refutation. It returns that time and a message for the reader, or 0.
func findLateRefutation(r *GroupRun) (solving event, outcome string) {
	longest := suspicionTimeout.Seconds()
	for _, e := range r.eventsOf(alive, 0, r.End) {
		// A member that recovers reads its whole inbox in one instant. Of those suspicions, the page draws the oldest.
		if outcome != "" && e.At > solving.At+justBefore {
			break
		}
		before := r.Lists[e.By][e.About].valueAt(e.At - justBefore)
		waited := e.At - before.Began
		if before.State == suspect && before.Confirmations == 0 && r.conditionAt(e.By, before.Began) == overloaded && waited > longest {
			solving, longest = e, waited
			outcome = fmt.Sprintf("Member %c read no confirmation, so it was still waiting after %.0f seconds, when it caught up and "+
				"read %c’s refutation. Plain SWIM would have declared %[3]c dead after %.0[4]f seconds.",
				letter(e.By), waited, letter(e.About), suspicionTimeout.Seconds())
		}
	}
	return solving, outcome
}

// findExcusedProbe looks for a failed probe of a crashed member that left the prober's health score unchanged, because the
// indirect probers sent nacks. It returns the end of that probe and a message for the reader, or 0.
func findExcusedProbe(r *GroupRun) (event, string) {
	type probe struct {
		prober int
		end    float64
	}
	nackers := map[probe][]string{}
	for _, m := range r.Messages {
		if m.Kind != "nack" || m.Lost != "" || r.conditionAt(int(m.Target), m.Sent) != crashed {
			continue
		}
		during := r.Members[m.To].valueAt(m.Sent)
		end := during.NextPeriod
		names := append(nackers[probe{m.To, end}], string(letter(m.From)))
		nackers[probe{m.To, end}] = names
		if len(names) == 2 && m.Ended < end && end <= r.End && r.conditionAt(m.To, end) == healthy &&
			r.Members[m.To].valueAt(end).HealthScore == during.HealthScore {
			return event{At: end}, fmt.Sprintf("Member %c got no ack from %c, but it got nacks from %s and %s. It can still hear, so its score stays at %d.",
				letter(m.To), letter(int(m.Target)), names[0], names[1], during.HealthScore)
		}
	}
	return event{}, ""
}

// findSlowedProber returns the first time at which an overloaded member's health score rose to what two probes without
// any nack cause, and a message for the reader. It returns 0 if that never happened.
func findSlowedProber(r *GroupRun) (solving event, outcome string) {
	const highScore = 4
	for id, history := range r.Members {
		for i, c := range history[1:] {
			score := c.Value.HealthScore
			if c.Value.Condition == overloaded && score >= highScore && score > history[i].Value.HealthScore && (outcome == "" || c.At < solving.At) {
				solving, outcome = event{At: c.At}, fmt.Sprintf("Member %c read no nacks either, so its score rose to %d. "+
					"It now starts a probe, and with it a false suspicion, every %.0f seconds instead of every %.0f.",
					letter(id), score, r.Period*float64(score+1), r.Period)
			}
		}
	}
	return solving, outcome
}
