package oracle

import (
	"slices"
	"time"
)

// A spread describes how one piece of news reached its audience.
type spread struct {
	latencies       []time.Duration // in ascending order
	missed, leftOut set
	began           time.Duration
	isOpen          bool // the trial ended while a member was still waiting for it
}

func (s spread) complete() bool         { return s.missed == 0 && len(s.latencies) > 0 }
func (s spread) longest() time.Duration { return slices.Max(s.latencies) }

// follow tracks each member of the audience through the rows, until the news reaches it or it loses its role.
// It applies the rule of join_missed to those that lose their role first.
func (t *trace) follow(rows span, audience set, present role, reaches func(r *row, member int) bool) (s spread) {
	start := rows[0].at
	lastReached := start
	s.began = start
	var departures []*row
	for m := range audience.all() {
		r := rows.first(func(r *row) bool { return reaches(r, m) || !present(r.after).has(m) })
		switch {
		case r == nil:
			s.missed, s.isOpen = s.missed|only(m), rows.last() == t.rows.last()
		case reaches(r, m):
			s.latencies = append(s.latencies, r.at-start)
			lastReached = max(lastReached, r.at)
		default:
			departures = append(departures, r)
		}
	}
	for _, r := range departures {
		deserted := t.rows[r.index:].first(func(r *row) bool { return present(r.after) == 0 })
		if deserted != nil && deserted.at == r.at || r.at-lastReached > 10*t.period {
			s.missed |= only(r.Member)
		} else {
			s.leftOut |= only(r.Member)
		}
	}
	slices.Sort(s.latencies)
	return s
}

func (t *trace) measureJoins(out *results) {
	var joins []spread
	for _, join := range t.rows.where((*row).isJoin) {
		s := t.follow(t.untilRestart(join), join.before.running, running, func(r *row, m int) bool {
			return r.after.lists[m].has(join.Member)
		})
		joins = append(joins, s)
		for _, latency := range s.latencies {
			out.add("join_latency", latency.Seconds())
		}
		out.add("join_missed", float64(s.missed.size()))
		if s.complete() {
			out.add("join_complete", s.longest().Seconds())
		}
	}
	if len(joins) == 0 {
		return
	}
	out.add("group_incomplete", indicator(slices.ContainsFunc(joins, func(s spread) bool { return s.missed != 0 })))
	joins = slices.DeleteFunc(joins, func(s spread) bool { return s.missed == 0 && len(s.latencies) == 0 })
	const firstPoint = 100 * time.Millisecond
	early := filter(joins, func(s spread) bool { return s.began+firstPoint <= t.definition.GetDuration("run.duration") })
	if len(early) == 0 || slices.ContainsFunc(early, func(s spread) bool { return s.missed != 0 && s.began+firstPoint > t.end }) {
		return
	}
	out.curves["joins_open"] = func(seconds float64) []float64 {
		open := 0.0
		watched := filter(joins, func(s spread) bool { return s.began+duration(seconds) <= t.definition.GetDuration("run.duration") })
		for _, s := range watched {
			open += indicator(s.missed != 0 || s.complete() && s.longest() > duration(seconds))
		}
		return []float64{open / float64(len(watched))}
	}
}

func (t *trace) followLeave(leave *row) spread {
	subject, rows := leave.Member, t.untilRestart(leave)
	s := t.follow(rows, leave.after.listing(subject)&^only(subject), running, func(r *row, m int) bool {
		return r.Member == m && r.Subject == subject && r.State == "left"
	})
	for m := range s.leftOut.all() {
		process := rows.until(func(r *row) bool { return r.is("process_stop", m) })
		if process.first(func(r *row) bool { return r.Member == m && r.marksDead(subject) }) != nil {
			s.missed |= only(m)
		}
	}
	return s
}

func (t *trace) followCrash(crash *row) (s spread, started bool) {
	subject, rows := crash.Member, t.untilRestart(crash)
	doubts := func(r *row) bool { return r.about("suspect", subject) || r.about("remove", subject) }
	start := rows.first(doubts)
	if start == nil {
		return s, false
	}
	audience := start.before.listing(subject) &^ only(start.Member)
	return t.follow(rows[start.index-crash.index:], audience, running, func(r *row, m int) bool {
		return r.Member == m && doubts(r)
	}), true
}

func (t *trace) measureUpdates(out *results) {
	var updates []spread
	for _, leave := range t.rows.where((*row).isLeave) {
		if !leave.before.toldToLeave.has(leave.Member) {
			updates = append(updates, t.followLeave(leave))
		}
	}
	for _, crash := range t.rows.where((*row).isCrash) {
		if s, started := t.followCrash(crash); started && !crash.before.toldToLeave.has(crash.Member) {
			updates = append(updates, s)
		}
	}
	for _, s := range updates {
		for _, latency := range s.latencies {
			out.add("infection_latency", t.periods(latency))
		}
		out.add("infection_missed", float64(s.missed.size()))
		if n := len(s.latencies); n > 0 {
			out.add("infection_median", t.periods(s.latencies[(n-1)/2]+s.latencies[n/2])/2)
		}
		if s.complete() {
			out.add("infection_max", t.periods(s.longest()))
		}
	}
	if len(updates) == 0 {
		return
	}
	out.curves["infected"] = func(periods float64) []float64 {
		informed := 0.0
		updates := filter(updates, func(s spread) bool { return !s.isOpen || periods <= t.periods(t.end-s.began) })
		for _, s := range updates {
			informed++ // the member with which the update starts
			for _, latency := range s.latencies {
				informed += indicator(t.periods(latency) <= periods)
			}
		}
		return []float64{informed / float64(len(updates))}
	}
}

// anomalies returns the rows of each member's measurement, which starts with its first row of one of the given kinds.
func (t *trace) anomalies(events ...string) (spans []span) {
	for m := range t.rows.last().after.targeted.all() {
		start := t.rows.first(func(r *row) bool { return r.Member == m && slices.Contains(events, r.Event) })
		if start == nil {
			continue
		}
		faultEnded := false
		spans = append(spans, t.untilRestart(start).until(func(r *row) bool {
			faultEnded = faultEnded || r.is("fault_end", m)
			return r.Member == m && (r.isCrash() || r.isLeave() || faultEnded && r.Event == "fault_start" && r.Impairs)
		}))
	}
	return spans
}

// followStall doesn't count a member as missed unless it listed the stalled one at some time.
func (t *trace) followStall(rows span, reaches func(r *row, member int) bool) spread {
	s := t.follow(rows, rows[0].after.healthy(), healthy, reaches)
	for m := range s.missed.all() {
		if rows.first(func(r *row) bool { return r.after.lists[m].has(rows[0].Member) }) == nil {
			s.missed &^= only(m)
		}
	}
	return s
}

func (t *trace) measureAnomalies(out *results) {
	blocked := t.anomalies("block")
	for _, rows := range blocked {
		s := t.followStall(rows, func(r *row, m int) bool { return r.Member == m && r.marksDead(rows[0].Member) })
		if len(s.latencies) > 0 {
			out.add("anomaly_detection", s.latencies[0].Seconds())
		}
		if s.complete() {
			out.add("anomaly_dissemination", s.longest().Seconds())
		}
	}
	out.addRatio("anomaly_detected", float64(len(out.values["anomaly_detection"])), float64(len(blocked)))

	for _, rows := range t.anomalies("block", "pause") {
		subject := rows[0].Member
		s := t.followStall(rows, func(r *row, m int) bool {
			return r.Member == m && (r.marksDead(subject) || r.about("mark", subject) && r.Name == "stalled" && r.Value == 1)
		})
		if s.complete() {
			out.add("stall_known_s", s.longest().Seconds())
		}
	}
}
