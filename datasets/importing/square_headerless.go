package importing

import (
	"slices"
	"strconv"
)

// detectHeaderlessSquare recognizes a full or triangular matrix that has no header. It returns nil if the table isn't
// a matrix, and an error if the user must decide.
func (t *table) detectHeaderlessSquare() (*square, error) {
	if len(t.rows) > maxColumns || t.looksLikeHeaderlessList() {
		return nil, nil
	}
	s := &square{from: numbers(len(t.rows)), omitted: noneOmitted}
	if t.hasRowNames() || t.hasRowNumbers() {
		s.start, s.from = 1, slices.Collect(t.column(0))
	}
	s.to = s.from

	width := t.widest()
	switch {
	case t.growth(t.width) != 0:
		return t.layOutTriangle(s, t.width)
	case t.growth(t.filled) == lowerTriangle: // Spreadsheets pad short rows with empty cells.
		return t.layOutTriangle(s, t.filled)
	case slices.ContainsFunc(t.rows, func(r row) bool { return int(r.width) != width }):
		return nil, nil
	case width-s.start != len(t.rows):
		return nil, t.checkIncompleteSquare()
	case t.o.Layout != "":
		return s, nil
	default:
		return s, t.checkAmbiguousSquare(s)
	}
}

// looksLikeHeaderlessList reports whether the rows begin with a timestamp or with two nodes.
func (t *table) looksLikeHeaderlessList() bool {
	if t.profile(1).textual() {
		return true
	}
	if t.hasRowNames() {
		return t.profile(0).stamped()
	}
	return t.widest() == 3 && t.o.Layout == "" && t.beginsWithPair()
}

func (t *table) hasRowNames() bool { return t.profile(0).textual() }

// hasRowNumbers reports whether an extra first column numbers the nodes, as in "10 0 8 160" above "20 9 0 150".
func (t *table) hasRowNumbers() bool {
	if t.widest() != len(t.rows)+1 {
		return false
	}
	return t.counts(0) || t.profile(0).integers() && len(t.rows) > 2 && t.diagonalFits(1)
}

// mayListNumberedNodes reports whether the first two columns could be the source and destination of a list.
func (t *table) mayListNumberedNodes() bool {
	return t.profile(0).integers() && t.profile(1).integers()
}

// checkIncompleteSquare rejects a block of numbers that has too few rows for a matrix, unless it looks like a short list.
func (t *table) checkIncompleteSquare() error {
	rows, width := len(t.rows), t.widest()
	isShortList := width == 3 && t.mayListNumberedNodes() && !isNothing(t.cell(rows-1, 1))
	if t.hasRowNames() || rows > width || isShortList {
		return nil
	}
	return t.errorf(0, "the matrix isn't square (%d rows of %d numbers); add the missing values, "+
		"or for a list of pairs, add a header or use --layout pairs", rows, width)
}

// checkAmbiguousSquare returns an error if a table with the shape of a matrix has another plausible reading.
func (t *table) checkAmbiguousSquare(s *square) error {
	if t.mayHaveNumericHeader() {
		return t.errorf(t.line(0), "can't tell whether %s are node names or times; use --layout named for names, or --layout square for times",
			listed(t.cellsOf(0)[1:4]))
	}
	if t.diagonalFits(s.start) {
		return nil
	}
	example := short(t.cell(len(t.rows)-1, t.widest()-1))
	if t.hasRowNames() || t.mayListNumberedNodes() {
		return t.errorf(0, "can't tell whether this is a list of pairs or a matrix with times such as %s on its diagonal; "+
			"use --layout pairs or --layout square", example)
	}
	t.warn("%s is read as a square table, although its diagonal has times such as %s", t.file, example)
	return nil
}

// mayHaveNumericHeader reports whether the first row and column hold the same ascending integers, as in ",10,20,30"
// above "10,,8,160". They could be node names, or the times of a symmetric matrix.
func (t *table) mayHaveNumericHeader() bool {
	if len(t.rows) <= 3 || t.cell(0, 0) != "" || !t.profile(0).integers() {
		return false
	}
	labels := slices.Collect(t.column(0))[1:]
	return slices.Equal(t.cellsOf(0)[1:], labels) && slices.IsSortedFunc(labels, byName)
}

// layOutTriangle completes s for a triangle with or without its diagonal. It returns nil if the triangle has no tip.
func (t *table) layOutTriangle(s *square, width func(row int) int) (*square, error) {
	n, upper := len(t.rows), t.growth(width) == upperTriangle
	cellsInTip := min(width(0), width(n-1)) - s.start
	if cellsInTip > 1 {
		return nil, nil
	}
	if upper {
		s.omitted = func(row int) int { return len(s.to) - (width(row) - s.start) }
	}
	if cellsInTip < 1 || t.triangleHasDiagonal(s, width, upper) {
		return s, nil
	}

	// Without a diagonal, one node has no row.
	s.to = numbers(n + 1)
	s.from = s.to[1:]
	missing := "first"
	if upper {
		s.from, missing = s.to[:n], "last"
	}
	if s.start == 1 {
		return nil, t.errorf(0, "the triangular matrix has %d nodes but only %d names; add the name of the %s node by itself as the %s line",
			n+1, n, missing, missing)
	}
	return s, nil
}

// triangleHasDiagonal reports whether every cell on the slanted edge is zero or missing. If the rows have labels, a cell
// may also be less than a tenth of its neighbor, as in "fra,8,0.3".
func (t *table) triangleHasDiagonal(s *square, width func(row int) int, upper bool) bool {
	for i := range t.rows {
		edge, neighbor := width(i)-1, width(i)-2
		if upper {
			edge, neighbor = s.start, s.start+1
		}
		edgeTime, _ := t.timeAt(i, edge)
		neighborTime, _ := t.timeAt(i, neighbor)
		isTimeToItself := s.start == 1 && (width(i) == 2 || 10*edgeTime < neighborTime)
		if !isNothing(t.cell(i, edge)) && !isTimeToItself {
			return false
		}
	}
	return true
}

// numbers returns "0" to "n-1", as names for nodes that have none.
func numbers(n int) []string {
	names := make([]string, n)
	for i := range names {
		names[i] = strconv.Itoa(i)
	}
	return names
}
