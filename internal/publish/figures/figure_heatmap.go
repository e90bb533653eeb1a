package figures

import (
	"errors"
	"math"
	"slices"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/publish/draw/figure"
)

// drawHeatmap draws the sketch's only y, with a column for each value of x and a row for each value of the series axis.
func (s *sketch) drawHeatmap() (f figure.Figure, err error) {
	line, down := s.spec.Y[0], s.spec.Series[0]
	expression, err := judge.Compile(s.spec.Expression(line), s.Plan.Definition.Names())
	if err != nil {
		return f, err
	}
	h := &figure.Heatmap{}
	var columns, rows []define.Level
	f.X, columns = s.heatmapAxis(s.spec.XAxis, s.spec.X)
	h.Rows, rows = s.heatmapAxis(define.AxisSpec{}, down)
	var places []*judge.Evaluation
	for _, row := range rows {
		for _, column := range columns {
			cells := s.Plan.Match(s.cells, map[string][]string{down: {row.Name}, s.spec.X: {column.Name}})
			places = append(places, s.Evaluate(cells, with(with(s.fixed, down, row), s.spec.X, column)))
			s.countCellsAtPoint(line.Value, len(cells))
		}
	}
	if s.spec.Shows("interval") && s.HasIntervals() {
		f.Interval = expression.Bound(places)
	}
	for _, place := range places {
		cell, err := estimateCell(place, expression, f.Interval != "")
		if err != nil {
			return f, err
		}
		h.Cells = append(h.Cells, cell)
	}
	// Made-up numbers may give no value where real ones do, and an empty panel is a result among the others.
	if len(h.Values()) == 0 && !s.MadeUp && s.panels == nil {
		return f, s.explainEmpty(line.Value)
	}
	if len(h.Values()) < len(h.Cells) {
		s.addNote("A white cell has no value.")
	}
	f.Heatmap, f.Y = h, s.yAxis()
	return f, nil
}

// heatmapAxis returns an axis with a tick for each value that the sketch shows, and those values in the order of the ticks.
func (s *sketch) heatmapAxis(spec define.AxisSpec, name string) (figure.Axis, []define.Level) {
	a, shown := axis(spec, s.Plan.Definition.Heading(name), ""), s.shownAxis(name)
	if _, unordered := shown.Dimension(); unordered == nil {
		slices.SortStableFunc(shown.Levels, compareMagnitudes)
	}
	for i, level := range shown.Levels {
		a.Ticks = append(a.Ticks, figure.Tick{Value: float64(i), Label: s.levelText(name, level), Name: level.Name})
	}
	return a, shown.Levels
}

// estimateCell evaluates one cell. As in a table, the value's sign comes from its interval, even if that isn't wanted.
func estimateCell(place *judge.Evaluation, x *judge.Expression, withInterval bool) (cell figure.HeatCell, err error) {
	found, err := place.Estimate(x, withInterval)
	if !withInterval && place.LeavesOutEvents() {
		found, err = place.Estimate(x, true)
	}
	if _, none := errors.AsType[judge.NoValue](err); err != nil && !none {
		return cell, err
	} else if none && !math.IsInf(found.Value, 0) {
		found = judge.Estimate{Value: math.NaN()}
	}
	if cell.Value = found.Value; found.Interval != nil {
		if cell.Sign = found.Interval.Sign; withInterval {
			cell.Low, cell.High = found.Ends()
		}
	}
	return cell, nil
}
