package oracle

import "time"

func (t *trace) measureCrashes(out *results) {
	crashes := t.rows.where((*row).isCrash)
	undetected := 0.0
	for _, crash := range crashes {
		m, down := crash.Member, t.untilRestart(crash)

		detection := down.first(func(r *row) bool { return r.about("probe_fail", m) })
		if _, listed, observed := t.removal(down, running); detection == nil && (listed || !observed) {
			undetected++
		} else if detection != nil {
			out.add("first_detection", t.periods(detection.at-crash.at))
			out.add("first_detection_s", (detection.at - crash.at).Seconds())
		}
		if r := down.first(func(r *row) bool { return r.marksDead(m) || r.settled.halfConsiderDead(m) }); r != nil {
			out.add("first_verdict_s", (r.at - crash.at).Seconds())
		}
		if r := down.first(func(r *row) bool { return r.settled.halfConsiderDead(m) }); r != nil {
			out.add("verdict_s", (r.at - crash.at).Seconds())
		}

		if took, listed, observed := t.removal(down, running); observed && !listed {
			out.add("removal", t.periods(took))
		}
		restarts := down.last() != t.rows.last()
		if took, listed, observed := t.removal(down, healthy); observed && !(listed && restarts) {
			out.add("healthy_removal_s", took.Seconds())
			out.add("unremoved", indicator(listed))
		}
		if _, listed, observed := t.removal(down, running); observed && !(listed && restarts) {
			out.add("unremoved_anywhere", indicator(listed))
		}
	}
	if len(crashes) > 0 {
		out.add("undetected", undetected)
	}
}

func (c *cluster) halfConsiderDead(m int) bool {
	dead := c.holding(&c.dead, m).size()
	return dead > 0 && dead >= c.listing(m).size()
}

// removal takes the rows during which a crashed member is down. It returns the time until an observer last lists the
// member, whether one still does at the end, and whether observers remained whenever it was listed.
func (t *trace) removal(down span, observers role) (took time.Duration, listed, observed bool) {
	crash := down[0]
	isListed := func(c *cluster) bool { return c.listing(crash.Member)&observers(c) != 0 }
	last := crash
	for _, r := range down {
		if isListed(r.before) {
			last = r
		}
	}
	deserted := down.first(func(r *row) bool { return observers(r.settled) == 0 && (r == crash || isListed(r.before)) })
	return last.at - crash.at, isListed(down.last().after), deserted == nil
}

func (t *trace) measureSuspicions(out *results) {
	for _, verdict := range t.rows.where(func(r *row) bool { return r.State == "dead" && r.Source == r.Member }) {
		var start *row
		for _, r := range t.rows[:verdict.index] {
			switch {
			case r.Member != verdict.Member:
			case r.about("suspect", verdict.Subject):
				start = r
			case r.Event == "process_start", r.Subject == verdict.Subject && r.State != "":
				start = nil
			}
		}
		if start != nil {
			out.add("suspicion_time", t.periods(verdict.at-start.at))
		}
	}
}
