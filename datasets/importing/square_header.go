package importing

import (
	"regexp"
	"slices"
)

// detectSquareWithHeader recognizes a matrix whose header names nodes. Either the rows name the same nodes, or nothing
// in the header suggests a list. It returns nil if the table isn't a matrix, and an error if the user must decide.
func (t *table) detectSquareWithHeader() (*square, error) {
	if len(t.rows) > maxColumns {
		return nil, nil
	}
	names, unitRemarks := splitUnits(t.columns)
	labelColumn, rowsMatchHeader := t.findLabelColumn(names)
	if !rowsMatchHeader && t.looksLikeListWithHeader() {
		return nil, nil
	}
	t.remarks = slices.Concat(t.remarks, unitRemarks)
	if !rowsMatchHeader && t.hasUnlabeledRows() {
		return t.layOutUnlabeledRows(names)
	}
	return t.layOutLabeledRows(names, labelColumn), nil
}

var unitSuffix = regexp.MustCompile(`^(.+?) *[(\[](ms|us|µs|s)[)\]]$`)

// splitUnits turns a column such as "fra (ms)" into the name "fra" and the remark "in ms". It skips the first column.
func splitUnits(columns []string) (names, remarks []string) {
	names = slices.Clone(columns)
	for c := 1; c < len(names); c++ {
		if found := unitSuffix.FindStringSubmatch(names[c]); found != nil {
			names[c], remarks = found[1], append(remarks, "in "+found[2])
		}
	}
	return names, remarks
}

// findLabelColumn returns the column that repeats the most names from the header. If that is less than half of the
// nodes, it returns the first column and false.
func (t *table) findLabelColumn(names []string) (column int, ok bool) {
	headerNames := map[string]bool{}
	for c, name := range names {
		headerNames[spelling(name)] = t.columns[c] != ""
	}
	most := 0
	for c := range t.columns {
		isExtraFirstColumn := c == 0 && len(t.columns) > len(t.rows)
		if t.profile(c).numeric() && !isExtraFirstColumn {
			continue
		}
		if n := t.countHeaderNames(c, headerNames); n > most {
			column, most = c, n
		}
	}
	if most == 0 || 2*most < min(len(t.rows), len(t.columns)-1) {
		return 0, false
	}
	return column, true
}

// countHeaderNames counts the distinct cells of a column that name a node from the header.
func (t *table) countHeaderNames(column int, headerNames map[string]bool) int {
	found := map[string]bool{}
	for i := range t.rows {
		if cell := t.cell(i, column); headerNames[spelling(cell)] && !t.namesListColumn(i, cell) {
			found[cell] = true
		}
	}
	return len(found)
}

// namesListColumn reports whether a row's node only happens to have the name of a list's column, such as "target" or
// "value". Unlike a node's column in a matrix, that column holds either names or the table's only numbers.
func (t *table) namesListColumn(row int, name string) bool {
	column := slices.Index(t.columns, name)
	if column < 0 || !t.header(column).isPlain() {
		return false
	}
	for other := range t.columns {
		if other != column && t.profile(other).numeric() {
			return t.profile(column).textual()
		}
	}
	return t.sparse || !isNothing(t.cell(row, column))
}

// looksLikeListWithHeader decides between a list and a matrix when the rows don't repeat the header's names.
func (t *table) looksLikeListWithHeader() bool {
	if t.o.Layout == "" && (t.beginsWithTimestamps() || t.hasListHeader() && !t.hasClearMatrixShape()) {
		return true
	}
	beginsWithValues := t.profile(0).numeric() && t.columns[0] != "" && !t.header(0).namesNode()
	return beginsWithValues && !t.hasUnlabeledRows()
}

func (t *table) beginsWithTimestamps() bool {
	return t.header(0).has(stamp|vague|side) && t.holdsInstants(0) && !t.diagonalIsEmpty(0)
}

// hasUnlabeledRows reports whether there is one row per column and no column of labels, as in "ams,fra" above "0,8" and "9,0".
func (t *table) hasUnlabeledRows() bool {
	return len(t.rows) == len(t.columns) && t.profile(0).names == 0 && t.columns[0] != ""
}

// hasClearMatrixShape reports whether unlabeled rows form an upper triangle or have an empty diagonal. That outweighs
// any words in the header.
func (t *table) hasClearMatrixShape() bool {
	n := len(t.rows)
	if n < 2 || !t.hasUnlabeledRows() || t.width(0) != n {
		return false
	}
	return t.growth(t.width) == upperTriangle || t.diagonalIsEmpty(0)
}

// hasListHeader reports whether the columns look like those of a list of pairs.
func (t *table) hasListHeader() bool {
	isFromOneHost := len(t.columns) == 2 && len(t.rows) > 1 // "fra,8" and "sin,160"
	return isFromOneHost || t.hasMeasurementColumn() || t.beginsWithTwoNameColumns() || len(t.columns) < 6 && t.namesBothEnds()
}

// hasMeasurementColumn reports whether a column of numbers has a name such as "rtt" or "jitter".
func (t *table) hasMeasurementColumn() bool {
	for c := 1; c < len(t.columns); c++ {
		if t.profile(c).numeric() && t.header(c).namesNumbers() && !t.isSummaryColumn(c) {
			return true
		}
	}
	return false
}

// isSummaryColumn recognizes "mean" in ",fra,sin,nyc,mean", but not in ",min,mean,max,jitter".
func (t *table) isSummaryColumn(c int) bool {
	if !t.header(c).namesMargin() || t.columns[0] != "" || len(t.columns) <= 4 {
		return false
	}
	// The header must begin with a node. A known word, such as "cloud", counts if an unknown one follows it.
	first, second := t.header(1), t.header(2)
	return !first.pure() || !second.pure() && !first.namesNumbers() && t.hasRowNames()
}

// beginsWithTwoNameColumns reports whether at least two of the first three columns hold text.
func (t *table) beginsWithTwoNameColumns() bool {
	n := 0
	for c := range min(3, len(t.columns)) {
		if t.profile(c).textual() {
			n++
		}
	}
	return n >= 2
}

// namesBothEnds reports whether the header names a source and a destination, other than in a corner such as "from/to".
func (t *table) namesBothEnds() bool {
	var found sense
	for c := range t.columns {
		h := t.header(c)
		isCorner := c == 0 && h.senses&side == side
		if h.namesNode() && h.pure() && !isCorner {
			found |= h.senses & side
		}
	}
	return found == side
}

// layOutUnlabeledRows describes a matrix whose rows are the header's nodes, in the same order.
func (t *table) layOutUnlabeledRows(names []string) (*square, error) {
	s := &square{from: names, to: names, omitted: noneOmitted}
	growth := t.growth(t.width)
	if growth == upperTriangle {
		s.omitted = t.countMissingCells
	}
	if growth == 0 && t.o.Layout == "" && !t.diagonalFits(0) {
		return nil, t.errorf(0, "can't tell the table's layout, because its diagonal contains times; "+
			"use --layout square (a matrix), series (samples from one host) or pairs")
	}
	return s, nil
}

// layOutLabeledRows describes a matrix in which one column names each row's node.
func (t *table) layOutLabeledRows(names []string, labelColumn int) *square {
	s := &square{
		from:       slices.Collect(t.column(labelColumn)),
		to:         names,
		omitted:    noneOmitted,
		transposed: namesDestinationFirst(t.header(labelColumn)),
	}
	t.remarks = append(t.remarks, t.columns[labelColumn]) // The corner may give the unit.
	t.skipNonNodes(s, labelColumn)
	if !t.sparse { // JSON records name their columns, so positions mean nothing.
		if t.growth(t.width) == upperTriangle {
			s.omitted = t.countMissingCells
		}
		if len(nodeIndexes(s.to[:labelColumn])) == 0 {
			s.start = labelColumn + 1
		}
	}
	s.to = s.to[s.start:]
	t.matchColumnsToRows(s)
	return s
}

func (t *table) countMissingCells(row int) int { return len(t.columns) - t.width(row) }

// namesDestinationFirst recognizes a corner such as "to/from".
func namesDestinationFirst(corner *heading) bool {
	ends := slices.DeleteFunc(slices.Clone(corner.words), func(word string) bool { return senseOf(word)&side == 0 })
	return len(ends) == 2 && senseOf(ends[0])&destination != 0 && senseOf(ends[1])&source != 0
}
