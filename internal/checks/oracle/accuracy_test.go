package oracle

import (
	"cmp"
	"time"
)

func (t *trace) measureMistakes(out *results) {
	count := func(member role, does func(*row) bool, subject role) float64 {
		return t.count(func(r *row) bool {
			return does(r) && member(r.before).has(r.Member) && subject(r.before).has(r.Subject)
		})
	}
	event := func(name string) func(*row) bool { return func(r *row) bool { return r.Event == name } }
	marksDead := func(r *row) bool { return r.State == "dead" }
	decidesDead := func(r *row) bool { return r.State == "dead" && r.Source == r.Member }

	out.add("refutations", t.count(event("refute")))
	out.add("stream_acks", t.count(event("tcp_ack")))
	out.add("verdicts_on_impaired", count(anyone, marksDead, impaired))
	out.add("flaps", t.flaps(running))

	if t.integrate(func(c *cluster) float64 { return float64(c.healthy().size()) }) == 0 {
		return
	}
	out.add("false_positives", count(anyone, marksDead, healthy))
	out.add("false_positives_at_healthy", count(healthy, marksDead, healthy))
	out.add("own_verdicts_at_healthy", count(healthy, decidesDead, healthy))
	out.add("own_verdicts_at_impaired", count(impaired, decidesDead, healthy))
	out.add("wrong_verdicts", count(healthy, marksDead, running))
	out.add("false_suspicions", count(anyone, event("suspect"), healthy))
	out.add("probe_failures", count(anyone, event("probe_fail"), healthy))
	out.add("probe_failures_at_healthy", count(healthy, event("probe_fail"), healthy))
	out.add("flaps_of_healthy", t.flaps(healthy))

	removals := count((*cluster).expected, event("remove"), healthy)
	for _, r := range t.rows.where((*row).isShutdown) {
		if r.at >= t.warmup && (r.before.running & r.before.expected()).has(r.Member) {
			removals += float64((r.after.healthy() & r.before.lists[r.Member]).size())
		}
	}
	out.add("false_removals", removals)
}

// A tally holds sums over the whole protocol periods after the warm-up.
type tally struct{ members, failures, membersWithFailures float64 }

// tallyProbes moves both ends of each period outward by the margin, and excludes events at those ends.
func (t *trace) tallyProbes(margin time.Duration) (sum tally) {
	for start := t.warmup; start+t.period <= t.end; start += t.period {
		from, to := start-margin, start+t.period+margin
		if to == t.end && t.rows.last().Reason == "stop_condition" {
			break // the trial may have stopped just before this period's sample
		}
		members := t.clusterAt(from).running
		var failed set
		for _, r := range t.rows.where(func(r *row) bool { return from < r.at && r.at < to }) {
			members |= r.after.running
			if r.Event == "probe_fail" && r.before.running.has(r.Subject) {
				sum.failures++
				failed |= only(r.Subject)
			}
		}
		sum.members += float64(members.size())
		sum.membersWithFailures += float64(failed.size())
	}
	return sum
}

func (t *trace) measureFailedProbes(out *results) {
	least, most := t.tallyProbes(0), t.tallyProbes(time.Nanosecond)
	if most.members == 0 {
		return
	}
	optional, fewest := least.members == 0, max(1, least.members)
	out.bounds["false_detections"] = bounds{least.failures / most.members, most.failures / fewest, optional}
	out.bounds["falsely_detected"] = bounds{least.membersWithFailures / most.members, most.membersWithFailures / fewest, optional}
}

func (t *trace) flaps(subjects role) (flaps float64) {
	precedence, preset := t.definition.GetString("system.precedence"), cmp.Or(t.definition.GetString("system.preset"), "paper")
	if t.definition.GetString("system.protocol") == "swim" && cmp.Or(precedence, preset) == "paper" {
		return 0
	}
	for m := range t.rows.last().after.everDead.all() {
		var death *row // the declaration from which the member hasn't come back yet
		for _, r := range t.rows {
			if !r.after.running.has(m) {
				death = nil
				continue
			}
			if death != nil && (r.after.listing(m) == r.after.running || r.marksDead(m) && r.Incarnation > death.Incarnation) {
				flaps += indicator(death.at >= t.warmup && subjects(death.before).has(m))
				death = nil
			}
			if death == nil && r.marksDead(m) {
				death = r
			}
		}
	}
	return flaps
}

// expected returns the members that evictions and absence_s are about.
func (c *cluster) expected() set { return (c.running | c.shutDown) &^ c.toldToLeave }

// missingPairs counts how often one of the members doesn't list another. A stopped member lists nobody.
func (c *cluster) missingPairs(members set) (pairs float64) {
	for m := range members.all() {
		pairs += float64((members &^ c.listing(m) &^ only(m)).size())
	}
	return pairs
}

func (t *trace) measureAbsence(out *results) {
	evictions := 0.0
	for _, r := range t.rows {
		members := r.before.expected()
		if r.at < t.warmup || !(members & r.before.running).has(r.Member) {
			continue
		}
		var removed set
		if r.Event == "remove" {
			removed = only(r.Subject)
		} else if r.isShutdown() {
			removed = r.before.lists[r.Member] &^ only(r.Member)
		}
		evictions += float64((removed & members).size()) / float64(members.size())
	}
	out.add("evictions", evictions)
	out.add("absence_s", t.integrate(func(c *cluster) float64 {
		return c.missingPairs(c.expected()) / float64(max(1, c.expected().size()))
	}))
	out.addRatio("off_lists",
		t.integrate(func(c *cluster) float64 { return c.missingPairs(c.running) }),
		t.integrate(func(c *cluster) float64 { return float64(c.running.size() * (c.running.size() - 1)) }))
}
