package importing

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"github.com/swimlab/swimlab/internal/text/shellword"
)

// These checks question the columns that were picked for the times and the nodes without the user's help.

// checkTimeEvidence asks for --value if the column of times may count probes instead, as in "Ping #,Time (ms)".
func (t *table) checkTimeEvidence(values, ids []int) error {
	c := values[0]
	h := t.header(c)
	if t.o.Value != "" || t.value != "" || t.rtt || len(values) > 1 || h.has(unitWord|statistic) || !t.profile(c).integers() {
		return nil
	}
	numbered := strings.ContainsAny(t.name(c), "#№")
	namesProbe := slices.ContainsFunc(h.words, func(w string) bool { return strings.TrimSuffix(w, "s") == "ping" || w == "trip" })
	if h.has(latency) && (h.pure() || !t.counts(c)) && !namesProbe && !numbered {
		return nil
	}
	var choices []string
	withUnit := false
	for other := range t.widest() {
		p, header := t.profile(other), t.header(other)
		mayBeTime := t.rank(other) < unranked || header.senses&^filler == 0 && p.fractions > 0
		if other == c || !p.numeric() || !mayBeTime || slices.Contains(ids, other) {
			continue
		}
		choices = append(choices, "--value "+t.flagName(other))
		withUnit = withUnit || (header.has(unitWord) || p.timed > 0) && header.statistic <= plainly && !t.isMonotonic(other)
	}
	if numbered || choices != nil && t.isCounter(c) || withUnit {
		return t.errorf(0, "the column %s may count probes instead of timing them; choose the column of times with %s",
			short(t.name(c)), strings.Join(append(choices, "--value "+t.flagName(c)), " or "))
	}
	return nil
}

// isCounter reports whether each integer in a column repeats the previous one, adds one to it, or starts over.
func (t *table) isCounter(c int) bool {
	first, _ := strconv.Atoi(t.cell(0, c))
	previous := first
	for cell := range t.column(c) {
		n, err := strconv.Atoi(cell)
		if err != nil || n != first && n != previous && n != previous+1 {
			return false
		}
		previous = n
	}
	return len(t.rows) > 2 || first <= 1
}

// checkNodeEvidence questions the ends of a list whose sources and destinations have no name in common.
func (e *ends) checkNodeEvidence() error {
	from, to := e.source.columns, e.destination.columns
	if e.rtt || e.estimated || e.between != "" || e.byPlace != nil || from != nil && to != nil && e.crosses(from[0], to[0]) {
		return nil
	}
	for _, s := range e.sideFlags() {
		if s.end.columns == nil || s.value != "" {
			continue
		}
		c := s.end.columns[0]
		names := e.distinct(c, 200)
		if name := findPairName(names); name != "" && e.chosen(e.o.From) == nil && (e.form == "JSON" || !e.header(c).has(side)) {
			return e.errorf(0, "%s looks like a pair of nodes, but would become one node; %s, or use --%s %s if it is one node",
				short(name), e.adviseOnPairs(c, name), s.flag, e.flagName(c))
		}
		h := e.header(c)
		if h.has(side|noun) || !e.profile(c).textual() || e.name(c) == e.from || e.name(c) == e.to {
			continue
		}
		namesRows := c == 0 && len(e.set(c).ids) == len(e.rows) // Each row begins with a name of its own.
		if isFreeText(names) || (from == nil || to == nil) && len(h.words) > 0 && !namesRows && !strings.ContainsAny(names[0], ".:") {
			e.ask("can't tell whether the values of %s, such as %s, are nodes; use --%s %s if they are, or else --from and --to with hosts or other columns",
				e.name(c), short(names[0]), s.flag, e.flagName(c))
		}
	}
	e.askAboutUnusedNodes()
	return nil
}

// askAboutUnusedNodes asks if there are two columns that look more like a pair of nodes than the chosen ones, which share no name.
// In "probe,site_a,site_b", the sites have names in common, or headers that differ only in a final letter or digit.
func (e *ends) askAboutUnusedNodes() {
	var confirming []string
	for _, s := range e.sideFlags() {
		if s.end.columns != nil && s.value == "" {
			confirming = append(confirming, "--"+s.flag+" "+e.flagName(s.end.columns[0]))
		}
	}
	if confirming == nil {
		return
	}
	used := slices.Concat(e.source.columns, e.destination.columns)
	var columns []int
	for c := 0; c < e.widest() && len(columns) < 24; c++ {
		if e.profile(c).textual() && (slices.Contains(used, c) || e.header(c).senses&^(side|hostNoun|placeNoun|addressNoun|filler) == 0 && !e.isFlag(c)) {
			columns = append(columns, c)
		}
	}
	stem := func(c int) string { return e.name(c)[:max(len(e.name(c))-1, 0)] }
	if len(used) == 2 && stem(used[0]) == stem(used[1]) {
		return
	}
	isProperty := func(c int) bool { // such as src_city next to src
		return !slices.Contains(used, c) && e.header(c).has(side) && slices.ContainsFunc(used, func(node int) bool {
			return e.header(node).has(e.header(c).senses&side) && e.determines(node, c)
		})
	}
	for i, a := range columns {
		for _, b := range columns[i+1:] {
			if slices.Contains(used, a) && slices.Contains(used, b) {
				continue
			}
			namedAlike := e.header(a).has(hostNoun|placeNoun) && stem(a) == stem(b) && !e.profile(b).address()
			if namedAlike || e.crosses(a, b) && !isProperty(a) && !isProperty(b) {
				if e.header(a).has(destination) || e.header(b).has(source) {
					a, b = b, a
				}
				e.ask("can't tell which columns have the nodes; use --from %s --to %s, or %s to read the pairs %s",
					e.flagName(a), e.flagName(b), strings.Join(confirming, " "), e)
				return
			}
		}
	}
}

// dropDoubtfulNodes applies if --from and --to both name hosts. It removes the candidates for the nodes that neither their header
// nor their cells mark as nodes.
func (e *ends) dropDoubtfulNodes(candidates []int) (kept []int) {
	for _, c := range candidates {
		crosses := func(other int) bool { return e.crosses(c, other) }
		if e.header(c).has(noun) || !e.profile(c).textual() || slices.ContainsFunc(candidates, crosses) {
			kept = append(kept, c)
		}
	}
	return kept
}

// isFreeText reports whether a column's cells are phrases rather than names. "Rio de Janeiro" is a name, because it ends
// in a capitalized word.
func isFreeText(cells []string) bool {
	phrases := 0
	for _, cell := range cells {
		words := strings.Fields(cell)
		count := len(words)
		words = slices.DeleteFunc(words, func(w string) bool {
			return strings.ContainsFunc(w, func(r rune) bool { return unicode.IsDigit(r) || r == '(' })
		})
		if count > 1 && len(words) > 0 && !strings.ContainsFunc(words[len(words)-1], unicode.IsUpper) {
			phrases++
		}
	}
	return 2*phrases >= len(cells)
}

// findPairName returns one of several names that join the same few nodes, such as a:b, a:c and b:c, or "".
func findPairName(names []string) string {
	for _, mark := range pairMarks {
		left, right, pairs := map[string]bool{}, map[string]bool{}, []string(nil)
		for _, name := range names {
			a, b, _ := strings.Cut(name, mark)
			if a, b = strings.TrimSpace(a), strings.TrimSpace(b); isName(a) && isName(b) && a != b && !strings.Contains(b, mark) {
				left[a], right[b], pairs = true, true, append(pairs, name)
			}
		}
		both := shared(left, right)
		if nodes := len(left) + len(right) - both; nodes > 2 && len(pairs) >= min(3, len(names)) && 2*both >= max(len(left), len(right)) {
			return pairs[0]
		}
	}
	return ""
}

// adviseOnPairs says how to import a column in which a cell names both nodes.
func (e *ends) adviseOnPairs(c int, name string) string {
	if above := e.source.columns; e.form == "JSON" && above != nil && above[0] != c && e.name(above[0]) == "source" && len(e.set(above[0]).ids) > 1 {
		row := slices.Index(slices.Collect(e.column(c)), name)
		return fmt.Sprintf("use --where source=%s to read only those pairs", shellword.Quote(e.cell(row, above[0])))
	}
	return "give each pair separate source and destination fields"
}
