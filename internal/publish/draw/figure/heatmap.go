package figure

import (
	"cmp"
	"fmt"
	"math"
	"slices"

	"github.com/swimlab/swimlab/internal/text/number"
	"github.com/swimlab/swimlab/internal/text/provenance"
)

// Heatmap is a grid of values. The ticks of the figure's X axis name its columns, and the figure's Y axis is its color scale.
type Heatmap struct {
	// Rows has a tick for each row, from the top.
	Rows Axis
	// Cells has the first row's cells, then the second row's, and so on.
	Cells []HeatCell

	neighbors []float64 // the values of the panels that share its color scale
}

// HeatCell is one cell of a [Heatmap]. Its value may be infinite, and is NaN if it has none.
type HeatCell struct {
	Estimate
	// Sign is "≥ " or "≤ " if the value is only a bound.
	Sign string
}

// Values lists the values of the cells that have one.
func (h *Heatmap) Values() (values []float64) {
	for _, cell := range h.Cells {
		if !cell.isMissing() {
			values = append(values, cell.Value)
		}
	}
	return values
}

func (c HeatCell) isMissing() bool { return math.IsNaN(c.Value) }

func (c HeatCell) text() string {
	switch {
	case c.isMissing():
		return "n/a"
	case math.IsInf(c.Value, 0):
		return tickText(number.Fixed(c.Value, 0))
	}
	return c.Sign + tickText(threeDigits(c.Value))
}

// firstHeatmap returns the figure's heat map, or else that of its first panel. It returns nil for other kinds of figure.
func (f Figure) firstHeatmap() *Heatmap {
	if len(f.Panels) > 0 {
		return f.Panels[0].Heatmap
	}
	return f.Heatmap
}

func (h *Heatmap) check(columns []Tick) error {
	if len(h.Cells) == 0 || len(h.Cells) != len(h.Rows.Ticks)*len(columns) {
		return fmt.Errorf("has %d cells; expected one for each of %d rows and %d columns", len(h.Cells), len(h.Rows.Ticks), len(columns))
	}
	rows := Axis{Scale: Linear, Ticks: h.Rows.Ticks}
	return cmp.Or(provenance.CheckLines("label of the rows", h.Rows.Title()), rows.check("row"))
}

// rows returns the rows of the CSV file: a header, and then one row per cell. A missing value is empty.
func (h *Heatmap) rows(columns []Tick) [][]string {
	rows := [][]string{{"series", "x", "y", "low", "high"}}
	for i, cell := range h.Cells {
		row, column := h.Rows.Ticks[i/len(columns)], columns[i%len(columns)]
		value := ""
		if !cell.isMissing() {
			value = number.Exact(cell.Value)
		}
		rows = append(rows, slices.Concat([]string{cmp.Or(row.Name, row.Label), cmp.Or(column.Name, column.Label), value}, cell.bounds()))
	}
	return rows
}

// shareColors returns a copy of a panel's heat map whose color scale covers all panels that show the same quantity.
func (f Figure) shareColors(panel Figure) *Heatmap {
	h := *panel.Heatmap
	for _, other := range f.Panels {
		if other.Y.showsSameAs(panel.Y) {
			h.neighbors = append(h.neighbors, other.Heatmap.Values()...)
		}
	}
	return &h
}
