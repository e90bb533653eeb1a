package importing

import (
	"slices"
	"strings"
)

// isSeries recognises a row for each instant and a column for each destination or pair.
func (t *table) isSeries() bool {
	if len(t.columns) < 2 || !t.tellsWhen(0) {
		return false
	}
	for c := 1; c < len(t.columns); c++ {
		h, p := t.header(c), t.profile(c)
		ofList := h.pure() && (h.ordinal == "" || h.has(latency)) && !h.has(noun) // "time,avg,sent" or "time,rtt1,rtt2"
		onlyTime := h.has(latency) && len(t.columns) == 2                         // "time,icmp_rtt"
		ofNodes := h.namesNode() && h.isPlain()                                   // "time,target,fra"
		if p.textual() || ofList || onlyTime || ofNodes {
			return false
		}
	}
	return true
}

// tellsWhen reports whether a column holds instants, or is called so.
func (t *table) tellsWhen(c int) bool {
	h, p := t.header(c), t.profile(c)
	ofTurns := h.has(stamp) && !slices.Contains(h.words, "unnamed") && !slices.Contains(h.words, "index") // "run,fra,sin"
	called := h.pure() && (ofTurns || h.words[0] == "time")
	return t.holdsInstants(c) || called && p.numeric()
}

func (g *gatherer) addSeries(t *table) error {
	if t.columns == nil {
		return t.errorf(0, "has no header; want one that names the destination of each column, as --layout series says")
	}
	start := 0
	if t.tellsWhen(0) || t.columns[0] == "" {
		start = 1
	}
	names := slices.Clone(t.columns[start:])
	for c, name := range names {
		if found := unitSuffix.FindStringSubmatch(name); found != nil {
			names[c], t.remarks = found[1], append(slices.Clip(t.remarks), "in "+found[2])
		}
	}
	r, err := g.begin(t, -1, func(yield func(string) bool) {
		for c := range names {
			for cell := range t.column(start + c) {
				if !yield(cell) {
					return
				}
			}
		}
	})
	if err != nil {
		return err
	}
	between := pairSeparator(slices.Values(names))
	for c, name := range names {
		if name == "" {
			continue
		}
		var p pair
		if from, to, _ := strings.Cut(name, between); between != "" {
			p = pair{g.node(strings.TrimSpace(from)), g.node(strings.TrimSpace(to))}
		} else {
			p = pair{g.host(g.o.From), g.node(name)}
		}
		for i := range t.rows {
			if saysFailed(t.cell(i, start+c)) {
				g.takeFailure(r, p)
			}
			if _, err := g.take(r, i, p, t.cell(i, start+c), 0); err != nil || !g.step("row", i) {
				return err
			}
		}
	}
	g.note("a series of %d instants, with a column for each of %s", len(t.rows), listed(names))
	return nil
}
