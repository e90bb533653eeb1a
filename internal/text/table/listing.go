package table

import (
	"slices"
	"strings"

	"github.com/jedib0t/go-pretty/v6/text"
)

const (
	gap, indent = "  ", "    "
	// leastProse is the narrowest column in which sentences still read well.
	leastProse = 45
)

// listing is a table with a column of [Column.Prose], without a frame. Prose in the first column
// is a heading above its row. Other prose stands in its column if there is room, and else below
// its row. It does not fit if the table has no prose, or the other columns are too wide.
func (t Table) listing(width int) (listing string, fits bool) {
	prose := slices.IndexFunc(t.Columns, func(c Column) bool { return c.Prose })
	if prose < 0 {
		return "", false
	}
	rows, widths := t.texts(shown, verbatim), make([]int, len(t.Columns))
	for _, row := range rows {
		for i, cell := range row {
			widths[i] = max(widths[i], text.LongestLineLen(cell))
		}
	}
	room, lead := width+widths[prose], ""
	for _, w := range widths {
		room -= w + len(gap)
	}
	room += len(gap)
	if prose == 0 {
		lead = gap
	}
	if room+len(gap) < len(lead) {
		return "", false
	}
	beside := prose > 0 && room >= min(leastProse, widths[prose])
	widths[prose] = min(widths[prose], room)

	configs := t.configs()
	line := func(row []string) string {
		var cells []string
		for i, cell := range row {
			if i != prose || beside {
				cells = append(cells, configs[i].Align.Apply(cell, widths[i]))
			}
		}
		return lead + strings.Join(cells, gap)
	}
	head := line(rows[0])
	lines := []string{head, strings.Repeat("─", text.LongestLineLen(head))}
	for _, row := range rows[1:] {
		switch {
		case beside:
			for _, part := range wrapped("", row[prose], widths[prose]) {
				row[prose] = part
				lines, row = append(lines, line(row)), make([]string, len(row))
			}
		case row[prose] == "":
			lines = append(lines, line(row))
		case prose == 0:
			lines = append(append(lines, wrapped("", row[prose], width)...), line(row))
		default:
			lines = append(append(lines, line(row)), wrapped(indent, row[prose], width)...)
		}
	}
	for _, l := range lines {
		listing += strings.TrimRight(l, " ") + "\n"
	}
	return listing, true
}

// wrapped breaks s into lines of a width, each of which begins with lead.
func wrapped(lead, s string, width int) []string {
	return strings.Split(lead+strings.ReplaceAll(WrapWords(s, width-len(lead)), "\n", "\n"+lead), "\n")
}
