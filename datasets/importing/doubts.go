package importing

import (
	"cmp"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/swimlab/swimlab/internal/text/shellword"
	"github.com/swimlab/swimlab/internal/trial/quantile"
)

// outcome holds a list's rows, grouped by the pair of nodes that the chosen columns give them. Headers can mislead, so its
// methods check that the rows of each pair look like repetitions of one measurement.
type outcome struct {
	*ends
	times  []float64 // each row's time in nanoseconds, or 0 if it has none
	pairs  [][]int32 // the rows with a time, by pair; also those from a node to itself
	self   []bool    // whether each pair is from a node to itself
	unused []int     // the columns that the reading ignores
}

// checkOutcome returns an error if the data suggests that the wrong node columns were chosen, or that unrelated rows would be
// combined. The error names the flags that settle the question.
func (e *ends) checkOutcome(values []int, losses *lossColumns) error {
	if e.rtt || e.estimated { // the tool's reader has chosen the columns
		return nil
	}
	o := e.outcome(values, losses)
	if err := cmp.Or(o.checkSerial(), o.checkKind(o.source, "from"), o.checkKind(o.destination, "to")); err != nil {
		return err
	}
	for _, check := range []func(c int) error{o.checkFiner, o.checkTimeouts, o.checkPooling} {
		for _, c := range o.unused {
			if err := check(c); err != nil {
				return err
			}
		}
	}
	return cmp.Or(o.checkSelf(), o.checkStar())
}

// outcome groups the rows by their source and destination, and lists the columns that the import would ignore, so that the choice
// of columns can be checked. values are the columns of times.
func (e *ends) outcome(values []int, losses *lossColumns) *outcome {
	o, unitColumn := &outcome{ends: e, times: make([]float64, len(e.rows))}, e.unitColumn()
	used := slices.Concat(values, e.source.columns, e.destination.columns, e.spent, []int{unitColumn})
	for c := range e.widest() {
		if h, p := e.header(c), e.profile(c); !slices.Contains(used, c) && !p.stamped() && !e.holdsInstants(c) && !h.has(stamp) && p.timed == 0 {
			o.unused = append(o.unused, c)
		}
	}
	index := map[[2]string]int{}
	for i := 0; i < len(e.rows) && e.step("row", i); i++ {
		n, ok := style{missing: e.o.Missing}.number(e.cell(i, values[0]))
		if !ok || n.gap || n.value <= 0 || losses.isLost(i) {
			continue
		}
		unit := cmp.Or(n.unit, units[strings.ToLower(e.cell(i, unitColumn))], e.header(values[0]).unit, units[strings.ToLower(e.o.Unit)], time.Millisecond)
		o.times[i] = n.value * float64(unit)
		key := [2]string{e.source.nameIn(e.table, i), e.destination.nameIn(e.table, i)}
		at, known := index[key]
		if !known {
			at, index[key] = len(o.pairs), len(o.pairs)
			o.pairs, o.self = append(o.pairs, nil), append(o.self, strings.EqualFold(key[0], key[1]))
		}
		o.pairs[at] = append(o.pairs[at], int32(i))
	}
	return o
}

// refines checks whether column c subdivides the chosen sources or destinations, as dst_host subdivides dst_region. It returns the
// one that is subdivided and its flag ("from" or "to"), or nil for neither.
func (o *outcome) refines(c int) (coarse *end, flag string) {
	h, p := o.header(c), o.profile(c)
	if h.has(foreign|kind|loss|lost) || p.empty() || p.numeric() && !(p.integers() && h.namesNode()) {
		return nil, ""
	}
	finer := func(of end, its, other sense) bool {
		if of.columns == nil || h.senses&side == other {
			return false
		}
		return len(o.set(c).ids) > len(o.set(of.columns[0]).ids) && (h.senses&side == its || o.determines(c, of.columns[0]))
	}
	switch {
	case finer(o.destination, destination, source):
		return &o.destination, "to"
	case finer(o.source, source, destination):
		return &o.source, "from"
	}
	return nil, ""
}

// isChosen reports whether the user set the given flag, which is "from" or "to".
func (o *outcome) isChosen(flag string) bool {
	return flag == "from" && o.o.From != "" || flag == "to" && o.o.To != ""
}

// checkFiner returns an error if the unused column c may hold the real nodes, such as hosts when the chosen column holds regions.
func (o *outcome) checkFiner(c int) error {
	coarse, flag := o.refines(c)
	if coarse == nil || o.isChosen(flag) {
		return nil
	}
	s := o.spreadOf(c, true)
	if s == nil {
		return nil
	}
	taken := coarse.columns[0]
	twin := slices.IndexFunc(o.unused, func(d int) bool {
		_, other := o.refines(d)
		return other != "" && other != flag && o.crosses(c, d)
	})
	h, named := o.header(c), o.header(taken)
	sideless := twin < 0 && !h.has(side) // host in "source,target,host,rtt"
	switch {
	case o.profile(c).address() && named.pure() && !named.has(placeNoun|groupNoun):
		return nil // a host may have several addresses
	case o.profile(c).address() && !s.explains() && !slices.Contains(o.self, true):
		return nil // and so may the one host of a place
	case sideless && s.crossed && (!h.has(noun) || o.profile(c).numeric()):
		return nil // every node has all its values: a kind of measurement
	case sideless && !(s.recurs && (h.has(noun) || s.explains())) && s.far < 0.2:
		return nil // it identifies measurements, not nodes
	}
	fine, rough := fmt.Sprintf("--%s %s", flag, o.flagName(c)), fmt.Sprintf("--%s %s", flag, o.flagName(taken))
	if twin >= 0 {
		if other, flag := o.refines(o.unused[twin]); !o.isChosen(flag) {
			fine, rough = fmt.Sprintf("%s --%s %s", fine, flag, o.flagName(o.unused[twin])), fmt.Sprintf("%s --%s %s", rough, flag, o.flagName(other.columns[0]))
		}
	}
	return o.errorf(0, "can't tell whether the nodes are the %d in column %s or the %d in column %s; use %s, or use %s to combine their rows",
		len(o.set(c).ids), o.describe(c), len(o.set(taken).ids), o.describe(taken), fine, rough)
}

// checkTimeouts returns an error if some value in column c seems to mark timeouts: all of its rows take at least a second, and at
// least twice as long as the rows of the faster values.
func (o *outcome) checkTimeouts(c int) error {
	const few = 8
	if len(o.times) == 0 || slices.Max(o.times) < float64(time.Second) {
		return nil
	}
	values := o.distinct(c, few+1)
	ofNode := func(of end) bool { return of.columns != nil && o.determines(of.columns[0], c) }
	if h := o.header(c); len(values) > few || o.o.Repeated != "" || h.has(latency|statistic|unitWord|noun) || o.profile(c).fractions > 0 {
		return nil
	}
	shortest, longest, rows := map[string]float64{}, map[string]float64{}, map[string]int{}
	for i, t := range o.times {
		if cell := o.cell(i, c); t > 0 {
			shortest[cell], longest[cell] = min(cmp.Or(shortest[cell], t), t), max(longest[cell], t)
			rows[cell]++
		}
	}
	values = append(values, "")
	slices.SortStableFunc(values, func(a, b string) int { return cmp.Compare(longest[a], longest[b]) })
	for k := 1; k < len(values); k++ {
		quick, slow := values[k-1], values[k]
		if rows[quick] < 2 || shortest[slow] < max(float64(time.Second), 2*longest[quick]) || ofNode(o.source) || ofNode(o.destination) {
			continue
		}
		if s := o.spreadOf(c, false); s == nil || !s.counts || len(values) <= 3 { // a sequence number with one slow round doesn't mark timeouts
			count := ""
			if _, isTruth := truth(slow); isTruth && len(o.columns) == 0 && !isNumber(slow) {
				count = "to count them as lost, add a header row that calls the column lost or success, whichever true means; otherwise, "
			}
			return o.errorf(0, "all rows with %s %s take %v or more, so they look like timeouts; %suse --where %s=%s to exclude them, or --repeated median if they are real RTTs",
				o.describe(c), short(slow), time.Duration(shortest[slow]), count, o.flagName(c), shellword.Quote(quick))
		}
	}
	return nil
}

// checkPooling returns an error if the unused column c seems to separate different kinds of measurement of one pair, such as TCP
// and ICMP, whose joint median would be meaningless. --repeated combines them anyway.
func (o *outcome) checkPooling(c int) error {
	const few = 32
	h, p := o.header(c), o.profile(c)
	observed := h.has(loss|lost|sent|received|latency|statistic|unitWord|count|percent|share) || len(o.distinct(c, few+1)) > few && !h.namesNode()
	if p.numeric() && observed && !(h.has(kind) && h.pure() && !h.has(count|latency)) {
		return nil
	}
	s := o.spreadOf(c, false)
	if s == nil {
		o.askAboutStatus(c)
		o.askAboutKind(c)
		return nil
	}
	_, flag := o.refines(c)
	// The TTL and the number of hops alternate with the route.
	isSetting := h.has(foreign) && !slices.Contains(h.words, "ttl") && !slices.Contains(h.words, "hops")
	namesKind := h.has(kind) && !h.has(noun) || isStatus(h) && !h.has(side) // protocol or status, but not test_id
	ownLog := o.source.columns == nil && o.o.From == "" && o.between == ""  // "target,rtt_ms,who"
	var unlike bool
	switch {
	case o.isChosen(flag) && (flag == "to" || o.source.columns != nil):
	case namesKind || slices.Contains(h.words, "size"):
		unlike = true
	case s.counts && !h.has(foreign) && !h.namesNode():
		unlike = s.rises || s.ranks && s.apart > 0.2 && len(o.distinct(c, 3)) == 2 // two values may mean on and off
	case p.numeric():
		swept := s.crossed && (isSetting || h.namesNode() || s.explains()) // port is 80 and 443 for every pair
		slowerClass := s.far > 0.2 || s.ranks && !s.counts                 // dscp: "ams,fra,46,8" and "ams,fra,10,40"
		unlike = swept || s.recurs && p.integers() && slowerClass
	case ownLog && !p.address() && !h.has(foreign|side):
		unlike = true // they may be the sources
	default:
		matters := s.explains() && !(p.address() && h.has(side)) || s.crossed && isSetting // qos: "ams,fra,gold,8" and "ams,fra,tin,9"
		isLabel := s.differs && !p.address() && !slices.Contains(h.words, "id")
		unlike = s.recurs && (matters || isLabel) || s.far > 0.2
	}
	a, b := o.cell(s.first, c), o.cell(s.other, c)
	switch {
	case unlike && o.o.Repeated == "":
		return o.errorf(o.line(s.other), "%s has rows with %s %s and %s; use --where %s=%s to select one value, --from %s if the values are source nodes, or --repeated median to combine the rows",
			short(o.destination.nameIn(o.table, s.first)), o.describe(c), short(a), short(b), o.flagName(c), shellword.Quote(a), o.flagName(c))
	case unlike || !p.numeric() && !(p.address() && h.has(side)):
		o.note("rows for the same pair were combined although they differ in %s", o.describe(c))
	}
	return nil
}

// askAboutKind asks if a column such as protocol has one value in this table, and had another in an earlier one.
func (o *outcome) askAboutKind(c int) {
	h, cells, name := o.header(c), o.distinct(c, 2), strings.ToLower(o.name(c))
	if !h.has(kind) || h.has(noun|side) || len(cells) != 1 || o.o.Repeated != "" {
		return
	}
	if o.kinds[name] = cmp.Or(o.kinds[name], strings.Clone(cells[0])); !strings.EqualFold(o.kinds[name], cells[0]) {
		o.ask("the files have rows with %s %s and %s; import them separately if they measure different things, or use --repeated median to combine them", o.name(c), short(o.kinds[name]), short(cells[0]))
	}
}

// gradedAnswer matches a status that only an answered probe can have.
var gradedAnswer = regexp.MustCompile(`(?i)^(?:2\d\d|healthy|fast|slow|degraded|warn(?:ing)?|met|breach(?:ed)?)$`)

// askAboutStatus asks if c is a status column, and the rows with times have different statuses that may not all mean success.
func (o *outcome) askAboutStatus(c int) {
	if !isStatus(o.header(c)) || o.header(c).has(noun|side) || o.o.Repeated != "" {
		return
	}
	var states []string
	for i, t := range o.times {
		if cell := o.cell(i, c); t > 0 && cell != "" && len(states) < 12 && !containsFold(states, cell) {
			states = append(states, cell)
		}
	}
	mayBeFailure := func(state string) bool {
		return !successCell.MatchString(strings.TrimSuffix(state, ".")) && !gradedAnswer.MatchString(state)
	}
	if len(states) > 1 && slices.ContainsFunc(states, mayBeFailure) {
		o.ask("can't tell which values of %s mean an answer (%s); use --repeated median to keep all rows, or --where %s=%s to keep only those",
			o.name(c), listed(states), o.flagName(c), shellword.Quote(states[max(slices.IndexFunc(states, successCell.MatchString), 0)]))
	}
}

// checkSerial returns an error if the source column has a name such as "id" and differs in every row, so it may just number the rows.
func (o *outcome) checkSerial() error {
	if o.source.columns == nil || o.destination.columns == nil || o.o.From != "" || len(o.rows) < 3 {
		return nil
	}
	c := o.source.columns[0]
	words := slices.DeleteFunc(slices.Clone(o.header(c).words), func(w string) bool { return senseOf(w)&(side|noun) == 0 })
	if !slices.Equal(words, []string{"id"}) || len(o.set(c).ids) < len(o.rows) || o.crosses(c, o.destination.columns[0]) {
		return nil
	}
	return o.errorf(0, "%s differs in every row, so it could identify either source nodes or measurements; use --from %s if they are nodes, or --from HOST to name the source host", o.name(c), o.flagName(c))
}

// checkKind returns an error if a guessed node column names a category, such as src_tier, and using it would merge rows.
func (o *outcome) checkKind(of end, flag string) error {
	if of.columns == nil || o.isChosen(flag) {
		return nil
	}
	c := of.columns[0]
	if words := o.header(c).words; len(words) > 1 && senseOf(words[len(words)-1]) == kind && !slices.Contains(words, "hop") && slices.ContainsFunc(o.pairs, func(rows []int32) bool { return len(rows) > 1 }) {
		return o.errorf(0, "%s looks like a category of nodes, so different nodes would be merged; use --%s with the node column or a host name, or confirm with --%[2]s %s", o.name(c), flag, o.flagName(c))
	}
	return nil
}

// checkSelf returns an error if the guessed node columns look wrong because most rows, or the slowest ones, would be from a node
// to itself, or because traceroute hops would be the sources.
func (o *outcome) checkSelf() error {
	var own, others []float64
	for at, pair := range o.pairs {
		for _, i := range pair {
			if o.self[at] {
				own = append(own, o.times[i])
			} else {
				others = append(others, o.times[i])
			}
		}
	}
	isHop := func(of end) bool { return of.columns != nil && slices.Contains(o.header(of.columns[0]).words, "hop") }
	switch {
	case o.o.namesAnEnd():
		return nil
	case isHop(o.source) && !isHop(o.destination):
		return o.errorf(0, "reading the file %s would treat traceroute hops as sources; keep one row per path, or select the node columns with --from and --to", o.ends)
	case own == nil || others == nil:
		return nil
	}
	numbered := slices.ContainsFunc(o.unused, func(c int) bool { return o.profile(c).integers() && len(o.distinct(c, 2)) > 1 })
	marked := slices.Min(own) == slices.Max(own) && (len(own) > 1 || !numbered) // a diagonal may hold a mark such as 9999
	switch {
	case len(own) > len(others) && len(own) > 3:
		return o.errorf(0, "when the file is read %s, %d of its %d times are from a node to itself; select or confirm the node columns with --from and --to", o.ends, len(own), len(own)+len(others))
	case !marked && quantile.Median(own) > quantile.Median(others):
		return o.errorf(0, "when the file is read %s, the slowest rows are from a node to itself, like the last hops of a traceroute; keep one row per path, or select the node columns with --from and --to", o.ends)
	}
	return nil
}

// checkStar detects a matrix that was mistaken for one host's measurements: there are n destinations with about n rows each. If
// the times show a diagonal, it changes the ends to read them as a matrix. If it can't tell, it returns an error.
func (o *outcome) checkStar() error {
	oneSource := o.source.columns == nil || len(o.set(o.source.columns[0]).ids) == 1
	if o.o.Repeated != "" || o.o.namesAnEnd() || o.between != "" || !oneSource {
		return nil
	}
	nodes := o.set(o.destination.columns[0])
	n := len(nodes.ids)
	rows := make([][]int, n)
	for i, node := range nodes.byRow {
		rows[node] = append(rows[node], i)
	}
	diagonal, uneven := n > 1, 0
	for node, its := range rows {
		if len(its) != n && len(its) != n-1 {
			return nil
		}
		least, most := math.Inf(1), 0.0
		for k, i := range its {
			if o.times[i] > 0 && (k != node || len(its) < n) {
				least, most = min(least, o.times[i]), max(most, o.times[i])
			}
		}
		if diagonal = diagonal && len(its) == n && 2*o.times[its[node]] < least; most > 1.5*least {
			uneven++
		}
	}
	switch {
	case diagonal && n > 2:
		o.source, o.byPlace = o.destination, make([]string, len(o.rows))
		for _, its := range rows {
			for k, i := range its {
				o.byPlace[i] = o.source.nameIn(o.table, rows[k][0])
			}
		}
	case diagonal || n > 2 && 2*uneven > n:
		return o.errorf(0, "found about %d times for each of %d nodes, but no second node; add a destination to each time, or use --repeated median if one host measured them all", len(rows[0]), n)
	}
	return nil
}

// describe returns a column's name for messages. It explains [groupColumn], which the user's file doesn't contain.
func (t *table) describe(c int) string {
	if t.form == "JSON" && t.name(c) == groupColumn {
		return groupColumn + " (the other keys above its times)"
	}
	return t.name(c)
}
