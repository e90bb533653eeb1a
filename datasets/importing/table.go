package importing

import (
	"fmt"
	"iter"
	"math"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/swimlab/swimlab/datasets"
)

// table holds rows of text cells. Every input format is converted to tables before its meaning is worked out.
type table struct {
	*job
	form    string   // the format, for messages: "a Markdown table"
	title   string   // its heading, sheet or key
	remarks []string // the text around it
	page    []string // the text around all tables of its file
	columns []string // the column names; nil if there is no header, or findHeader has yet to find it
	units   []string // a second line of the header
	rows    []row
	*store

	// What the reader knows from the file's format, so that it needn't be guessed.
	unit      time.Duration
	rtt       bool              // the times are always RTTs, as in ping's output
	delays    bool              // the times are one way, unless the file says otherwise
	list      bool              // it has a row for each measurement
	sparse    bool              // rows may end early, and may lack nodes
	links     bool              // the rows are a graph's links, and other pairs get the shortest path
	bothWays  bool              // each row holds for both directions
	estimated bool              // the times were computed from network coordinates
	scraped   bool              // it comes from Prometheus, whose host names may include ports
	pointed   bool              // its numbers are stored with a decimal point in every language, as in a NumPy array
	spaced    bool              // spaces separate its cells, so an empty cell leaves no trace
	from, to  string            // the columns of the nodes
	value     string            // the column of the times
	sources   map[string]string // maps IDs in the source column to node names

	profiles map[int]*profile
	spent    []int           // columns whose role is settled, such as a status, and that can't hold nodes
	hashed   map[string]bool // names that begin with #
}

// store concatenates all cells in one string, so that the garbage collector doesn't have to scan millions of pointers.
type store struct {
	text strings.Builder
	ends []uint32

	// These fields track which numbers were used (see account.go).
	marked, rowStarts bitset   // indexes of the cells that are already counted, and of those that start a row
	margin            int      // the empty columns that were cut off at the left
	offsets           []uint32 // each cell's byte offset in a JSON file, or 0 if it isn't a JSON value
}

// row is a run of cells in the store.
type row struct{ first, width, line uint32 }

func (j *job) newTable(form string, columns ...string) *table {
	return &table{job: j, form: form, columns: columns, store: &store{ends: []uint32{0}}}
}

// add appends a row, or sets t.err if that exceeds a limit. line is the row's line in the file, or 0 if that's unknown.
func (t *table) add(line int, cells ...string) {
	if len(cells) > maxColumns && t.err == nil {
		t.err = t.errorf(line, "too many columns (more than %d); a dataset can have at most %d nodes", maxColumns, maxNodes)
	}
	if !t.fits(len(cells)) || !t.step("row", len(t.rows)) {
		return
	}
	t.cells += len(cells)
	t.rowStarts.insert(len(t.ends) - 1)
	t.rows = append(t.rows, row{uint32(len(t.ends) - 1), uint32(len(cells)), uint32(line)})
	for _, cell := range cells {
		t.text.WriteString(cell)
		t.ends = append(t.ends, uint32(t.text.Len()))
	}
	if uint64(max(t.text.Len(), len(t.ends))) > math.MaxUint32 {
		t.err = t.errorf(line, "the table is larger than 4GB; split it into several files")
	}
}

// addFields is like add, but also remembers each cell's offset in a JSON file.
func (t *table) addFields(line int, fields []field) {
	cells := make([]string, len(fields))
	for c, f := range fields {
		if cells[c] = f.cell; t.documents != nil {
			t.offsets = append(t.offsets, uint32(f.offset))
		}
	}
	t.add(line, cells...)
}

// cell returns the text in row i, column c, or "" if the row has no such column.
func (t *table) cell(i, c int) string {
	r := t.rows[i]
	if c < 0 || c >= int(r.width) {
		return ""
	}
	at := int(r.first) + c
	return t.text.String()[t.ends[at]:t.ends[at+1]]
}

// width returns the number of cells in row i.
func (t *table) width(i int) int { return int(t.rows[i].width) }

// line returns row i's line number in the file, or 0 if that's unknown.
func (t *table) line(i int) int { return int(t.rows[i].line) }

// filled is the width of a row without the empty cells at its end.
func (t *table) filled(i int) int {
	n := t.width(i)
	for n > 0 && t.cell(i, n-1) == "" {
		n--
	}
	return n
}

// widest returns the number of columns: the length of the longest row, including the header.
func (t *table) widest() int {
	widest := len(t.columns)
	for _, r := range t.rows {
		widest = max(widest, int(r.width))
	}
	return widest
}

func (t *table) cellsOf(i int) []string {
	cells := make([]string, t.width(i))
	for c := range cells {
		cells[c] = t.cell(i, c)
	}
	return cells
}

func (t *table) column(c int) iter.Seq[string] {
	return func(yield func(string) bool) {
		for i := range t.rows {
			if !yield(t.cell(i, c)) {
				return
			}
		}
	}
}

// view returns a shallow copy of the table that has only the given rows.
func (t *table) view(rows []row) *table {
	v := *t
	v.rows, v.profiles = rows, nil
	return &v
}

// keep removes the rows that aren't wanted, and counts them as skipped for the given reason.
func (t *table) keep(reason string, wanted func(i int) bool) {
	kept := 0
	for i, r := range t.rows {
		if wanted(i) {
			t.rows[kept] = r
			kept++
		} else {
			t.leave(reason, int(r.line))
		}
	}
	if kept < len(t.rows) {
		t.rows, t.profiles = t.rows[:kept], nil
	}
}

// name returns a column's name for messages, or a name such as "column 3" if it has none.
func (t *table) name(c int) string {
	if c < len(t.columns) && t.columns[c] != "" {
		return t.columns[c]
	}
	return fmt.Sprintf("column %d", c+1)
}

// names returns the names of the given columns, for messages.
func (t *table) names(columns []int) []string {
	names := make([]string, len(columns))
	for i, c := range columns {
		names[i] = t.name(c)
	}
	return names
}

// header returns the parsed name of a column. A name that the user passed to --node isn't interpreted, unless the table is sparse.
func (t *table) header(c int) *heading {
	if c < len(t.columns) && !t.sparse && containsFold(t.o.Nodes, t.columns[c]) {
		return meaningless
	}
	if c < len(t.columns) {
		return t.heading(t.columns[c])
	}
	return t.heading("")
}

// find returns the index of the column that a flag's value selects, by name or by number from 1.
func (t *table) find(flag, wanted string) (int, error) {
	if c := slices.IndexFunc(t.columns, func(name string) bool { return strings.EqualFold(name, wanted) }); c >= 0 {
		return c, nil
	}
	if c := slices.IndexFunc(t.columns, func(name string) bool {
		return strings.EqualFold(name, "metric."+wanted) || name == strings.TrimPrefix(wanted, "metric.")
	}); c >= 0 {
		return c, nil // a label of Prometheus, with or without the key above it
	}
	if number, err := strconv.Atoi(wanted); err == nil && number >= 1 && number <= t.widest() {
		return number - 1, nil
	}
	choice := fmt.Sprintf("a number from 1 to %d", t.widest())
	if t.columns != nil {
		choice = "one of " + listed(t.columns)
	}
	return 0, t.errorf(0, "--%s: no column is called %s; expected %s", flag, short(wanted), choice)
}

// counts reports whether a column counts the rows, from 0 or 1.
func (t *table) counts(c int) bool { return counted(t.column(c)) }

// counted reports whether the cells are consecutive integers that start at 0 or 1.
func counted(cells iter.Seq[string]) bool {
	next := -1
	for cell := range cells {
		if next < 0 && (cell == "0" || cell == "1") {
			next = int(cell[0] - '0')
		}
		if next < 0 || cell != strconv.Itoa(next) {
			return false
		}
		next++
	}
	return next > 0
}

// profile counts the kinds of cells in a sample of a column. timed counts numbers with a unit, such as "8ms", stamps counts
// timestamps, and failures counts words such as "timeout".
type profile struct{ numbers, fractions, timed, names, addresses, stamps, failures int }

// empty reports whether the column's sample has only missing values.
func (p *profile) empty() bool { return p.numbers+p.names == 0 }

// numeric reports whether the column has numbers, and at least as many of them as text cells.
func (p *profile) numeric() bool { return p.numbers > 0 && p.numbers >= p.names }

// textual reports whether the column has more text cells than numbers.
func (p *profile) textual() bool { return p.names > 0 && !p.numeric() }

// integers reports whether the column has only whole numbers without units.
func (p *profile) integers() bool { return p.numbers > 0 && p.names+p.fractions+p.timed == 0 }

// stamped reports whether most of the column's values are timestamps.
func (p *profile) stamped() bool { return 2*p.stamps > p.numbers+p.names }

// address reports whether most of the column's values are network addresses.
func (p *profile) address() bool { return 2*p.addresses > p.numbers+p.names }

// profile counts the kinds of cell, such as numbers, names, and timestamps, in a sample of column c. The counts are cached, and
// are used to guess what the column holds.
func (t *table) profile(c int) *profile {
	if p := t.profiles[c]; p != nil {
		return p
	}
	const sample = 100
	p := &profile{}
	// Each stretch of rows gives its first filled cell, so that a sparse column is seen.
	stretch := max(len(t.rows)/sample, 1)
	for start := 0; start < len(t.rows); start += stretch {
		for i := start; i < min(start+min(stretch, 1000), len(t.rows)); i++ {
			if p.count(t.cell(i, c)) {
				break
			}
		}
	}
	// A word such as "timeout" is a missing value in a column of times, but a name in a column of nodes.
	if h := t.header(c); p.numbers == 0 && (h.namesNode() || t.o.Nodes != nil || c < 2 && h.senses == 0 && (c == 0 || t.columns == nil)) {
		p.names += p.failures
	}
	if t.profiles == nil {
		t.profiles = map[int]*profile{}
	}
	t.profiles[c] = p
	return p
}

// count classifies a cell, for example as a number, name, or timestamp, and adds it to its column's counts. It returns false for a
// missing value.
func (p *profile) count(cell string) bool {
	if datasets.IsGap(cell) {
		return false
	}
	n, ok := style{}.number(strings.TrimSpace(strings.TrimSuffix(cell, "%")))
	switch {
	case n.gap:
		if saysFailed(cell) {
			p.failures++
		}
		return false
	case !ok:
		p.names++
		if isAddress(cell) {
			p.addresses++
		} else if isStamp(cell) {
			p.stamps++
		}
		return true
	case n.unit != 0:
		p.timed++
	case strings.ContainsAny(cell, ".,%<"):
		p.fractions++
	}
	p.numbers++
	if n.unit == 0 && isEpoch(n.value) {
		p.stamps++
	}
	return true
}

// records builds a table from rows of named fields, such as JSON objects. Each new field name adds a column.
type records struct {
	*table
	places map[string]int
	buffer []field
}

type field struct {
	name, cell string
	offset     int // the byte offset in a JSON file, or 0 if the cell isn't a JSON value
}

// newRecords returns an empty table for rows of named fields, such as JSON objects. form names the file's format in messages.
func (j *job) newRecords(form string) *records {
	r := &records{table: j.newTable(form), places: map[string]int{}}
	r.sparse = true
	return r
}

// addRecord appends a row, with each field in the column of the same name. It adds a column for each new name.
func (r *records) addRecord(line int, fields []field) {
	r.buffer = r.buffer[:0]
	for _, f := range fields {
		c, known := r.places[f.name]
		if !known {
			c, r.places[f.name], r.columns = len(r.columns), len(r.columns), append(r.columns, f.name)
		}
		for len(r.buffer) <= c {
			r.buffer = append(r.buffer, field{})
		}
		r.buffer[c] = f
	}
	r.addFields(line, r.buffer)
}
