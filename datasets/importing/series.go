package importing

import (
	"slices"
	"strings"
)

// hasShapeOfSeries reports whether the first column holds timestamps or run numbers, and no other column holds text.
func (t *table) hasShapeOfSeries() bool {
	for c := 1; c < len(t.columns); c++ {
		if t.profile(c).textual() {
			return false
		}
	}
	isSquare := len(t.rows) == len(t.columns) && (t.diagonalIsEmpty(0) || t.growth(t.width) != 0) // whose first node is called "time"
	return len(t.columns) > 1 && t.tellsWhen(0) && !isSquare
}

// listColumns returns the columns after the first whose names, such as "avg" or "target", suggest a list's fields rather than nodes.
func (t *table) listColumns() (columns []int) {
	for c := 1; c < len(t.columns); c++ {
		h := t.header(c)
		ofList := h.pure() && (h.ordinal == "" || h.has(latency)) && !h.has(noun) // "time,avg,sent" or "time,rtt1,rtt2"
		onlyTime := h.has(latency) && len(t.columns) == 2                         // "time,icmp_rtt"
		ofNodes := h.namesNode() && h.isPlain()                                   // "time,target,fra"
		if (ofList || onlyTime || ofNodes) && !containsFold(t.o.Nodes, t.columns[c]) && !containsFold(t.o.NotNodes, t.columns[c]) {
			columns = append(columns, c)
		}
	}
	return columns
}

// isSeries reports whether the table is a time series with one column per destination or pair, such as "time,fra,sin". It allows
// a few destinations with names such as "dns", but rejects lists such as "time,download,upload,ping" or those with numeric node
// IDs.
func (t *table) isSeries() bool {
	if !t.hasShapeOfSeries() {
		return false
	}
	words := t.listColumns()
	others := len(t.columns) - 1 - len(words)
	if len(words) == 0 || slices.ContainsFunc(t.columns[1:], func(name string) bool { return containsFold(t.o.Nodes, name) }) {
		return true
	}
	if others < len(words) {
		return false
	}
	ids := t.bareIdentifiers()
	numbered, timed := len(ids) == 2, false
	if numbered && others == 3 && !slices.Contains(words, ids[0]) && !slices.Contains(words, ids[1]) { // "time,x,y,tijd,ttl"
		e := &ends{table: t, sets: map[int]*nameSet{}}
		timed = e.crosses(ids[0], ids[1]) || t.profile(ids[1]+1).fractions > 0
	}
	for c := 1; c < len(t.columns); c++ {
		h := t.header(c)
		isWord, isNumbered := slices.Contains(words, c), h.namesNode() && t.profile(c).integers()
		breaksTie := others > 1 || isNumbered || h.namesTime() || h.has(loss|lost|sent|received)
		if isWord && (h.has(latency|unitWord) || others == len(words) && breaksTie) {
			return false
		}
		numbered, timed = numbered || isWord && isNumbered, timed || h.namesTime()
	}
	return !numbered || !timed
}

// tellsWhen reports whether a column holds timestamps, or numbers under a header such as "time" or "run".
func (t *table) tellsWhen(c int) bool {
	h, p := t.header(c), t.profile(c)
	ofTurns := h.has(stamp) && !slices.Contains(h.words, "unnamed") && !slices.Contains(h.words, "index") // "run,fra,sin"
	called := h.pure() && (ofTurns || h.words[0] == "time")
	return t.holdsInstants(c) || called && p.numeric()
}

// addSeries imports a time series: a table with one row per sampling time, and one column per destination ("time,fra,sin") or per
// pair ("time,ams->fra").
func (g *gatherer) addSeries(t *table) error {
	if t.columns == nil {
		return t.errorf(0, "--layout series requires a header; add a first row that names each column's destination")
	}
	start := 0
	if t.tellsWhen(0) || t.columns[0] == "" {
		start = 1
		t.keep(isOtherMatter, func(i int) bool { return t.cell(i, 0) < "A" || !t.heading(t.cell(i, 0)).namesMargin() })
		if g.o.Layout != "" && t.columns[0] != "" && !t.holdsInstants(0) {
			g.doubtName(t.columns[0])
		}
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
	words := t.listColumns()
	for c := start; c < len(t.columns); c++ {
		isHost := t.header(c).namesNode() && !t.profile(c).integers() // "server" above times, which can't be IDs
		if slices.Contains(words, c) && !isHost || t.header(c).pure() && t.header(c).namesNumbers() {
			g.askIfNode(t.columns[c])
		}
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
			g.appliedFlags["from"] = true
			p = pair{g.host(g.o.From), g.node(name)}
		}
		for i := range t.rows {
			if saysFailed(t.cell(i, start+c)) {
				g.takeFailure(r, p)
			}
			if _, err := g.take(r, i, start+c, p, 0); err != nil || !g.step("row", i) {
				return err
			}
		}
	}
	names = slices.DeleteFunc(names, func(name string) bool { return containsFold(g.o.NotNodes, name) })
	g.note("a series of %d instants, with a column for each of %s", len(t.rows), listed(names))
	return nil
}
