package importing

import (
	"cmp"
	"fmt"
	"iter"
	"net"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/text/shellword"
)

// ends describes where to find the source and destination of each row in a list.
type ends struct {
	*table
	source, destination end
	between             string   // the separator if one cell names both nodes, as in "a->b"
	byPlace             []string // each row's destination, if that follows from its position (see checkStar)
	sets                map[int]*nameSet
}

// end locates either the source or the destination: in one or more columns, or else as one host for all rows.
type end struct {
	columns   []int
	host      string // "" is the host that the file is named after
	stripPort bool
}

// String tells the user where the node names were found, as in "from src to dst".
func (e *ends) String() string {
	describe := func(of end) string {
		if of.columns == nil {
			return cmp.Or(of.host, "the file's host")
		}
		return strings.Join(e.names(of.columns), "+")
	}
	if e.byPlace != nil {
		return "a list of times for each node, in the order of the nodes"
	}
	if e.between != "" {
		return "both nodes in " + describe(e.destination)
	}
	return fmt.Sprintf("from %s to %s", describe(e.source), describe(e.destination))
}

// nameIn returns the source's or destination's name in row i. It joins the cells of several columns with spaces.
func (of end) nameIn(t *table, i int) string {
	name := of.host
	for k, c := range of.columns {
		if k == 0 {
			name = t.cell(i, c)
		} else {
			name += " " + t.cell(i, c)
		}
	}
	if of.stripPort {
		return withoutPort(name)
	}
	return name
}

func withoutPort(name string) string {
	if host, port, err := net.SplitHostPort(name); err == nil && host != "" && isNumber(port) {
		return host
	}
	return name
}

// pairOf returns the source and destination of row i, or false if either is missing. It marks their cells as used.
func (g *gatherer) pairOf(e *ends, t *table, i int) (pair, bool) {
	from, to := e.source.nameIn(t, i), e.destination.nameIn(t, i)
	t.useCells(i, e.source.columns...)
	t.useCells(i, e.destination.columns...)
	if e.between != "" {
		from, to, _ = strings.Cut(to, e.between)
		from, to = strings.TrimSpace(from), strings.TrimSpace(to)
	}
	if e.byPlace != nil {
		to = e.byPlace[i]
	}
	if t.sources != nil && g.o.From == "" {
		from = t.sources[from]
	}
	switch {
	case to == "" || from == "" && e.source.columns != nil && !t.rtt:
		return pair{}, false
	case from == "":
		return pair{g.host(""), g.node(to)}, true
	}
	return pair{g.node(from), g.node(to)}, true
}

// findGap returns the name of the column that lacks a node in row i, which [gatherer.pairOf] has rejected.
func (e *ends) findGap(t *table, i int) string {
	columns := e.destination.columns
	if e.source.columns != nil && e.between == "" && (e.byPlace != nil || e.destination.nameIn(t, i) != "") {
		columns = e.source.columns
	}
	return strings.Join(e.names(columns), "+")
}

// chosen returns the columns that a value of --from or --to selects, such as "cloud+region". It returns nil for a host name or "".
func (t *table) chosen(option string) (columns []int) {
	if c, err := t.find("", option); err == nil && option != "" {
		return []int{c}
	}
	for name := range strings.SplitSeq(option, "+") {
		c, err := t.find("", name)
		if err != nil || name == "" {
			return nil
		}
		columns = append(columns, c)
	}
	return columns
}

// findEnds finds the source and destination columns. It first uses the flags and the file's format, then headers such as "src"
// and "dst", and then columns that share node names. ids and values are the columns of numeric node IDs and of times.
func (t *table) findEnds(ids, values []int) (*ends, error) {
	e := &ends{table: t, sets: map[int]*nameSet{}}
	from, to := t.chosen(cmp.Or(t.o.From, t.from)), t.chosen(cmp.Or(t.o.To, t.to))
	var sources, destinations, neutral []int
	for c := range t.widest() {
		h, p := t.header(c), t.profile(c)
		onlySource := len(h.words) == 1 && h.senses&side == source // "source", but not "source_ip"
		named := p.names > 0 && !h.has(foreign|kind|stamp|loss|lost) && t.rank(c) == unranked && c != t.unitColumn()
		switch {
		case p.empty() && !t.sparse && t.o.From == "" && onlySource:
			return nil, t.errorf(0, "the column %s is empty; fill in the source nodes, or use --from HOST to name the source host", t.name(c))
		case t.holdsInstants(c):
		case slices.Contains(slices.Concat(values, from, to, t.spent), c) || p.empty() || t.isFlag(c) || len(sources)+len(destinations)+len(neutral) == 24:
		case !named && !slices.Contains(ids, c) && !(h.namesNode() && (p.names > 0 || p.fractions == 0 || h.has(side))):
		case e.countsNodes(c):
			t.spent = append(slices.Clip(t.spent), c)
		case h.senses&side == source:
			sources = append(sources, c)
		case h.senses&side == destination:
			destinations = append(destinations, c)
		case p.names > 0 || !t.counts(c) || slices.Contains(ids, c):
			neutral = append(neutral, c)
		}
	}
	neutral = e.dropRowNumbers(neutral, slices.Concat(sources, destinations, neutral))
	if sources == nil && destinations == nil {
		sources, destinations, neutral = t.readSentence(neutral)
	}
	for _, option := range []struct {
		flag, name string
		chosen     []int
	}{{"from", t.o.From, from}, {"to", t.o.To, to}} {
		if option.name != "" && option.chosen == nil && sources != nil && destinations != nil {
			_, err := t.find(option.flag, option.name)
			return nil, err
		}
	}
	var errFrom, errTo error
	if sources, errFrom = e.narrow("from", sources); from != nil {
		sources, errFrom = from[:1], nil
	}
	if destinations, errTo = e.narrow("to", destinations); to != nil {
		destinations, errTo = to[:1], nil
	}
	if err := cmp.Or(errFrom, errTo); err != nil {
		return nil, err
	}
	if sources == nil && destinations == nil && t.o.From != "" && t.o.To != "" {
		neutral = e.dropDoubtfulNodes(neutral)
	}
	guessed := sources == nil && destinations == nil && t.o.To == ""
	sources, destinations, err := e.complete(sources, destinations, neutral)
	if guessed && sources != nil {
		sources, destinations, err = e.dropLabel(sources, destinations)
	}
	if err != nil {
		return nil, err
	}
	if guessed && sources != nil {
		t.askIfSourceIsWord(sources[0], destinations[0])
	}
	e.source, e.destination = e.bestMatch(sources, destinations)
	if from != nil {
		e.source.columns = from
	}
	if to != nil {
		e.destination.columns = to
	}
	return e, e.settle()
}

// complete fills in missing source or destination columns from the neutral ones, whose headers (such as "host") give no direction.
func (e *ends) complete(sources, destinations, neutral []int) (_, _ []int, err error) {
	if sources == nil && destinations == nil && neutral != nil {
		if a, b, found := e.samePopulation(neutral); found {
			return []int{a}, []int{b}, nil
		}
		first := slices.MinFunc(neutral, func(a, b int) int { return cmp.Compare(e.remoteness(a), e.remoteness(b)) })
		sources, neutral = []int{first}, slices.DeleteFunc(neutral, func(c int) bool { return c == first })
	}
	if sources != nil && destinations != nil || sources == nil && destinations == nil {
		return sources, destinations, nil
	}
	known := slices.Concat(sources, destinations)[0]
	neutral = slices.DeleteFunc(neutral, func(c int) bool { return !e.isOtherEnd(c, known) })
	switch {
	case sources == nil && e.o.From == "":
		sources, err = e.narrow("from", neutral)
	case destinations == nil && e.o.To == "":
		destinations, err = e.narrow("to", neutral)
	}
	if destinations == nil && e.o.To == "" { // a lone node column holds the destinations of one host
		return nil, sources, err
	}
	if sources != nil && !e.header(known).has(side) && e.o.From+e.o.To+e.from+e.to == "" && destinations[0] < sources[0] {
		return destinations, sources, err
	}
	return sources, destinations, err
}

// remoteness ranks a column by how directly it names nodes. Lower is better: names, then addresses and IDs, then groups such as
// countries.
func (e *ends) remoteness(c int) int {
	switch h := e.header(c); {
	case h.has(groupNoun):
		return 3
	case e.profile(c).address() && h.senses != 0 || e.profile(c).integers() && h.has(noun):
		return 2
	}
	return 0
}

// samePopulation finds the first two columns that name some of the same nodes.
func (e *ends) samePopulation(columns []int) (a, b int, found bool) {
	for i, a := range columns {
		for _, b := range columns[i+1:] {
			unheaded := len(columns) == 2 && e.header(a).senses|e.header(b).senses == 0
			if unheaded && len(e.rows) > 1 && e.profile(a).address() != e.profile(b).address() {
				unheaded = !e.determines(a, b) || !e.determines(b, a) // else a name and its address
			}
			if !e.header(a).has(groupNoun) && !e.header(b).has(groupNoun) && (unheaded || e.crosses(a, b)) {
				return a, b, true
			}
		}
	}
	return 0, 0, false
}

// crosses reports whether a name in column a also appears in column b, which suggests that both hold nodes. It skips rows with
// the same name in both columns, such as Singapore under "city" and "country".
func (e *ends) crosses(a, b int) bool {
	others := e.set(b).ids
	for i := range e.rows {
		name := strings.ToLower(withoutPort(e.cell(i, a)))
		if _, is := others[name]; is && name != "" && name != strings.ToLower(withoutPort(e.cell(i, b))) {
			return true
		}
	}
	return false
}

// isOtherEnd reports whether column c holds a row's second node, rather than an alias or property of the node in the known column.
func (e *ends) isOtherEnd(c, known int) bool {
	h, p := e.header(c), e.profile(c)
	switch {
	case h.has(groupNoun):
		return false
	case e.crosses(c, known):
		return true
	case p.address() != e.profile(known).address():
		oneHost := h.has(hostNoun) && len(e.set(c).ids) == 1         // "name,target" above "ams,10.0.0.1" and "ams,10.0.0.2"
		besideSide := e.isHostColumn(c) && e.header(known).has(side) // "host,target"
		return !e.determines(c, known) && (!e.determines(known, c) || oneHost || besideSide)
	case !e.determines(known, c):
		return h.has(noun) || h.senses == 0 && !e.header(known).has(side)
	case e.determines(c, known):
		return e.isHostColumn(c) && e.header(known).has(side) && len(e.set(c).ids) == 1
	}
	return e.isHostColumn(c)
}

var labelWords = wordSet("name id label url domain")

// isHostColumn reports whether column c's header refers to a machine, as "host" and "pod" do. Headers that start with a generic
// word, such as "name" or "id", don't count.
func (e *ends) isHostColumn(c int) bool {
	h := e.header(c)
	return h.has(hostNoun) && !labelWords[h.words[0]]
}

// narrow picks the candidate column that best identifies one end's nodes, and returns it with any equivalent columns, such as
// src_name and src_ip. It returns an error if no single column is enough.
func (e *ends) narrow(flag string, columns []int) ([]int, error) {
	if len(columns) < 2 {
		return append([]int(nil), columns...), nil // nil if there is none
	}
	pool := columns
	for _, wanted := range []func(c int) bool{
		func(c int) bool { return !e.header(c).has(kind) || e.header(c).has(noun) },
		func(c int) bool { return !e.header(c).has(groupNoun) },
		func(c int) bool { return !e.profile(c).address() }, // hosts share and change addresses
		func(c int) bool { return !e.header(c).has(noun) && e.header(c).pure() },
		func(c int) bool { return e.header(c).pure() },
	} {
		if kept := slices.DeleteFunc(slices.Clone(pool), func(c int) bool { return !wanted(c) }); len(kept) > 0 {
			pool = kept
		}
	}
	for _, c := range columns {
		if e.header(c).has(groupNoun) && e.header(c).pure() && e.header(pool[0]).has(placeNoun) && !slices.Contains(pool, c) {
			pool = append(slices.Clip(pool), c) // two clouds may have a region of the same name
		}
	}
	at := slices.IndexFunc(pool, func(c int) bool {
		return !slices.ContainsFunc(pool, func(other int) bool { return !e.determines(c, other) })
	})
	if at < 0 {
		a, b := e.name(pool[0]), e.name(pool[len(pool)-1])
		return nil, e.errorf(0, "can't tell whether %s or %s identifies the nodes; pass one of them to --%s, or combine them as %s+%s", a, b, flag, b, a)
	}
	finest := pool[at]
	return slices.DeleteFunc(slices.Clone(columns), func(c int) bool {
		isClass := e.header(c).has(groupNoun) || e.header(c).has(kind) && !e.header(c).has(noun)
		return !e.determines(c, finest) || !e.determines(finest, c) || isClass && c != finest
	}), nil
}

// bestMatch picks one source column and one destination column from equivalent candidates. It prefers the two that share the most
// node names, and otherwise those with the simplest headers.
func (e *ends) bestMatch(sources, destinations []int) (from, to end) {
	plainest := func(a, b int) int {
		return cmp.Or(cmp.Compare(e.remoteness(a), e.remoteness(b)), cmp.Compare(len(e.header(a).words), len(e.header(b).words)))
	}
	slices.SortStableFunc(sources, plainest)
	slices.SortStableFunc(destinations, plainest)
	from.columns, to.columns = sources[:min(len(sources), 1)], destinations[:min(len(destinations), 1)]
	most := 0
	for _, s := range sources {
		for _, d := range destinations {
			if len(sources)*len(destinations) > 1 && e.common(s, d) > most {
				most, from.columns, to.columns = e.common(s, d), []int{s}, []int{d}
			}
		}
	}
	if len(sources)*len(destinations) < 2 {
		return from, to
	}
	// In a short file, a property such as dst_plan can be unique to each node by chance. Prefer matching headers, such as
	// src_region and dst_region, unless the shared node names support the first choice.
	for _, s := range sources {
		for _, d := range destinations {
			known := e.header(from.columns[0]).pure() && e.header(to.columns[0]).pure()
			unlike := most == 0 && !e.areCalledAlike(from.columns[0], to.columns[0]) || e.common(s, d) > 0 && e.common(s, d) < most
			if !known && unlike && e.header(s).pure() && e.remoteness(s) == 0 && e.areCalledAlike(s, d) {
				from.columns, to.columns = []int{s}, []int{d}
			}
		}
	}
	return from, to
}

// areCalledAlike reports whether two headers differ only in their direction, as src_region and dst_region do.
func (e *ends) areCalledAlike(a, b int) bool {
	return slices.EqualFunc(e.header(a).words, e.header(b).words, func(x, y string) bool {
		return x == y || senseOf(x)&side != 0 && senseOf(y)&side != 0
	})
}

// settle finishes the choice of source and destination. If either has no column, it uses the host in --from or --to. It also
// detects cells such as "a->b", rejects fractions as node names, and decides whether to strip ports.
func (e *ends) settle() error {
	if e.source.columns == nil {
		e.source.host = e.o.From
	}
	if e.destination.columns == nil {
		if e.destination.host = e.o.To; e.o.To == "" {
			return e.errorf(0, "no destination found; add a destination column, or use --to HOST to name the host that was measured")
		}
		return nil
	}
	to := e.destination.columns[0]
	if e.source.columns == nil {
		if e.o.From == "" && e.to == "" {
			e.between = pairSeparator(e.column(to))
		}
		return nil
	}
	from := e.source.columns[0]
	if e.form == "JSON" && !e.o.namesAnEnd() && len(e.set(from).ids) == 1 && e.name(from) == "source" { // a key above "a-b" and "b-c"
		mark := pairSeparator(e.column(to))
		first, _, _ := strings.Cut(e.cell(0, to), mark)
		if mark != "" && slices.ContainsFunc(e.distinct(to, 100), func(cell string) bool { return !strings.HasPrefix(cell, first+mark) }) {
			e.source, e.between = end{}, mark
			return nil
		}
	}
	for _, c := range []int{from, to} {
		if p := e.profile(c); p.names == 0 && p.fractions > 0 && e.o.From == "" && !e.header(c).namesNode() {
			return e.errorf(e.line(0), "the file isn't a square matrix, and has %s where a list of pairs would have a node name; select the columns with --from, --to and --value", short(e.cell(0, c)))
		}
	}
	// An exporter is "a:9427" to Prometheus and "a" to its peers.
	ported := func(c int) bool {
		return withoutPort(e.cell(0, c)) != e.cell(0, c) && len(e.set(c).ids) == len(e.distinct(c, maxNodes))
	}
	if e.source.stripPort = (e.scraped || strings.HasSuffix(e.name(from), "instance")) && ported(from); e.source.stripPort || e.scraped && e.common(from, to) > 0 {
		e.destination.stripPort = ported(to)
	}
	return nil
}

// nameSet assigns an ID to each distinct cell of a column, ignoring case and port numbers.
type nameSet struct {
	ids   map[string]int32
	byRow []int32
}

// set returns the distinct names in column c, ignoring case and ports, and which of them each row has. The result is cached,
// because columns are compared many times to find the ones that hold nodes.
func (e *ends) set(c int) *nameSet {
	if e.sets[c] == nil {
		s := &nameSet{ids: map[string]int32{}, byRow: make([]int32, len(e.rows))}
		for i := range e.rows {
			name := strings.ToLower(e.cell(i, c))
			if strings.Contains(name, ":") {
				name = withoutPort(name)
			}
			id, known := s.ids[name]
			if !known {
				id, s.ids[name] = int32(len(s.ids)), int32(len(s.ids))
			}
			s.byRow[i] = id
		}
		e.sets[c] = s
	}
	return e.sets[c]
}

// common counts the names that appear in both columns.
func (e *ends) common(a, b int) (names int) {
	for name := range e.set(a).ids {
		if _, is := e.set(b).ids[name]; is && name != "" {
			names++
		}
	}
	return names
}

// determines reports whether rows that agree in column a agree in column b.
func (e *ends) determines(a, b int) bool {
	seen, ofB := make([]int32, len(e.set(a).ids)), e.set(b).byRow
	for i, id := range e.set(a).byRow {
		if seen[id] != 0 && seen[id] != ofB[i]+1 {
			return false
		}
		seen[id] = ofB[i] + 1
	}
	return true
}

// flagName returns a column's name or number as the user would type it in a flag, quoted for a shell if necessary.
func (t *table) flagName(c int) string {
	return shellword.Quote(strings.TrimPrefix(t.name(c), "column "))
}

// pairMarks can separate the two nodes in one cell. The arrows come first.
var pairMarks = []string{"<->", "->", "→", "=>", "↔", " to ", "_to_", "-to-", "/", "|", ",", " - ", ":", " ", "_", "-"}

// arrows is the number of arrows in pairMarks.
const arrows = 8

// pairSeparator returns the separator if every cell names two nodes, as in "ams->fra", and "" otherwise. Separators other than
// arrows also occur within names, so they need more evidence, such as the same names appearing on both sides.
func pairSeparator(cells iter.Seq[string]) string {
	for k, mark := range pairMarks {
		left, right := map[string]bool{}, map[string]bool{}
		parted := true
		for cell := range cells {
			a, b, found := strings.Cut(cell, mark)
			a, b = strings.TrimSpace(a), strings.TrimSpace(b)
			if parted = found && a != "" && b != "" && !strings.Contains(b, mark); !parted {
				break
			}
			left[a], right[b] = true, true
		}
		oneSource := len(left) == 1 && (mark == "|" || mark == "/") // "ams/fra" and "ams/sin"
		if parted && (k < arrows || 2*shared(left, right) >= min(len(left), len(right)) || oneSource) {
			return mark
		}
	}
	return ""
}
