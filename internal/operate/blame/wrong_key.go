package blame

import (
	"slices"
	"time"
)

// linkWrongKeys marks a wrong key that explains a lasting partition, so that the cause is listed before its symptom.
func linkWrongKeys(faults []Fault, cuts []*cut, events []Event) {
	for i, key := range faults {
		if key.Kind != WrongKey || key.Quote == nil {
			continue
		}
		quoted := slices.IndexFunc(events, func(e Event) bool { return e.Quote == key.Quote })
		if at := slices.IndexFunc(cuts, func(c *cut) bool { return quoted >= 0 && isCutByKey(c, key, events[quoted]) }); at >= 0 {
			faults[i].causesCut, faults[i].Misroutes = true, cuts[at].members()
			faults[i].Evidence += " The key may also explain the partition, so fix it before you check the network."
		}
	}
}

// isCutByKey reports whether a lasting partition began with a log's first error about a key, and separates members that
// the errors are about. A wrong key makes probes fail within seconds.
func isCutByKey(c *cut, key Fault, first Event) bool {
	if c.until != never || c.from.Sub(first.At) > 3*settling || first.At.Sub(c.from) > time.Minute {
		return false
	}
	if len(key.Members) > 0 {
		return slices.Contains(c.members(), key.Members[0])
	}
	own, isInCut := c.side[first.Observer]
	return isInCut && slices.ContainsFunc(key.Concerns, func(name string) bool {
		side, isInCut := c.side[name]
		return isInCut && side != own
	})
}
