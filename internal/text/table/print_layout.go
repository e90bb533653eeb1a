package table

import (
	"strings"
	"unicode"
	"unicode/utf8"
)

// LaTeX breaks no lines in a table, and lets it run off the page. This file chooses the line breaks. It can't know the
// document, so it estimates widths for the article class at 10 pt.

// Widths, in points.
const (
	columnWidth   = 229.0 // of one of two columns
	pageWidth     = 345.0 // of the text on a page with one column
	columnPadding = 12
	smallScale    = 0.85 // the width of \footnotesize, relative to the normal size
)

// tallestStack is the most rows that fit on a page if each has two lines.
const tallestStack = 20

// halfPage is a number of lines that fits any page, even with a long caption.
const halfPage = 22

// printedCell has a cell's lines, followed by those of its interval in a smaller size.
type printedCell struct{ lines, small []string }

// printLayout is a table with its line breaks. The first row has the headings.
type printLayout struct {
	aligns []Align
	rows   [][]printedCell
	// isTight halves the space between the columns, and removes it at the edges.
	isTight bool
}

// layOutForPrint returns the layout with the fewest line breaks that fits a column, or else the page. If there is none,
// it returns the narrowest.
func (t Table) layOutForPrint() (layout printLayout) {
	const widest, readable, cramped = 40, 10, 6 // the lengths of lines, in characters
	if layout = t.layOut(false, 0, false); layout.width() <= columnWidth {
		return layout
	}
	isTall := len(t.Rows) > tallestStack
	for _, attempt := range []struct {
		stacks, wrapsCells, isTight bool
		shortest                    int
		room                        float64
	}{
		{stacks: !isTall, shortest: readable, room: columnWidth},
		{stacks: !isTall, shortest: readable, room: pageWidth},
		{stacks: true, wrapsCells: true, shortest: readable, room: pageWidth},
		{stacks: true, wrapsCells: true, isTight: true, shortest: cramped, room: pageWidth},
	} {
		for length := widest; length >= attempt.shortest; length-- {
			layout = t.layOut(attempt.stacks, length, attempt.wrapsCells)
			if layout.isTight = attempt.isTight; layout.width() <= attempt.room {
				return layout
			}
		}
	}
	return layout
}

// layOut wraps the headings, and optionally the texts in cells, to lines of a length. A length of 0 wraps nothing.
// With stacks, it puts each interval below its value.
func (t Table) layOut(stacks bool, length int, wrapsCells bool) printLayout {
	l := printLayout{rows: make([][]printedCell, len(t.Rows)+1)}
	for k, column := range t.Columns {
		if column.Interval && stacks && k > 0 {
			last := len(l.aligns) - 1
			l.aligns[last], l.rows[0][last].small = Right, wrapLines("["+strings.Replace(column.Title(), "95 % interval", "95% CI", 1)+"]", max(length, 10))
			for i, row := range t.Rows {
				if row[k].shown != "" {
					l.rows[i+1][last].small = []string{row[k].typeset()}
				}
			}
			continue
		}
		longest := length // A heading needn't be narrower than its cells.
		for i, row := range t.Rows {
			cell := printedCell{lines: []string{row[k].typeset()}}
			if (wrapsCells || column.Prose && length > 0) && !row[k].number && row[k].bounds == nil {
				cell.lines = wrapLines(row[k].shown, length)
			}
			for _, line := range cell.lines {
				longest = max(longest, utf8.RuneCountInString(line))
			}
			if stacks && k+1 < len(row) && t.Columns[k+1].Interval { // Its characters are about two thirds as wide as a heading's.
				longest = max(longest, utf8.RuneCountInString(row[k+1].shown)*2/3)
			}
			l.rows[i+1] = append(l.rows[i+1], cell)
		}
		heading := []string{column.Title()}
		if length > 0 {
			heading = wrapLines(column.Title(), longest)
		}
		l.aligns, l.rows[0] = append(l.aligns, t.align(k)), append(l.rows[0], printedCell{lines: heading})
	}
	return l
}

// wrapLines breaks a text between words, and leaves a longer word whole.
func wrapLines(text string, length int) []string {
	return strings.Split(wrap(strings.ReplaceAll(text, "\n", " "), length, func(word string) []string { return []string{word} }), "\n")
}

func (l printLayout) countLines() (total int) {
	for _, row := range l.rows {
		tallest := 0
		for _, cell := range row {
			tallest = max(tallest, len(cell.lines)+len(cell.small))
		}
		total += tallest
	}
	return total
}

func (l printLayout) width() (total float64) {
	for k := range l.aligns {
		widest := 0.0
		for _, row := range l.rows {
			for _, line := range row[k].lines {
				widest = max(widest, estimateWidth(line))
			}
			for _, line := range row[k].small {
				widest = max(widest, smallScale*estimateWidth(line))
			}
		}
		total += widest
	}
	if l.isTight {
		return total + float64((len(l.aligns)-1)*columnPadding/2)
	}
	return total + float64(len(l.aligns)*columnPadding)
}

// estimateWidth rounds up the widths of Computer Modern's characters, so that a layout that seems to fit does.
// The sum is of whole tenths of a point, so that every processor chooses the same layout.
func estimateWidth(text string) float64 {
	tenths := 0
	for _, r := range text {
		switch {
		case strings.ContainsRune(".,:;'[]il", r):
			tenths += 28
		case strings.ContainsRune(" -fj", r):
			tenths += 34
		case strings.ContainsRune("()rstI", r):
			tenths += 40
		case strings.ContainsRune("cez", r):
			tenths += 45
		case unicode.IsDigit(r) || strings.ContainsRune("ago/–", r):
			tenths += 50
		case strings.ContainsRune("MW", r):
			tenths += 103
		case strings.ContainsRune("m%", r):
			tenths += 84
		case unicode.IsLower(r) && r != 'w':
			tenths += 56
		default:
			tenths += 78
		}
	}
	return float64(tenths) / 10
}
