package importing

import (
	"slices"
	"strings"
)

// findHeader moves a header row to t.columns and a row of units to t.units, if the table has them. It also drops repeated headers.
// It returns an error if the header has two rows.
func (t *table) findHeader() error {
	if t.columns == nil && len(t.rows) > 1 && t.beginsWithHeader() {
		t.markRow(0, inHeader)
		t.columns, t.rows, t.profiles = t.cellsOf(0), t.rows[1:], nil
		longer := func(r row) bool { return int(r.width) == len(t.columns)+1 }
		allLonger := t.filled(0) > len(t.columns) && longer(t.rows[len(t.rows)-1]) // "ams,fra" above "ams,0,8"
		if t.columns[0] != "" && slices.ContainsFunc(t.rows, longer) && (t.growth(t.width) != 0 || allLonger) {
			t.columns = slices.Insert(t.columns, 0, "") // R and pandas omit the top left cell
		}
	}
	if t.columns == nil || len(t.rows) == 0 || t.list {
		return nil
	}
	second := t.cellsOf(0)
	isUnit := func(cell string) bool { return units[strings.ToLower(strings.Trim(cell, "()[]"))] > 0 }
	hasUnits := slices.ContainsFunc(second[1:], isUnit) && !slices.ContainsFunc(second, isNumber)
	if t.hasSecondHeader(hasUnits) {
		return t.errorf(t.line(0), "this row looks like the header, below a row of group titles; "+
			"delete the titles, and add what they say about the values, such as a unit or one-way, to the column names")
	}
	if hasUnits {
		t.units, t.rows, t.profiles = second, t.rows[1:], nil
	}
	t.keep(isRemark, func(i int) bool { // files that were joined repeat their header
		return t.width(i) != len(t.columns) || t.cell(i, 0) != t.columns[0] || !slices.Equal(t.cellsOf(i), t.columns) || !slices.ContainsFunc(t.columns, isName)
	})
	return nil
}

// hasSecondHeader reports whether the first row below the header names columns too, as "From,To,min,avg" does below
// "Route,,Latency,". A row that may hold units counts only if it names the source and destination, and the header doesn't.
func (t *table) hasSecondHeader(hasUnits bool) bool {
	second, below := t.cellsOf(0), t.view(t.rows[1:])
	if t.sparse || slices.Equal(second, t.columns) {
		return false
	}
	if slices.ContainsFunc(second, isNumber) { // Only the header of a matrix has numbers.
		return second[0] == "" && len(second) == len(t.rows) && slices.Equal(second[1:], slices.Collect(below.column(0)))
	}
	if hasUnits {
		below.columns = second
		return below.namesBothEnds() && !t.namesBothEnds()
	}
	names := map[string]bool{} // One word, such as "pending", may only stand for missing numbers.
	for c, cell := range second {
		if isName(cell) && below.profile(c).numeric() {
			if names[cell] = true; len(names) > 1 || t.heading(cell).namesTime() {
				return true
			}
		}
	}
	return false
}

// beginsWithHeader guesses whether the first row holds column names rather than data. The usual evidence is a word above a column
// of numbers. In a matrix of numbered nodes, it's a first row that repeats the first column.
func (t *table) beginsWithHeader() bool {
	first, below := t.cellsOf(0), t.view(t.rows[1:])
	if t.o.Layout == "named" {
		return true
	}
	if t.o.Layout != "square" && t.o.Layout != "series" && t.beginsWithPair() {
		return false
	}
	shift := 0 // 1 if the header omits the top left cell
	if below.width(len(below.rows)-1) == len(first)+1 && (below.width(0) == len(first)+1 || len(first) > 2 && len(below.rows) == len(first)) {
		shift = 1
	}
	for c, cell := range first {
		p := below.profile(c + shift)
		if !isName(cell) || !p.numeric() {
			continue
		}
		// A name above numbers is a header, except a node's among numbered ones: "gw,2,8.5" above "1,2,9.5".
		if c > 0 || p.names == 0 && t.heading(cell).senses != 0 || !slices.ContainsFunc(first[1:], isNumber) {
			return true
		}
	}
	// The nodes may have numbers for names.
	if len(below.rows) > maxColumns || t.o.Layout == "square" && first[0] == "" && !counted(slices.Values(first[1:])) {
		return false
	}
	labels := slices.Collect(below.column(0))
	switch {
	case shift == 1:
		return len(first) > 1 && slices.Equal(first, labels)
	case len(first) == len(labels) && len(first) > 2 && counted(slices.Values(first)):
		return below.diagonalFits(0)
	case len(first) < 3 || !slices.Equal(first[1:], labels[:min(len(first)-1, len(labels))]):
		return isName(first[0]) && below.profile(0).integers() && len(first) == len(labels)+1
	case isName(first[0]):
		return true
	}
	return first[0] == "" && below.profile(0).integers() && (below.counts(0) || below.cell(0, 1) != "")
}

// beginsWithPair reports whether the first row is a measurement although it has a name above numbers, as in "gw,2,8ms" above
// "1,2,20ms". The header of a matrix of numbered nodes looks similar, but has no times, and each of its nodes has a row.
func (t *table) beginsWithPair() bool {
	first, below := t.cellsOf(0), t.view(t.rows[1:])
	if len(first) < 3 || len(below.rows) == 0 || len(first) != below.width(0) || first[0] == "" || below.tellsWhen(0) ||
		!slices.ContainsFunc(first[:2], isName) || slices.ContainsFunc(first[2:], isName) || !isNumber(first[2]) {
		return false
	}
	labels := below.distinct(0, len(first)+100)
	if !slices.ContainsFunc(first[1:], func(cell string) bool { return !slices.Contains(labels, cell) }) {
		return false
	}
	if !t.view(t.rows[:1]).profile(2).integers() || t.o.Layout == "pairs" {
		return true
	}
	repeated := len(labels) < min(len(below.rows), 100)
	unknownCorner := !t.heading(first[0]).has(side|noun|stamp|vague) && !below.diagonalFits(1)
	return len(first) == 3 && (repeated || unknownCorner || isName(first[1]) && !isName(first[0]))
}
