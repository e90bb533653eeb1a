package figures

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/publish/draw/figure"
)

// drawDots builds a dot plot, with a panel for each entry of the figure's `y` key, and a row for each value of its `x` axis.
func (s *sketch) drawDots() error {
	if s.spec.IsList() {
		return s.drawList()
	}
	at, err := s.Plan.Axes.Find(s.spec.X)
	if err != nil {
		return err
	}
	s.dots = &figure.Dots{}
	var xs []float64
	for _, of := range s.Plan.Split(s.cells, at) {
		s.dots.Rows, xs = append(s.dots.Rows, s.levelText(s.spec.X, of.Level)), append(xs, of.X)
	}
	for _, line := range s.spec.Y {
		panel := *s
		panel.spec.Y, panel.spec.Published, panel.series = []define.Line{line}, publishedFor(line, s.spec.Published), nil
		if err := cmp.Or(panel.drawXY(), panel.drawPublished()); err != nil {
			return err
		}
		for i, series := range panel.series {
			panel.series[i] = inRows(series, xs)
		}
		if s.spec.Published != nil {
			panel.nameLineBySource(panel.series)
		}
		s.series = append(s.series, panel.series...)
		scale := panel.yAxis()
		if scale.Label = s.labelOf(line); !isExpression(line) {
			scale.Label = cmp.Or(line.Label, panel.nameQuantity(line))
		}
		s.dots.Panels = append(s.dots.Panels, figure.DotPanel{Axis: scale, Series: panel.series})
		s.interval, s.cellsAPoint, s.evaluations, s.note = panel.interval, panel.cellsAPoint, panel.evaluations, panel.note
		s.isFiltered = s.isFiltered || panel.isFiltered
	}
	alignPublished(s.dots.Panels)
	return nil
}

// inRows replaces each x of a series with its index in xs. It drops a published point that has no row.
func inRows(series figure.Series, xs []float64) figure.Series {
	placed := figure.Series{Name: series.Name, Key: series.Key, Role: series.Role, Kind: figure.Points, Bars: series.Bars}
	for i, x := range series.X {
		if row := slices.Index(xs, x); row >= 0 {
			placed.X, placed.Y = append(placed.X, float64(row)), append(placed.Y, series.Y[i])
			if series.Low != nil {
				placed.Low, placed.High = append(placed.Low, series.Low[i]), append(placed.High, series.High[i])
			}
		}
	}
	return placed
}

// alignPublished gives all panels the same published series in the same order, as [figure.DotPanel] requires.
// Series with the same name count as one, and a panel that lacks one gets it without points.
func alignPublished(panels []figure.DotPanel) {
	isPublished := func(s figure.Series) bool { return s.Role == figure.Published }
	var all []figure.Series
	for _, panel := range panels {
		for _, s := range panel.Series {
			if isPublished(s) && !slices.ContainsFunc(all, func(known figure.Series) bool { return known.Name == s.Name }) {
				all = append(all, figure.Series{Name: s.Name, Key: s.Key, Role: s.Role, Kind: s.Kind, Bars: s.Bars})
			}
		}
	}
	for i, panel := range panels {
		panels[i].Series = slices.DeleteFunc(slices.Clone(panel.Series), isPublished)
		for _, merged := range all {
			for _, s := range panel.Series {
				if isPublished(s) && s.Name == merged.Name {
					appendPoints(&merged, s)
				}
			}
			panels[i].Series = append(panels[i].Series, merged)
		}
	}
}

// appendPoints adds the points of more to a series. If only some points have an interval, the others get an empty one.
func appendPoints(series *figure.Series, more figure.Series) {
	if series.Low == nil && more.Low != nil {
		series.Low, series.High = slices.Clone(series.Y), slices.Clone(series.Y)
	} else if series.Low != nil && more.Low == nil {
		more.Low, more.High = more.Y, more.Y
	}
	series.X, series.Y = append(series.X, more.X...), append(series.Y, more.Y...)
	series.Low, series.High = append(series.Low, more.Low...), append(series.High, more.High...)
}

// drawList builds a dot plot of single numbers on one axis: the published ones, then ours, and then those quoted
// from other experiments.
func (s *sketch) drawList() error {
	s.dots = &figure.Dots{IsList: true, FillsPage: true}
	lines := s.lines()
	ours := figure.Series{Name: "ours", Key: lines[0].style, Role: figure.Measured, Kind: figure.Points}
	theirs := figure.Series{Name: "published", Role: figure.Published, Kind: figure.Points}
	addRow := func(series *figure.Series, one figure.Series) {
		s.dots.Rows, one.X = append(s.dots.Rows, one.Name), slices.Repeat([]float64{float64(len(s.dots.Rows))}, len(one.Y))
		appendPoints(series, one)
	}
	s.spec.Published = slices.Clone(s.spec.Published)
	for i, p := range s.spec.Published { // A point of a list has no x, but every other published point begins with one.
		s.spec.Published[i].Points = [][]float64{append([]float64{0}, p.Points[0]...)}
	}
	if err := s.drawPublished(); err != nil {
		return err
	}
	for _, one := range s.series {
		one.Name, theirs.Bars = strings.Replace(one.Name, "(digitised)", "(digitized)", 1), cmp.Or(theirs.Bars, one.Bars)
		addRow(&theirs, one)
	}
	for _, l := range lines {
		one, err := s.measureOne(l)
		if err != nil {
			return err
		}
		addRow(&ours, one)
	}
	quoted, err := s.quoteSingleNumbers()
	for _, one := range quoted {
		addRow(&ours, one)
	}
	s.series = []figure.Series{ours, theirs}
	panel := figure.DotPanel{Axis: s.yAxis(), Series: s.series}
	if len(theirs.Y) == 1 { // A line through our rows shows which intervals contain the published value.
		panel.Limit.Value = theirs.Y[0]
		for _, row := range ours.X {
			panel.Limit.Rows = append(panel.Limit.Rows, int(row))
		}
	}
	s.dots.Panels = []figure.DotPanel{panel}
	return err
}

// measureOne returns a series with the line's value over all of its configurations, or without a point if it has none.
func (s *sketch) measureOne(l lineCells) (figure.Series, error) {
	one := figure.Series{Name: l.label}
	x, err := judge.Compile(s.spec.Expression(l.line), s.Plan.Definition.Names())
	if err != nil {
		return one, err
	}
	e := s.Evaluate(l.cells, l.fixed)
	s.countCellsAtPoint(l.line.Value, len(l.cells))
	if s.spec.Shows("interval") && s.HasIntervals() {
		one.Low, one.High = []float64{}, []float64{}
		s.interval = joinIntervalNames(s.interval, x.Bound([]*judge.Evaluation{e}))
	}
	err = s.addPoint(&one, e, x, 0)
	return one, err
}

// quoteSingleNumbers returns a series with one point for each claim under the figure's `quoted` key.
func (s *sketch) quoteSingleNumbers() (all []figure.Series, err error) {
	if s.quotes == nil {
		return nil, nil
	}
	for _, spec := range s.spec.Quoted {
		q, err := s.findQuote(spec.Claim)
		if err != nil {
			return nil, err
		}
		value, isSingle := q.Measured.(float64)
		if !isSingle || math.IsInf(value, 0) {
			return nil, fmt.Errorf("%s is not one number; expected a claim that measures a finite one", spec.Claim)
		}
		one := figure.Series{Name: spec.Label, Y: []float64{value}}
		low, hasLow := q.Low.(float64)
		high, hasHigh := q.High.(float64)
		if hasLow && hasHigh && s.spec.Shows("interval") {
			one.Low, one.High = []float64{low}, []float64{high}
		}
		all = append(all, one)
		s.noteQuoted(spec)
	}
	return all, nil
}
