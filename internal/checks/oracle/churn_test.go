package oracle

import "time"

// entries counts the entries of some members' lists.
type entries struct{ right, stale, missing float64 }

func (c *cluster) countEntries(owners set) (e entries) {
	for m := range owners.all() {
		listed, others := c.lists[m]&^only(m), c.running&^only(m)
		e.right += float64((listed & others).size())
		e.stale += float64((listed &^ others).size())
		e.missing += float64((others &^ listed).size())
	}
	return e
}

func (e entries) wrongOfAll() (part, whole float64) {
	return e.stale + e.missing, e.right + e.stale + e.missing
}

func (e entries) staleOfListed() (part, whole float64) { return e.stale, e.right + e.stale }

func (t *trace) measureEntries(out *results) {
	for name, fraction := range map[string]func(entries) (part, whole float64){
		"wrong_entries": entries.wrongOfAll, "stale_entries": entries.staleOfListed,
	} {
		out.addRatio(name, t.integrate(func(c *cluster) float64 {
			part, whole := fraction(c.countEntries(c.running))
			return part / max(whole, 1)
		}), t.integrate(func(c *cluster) float64 {
			_, whole := fraction(c.countEntries(c.running))
			return indicator(whole > 0)
		}))
	}
	wrongAt := func(c *cluster, at time.Duration) float64 {
		wrong, all := c.countEntries(t.withoutStarters("group_size", c, at).running).wrongOfAll()
		return wrong / max(all, 1)
	}
	out.addCurve("wrong_entries_over_time", func(seconds float64) (ys []float64) {
		at := duration(seconds)
		if at > t.end { // The trial stopped early.
			return []float64{wrongAt(t.rows.last().after, t.end)}
		}
		for _, c := range t.clustersAt(at) {
			ys = append(ys, wrongAt(c, at))
		}
		return ys
	}, 0)
	if t.end == t.definition.GetDuration("run.duration") {
		out.points["wrong_entries_over_time"] = []float64{0, t.end.Seconds()}
	}
}

func (t *trace) measureDepartures(out *results) {
	remaining := func(c *cluster) set { return c.running &^ c.toldToLeave }
	for _, r := range t.rows.where(func(r *row) bool { return (r.isCrash() || r.isLeave()) && !r.before.toldToLeave.has(r.Member) }) {
		if took, listed, observed := t.removal(t.untilRestart(r), remaining); observed && !listed {
			out.add("departure_removal_s", took.Seconds())
		}
	}
}
