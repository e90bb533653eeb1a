package importing

import (
	"cmp"
	"regexp"
	"slices"
	"strings"

	"github.com/tidwall/gjson"

	"github.com/swimlab/swimlab/internal/text/shellword"
)

// This file reports the flags that had no effect, and the dropped values that resemble the imported ones.

// sideFlag is --from or --to, with the end that it is about.
type sideFlag struct {
	flag, value string
	end         *end
}

func (e *ends) sideFlags() []sideFlag {
	return []sideFlag{{"from", e.o.From, &e.source}, {"to", e.o.To, &e.destination}}
}

// noteSideFlags records whether --from and --to have taken effect in a list.
func (e *ends) noteSideFlags() {
	for _, s := range e.sideFlags() {
		if s.value == "" {
			continue
		}
		var names []string
		if s.end.columns != nil && e.chosen(s.value) == nil {
			names = e.distinct(s.end.columns[0], 2)
		}
		if names == nil || len(names) == 1 && strings.EqualFold(names[0], s.value) {
			e.appliedFlags[s.flag] = true
			continue
		}
		c := s.end.columns[0]
		e.overruledFlags[s.flag] = cmp.Or(e.overruledFlags[s.flag], e.errorf(0,
			"--%s %s had no effect: it is not a column, and %s already names these nodes, such as %s; remove the flag, or use --where %s=%s to read one node",
			s.flag, shellword.Quote(s.value), e.name(c), short(names[0]), e.flagName(c), shellword.Quote(names[0])))
	}
}

// warnOfUnusedFlags reports the flags that had no effect.
func (g *gatherer) warnOfUnusedFlags() {
	for _, f := range []struct {
		name, needs string
		given       bool
	}{
		{"from", "a list or a series that doesn't name its sources", g.o.From != ""},
		{"to", "a list of pairs", g.o.To != ""},
		{"value", "a list of pairs with that column or metric", g.o.Value != ""},
		{"where", "a list of pairs", g.o.Where != nil},
		{"layout", "a table, and this format is always a list of pairs", g.o.Layout != ""},
		{"loss", "a list with a column of losses", g.o.Loss != "" && g.o.Loss != "none"},
		{"unit", "times that don't state their own unit", g.o.Unit != "" && !g.unitApplies},
	} {
		switch overruled := g.overruledFlags[f.name]; {
		case overruled != nil && !g.appliedFlags[f.name]:
			g.warn("%v", overruled)
		case overruled != nil:
			g.warn("--%s was not applied to the files that name these nodes themselves", f.name)
		case f.given && !g.appliedFlags[f.name]:
			g.warn("--%s had no effect, because it only applies to %s", f.name, f.needs)
		}
	}
}

// checkSimilarColumns asks about the unused columns that may hold times too: their headers don't explain them, and
// their numbers are written like the imported ones and are about as large. If the header of the imported column
// is itself unclear, as budget_ms is, then the size of the numbers doesn't matter.
func (e *ends) checkSimilarColumns(values []int) {
	if e.o.Value != "" || e.value != "" || e.rtt || e.estimated {
		return
	}
	used := slices.Concat(values, e.source.columns, e.destination.columns, e.spent)
	taken, size := e.profile(values[0]), e.typicalNumber(values[0])
	chosen := e.header(values[0])
	unclear := chosen.unknown != "" || chosen.has(side)
	var similar, alternatives []int
	for c := range e.widest() {
		h, p := e.header(c), e.profile(c)
		if slices.Contains(used, c) || !p.numeric() || len(h.words) == 0 || h.senses&^(latency|vague|unitWord|filler) != 0 {
			continue
		}
		writtenAlike := p.timed > 0 && taken.timed > 0 || p.fractions > 0 && taken.fractions > 0 || h.has(latency|unitWord)
		if other := e.typicalNumber(c); h.unknown != "" && writtenAlike && other > size/4 && other < size*4 {
			similar = append(similar, c)
		} else if unclear && !p.stamped() && !e.isCounter(c) && (!chosen.has(latency) || h.unknown == "" || p.fractions > 0 && taken.fractions == 0) {
			alternatives = append(alternatives, c)
		}
	}
	// Without a column of sources, the similar columns may be destinations, and the imported one their summary.
	mayBeNodes := similar != nil && e.source.columns == nil && e.between == "" && !e.sparse && e.o.Layout == "" && (len(similar) > 1 || !chosen.has(latency))
	if unclear || mayBeNodes {
		alternatives = append(alternatives, similar...)
	}
	if alternatives == nil {
		return
	}
	advice := "--value " + e.flagName(values[0])
	for _, c := range alternatives[:min(len(alternatives), 5)] {
		advice += " or --value " + e.flagName(c)
	}
	if mayBeNodes && !e.o.namesAnEnd() && e.hasRowNames() && !e.holdsInstants(0) {
		advice += ", or --layout square if the columns are nodes"
	}
	e.ask("can't tell which column contains the RTTs; use %s", advice)
}

var timeWithUnit = regexp.MustCompile(`\d ?ms\b|min/avg/max`)

// reportUnknownLines counts the lines of a tool's output that weren't understood, and warns of the first one that has a time.
func (r *pingReader) reportUnknownLines(text string, unknown []int) {
	lines, warned := strings.Split(text, "\n"), false
	for _, number := range unknown {
		line := strings.TrimSpace(lines[number-1])
		r.leave(isUnknown, number)
		if r.countText(inUnknownLines, line); !warned && timeWithUnit.MatchString(line) {
			r.warn("%s: lines such as %s have a time, but were left out because their format is unknown", r.place(number), short(line))
			warned = true
		}
	}
}

// typicalNumber is the median of the first distinct numbers in a column.
func (t *table) typicalNumber(c int) float64 {
	numbers := []float64{0}
	for _, cell := range t.distinct(c, 25) {
		if n, ok := (style{}).number(cell); ok && n.value > 0 {
			numbers = append(numbers, n.value)
		}
	}
	slices.Sort(numbers)
	return numbers[len(numbers)/2]
}

// askAboutSkippedValues asks about JSON numbers that no table took in, although their key also holds imported times.
// A time in an object that names no node, such as "overall": {"rtt": 8}, can only be a summary.
func (g *gatherer) askAboutSkippedValues(tables []*table) {
	if g.documents == nil || g.o.Path != "" || slices.ContainsFunc(tables, func(t *table) bool { return t.rtt || t.estimated }) {
		return
	}
	var tabulated bitset
	for _, t := range tables {
		for _, offset := range t.offsets {
			tabulated.insert(int(offset))
		}
	}
	usedKeys, skipped, order := map[string]bool{}, map[string]string{}, []string(nil)
	var visit func(v gjson.Result, parent, key string)
	visit = func(v gjson.Result, parent, key string) {
		switch {
		case !isScalar(v):
			namesNode := slices.ContainsFunc(members(v), func(m member) bool { return isScalar(m.value) && g.heading(m.key).namesNode() })
			v.ForEach(func(inner, value gjson.Result) bool {
				h := g.heading(inner.Str)
				isSummary := isScalar(value) && h.namesTime() && !namesNode && !g.timeValues.has(value.Index)
				if v.IsArray() {
					visit(value, parent, key)
				} else if containsFold(g.o.NotNodes, inner.Str) {
					g.doubtName(inner.Str)
				} else if !h.has(foreign|loss|lost|count|stamp) && !isSummary {
					visit(value, key, inner.Str)
				}
				return g.ctx.Err() == nil
			})
		case g.timeValues.has(v.Index):
			usedKeys[key] = true
		case !tabulated.has(v.Index) && !g.markedValues.has(v.Index) && skipped[key] == "" && key != "" && parent != "" && isNumber(cellOf(v)):
			skipped[key], order = parent, append(order, key)
		}
	}
	for document := range g.documents {
		visit(document, "", "")
	}
	if at := slices.IndexFunc(order, func(key string) bool { return usedKeys[key] }); at >= 0 && !slices.Contains(g.doubted, skipped[order[at]]) && !slices.Contains(g.doubted, order[at]) {
		g.ask("%s under %s was not read, although that key has times elsewhere; use --path to say where the times are, or --not-node %s to leave it out",
			short(order[at]), short(skipped[order[at]]), shellword.Quote(skipped[order[at]]))
	}
}
