package scorecard

import (
	"fmt"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/text/table"
)

const (
	columnGap    = "  "
	shortHeading = 16 // A heading of up to this many characters stays on one line.
)

// textColumn is a column of a grid whose cells are padded to the same width.
type textColumn struct {
	heading []string // wrapped
	cells   []string // "paper ours", and then one for each row
	width   int
}

// Text draws the grid for a terminal. If the columns don't fit the width, it divides them evenly among several blocks.
func (g Grid) Text(width int) string {
	columns, nameWidth, widest := make([]textColumn, len(g.Columns)), length(g.Corner), 0
	for i := range columns {
		columns[i] = g.formatColumn(i)
		widest = max(widest, measureBlock(columns[i:i+1]))
	}
	for _, row := range g.Rows {
		nameWidth = max(nameWidth, min(length(row.Name), width-widest), 1)
	}
	var blocks [][]textColumn
	for n := 1; n <= len(columns); n++ {
		blocks = slices.Collect(slices.Chunk(columns, (len(columns)+n-1)/n))
		if !slices.ContainsFunc(blocks, func(block []textColumn) bool { return nameWidth+measureBlock(block) > width }) {
			break
		}
	}
	var drawn []string
	for _, block := range blocks {
		drawn = append(drawn, g.drawBlock(block, nameWidth))
	}
	return indent("", g.Title, width) + strings.Join(drawn, "\n")
}

func measureBlock(block []textColumn) (width int) {
	for _, column := range block {
		width += len(columnGap) + column.width
	}
	return width
}

func (g Grid) formatColumn(at int) (column textColumn) {
	pairs := []Pair{{Published: g.Theirs, Ours: "ours", Library: g.Library}}
	for _, row := range g.Rows {
		pairs = append(pairs, row.Pairs[at])
	}
	var published, ours, mark, library int
	for _, p := range pairs {
		published, ours, mark = max(published, length(p.Published)), max(ours, length(p.Ours)), max(mark, length(p.Mark))
		library = max(library, length(p.Library))
	}
	unbroken := strings.Fields(g.Columns[at])
	if length(g.Columns[at]) <= shortHeading {
		unbroken = g.Columns[at : at+1]
	}
	for _, word := range unbroken {
		published = max(published, length(word)-ours-1)
	}
	for _, p := range pairs {
		text := fmt.Sprintf("%*s %*s %-*s", published, p.Published, ours, p.Ours, mark, p.Mark)
		if g.HasLibrary(at) {
			text += fmt.Sprintf("%*s", library+min(mark, 1), p.Library)
		}
		column.cells = append(column.cells, text)
	}
	column.width = length(column.cells[0])
	headingWidth := published + 1 + ours
	if g.HasLibrary(at) {
		headingWidth = column.width
	}
	for line := range strings.Lines(table.WrapWords(g.Columns[at], headingWidth)) {
		column.heading = append(column.heading, fmt.Sprintf("%*s", headingWidth, strings.TrimSpace(line)))
	}
	return column
}

func (g Grid) drawBlock(block []textColumn, nameWidth int) string {
	var b strings.Builder
	writeRow := func(name string, textOf func(textColumn) string) {
		first, rest, _ := strings.Cut(table.WrapWords(name, nameWidth)+"\n", "\n")
		line := fmt.Sprintf("%-*s", nameWidth, first)
		for _, column := range block {
			line += fmt.Sprintf("%s%-*s", columnGap, column.width, textOf(column))
		}
		b.WriteString(strings.TrimRight(line, " ") + "\n" + rest)
	}
	tallest := slices.MaxFunc(block, func(a, b textColumn) int { return len(a.heading) - len(b.heading) })
	for above := len(tallest.heading); above > 0; above-- {
		writeRow("", func(c textColumn) string {
			if above > len(c.heading) {
				return ""
			}
			return c.heading[len(c.heading)-above]
		})
	}
	writeRow(g.Corner, func(c textColumn) string { return c.cells[0] })
	writeRow(strings.Repeat("─", nameWidth), func(c textColumn) string { return strings.Repeat("─", c.width) })
	for i, row := range g.Rows {
		writeRow(row.Name, func(c textColumn) string { return c.cells[i+1] })
	}
	return b.String()
}

// Table is the grid with two or three plain columns for each of its own, for Markdown.
func (g Grid) Table() table.Table {
	t := table.New("result", "case")
	if t.Title = g.Title; g.Corner != "" {
		t.Columns[0].Name = g.Corner
	}
	for i, column := range g.Columns {
		sources := []string{g.Theirs, "ours"}
		if g.HasLibrary(i) {
			sources = append(sources, g.Library)
		}
		for _, whose := range sources {
			t.Columns = append(t.Columns, table.Column{Name: joinWithCommas(column, whose), Align: table.Right})
		}
	}
	for _, row := range g.Rows {
		cells := []any{row.Name}
		for i, p := range row.Pairs {
			if cells = append(cells, p.Published, joined(p.Ours, p.Mark)); g.HasLibrary(i) {
				cells = append(cells, p.Library)
			}
		}
		t.Add(cells...)
	}
	return t
}
