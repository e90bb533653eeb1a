// Package table describes a table once and writes it everywhere.
//
//	            ┌─ go-pretty ─▶ Text, Markdown, CSV, HTML
//	Table ──────┤
//	            └─────────────▶ LaTeX, Typst   for papers
//
// Cells keep their value and how many digits of it people see: a CSV holds the
// exact number, every other form the shown one. Every form is escaped, so that
// no text in a cell can become markup, and the same Table always gives the
// same bytes.
package table

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/text/number"
	"github.com/swimlab/swimlab/internal/text/provenance"
)

// Table is the neutral description of one table.
type Table struct {
	// ID names the table among all tables, in the form of a figure's ID.
	ID string
	// Title is one line above the table, Caption the paragraph below it.
	Title, Caption string
	Columns        []Column
	// Rows hold one cell for each column.
	Rows [][]Cell
	// Notes stand below the table, a paragraph each.
	Notes []string
	// Caveat is a note without which the numbers mislead. LaTeX and Typst, which leave notes to the paper, keep it.
	Caveat string
	// Whole asks a terminal to print every row, even if the table doesn't fit the screen.
	Whole      bool
	Provenance provenance.Record
}

// New is a table whose columns have these heads.
func New(id string, heads ...string) Table {
	t := Table{ID: id}
	for _, head := range heads {
		t.Columns = append(t.Columns, Column{Name: head})
	}
	return t
}

// Add appends a row. Strings become texts, whole numbers become numbers, and cells stay.
func (t *Table) Add(values ...any) {
	row := make([]Cell, len(values))
	for i, value := range values {
		switch value := value.(type) {
		case Cell:
			row[i] = value
		case int:
			row[i] = Number(float64(value))
		default:
			row[i] = Text(fmt.Sprint(value))
		}
	}
	t.Rows = append(t.Rows, row)
}

// Column is the head of one column.
type Column struct {
	Name string
	// Unit is written behind the name in parentheses.
	Unit string
	// Align is Left or Right; empty aligns numbers right and texts left.
	Align Align
	// Interval says that the cells are of [Interval], about the column before.
	Interval bool
	// Prose marks the column of long texts, for which a terminal leaves out the frame. In print, it wraps first.
	Prose bool
	// Trailing moves the column to the end of a CSV, so that adding it shifts no other column.
	Trailing bool
}

// Align is where a column's cells stand.
type Align string

// The alignments of a column.
const (
	Left  Align = "left"
	Right Align = "right"
)

// Title is the column's name with its unit.
func (c Column) Title() string {
	return number.WithUnit(c.Name, c.Unit)
}

// Cell is a text, a number, or nothing: the zero Cell is empty.
type Cell struct {
	shown  string
	data   string // what a CSV has in place of a text, if it differs
	value  float64
	number bool
	bounds []Cell // two, of an interval
}

// Text is a cell of text.
func Text(s string) Cell { return Cell{shown: s} }

// Interval shows "[1.5, 1.7]". A CSV has the two bounds in columns of their own.
func Interval(low, high Cell) Cell {
	return Cell{shown: number.Bracketed(low.shown, high.shown), bounds: []Cell{low, high}}
}

// After shows a text such as "≥ " before a number. A CSV has the number alone.
func (c Cell) After(sign string) Cell {
	c.shown = sign + c.shown
	return c
}

// ShownAs changes how people see a text. A CSV keeps the original.
func (c Cell) ShownAs(text string) Cell {
	c.data, c.shown = c.shown, text
	return c
}

// Number shows v with all its digits.
func Number(v float64) Cell { return Cell{shown: number.Exact(v), value: v, number: true} }

// Rounded shows v with at most so many significant digits.
func Rounded(v float64, digits int) Cell {
	return Cell{shown: number.Rounded(v, digits), value: v, number: true}
}

// Fixed shows v with exactly so many decimals.
func Fixed(v float64, decimals int) Cell {
	return Cell{shown: number.Fixed(v, decimals), value: v, number: true}
}

// exact is the cell for machines.
func (c Cell) exact() string {
	if c.number {
		return number.Exact(c.value)
	}
	return cmp.Or(c.data, c.shown)
}

// typeset is the cell for print, with a true minus sign.
func (c Cell) typeset() string {
	if c.number || c.bounds != nil {
		return strings.ReplaceAll(c.shown, "-", "−")
	}
	return c.shown
}

// Texts are those of the heads and of all cells.
func (t Table) Texts() []string { return slices.Concat(t.texts(Cell.typeset, verbatim)...) }

// align decides the alignment of column i. An empty cell or a dash, which
// stands for a number that is not there, decides nothing.
func (t Table) align(i int) Align {
	if t.Columns[i].Align != "" {
		return t.Columns[i].Align
	}
	if t.Columns[i].Interval {
		return Right
	}
	numbers := false
	for _, row := range t.Rows {
		if blank := row[i].shown == "" || row[i].shown == "–"; !blank && !row[i].number {
			return Left
		}
		numbers = numbers || row[i].number
	}
	if numbers {
		return Right
	}
	return Left
}

// Validate reports the first thing that would make the table wrong; the error
// names table, row and column.
func (t Table) Validate() error {
	if err := provenance.CheckID(t.ID); err != nil {
		return fmt.Errorf("table: %w", err)
	}
	fail := func(format string, args ...any) error {
		return fmt.Errorf("table %s: %s", t.ID, fmt.Sprintf(format, args...))
	}
	if len(t.Columns) == 0 {
		return fail("has no columns")
	}
	texts := []string{"title", t.Title}
	for _, paragraph := range t.paragraphs() {
		texts = append(texts, "caption or note", paragraph)
	}
	if err := cmp.Or(provenance.CheckLines(texts...), t.Provenance.Check()); err != nil {
		return fail("%v", err)
	}
	for i, c := range t.Columns {
		if err := provenance.CheckLine(c.Title()); err != nil {
			return fail("column %d: %q %v", i, c.Title(), err)
		}
		if c.Align != "" && c.Align != Left && c.Align != Right {
			return fail("column %d (%q): align %q is not valid; expected left or right", i, c.Name, c.Align)
		}
	}
	for i, row := range t.Rows {
		if len(row) != len(t.Columns) {
			return fail("row %d has %d cells but there are %d columns", i, len(row), len(t.Columns))
		}
		for k, cell := range row {
			for _, c := range append(cell.bounds, cell) {
				if math.IsNaN(c.value) {
					return fail("row %d, column %d (%q) is %v; expected a number", i, k, t.Columns[k].Name, c.value)
				}
			}
			if err := provenance.CheckLine(cell.shown); err != nil {
				return fail("row %d, column %d (%q): %q %v", i, k, t.Columns[k].Name, cell.shown, err)
			}
		}
	}
	return nil
}

// paragraphs are caption and notes, folded, in the order in which they stand
// below the table.
func (t Table) paragraphs() []string {
	var lines []string
	for _, p := range append([]string{t.Caption, t.Caveat}, t.Notes...) {
		if p = provenance.OneLine(p); p != "" {
			lines = append(lines, p)
		}
	}
	return lines
}
