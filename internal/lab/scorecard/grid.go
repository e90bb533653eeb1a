package scorecard

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/text/number"
)

// Grid arranges published values in the paper's rows and columns, each next to ours. It's built from claims, so it
// also works for committed results whose trials haven't run on this machine.
type Grid struct {
	Title   string
	Corner  string // the heading of the row names
	Theirs  string // see [Line.Theirs]
	Library string // the heading of the library's values
	Columns []string
	Rows    []GridRow
}

// GridRow has a pair for each column of its grid.
type GridRow struct {
	Name  string
	Pairs []Pair
}

// Pair is a published value and ours. It is empty where the paper has no value.
type Pair struct {
	Published, Ours string
	Library         string // see [Library]
	Mark            string // see [Line.GridLegend]
}

const (
	markMiss         = "✗"
	markUnscoredMiss = "(✗)"
	markUnsettled    = "?"
)

// cell is a value with its place in a grid.
type cell struct {
	Pair
	title, corner, row, column string

	name   string // identifies the value outside the grid
	value  Value
	scored bool
}

// layOut places the claims of a scorecard entry. Scored claims that its table doesn't list get one row per value.
func layOut(layout define.LayoutSpec, numbers []judge.Claim, claimsNamed func(ids []string) []judge.Claim, library counterparts) (cells []cell) {
	for _, series := range slices.Concat(layout.Columns, layout.Rows) {
		printed := series.Printed
		for _, claim := range claimsNamed([]string{series.Claim}) {
			scored := slices.ContainsFunc(numbers, func(c judge.Claim) bool { return c.ID == claim.ID })
			level := claim.Spec.LevelLabel
			if claim.Spec.ID == series.Claim { // The series is about this level alone.
				level = ""
			}
			values := valuesOf(claim)
			for i, v := range values {
				if v.Label == "" && len(values) > 1 { // Only a run labels the values.
					v.Label = fmt.Sprint("#", i+1)
				}
				c := newCell(v, series, scored)
				c.Library = library.formatForGrid(claim.ID, i, cmp.Or(series.Scale, 1), series.Digits)
				if len(printed) > 0 {
					c.Published, printed = shownInFull(printed[0], series.Digits), printed[1:]
				}
				c.place(layout, series.Name, level)
				cells = append(cells, c)
			}
		}
	}
	for _, claim := range numbers {
		if slices.ContainsFunc(cells, func(c cell) bool { return c.value.Claim == claim.ID }) {
			continue
		}
		for i, v := range valuesOf(claim) {
			c := newCell(v, define.SeriesSpec{Digits: claim.Spec.Digits}, true)
			c.Library = library.formatForGrid(claim.ID, i, 1, claim.Spec.Digits)
			c.row, c.name = v.Name(), v.Name()
			cells = append(cells, c)
		}
	}
	return cells
}

func newCell(v Value, format define.SeriesSpec, inNumbers bool) cell {
	scale := cmp.Or(format.Scale, 1)
	c := cell{Pair: Pair{Published: shownInFull(v.Published*scale, format.Digits), Ours: noValue}, value: v, scored: inNumbers && len(v.Ratio) > 0}
	if !v.isMeasured() {
		return c
	}
	c.Ours = shown(v.Measured*scale, format.Digits)
	switch {
	case c.scored && !within(v.Ratio[0], 0.25):
		c.Mark = markMiss
	case !c.scored && !matches(v.Measured, v.Published):
		c.Mark = markUnscoredMiss
	}
	return c
}

// shownInFull formats a published value. Unless the definition sets its decimals, it keeps up to six significant digits.
func shownInFull(published float64, decimals *int) string {
	if decimals != nil {
		return shown(published, decimals)
	}
	return number.Grouped(number.Rounded(published, 6))
}

// place sets the cell's position and name. level is the label of the axis value that a claim with `each` is about.
func (c *cell) place(layout define.LayoutSpec, series, level string) {
	short, long := c.value.Label, c.value.Label
	if axis, value, found := strings.Cut(long, "="); found && !strings.Contains(value, "=") {
		c.corner = cmp.Or(layout.Axis, axis)
		short, long = value, c.corner+" = "+value
	}
	c.title, c.row, c.column = layout.Title, joinWithCommas(level, short), series
	if layout.Rows != nil {
		c.corner, c.row, c.column = "", series, joinWithCommas(level, long)
	}
	c.name = joinWithCommas(level, series, long)
	if c.title != "" {
		c.name = c.title + " (" + c.name + ")"
	}
}

func joinWithCommas(texts ...string) string {
	return strings.Join(slices.DeleteFunc(texts, func(text string) bool { return text == "" }), ", ")
}

// Grids returns the line's values. Experiments that share the line also share a grid if their tables have the same title.
// There are no grids until a value has been measured.
func (l Line) Grids() (grids []Grid) {
	if !slices.ContainsFunc(l.cells, func(c cell) bool { return c.value.isMeasured() }) {
		return nil
	}
	for _, c := range l.cells {
		at := slices.IndexFunc(grids, func(g Grid) bool { return g.Title == c.title && g.HasHeadings() == (c.column != "") })
		if at < 0 {
			at, grids = len(grids), append(grids, Grid{Title: c.title, Corner: c.corner, Theirs: l.Theirs(), Library: l.Library.Name})
		}
		grids[at].add(c)
	}
	return grids
}

// HasHeadings is false for a plain list of values.
func (g Grid) HasHeadings() bool { return g.Columns[0] != "" }

// HasLibrary reports whether a column has any of the library's values.
func (g Grid) HasLibrary(column int) bool {
	return slices.ContainsFunc(g.Rows, func(r GridRow) bool { return r.Pairs[column].Library != "" })
}

// LibraryRows returns the rows that have any of the library's values.
func (g Grid) LibraryRows() []GridRow {
	return slices.DeleteFunc(slices.Clone(g.Rows), func(r GridRow) bool {
		return !slices.ContainsFunc(r.Pairs, func(p Pair) bool { return p.Library != "" })
	})
}

// add starts a new row rather than overwrite a value that has the same names.
func (g *Grid) add(c cell) {
	if !slices.Contains(g.Columns, c.column) {
		g.Columns = append(g.Columns, c.column)
		for i := range g.Rows {
			g.Rows[i].Pairs = append(g.Rows[i].Pairs, Pair{})
		}
	}
	column := slices.Index(g.Columns, c.column)
	row := slices.IndexFunc(g.Rows, func(r GridRow) bool { return r.Name == c.row && r.Pairs[column] == Pair{} })
	if row < 0 {
		row, g.Rows = len(g.Rows), append(g.Rows, GridRow{c.row, make([]Pair, len(g.Columns))})
	}
	g.Rows[row].Pairs[column] = c.Pair
}

// MissLegend explains the mark on a value that doesn't match. It is empty if no grid of the card has that mark.
func (c Card) MissLegend() string {
	if len(c.Where(func(l Line) bool { return l.hasMark(markMiss) || l.hasMark(markUnscoredMiss) })) == 0 {
		return ""
	}
	return markMiss + " marks a miss: our value differs by more than 25%."
}

func (l Line) hasMark(mark string) bool {
	return slices.ContainsFunc(l.cells, func(c cell) bool { return c.Mark == mark })
}

// GridLegend says why the grids have more values than the score counts. It is empty if they don't.
func (l Line) GridLegend() string {
	var zeros, repeated int
	for _, c := range l.cells {
		switch {
		case c.scored || !c.value.isMeasured():
		case c.value.Published == 0:
			zeros++
		case c.value.Published > 0:
			repeated++
		}
	}
	var omitted []string
	if zeros > 0 {
		omitted = append(omitted, number.Counted(zeros, "value")+" published as 0")
	}
	if repeated > 0 {
		omitted = append(omitted, number.Counted(repeated, "value")+" already counted in another form")
	}
	switch {
	case omitted == nil:
		return ""
	case l.hasMark(markUnscoredMiss):
		return "The score leaves out " + listed(omitted) + ", where " + markUnscoredMiss + " marks a miss."
	}
	return "The score leaves out " + listed(omitted) + "."
}
