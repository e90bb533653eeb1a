package essay

import "fmt"

// isSplit reports whether both halves of the cluster have running members at time t, and all of them list the other
// half's as dead.
func (r *GroupRun) isSplit(t float64) (split bool) {
	running := r.listOthersRunning(-1, t)
	for _, a := range running {
		for _, b := range running {
			if !crossesPartition(a, b, len(r.Members)) {
				continue
			}
			if r.Lists[a][b].valueAt(t).State != dead {
				return false
			}
			split = true
		}
	}
	return split
}

// findSplitCluster returns the first time at which each side of a partition listed the other as dead, and a message for the
// reader. It returns 0 if that never happened.
func findSplitCluster(r *GroupRun) (event, string) {
	for _, e := range r.eventsOf(dead, 0, r.End) {
		if r.isSplit(e.At) {
			return e, "Each side has declared the other dead, and no longer pings it. There are now two clusters."
		}
	}
	return event{}, ""
}

// findHealedCluster returns the time at which a push/pull had reunited a split cluster, and a message for the reader. It
// returns 0 if that never happened.
func findHealedCluster(r *GroupRun) (event, string) {
	for _, m := range r.Messages {
		if m.Kind != "push/pull" || m.Lost != "" || !crossesPartition(m.From, m.To, len(r.Members)) {
			continue
		}
		if !r.isSplit(m.Sent) && !r.isSplit(m.Ended-justBefore) { // The split can become complete while the message is in flight.
			continue
		}
		if healed := r.findRecovery(m.Ended); healed > 0 {
			return event{At: healed}, fmt.Sprintf("Member %c tried a push/pull with “dead” %c, and it got through. "+
				"%.0f seconds later, everybody listed everybody as alive.", letter(m.From), letter(m.To), healed-m.Sent)
		}
	}
	return event{}, ""
}
