package importing

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"github.com/swimlab/swimlab/internal/text/shellword"
)

// addList imports a table with one row per measurement, such as "source,target,rtt_ms". It works out which columns hold the nodes,
// times, and losses, and then adds each row to the samples.
func (g *gatherer) addList(t *table) error {
	if err := cmp.Or(t.checkWidths(), t.selectRows()); err != nil {
		return err
	}
	t.doubtColumns()
	ids := t.bareIdentifiers()
	values, err := t.valueColumns(ids)
	if err != nil {
		return err
	}
	if err := t.checkTimeEvidence(values, ids); err != nil {
		return err
	}
	lossRows, err := t.selectMetric(values[0])
	if err != nil {
		return err
	}
	if err := t.selectLastHops(values); err != nil {
		return err
	}
	unitColumn := t.unitColumn()
	losses := t.lossColumns(values[0])
	losses.status = t.findStatus(values, losses.failures)
	t.keep(isOtherMatter, func(i int) bool {
		unit := t.cell(i, unitColumn)
		return (unit == "" || units[strings.ToLower(unit)] != 0) && !(t.cell(i, 1) == "" && !t.header(1).has(addressNoun) && isName(t.cell(i, 0)) && t.heading(t.cell(i, 0)).namesMargin())
	})
	if t.sparse {
		t.keep(hasNoTime, func(i int) bool { return t.cell(i, values[0]) != "" || losses.has(i) || losses.isLost(i) })
	}
	if len(t.rows) == 0 {
		return noTimes{t.errorf(0, "no row contains a time; expected at least one measurement")}
	}
	e, err := t.findEnds(ids, values)
	if err != nil {
		return err
	}
	if err := e.checkOutcome(values, losses); err != nil {
		return err
	}
	if err := e.checkNodeEvidence(); err != nil {
		return err
	}
	e.noteSideFlags()
	e.checkSimilarColumns(values)
	g.appliedFlags["where"] = true
	g.appliedFlags["loss"] = g.appliedFlags["loss"] || losses.loss >= 0 || lossRows != nil
	if ends := slices.Concat(e.source.columns, e.destination.columns); !t.sparse && !t.list && !g.o.namesAnEnd() {
		if slices.ContainsFunc(t.names(slices.Concat(ends, values)), isNumber) && !counted(slices.Values(t.columns)) {
			g.warn("%s: the first row was read as a header, although it contains numbers: %s", g.file, listed(t.columns))
		}
	}
	if t.links && g.o.Repeated == "" {
		g.statistic = slices.Min[[]float64]
	}
	g.samples = slices.Grow(g.samples, len(t.rows))
	for k, c := range values {
		r, err := g.begin(t, c, t.column(c))
		if err != nil {
			return err
		}
		for i := 0; i < len(t.rows) && g.step("pair", i); i++ {
			if err := g.takeRow(r, e, i, c, units[strings.ToLower(t.cell(i, unitColumn))], k == 0, losses); err != nil {
				return err
			}
		}
		if k == 0 && lossRows != nil {
			if err := g.takeLossRows(r, e, lossRows); err != nil {
				return err
			}
		}
	}
	g.note("%s: %s, %s", cmp.Or(t.form, "a list of pairs"), e, listed(t.names(values)))
	return nil
}

// takeRow adds the time in row i, column c to the samples, or records why it was skipped. A row can have several time columns, so
// its loss columns are read only if first is set.
func (g *gatherer) takeRow(r *reading, e *ends, i, c int, unit time.Duration, first bool, losses *lossColumns) error {
	cell := r.cell(i, c)
	p, named := g.pairOf(e, r.table, i)
	switch {
	case !named && isNothing(cell):
		g.leave(hasNoTime, r.line(i))
		return nil
	case !named && r.sparse:
		g.warn("%s: records that have a time but not both nodes were left out; the pairs were read %s", g.file, e)
		g.leave("without both nodes", r.line(i))
		return nil
	case !named:
		return r.errorf(r.line(i), "a node is missing in %q; name both nodes in every row, "+
			"or use --from HOST --to COLUMN if that column doesn't contain nodes", e.findGap(r.table, i))
	case g.findExcluded(p) != "":
		if r.markCell(i, c, g.findExcluded(p)); first {
			g.leave("that --not-node names", r.line(i))
		}
		return nil
	case p.from == p.to:
		g.leave(isToItself, r.line(i))
		r.markCell(i, c, onDiagonal)
		return nil
	}
	timed, lost := false, losses.isLost(i) || !losses.has(i) && saysFailed(cell)
	if !lost {
		var err error
		if timed, err = g.take(r, i, c, p, unit); err != nil {
			return err
		}
	} else if !losses.has(i) {
		g.takeFailure(r, p)
	}
	switch {
	case !first:
		return nil
	case lost && !r.rtt && g.o.Loss != "none":
		g.leave(hasFailed, r.line(i))
	case !timed && !(r.list && losses.has(i)):
		g.leave(hasNoTime, r.line(i))
	}
	return g.takeLoss(r, losses, i, p)
}

// unitColumn returns the column that gives each row's unit, or -1 if there is none.
func (t *table) unitColumn() int {
	return slices.IndexFunc(t.columns, func(name string) bool {
		h := t.heading(name)
		return h.pure() && (h.words[len(h.words)-1] == "unit" || h.words[len(h.words)-1] == "units") && !h.has(foreign)
	})
}

// checkWidths returns an error if a list's rows have inconsistent numbers of columns, or if there is only one column and no --to.
func (t *table) checkWidths() error {
	want := cmp.Or(len(t.columns), t.width(0))
	// Rows may end before the last columns, if these hold neither nodes nor numbers.
	needed := want
	isNote := func(c int) bool {
		return !t.profile(c).numeric() && !t.header(c).namesNode() && !t.header(c).namesTime()
	}
	for t.columns != nil && needed > 2 && isNote(needed-1) { // "source,target,rtt_ms,note" above "ams,fra,8"
		needed--
	}
	lastAlone := len(t.rows) > 1 && !slices.ContainsFunc(t.rows[:len(t.rows)-1], func(r row) bool { return int(r.width) < want })
	for i := 0; i < len(t.rows) && !t.sparse; i++ {
		switch {
		case t.width(i) >= needed && t.width(i) < want && !lastAlone:
		case t.width(i) == want || t.width(i) > want && t.filled(i) <= want:
		case i == len(t.rows)-1 && t.width(i) < want:
			return t.errorf(t.line(i), "the last row has %d columns, but the first has %d; check whether the file is truncated", t.width(i), want)
		default:
			return t.errorf(t.line(i), "this row has %d columns, but the first has %d; fix the row, or remove lines that aren't part of the table", t.width(i), want)
		}
	}
	if want < 2 && t.o.To == "" {
		return noTimes{t.errorf(0, "found only one column; expected a matrix, or the columns source, destination and time")}
	}
	return nil
}

// selectRows keeps the rows that match every --where COLUMN=VALUE flag. It returns an error if none does.
func (t *table) selectRows() error {
	for _, condition := range t.o.Where {
		name, value, _ := strings.Cut(condition, "=")
		c, err := t.find("where", name)
		if err != nil {
			return err
		}
		values := t.distinct(c, 13)
		if t.keep("that --where excludes", func(i int) bool { return strings.EqualFold(t.cell(i, c), value) }); len(t.rows) == 0 {
			return t.errorf(0, "--where: no row has %s in %s; its values include %s", short(value), t.name(c), listed(values[:min(len(values), 12)]))
		}
	}
	return nil
}

// distinct returns a column's distinct, non-empty cells in order, and stops once it has the given number.
func (t *table) distinct(c, most int) (cells []string) {
	for cell := range t.column(c) {
		if cell != "" && !slices.Contains(cells, cell) {
			if cells = append(cells, cell); len(cells) == most {
				break
			}
		}
	}
	return cells
}

// bareIdentifiers returns the leading columns that seem to hold numeric node IDs, such as the first two in "3 17 20.5". It
// returns nil if a header already names a source or destination.
func (t *table) bareIdentifiers() []int {
	width := t.widest()
	var front []int
	for c := range width {
		h := t.header(c)
		if h.namesNode() && h.has(side) {
			return nil
		}
		if index := c == 0 && t.columns != nil && (len(h.words) == 0 || h.has(stamp)); len(front) < 2 && !index && !t.profile(c).stamped() {
			front = append(front, c)
		}
	}
	if len(front) < 2 || front[1] == width-1 {
		return nil
	}
	bare := func(c int) bool {
		return t.profile(c).integers() && (t.header(c).senses == 0 || t.header(c).namesNode())
	}
	mixed := func(c int) bool { // "gw" among numbered nodes
		p := t.profile(c)
		return p.names > 0 && p.numbers > 0 && (c == front[0] || p.fractions+p.timed == 0 && t.header(c).senses == 0)
	}
	switch a, b := front[0], front[1]; {
	case bare(a) && bare(b) && !(t.counts(a) && len(t.rows) > 3 && bare(b+1) && b+1 < width-1):
		return front
	case bare(a) && bare(b):
		return []int{b, b + 1}
	case bare(a) && !t.profile(b).numeric() && !t.counts(a):
		return front[:1]
	case (bare(a) || mixed(a)) && (bare(b) || mixed(b)):
		return front
	}
	return nil
}

// rank scores how likely column c is to hold the RTTs, from its header and its cells. Lower is better, and unranked means that
// nothing suggests it.
func (t *table) rank(c int) int {
	h, p := t.header(c), t.profile(c)
	latitude := slices.Contains(h.words, "lat") && slices.ContainsFunc(t.columns, func(name string) bool {
		return slices.ContainsFunc(t.heading(name).words, isLongitude)
	})
	switch rank := h.rank(); {
	case !p.numeric() || latitude || p.stamped() && !h.has(latency):
		return unranked
	case p.timed > 0 && rank > rankTimed && !h.has(foreign|statistic|stamp):
		return rankTimed + 1
	default:
		return rank
	}
}

// isLongitude reports whether a word shows that "lat" beside it is a latitude.
func isLongitude(word string) bool { return word == "lon" || word == "lng" || word == "long" }

// valueColumns finds the column of RTTs, or several if they are repetitions such as rtt1 and rtt2. It skips the node ID columns in ids.
func (t *table) valueColumns(ids []int) ([]int, error) {
	if c, err := t.find("value", t.o.Value); t.o.Value != "" && (err == nil || t.metricColumn() < 0) {
		t.appliedFlags["value"] = true
		return []int{c}, err
	}
	if c := slices.Index(t.columns, t.value); t.value != "" && c >= 0 {
		return []int{c}, nil
	}
	var best, unknown, other []int
	taken := slices.Concat(ids, t.chosen(cmp.Or(t.o.From, t.from)), t.chosen(cmp.Or(t.o.To, t.to)))
	for c := range t.widest() {
		h, p := t.header(c), t.profile(c)
		identifies := h.namesNode() && p.integers() || p.stamped() && t.rank(c) == unranked // "probe_id,sent" above "7,1772359200"
		if slices.Contains(taken, c) || !p.numeric() || identifies {
			continue
		}
		switch rank := t.rank(c); {
		case rank == unranked && h.has(foreign|stamp|loss|lost|sent|received|count|percent|vague):
			other = append(other, c)
		case rank == unranked && c == 0 && t.beginsWithIndex():
		case rank == unranked:
			unknown = append(unknown, c)
		case best == nil || rank < t.rank(best[0]):
			best = []int{c}
		case rank == t.rank(best[0]):
			best = append(best, c)
		}
	}
	t.askAboutUnreadTimes(best, slices.Concat(best, unknown), taken)
	switch {
	case best == nil && unknown == nil && other == nil:
		return nil, noTimes{t.errorf(0, "no column of times found; expected values such as 20.5 or 20.5 ms")}
	case best == nil && unknown == nil:
		return nil, noTimes{t.errorf(0, "found %s, but no column that looks like RTTs; select the column with --value", listed(t.names(other)))}
	case best == nil && len(unknown) == 1:
		return unknown, nil
	case best != nil:
		if unknown = t.rivals(best, unknown); len(unknown) == 1 || t.areRepetitions(unknown) {
			return unknown, nil
		}
	}
	if t.columns == nil {
		return nil, t.errorf(0, "the file isn't a square matrix, and has several numeric columns but no header; pass column numbers (1 to %d) to --value, --from and --to", t.widest())
	}
	if best == nil && len(unknown) == len(t.columns) {
		return nil, t.errorf(0, "found %d rows, but the header names %d nodes; add one row per node, or use --layout series if the rows are samples from one host", len(t.rows), len(t.columns))
	}
	return nil, t.errorf(0, "can't tell which column contains the RTTs; use --value with one of %s", listed(t.names(unknown)))
}

// askAboutUnreadTimes asks if a column's name suggests RTTs, but its cells, such as "8-12", aren't numbers, so another column
// would be used.
func (t *table) askAboutUnreadTimes(best, candidates, taken []int) {
	for c := range t.columns {
		h, p := t.header(c), t.profile(c)
		if !h.namesTime() || p.numeric() || p.address() || t.holdsInstants(c) || slices.Contains(taken, c) || c == t.unitColumn() {
			continue
		}
		hasDigits := slices.ContainsFunc(t.distinct(c, 20), func(cell string) bool { return isName(cell) && strings.ContainsAny(cell, "0123456789") })
		if len(candidates) == 0 || t.list || c == 0 || best != nil && (!hasDigits || t.rank(best[0]) <= h.rank()) {
			continue
		}
		t.ask("the column %s has no plain times; write them like 20.5 or 20.5 ms, or use --value %s if that column has the RTTs", t.name(c), t.flagName(candidates[0]))
	}
}

// beginsWithIndex reports whether the first column has no name, as in ",source,target,rtt", or counts the rows.
func (t *table) beginsWithIndex() bool {
	return len(t.header(0).words) == 0 && t.columns != nil || t.counts(0) && len(t.rows) > 1
}

// rivals returns all plausible RTT columns: the best-ranked ones, and those that may measure something else equally relevant,
// such as tcp_rtt beside icmp_rtt_avg. It leaves out columns that duplicate the first.
func (t *table) rivals(best, unknown []int) []int {
	first, rank := best[0], t.rank(best[0])
	for c := range t.widest() {
		other := t.rank(c)
		qualified := rank/10 == rankQualified/10 && other/10 == rank/10 || rank >= rankDoubtful && other < unranked
		if qualified && other != rank && t.header(c).unknown != t.header(first).unknown {
			best = append(best, c)
		}
	}
	if rank >= rankDoubtful && !t.header(first).has(unitWord) {
		best = append(best, unknown...)
	}
	return slices.DeleteFunc(best, func(c int) bool { return c != first && t.repeats(c, first) })
}

// repeats reports whether two columns have identical cells, or names that differ in their unit.
func (t *table) repeats(c, other int) bool {
	a, b := t.header(c), t.header(other)
	otherUnit := a.unit != b.unit && a.unit != 0 && b.unit != 0 // "rtt_ms,rtt_us"
	if otherUnit && len(a.words) == len(b.words) && a.words[0] == b.words[0] {
		return true
	}
	for i := range t.rows {
		if t.cell(i, c) != t.cell(i, other) {
			return false
		}
	}
	return true
}

// areRepetitions reports whether the columns are consecutively numbered samples of one measurement, such as rtt1, rtt2, rtt3.
func (t *table) areRepetitions(columns []int) bool {
	first := t.header(columns[0])
	for i, c := range columns {
		h := t.header(c)
		numbered := h.pure() && h.ordinal != "" && first.ordinal <= "1" // from rtt0 or rtt1 on
		if !numbered || i < 9 && h.ordinal != string(first.ordinal[0]+byte(i)) || h.words[0] != first.words[0] {
			return false
		}
	}
	return true
}

// metricColumn returns the column that says what each row measures, or -1 if there is none. Such a table is in long format, and
// has cells such as rtt_ms and jitter_ms, or min, avg, and max.
func (t *table) metricColumn() int {
	const most = 200
	for c := range t.columns {
		h := t.header(c)
		ofNodes := h.has(side|noun) && !h.has(kind)                            // "source", but not "metric_name"
		ofNumbers := t.profile(c).numeric() && !(h.has(kind) && isQuantile(h)) // but not 0.5 and 0.99 below "quantile"
		if slices.Contains(t.spent, c) || c == t.unitColumn() || ofNodes || ofNumbers {
			continue
		}
		labels := t.labels(c, most)
		timed := slices.ContainsFunc(labels, func(label string) bool { return t.heading(label).namesTime() })
		known := !slices.ContainsFunc(labels, func(label string) bool { return !t.heading(label).pure() })
		valued := slices.ContainsFunc(t.columns, func(name string) bool { return t.heading(name).rank() == rankVague })
		ofMetrics := timed && (h.has(kind) || known) // "ams,fra,rtt_ms,8" and "ams,fra,jitter_ms,1"
		if len(labels) < most && ofMetrics && (len(labels) > 1 || valued) {
			return c
		}
	}
	return -1
}

func isQuantile(h *heading) bool { return h.words[0] == "quantile" || h.words[0] == "percentile" }

// labels returns up to most distinct metric names, such as rtt_ms and jitter_ms, from a column that says what each row measures.
func (t *table) labels(c, most int) []string {
	labels := t.distinct(c, most)
	for i, cell := range labels {
		labels[i] = t.label(c, cell)
	}
	return labels
}

// label returns the metric name for a cell that says what its row measures. A bare number is a quantile, so "0.5" becomes
// "percentile 0.5".
func (t *table) label(c int, cell string) string {
	if isNumber(cell) {
		return "percentile " + cell
	}
	return cell
}

// selectMetric keeps only the RTT rows of a long-format table, and renames the value column after their metric. It returns any
// rows about packet loss as a separate table.
func (t *table) selectMetric(value int) (losses *table, err error) {
	for c := t.metricColumn(); c >= 0; c = t.metricColumn() {
		labels := t.labels(c, 200)
		rank := func(label string) int { return t.heading(label).rank() }
		slices.SortStableFunc(labels, func(a, b string) int { return cmp.Compare(rank(a), rank(b)) })
		if at := slices.IndexFunc(labels, func(label string) bool { return strings.EqualFold(label, t.o.Value) }); at >= 0 {
			t.appliedFlags["value"] = true
			labels[0], labels[at] = labels[at], labels[0]
		} else if _, err := t.find("value", t.o.Value); t.o.Value != "" && err != nil && losses == nil && t.header(value).rank() == rankVague {
			return nil, t.errorf(0, "--value: no column or metric is called %s; expected one of %s", short(t.o.Value), listed(labels))
		} else if len(labels) > 1 && rank(labels[0]) == rank(labels[1]) {
			return nil, t.errorf(0, "both %s and %s could be RTTs; select one, for example with --where %s=%s", labels[0], labels[1], t.flagName(c), shellword.Quote(labels[0]))
		}
		rowsOf := func(label string) *table {
			v := t.view(nil)
			for i, r := range t.rows {
				if t.label(c, t.cell(i, c)) == label {
					v.rows = append(v.rows, r)
				}
			}
			v.columns = slices.Clone(t.columns)
			if t.header(value).rank() == rankVague {
				v.columns[value] = label
			} else {
				v.columns[value] += " " + label
			}
			return v
		}
		if at := slices.IndexFunc(labels, func(label string) bool { return t.heading(label).has(loss) }); at > 0 {
			losses = rowsOf(labels[at])
			losses.columns[value] = labels[at]
		}
		t.note("of the rows' %s, %s is taken (--value takes another)", t.name(c), labels[0])
		chosen := rowsOf(labels[0])
		for i := range t.rows {
			if label := t.label(c, t.cell(i, c)); label != labels[0] && (losses == nil || label != losses.columns[value]) {
				t.leave(isOtherMatter, t.line(i))
			}
		}
		t.rows, t.columns, t.profiles = chosen.rows, chosen.columns, nil
		t.spent = append(t.spent, c)
	}
	return losses, nil
}
