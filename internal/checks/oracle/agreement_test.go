package oracle

import (
	"maps"
	"time"
)

func (c *cluster) agrees() bool {
	for m := range c.running.all() {
		if c.lists[m] != c.running {
			return false
		}
	}
	return true
}

func (t *trace) measureAgreement(out *results) {
	var lastFault, lastDisagreement time.Duration
	for _, r := range t.rows {
		if r.Event == "fault_start" || r.Event == "fault_end" || r.Event == "process_start" || r.isLeave() || r.isCrash() {
			lastFault = r.at
		}
		if !r.before.agrees() {
			lastDisagreement = r.at
		}
	}
	if end := t.rows.last().after; end.running != 0 && end.agrees() {
		out.add("agreement", max(0, lastDisagreement-lastFault).Seconds())
	}
}

func (t *trace) measureSizes(out *results) {
	for name, size := range map[string]func(*cluster) float64{
		"processes":        func(c *cluster) float64 { return float64(c.running.size()) },
		"standing":         func(c *cluster) float64 { return float64((c.running &^ c.everDead).size()) },
		"group_size_first": func(c *cluster) float64 { return indicator(c.running.has(0)) * float64(c.lists[0].size()) },
		"group_size": func(c *cluster) (mean float64) {
			for m := range c.running.all() {
				mean += float64(c.lists[m].size()) / float64(c.running.size())
			}
			return mean
		},
	} {
		out.curves[name] = func(seconds float64) (ys []float64) {
			at := duration(seconds)
			if at > t.end { // The trial stopped early.
				return []float64{size(t.withoutStarters(name, t.rows.last().after, t.end))}
			}
			for _, c := range t.clustersAt(at) {
				ys = append(ys, size(t.withoutStarters(name, c, at)))
			}
			return ys
		}
		if t.end == t.definition.GetDuration("run.duration") {
			out.points[name] = []float64{0, t.end.Seconds()}
		}
		out.add(name+"_end", size(t.rows.last().after))
	}
}

// withoutStarters applies the rule of group_size, which leaves out a member at the instant of its start.
func (t *trace) withoutStarters(metric string, c *cluster, at time.Duration) *cluster {
	rest := *c
	for _, start := range t.events("process_start") {
		if metric == "group_size" && start.at == at && c.lists[start.Member].size() == 1 && start.Reason != "initial" {
			rest.running &^= only(start.Member)
		}
	}
	return &rest
}

func (t *trace) measureDistinctSizes(out *results) {
	certain, possible := map[int]bool{}, map[int]bool{}
	for _, start := range t.rows.where(func(r *row) bool { return r.Event == "process_start" }) {
		m := start.Member
		stop := t.rows[start.index:].first(func(r *row) bool { return r.is("process_stop", m) || r.Event == "trial_end" })
		for at := start.at; at <= stop.at; at += time.Second {
			sizes := map[int]bool{}
			for _, c := range t.clustersAt(at) {
				if c.running.has(m) {
					sizes[c.lists[m].size()] = true
				}
			}
			maps.Copy(possible, sizes)
			if len(sizes) == 1 && at < stop.at {
				maps.Copy(certain, sizes)
			}
		}
	}
	out.bounds["group_sizes"] = bounds{least: float64(len(certain)), most: float64(len(possible))}
}
