package importing

import (
	"cmp"
	"slices"
	"strings"
	"unicode"

	"github.com/swimlab/swimlab/internal/text/shellword"
)

// This file decides which of a matrix's rows and columns are nodes, and which of them are the same node.

// skipNonNodes blanks the names of the rows and columns that aren't nodes: summaries, an index, and text.
func (t *table) skipNonNodes(s *square, labelColumn int) {
	summaries := t.findSummaries(s)
	t.skipColumns(s, labelColumn, summaries)
	for i, name := range s.from {
		if name != "" && !summaries[name] {
			continue
		}
		s.from[i] = ""
		t.leave(isOtherMatter, t.line(i))
		t.markRow(i, cmp.Or(name, "rows without a name"))
	}
}

// skipColumns blanks the label column and the other columns that aren't nodes.
func (t *table) skipColumns(s *square, labelColumn int, summaries map[string]bool) {
	s.to[labelColumn] = ""
	for _, c := range nodeIndexes(s.to) {
		name := s.to[c]
		isIndex := c < labelColumn && !t.sparse && !slices.Contains(s.from, name) // "nr" in "nr,from,ams,fra"
		if isIndex || t.profile(c).textual() || summaries[name] {
			s.to[c] = ""
			if !summaries[name] {
				t.note("left out %s, which is no node", listed([]string{name}))
			}
		}
	}
}

// findSummaries returns the names of rows and columns such as "mean" and "total", and records them as doubts.
func (t *table) findSummaries(s *square) map[string]bool {
	summaries := map[string]bool{}
	for _, name := range slices.Concat(s.from, s.to) {
		if t.hasSummaryName(name) && !t.isPlacedLikeNode(s, name) {
			summaries[name] = true
			t.doubtName(name)
		}
	}
	return summaries
}

func (t *table) hasSummaryName(name string) bool {
	return t.heading(name).namesMargin() && !containsFold(t.o.Nodes, name)
}

// isPlacedLikeNode reports whether the matrix shows that a name such as "MIN" is a node. It must have both a row and a
// column. It must also be 0 from itself, have too few other rows to summarize, or lie between other nodes' rows.
func (t *table) isPlacedLikeNode(s *square, name string) bool {
	row, column := slices.Index(s.from, name), slices.Index(s.to, name)
	if row < 0 || column < 0 {
		return false
	}
	diagonal := t.cell(row, column)
	isZero := isNumber(diagonal) && isNothing(diagonal)
	return isZero || len(s.from) < 3 || t.containsNode(s.from[:row]) && t.containsNode(s.from[row+1:])
}

func (t *table) containsNode(names []string) bool {
	return slices.ContainsFunc(names, func(name string) bool {
		return name != "" && !t.heading(name).namesMargin() || containsFold(t.o.Nodes, name)
	})
}

// matchColumnsToRows gives a node's row and column the same name. It matches them by spelling, and then by position
// if the diagonal or --layout shows that they are in the same order.
func (t *table) matchColumnsToRows(s *square) {
	s.matchBySpelling()
	if !s.mayMatchByPosition() {
		return
	}
	switch {
	case t.o.Layout != "" || t.nodeDiagonalIsEmpty(s) || s.namesOverlap() && t.diagonalFits(s.start):
		t.matchByPosition(s)
	case len(nodeIndexes(s.from)) > 2 && t.diagonalFits(s.start):
		if name := s.to[s.diagonal()[0].column]; !containsFold(t.o.Nodes, name) {
			t.ask("the row and column names differ; use --layout square if they are the same nodes in the same order, or --node %s if the columns are other nodes", shellword.Quote(name))
		}
	}
}

// matchBySpelling renames a column such as "us.east" after the row "us-east", unless a row has its exact name.
func (s *square) matchBySpelling() {
	isRow, bySpelling := s.lowercaseRowNames(), map[string]string{}
	for _, name := range s.from {
		bySpelling[spelling(name)] = name
	}
	for c, name := range s.to {
		if !isRow[strings.ToLower(name)] {
			s.to[c] = cmp.Or(bySpelling[spelling(name)], name)
		}
	}
}

func (s *square) lowercaseRowNames() map[string]bool {
	names := map[string]bool{}
	for _, name := range s.from {
		names[strings.ToLower(name)] = true
	}
	return names
}

// spelling normalizes a name so that it equals the version that R writes in a header: "10-A" and "X10.A" both give "10.a".
func spelling(name string) string {
	if len(name) > 1 && (name[0] == 'X' || name[0] == 'V') && unicode.IsDigit(rune(name[1])) {
		name = name[1:]
	}
	return strings.Map(func(r rune) rune {
		if unicode.IsLetter(r) || unicode.IsDigit(r) {
			return unicode.ToLower(r)
		}
		return '.'
	}, name)
}

// position is a pair of indexes into square.from and square.to.
type position struct{ row, column int }

// diagonal pairs the nodes' rows with their columns, in order. It returns nil if their numbers differ.
func (s *square) diagonal() (cells []position) {
	rows, columns := nodeIndexes(s.from), nodeIndexes(s.to)
	if len(rows) != len(columns) {
		return nil
	}
	for k := range rows {
		cells = append(cells, position{rows[k], columns[k]})
	}
	return cells
}

// mayMatchByPosition reports whether some column matches no row, and all other columns are in their rows' positions.
func (s *square) mayMatchByPosition() bool {
	isRow, diagonal, unmatched := s.lowercaseRowNames(), s.diagonal(), false
	for _, p := range diagonal {
		row, column := s.lowercaseNamesAt(p)
		if !isRow[column] {
			unmatched = true
		} else if row != column {
			return false
		}
	}
	return unmatched && len(diagonal) >= 2
}

func (s *square) lowercaseNamesAt(p position) (row, column string) {
	return strings.ToLower(s.from[p.row]), strings.ToLower(s.to[p.column])
}

// namesOverlap reports whether one name contains the other all along the diagonal, as with "ams" and "ams-1".
func (s *square) namesOverlap() bool {
	for _, p := range s.diagonal() {
		if row, column := s.lowercaseNamesAt(p); !strings.Contains(row, column) && !strings.Contains(column, row) {
			return false
		}
	}
	return true
}

// nodeDiagonalIsEmpty is like diagonalIsEmpty, but allows for skipped rows and columns, and for triangles.
func (t *table) nodeDiagonalIsEmpty(s *square) bool {
	for _, p := range s.diagonal() {
		if !isNothing(t.cell(p.row, s.start+p.column-s.omitted(p.row))) {
			return false
		}
	}
	return true
}

// matchByPosition names the columns after the rows, or the reverse if the rows are only numbered.
func (t *table) matchByPosition(s *square) {
	diagonal, rowsAreNumbered := s.diagonal(), counted(slices.Values(s.from))
	t.note("columns are the nodes of the rows, in their order: %s is %s", s.to[diagonal[0].column], s.from[diagonal[0].row])
	for _, p := range diagonal {
		if rowsAreNumbered {
			s.from[p.row] = s.to[p.column]
		} else {
			s.to[p.column] = s.from[p.row]
		}
	}
}
