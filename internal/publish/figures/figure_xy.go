package figures

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"

	"gonum.org/v1/gonum/floats"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/publish/draw/figure"
)

// shownTrials is how many trials at one point are drawn as points of their own:
// enough to show the spread, few enough to stay a figure.
const shownTrials = 30

// drawXY draws each line over the levels of the x axis.
func (s *sketch) drawXY() error {
	at, err := s.Plan.Axes.Find(s.spec.X)
	if err != nil {
		return err
	}
	lines := s.lines()
	places := make([][]*judge.Evaluation, len(lines)) // by line and level
	for i, l := range lines {
		for _, of := range s.Plan.Split(l.cells, at) {
			places[i] = append(places[i], s.Evaluate(of.Cells, with(l.fixed, s.spec.X, of.Level)))
			s.countCellsAtPoint(l.line.Value, len(of.Cells))
		}
	}
	for i, l := range lines {
		x, err := judge.Compile(s.spec.Expression(l.line), s.Plan.Definition.Names())
		if err != nil {
			return err
		}
		curve := figure.Series{Name: l.label, Key: l.style, Role: figure.Measured, Kind: figure.Line}
		if s.ticks() != nil {
			curve.Kind = figure.Bars
		} else if s.spec.Shows("points") {
			curve.Kind = figure.Points
		}
		if s.spec.Shows("interval") && s.HasIntervals() {
			curve.Low, curve.High = []float64{}, []float64{}
			name := x.Bound(slices.Concat(places...))
			if s.interval = joinIntervalNames(s.interval, name); judge.KindOf(name, false) == judge.OfRuns { // A paper's copy has no caption.
				curve.Remark = "with the " + intervalWords.Replace(name)
			}
		}
		trials := figure.Series{Name: l.label + ", single trials", Key: l.style, Role: figure.Measured, Kind: figure.Points}
		for k, of := range s.Plan.Split(l.cells, at) {
			if err := s.addPoint(&curve, places[i][k], x, s.positionOf(of)); err != nil {
				return err
			}
			if s.spec.Shows("trials") && define.IsName(l.line.Value) {
				if err := addTrials(&trials, places[i][k], l.line.Value, s.positionOf(of)); err != nil {
					return err
				}
			}
		}
		if isMarked := curve.Kind == figure.Bars && s.spec.Kind == "xy"; !isMarked && len(curve.X) < len(places[i]) { // see remarkOnMissing
			s.addNote("Points without a value are left out.")
		}
		if len(trials.X) > 0 {
			s.series = append(s.series, s.explainTrials(trials))
		}
		if isJoined := curve.Kind == figure.Line && s.spec.Kind == "xy"; isJoined || curve.Low != nil {
			curve = inOrder(curve)
		}
		s.series = append(s.series, curve)
	}
	return nil
}

// explainTrials says in the legend and the caption if the dots aren't all trials, or aren't the line's statistic.
func (s *sketch) explainTrials(dots figure.Series) figure.Series {
	if s.Plan.Trials > shownTrials {
		dots.Remark = fmt.Sprintf("first %d", shownTrials)
		s.addNote(fmt.Sprintf("Dots show only the first %d trials of each configuration.", shownTrials))
	}
	if s.spec.Statistic != "mean" {
		dots.Remark = strings.TrimSuffix("means, "+dots.Remark, ", ")
		s.addNote("Each dot is the mean of one trial.")
	}
	return dots
}

// inOrder has the points of a line from left to right, in whatever order the sweep lists its levels.
func inOrder(curve figure.Series) figure.Series {
	if slices.IsSorted(curve.X) {
		return curve
	}
	xs := slices.Clone(curve.X)
	order := make([]int, len(xs))
	floats.ArgsortStable(xs, order)
	for _, column := range []*[]float64{&curve.X, &curve.Y, &curve.Low, &curve.High} {
		if *column == nil {
			continue
		}
		sorted := make([]float64, len(order))
		for i, from := range order {
			sorted[i] = (*column)[from]
		}
		*column = sorted
	}
	return curve
}

// addPoint adds the value at x; a point without a value is left out. An infinite one needs a bound to stand at.
func (s *sketch) addPoint(curve *figure.Series, e *judge.Evaluation, value *judge.Expression, x float64) error {
	estimate, err := e.Estimate(value, curve.Low != nil)
	low, high := estimate.Ends()
	if _, none := errors.AsType[judge.NoValue](err); none {
		if !math.IsInf(estimate.Value, 0) || !isFinite(low) && !isFinite(high) || s.spec.Kind != "xy" {
			return nil
		}
		s.addNote("An infinite value is drawn at the other end of its interval.")
	} else if err != nil {
		return err
	}
	curve.X, curve.Y = append(curve.X, x), append(curve.Y, estimate.Value)
	if curve.Low != nil {
		if estimate.Interval == nil {
			estimate.Interval = &judge.Interval{Low: estimate.Value, High: estimate.Value}
		}
		curve.Low, curve.High = append(curve.Low, estimate.Interval.Low), append(curve.High, estimate.Interval.High)
	}
	return nil
}

// addTrials adds the mean of each of the first trials.
func addTrials(points *figure.Series, e *judge.Evaluation, measure string, x float64) error {
	means, err := e.PerTrial(measure)
	if err != nil {
		return err
	}
	for _, cell := range means {
		for _, v := range cell[:min(shownTrials, len(cell))] {
			if !math.IsNaN(v) {
				points.X, points.Y = append(points.X, x), append(points.Y, v)
			}
		}
	}
	return nil
}
