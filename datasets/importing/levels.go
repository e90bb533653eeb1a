package importing

import "slices"

// groupColumn is the name of an added column for the JSON keys above a time that aren't nodes, such as "tcp" in tcp.ams.fra.
const groupColumn = "group"

// levels are the keys that nested maps have at each depth. The last two usually name the source and
// the destination, but a level may also only hold the data: {"lyon": {"peers": {"oslo": 32}}}.
type levels struct {
	keys  []map[string]bool
	named map[string]bool // node names in the records' fields, other than the keys above each record
	sided bool            // some record in a list names a source or destination itself

	// What the first walk has found.
	aside   []int // the levels that name no nodes
	sources bool  // the records name the same nodes as the keys above them, which are their sources
}

// noteKeys records the keys that lead to a record, and the node names in its fields, so that findAside can compare the levels.
func (w *walker) noteKeys(keys []string, own []field) {
	for depth, key := range keys {
		if depth == len(w.levels.keys) {
			w.levels.keys = append(w.levels.keys, map[string]bool{})
		}
		if len(w.levels.keys[depth]) < maxNodes {
			w.levels.keys[depth][key] = true
		}
	}
	for _, f := range own {
		if h := w.heading(f.name); len(keys) <= 2 && h.namesNode() && !slices.Contains(keys, f.cell) && len(w.levels.named) < maxNodes {
			w.levels.named[f.cell] = true
			onlySide := h.pure() && h.has(side) && !h.has(noun) // "target", but not "dst_city"
			w.levels.sided = w.levels.sided || onlySide && !isAddress(f.cell)
		}
	}
}

// findAside returns the nesting depths in a JSON file whose keys aren't nodes, such as that of "peers" in
// {"lyon": {"peers": {"oslo": 32}}}, or nil if the last two levels are the nodes. With three or more levels, the two that share
// the most names are the nodes. With two, a level with only one key is set aside if the records name a node themselves.
func (l *levels) findAside() (aside []int) {
	n := len(l.keys)
	if n == 2 && shared(l.keys[0], l.keys[1]) == 0 {
		for depth, keys := range l.keys {
			if len(keys) == 1 && (l.sided && len(l.keys[1-depth]) > 1 || shared(l.keys[1-depth], l.named) > 0) {
				return []int{depth}
			}
		}
	}
	if n < 3 {
		return nil
	}
	from, to := n-2, n-1
	for a := range n {
		for b := a + 1; b < n; b++ {
			if shared(l.keys[a], l.keys[b]) > shared(l.keys[from], l.keys[to]) {
				from, to = a, b
			}
		}
	}
	for depth := 0; depth < n && from != n-2; depth++ {
		if depth != from && depth != to {
			aside = append(aside, depth)
		}
	}
	return aside
}

// shared counts the names that are in both sets.
func shared(a, b map[string]bool) (names int) {
	for name := range a {
		if b[name] {
			names++
		}
	}
	return names
}

// part divides the JSON keys that lead to a measurement into node names and other keys. By default, the last two are the nodes,
// such as ams and fra in tcp.ams.fra.
func (l *levels) part(keys []string) (nodes, others []string) {
	if l.aside == nil {
		outer := max(len(keys)-2, 0)
		return keys[outer:], keys[:outer]
	}
	for depth, key := range keys {
		if slices.Contains(l.aside, depth) {
			others = append(others, key)
		} else {
			nodes = append(nodes, key)
		}
	}
	return nodes, others
}

// walkAll flattens JSON values into one table of measurements. Its first pass assumes that the last two keys above a
// measurement are its source and destination, and by default reads a lone key as the destination. It rebuilds the
// table if that pass shows that one of those levels doesn't name nodes, like "peers" in
// {"ams": {"peers": {"fra": 8}}, "fra": {"peers": {"ams": 9}}}, or that the lone keys are sources.
func (w *walker) walkAll(all items) []*table {
	walk := func() {
		for item := range all {
			if w.walk(item, place{}); w.err != nil {
				return
			}
		}
	}
	cells := w.cells
	w.levels.named = map[string]bool{}
	walk()
	l := &w.levels
	if l.aside = l.findAside(); len(l.keys)-len(l.aside) == 1 {
		l.sources = slices.ContainsFunc(l.keys, func(keys map[string]bool) bool { return shared(keys, l.named) > 0 })
	}
	if (l.aside != nil || l.sources) && w.err == nil {
		w.cells, w.rows, w.columns, w.places = cells, nil, nil, map[string]int{}
		walk()
	}
	return w.tables()
}
