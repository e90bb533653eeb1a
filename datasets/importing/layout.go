package importing

import (
	"fmt"
	"slices"
	"strings"
)

// add detects a table's layout, and reads it as a list of pairs, a time series, or a matrix.
func (g *gatherer) add(t *table) error {
	if err := t.findHeader(); err != nil {
		return err
	}
	if t.hasOnlyHeader() {
		return noTimes{t.errorf(0, "found a header but no data; add rows with round-trip times")}
	}
	if !t.list || g.o.Layout == "pairs" {
		g.appliedFlags["layout"] = true
	}
	switch t.chooseLayout() {
	case "pairs":
		return g.addList(t)
	case "series":
		return g.addSeries(t)
	default:
		return g.addSquareOrList(t)
	}
}

// hasOnlyHeader reports whether the table has no rows, or a single one such as "source,target,rtt_ms".
func (t *table) hasOnlyHeader() bool {
	if len(t.rows) == 1 && t.columns == nil {
		return isName(t.cell(0, t.width(0)-1)) && !slices.ContainsFunc(t.cellsOf(0), isNumber)
	}
	return len(t.rows) == 0
}

// chooseLayout returns the value of --layout that the format, the flags, or a time column implies, or "" if none does.
func (t *table) chooseLayout() string {
	switch {
	case t.list:
		return "pairs"
	case t.o.Layout != "":
		return t.o.Layout
	case t.o.To != "" || t.o.Value != "":
		return "pairs"
	case t.isSeries():
		return "series"
	case t.o.From != "" || t.o.Where != nil:
		return "pairs"
	default:
		return ""
	}
}

// addSquareOrList reads the table as a matrix if it looks like one, and otherwise as a list of pairs.
func (g *gatherer) addSquareOrList(t *table) error {
	detect := t.detectHeaderlessSquare
	if t.columns != nil {
		detect = t.detectSquareWithHeader
	}
	s, err := detect()
	switch {
	case err != nil:
		return err
	case s != nil:
		return g.addSquare(t, s)
	case g.o.Layout != "":
		return t.errorf(0, "found %d rows and %d columns, but --layout %s requires one row and one column per node",
			len(t.rows), t.widest(), g.o.Layout)
	}
	err = g.addList(t)
	if err != nil && t.hasShapeOfSeries() && !strings.Contains(err.Error(), "--layout") {
		return fmt.Errorf("%w, or --layout series if each column is a destination", err)
	}
	return err
}

// diagonalFits reports whether the diagonal that begins in column start could hold each node's time to itself.
// It must be the same in all rows, or be empty or the smallest time in more than 75% of them.
func (t *table) diagonalFits(start int) bool {
	smallest, constant := 0, true
	for i := range t.rows {
		if t.cell(i, start+i) != t.cell(0, start) {
			constant = false
		}
		if !t.hasSmallerTimeThanDiagonal(i, start) {
			smallest++
		}
	}
	return constant || 4*smallest > 3*len(t.rows)
}

// hasSmallerTimeThanDiagonal reports whether a row has a smaller time than its diagonal cell.
func (t *table) hasSmallerTimeThanDiagonal(row, start int) bool {
	diagonal, ok := t.timeAt(row, start+row)
	if !ok {
		return false
	}
	for c := start; c < t.width(row); c++ {
		if other, ok := t.timeAt(row, c); ok && other < diagonal {
			return true
		}
	}
	return false
}

// timeAt returns the number in a cell, and whether it could be a measured time.
func (t *table) timeAt(row, column int) (float64, bool) {
	n, _ := style{}.number(t.cell(row, column))
	return n.value, !n.gap && n.value > 0
}

// diagonalIsEmpty reports whether the diagonal that begins in column start holds only zeros and missing values.
func (t *table) diagonalIsEmpty(start int) bool {
	for i := range t.rows {
		if !isNothing(t.cell(i, start+i)) {
			return false
		}
	}
	return true
}

// The results of [table.growth] for triangular tables.
const (
	lowerTriangle = 1
	upperTriangle = -1
)

// growth returns lowerTriangle if each row is one cell longer than the previous one, upperTriangle if it is one cell
// shorter, and 0 otherwise.
func (t *table) growth(width func(row int) int) int {
	if len(t.rows) < 2 {
		return 0
	}
	growth := width(1) - width(0)
	if growth != lowerTriangle && growth != upperTriangle {
		return 0
	}
	for i := 2; i < len(t.rows); i++ {
		if width(i)-width(i-1) != growth {
			return 0
		}
	}
	return growth
}
