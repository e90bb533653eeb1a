package importing

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// This file detects columns that could be mistaken for nodes: timestamps, row numbers, labels, and counts. That's most
// likely in one host's log, which has no source column.

// holdsInstants reports whether a column has dates or times, whatever it is called:
//
//	start,target,rtt_ms
//	2026-03-01 10:00,rome,43
//
// Numbers that look like Unix times could be node IDs, so they don't count under a header that suggests nodes. The exceptions
// are "start" and "end", under which fractions count too, because spreadsheets store dates that way.
func (t *table) holdsInstants(c int) bool {
	h, p := t.header(c), t.profile(c)
	if (slices.Contains(h.words, "start") || slices.Contains(h.words, "end")) && !h.has(noun) {
		return p.stamped() || p.fractions > 0
	}
	if p.textual() && !p.address() && t.isCalledInstant(c) {
		return true
	}
	return p.stamped() && (!h.namesNode() || p.names > 0 && isSureInstant(t.distinct(c, 1)[0]))
}

// isSureInstant reports whether a date-like cell is clearly a timestamp, even in a column that is named like a node column.
// 20240101-1001 isn't, because it could be a serial number.
func isSureInstant(cell string) bool {
	return yearOrClock.MatchString(cell) && (stampStart.MatchString(cell) || strings.Contains(cell, ":"))
}

// isCalledInstant detects timestamps in an unknown format: the header mentions a time or date, and the cells contain several numbers.
func (t *table) isCalledInstant(c int) bool {
	h := t.header(c)
	called := slices.ContainsFunc(h.words, func(w string) bool { return strings.HasPrefix(w, "time") || strings.HasPrefix(w, "date") })
	return called && !h.has(side|noun|latency|unitWord|statistic) && !slices.ContainsFunc(t.distinct(c, 5), func(cell string) bool {
		return !severalNumbers.MatchString(cell) || slices.Contains(t.columns, cell)
	})
}

var severalNumbers = regexp.MustCompile(`\d[^\d.]+\d|\d\.\d+\.\d|\d{6}`)

// yearOrClock tells an instant from a name that resembles a date, such as Marseille-1 or the rack 1-2-10.
var yearOrClock = regexp.MustCompile(`\d{4}|\d:\d\d`)

// dropRowNumbers removes the columns that count rows beside a timestamp, unless another candidate has the same numbers:
//
//	id,timestamp,target,rtt_ms
//	14,2026-03-01 10:05:00,rome,42
//	18,2026-03-01 10:06:00,rome,43
func (e *ends) dropRowNumbers(columns, candidates []int) []int {
	timed := false
	for c := range e.widest() {
		timed = timed || e.holdsInstants(c)
	}
	var kept []int
	for _, c := range columns {
		called := slices.ContainsFunc(e.header(c).words, func(w string) bool { return w != "id" && senseOf(w)&noun != 0 })
		crosses := func(other int) bool { return e.crosses(c, other) }
		if timed && !called && e.isMonotonic(c) && !slices.ContainsFunc(candidates, crosses) {
			e.spent = append(slices.Clip(e.spent), c)
		} else {
			kept = append(kept, c)
		}
	}
	return kept
}

// isMonotonic reports whether a column has integers that rise from each row to the next, or fall.
func (t *table) isMonotonic(c int) bool {
	before, steps := 0, 0
	for i := range t.rows {
		n, err := strconv.Atoi(t.cell(i, c))
		if err != nil {
			return false
		}
		if i > 0 {
			steps += min(max(n-before, -1), 1)
		}
		before = n
	}
	return len(t.rows) > 2 && max(steps, -steps) == len(t.rows)-1
}

// mayBeLabel reports whether a column has a few plain words below a header that names no node, as condition here:
//
//	website,rtt_ms,condition
//	a.example,53,wifi
func (e *ends) mayBeLabel(c int) bool {
	const few = 8
	h, cells := e.header(c), e.distinct(c, few+1)
	hostLike := func(cell string) bool { return strings.ContainsAny(cell, ".:") || isNumber(cell) }
	return len(h.words) > 0 && !h.has(noun) && len(cells) <= few && !slices.ContainsFunc(cells, hostLike)
}

// dropLabel checks two guessed node columns. If they share no names, one may just hold labels, such as "wifi". That's an error,
// unless --where or --from confirms the label. The other column is then returned as the destination.
func (e *ends) dropLabel(sources, destinations []int) (_, _ []int, err error) {
	from, to := sources[0], destinations[0]
	label, nodes := to, from
	if e.mayBeLabel(from) && (!e.mayBeLabel(to) || len(e.set(from).ids) < len(e.set(to).ids)) {
		label, nodes = from, to
	}
	selected := slices.ContainsFunc(e.o.Where, func(condition string) bool {
		name, _, _ := strings.Cut(condition, "=")
		return slices.Equal(e.chosen(name), []int{label})
	})
	onlySource := label == from && len(e.set(label).ids) == 1 && !selected
	switch {
	case !e.mayBeLabel(label) || e.crosses(from, to) || onlySource:
		return sources, destinations, nil
	case selected || e.o.From != "":
		e.note("%s is taken for a label (--from %s --to %s takes it for nodes)", e.name(label), e.flagName(from), e.flagName(to))
		return nil, []int{nodes}, nil
	}
	return nil, nil, e.errorf(0, "can't tell whether %s contains nodes or just labels for %s; use --from %s --to %s if both are nodes, or --from HOST --to %s if they are labels",
		e.name(label), e.name(nodes), e.flagName(from), e.flagName(to), e.flagName(nodes))
}

// isPlural recognises a header such as probes or hosts_up, whose integers may count nodes and not name them.
func isPlural(h *heading) bool {
	plural := func(word string) bool { return vocabulary[word] == 0 && senseOf(word)&(side|noun) != 0 }
	return slices.ContainsFunc(h.words, plural) && h.words[len(h.words)-1] != "id"
}

// countsNodes reports whether a column with a plural header holds counts rather than node IDs, as "probes" does here:
//
//	target,probes,avg
//	rome,5,43
func (e *ends) countsNodes(c int) bool {
	name := e.name(c)
	if h := e.heading(name[strings.LastIndex(name, ".")+1:]); !h.namesNode() || !isPlural(h) || !e.profile(c).integers() {
		return false
	}
	named := 0
	for other := range e.widest() {
		if other == c || e.header(other).has(kind) || !e.header(other).namesNode() && !e.profile(other).textual() || e.holdsInstants(other) {
			continue
		}
		otherSide := e.profile(other).integers() && (e.header(c).senses^e.header(other).senses)&side == side
		if otherSide || e.crosses(c, other) && len(e.set(c).ids) > 1 {
			return false
		}
		if e.profile(other).textual() {
			named++
			if e.determines(other, c) && len(e.set(other).ids) >= min(2, len(e.rows)) || len(e.set(c).ids) == 1 {
				return true
			}
		}
	}
	flag, given := "from", e.o.From
	if e.header(c).has(destination) {
		flag, given = "to", e.o.To
	}
	if named == 1 && given == "" {
		e.ask("can't tell whether %s identifies nodes or counts them; use --%s %s for nodes, or else --%[2]s HOST with a host or another column", name, flag, e.flagName(c))
	}
	return named > 0 && given != ""
}
