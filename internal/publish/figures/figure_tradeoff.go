package figures

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/sweep"
	"github.com/swimlab/swimlab/internal/publish/draw/figure"
	"github.com/swimlab/swimlab/internal/trial"
)

// drawTradeOff draws x against the sketch's only y, with a point for each combination of the series axes, or with
// `along`, a curve.
func (s *sketch) drawTradeOff() (f figure.Figure, err error) {
	f.TradeOff = &figure.TradeOff{Along: s.spec.Along}
	var background map[string][]string
	if b := s.spec.Background; b != nil {
		f.TradeOff.Background, f.TradeOff.Frontier = b.Label, b.Frontier
		if background, err = s.Plan.Filter(b.Where); err != nil {
			return f, err
		}
	}
	points, x, y := s.lines(), define.Line{Value: s.spec.X}, s.spec.Y[0]
	if len(points) == 1 { // a single line is named after its metric
		points[0].label = s.nameOnlyPoint(points[0])
	}
	marks := make([]figure.TradeOffPoint, len(points))
	if s.spec.Along != "" {
		points, marks = s.splitAlong(points)
	}
	xs, xInterval, xErr := s.estimateAt(points, x)
	ys, yInterval, yErr := s.estimateAt(points, y)
	if err := cmp.Or(xErr, yErr); err != nil {
		return f, err
	}
	if s.interval = xInterval; xInterval != yInterval {
		s.interval = xInterval + " for x and the " + yInterval + " for y"
	}
	var missing []string
	for i, p := range points {
		if xs[i] == nil || ys[i] == nil {
			missing = append(missing, p.label)
			continue
		}
		s.cellsAPoint = max(s.cellsAPoint, len(p.cells))
		mark := marks[i]
		mark.Label, mark.Key, mark.X, mark.Y = p.label, p.style, *xs[i], *ys[i]
		mark.InBackground = background != nil && len(s.Plan.Match(p.cells, background)) > 0
		f.TradeOff.Points = append(f.TradeOff.Points, mark)
	}
	if f.TradeOff.Points == nil {
		return f, s.explainEmpty("both " + x.Value + " and " + y.Value)
	}
	if missing != nil {
		s.note = "These points have no value on one of the axes, so they aren't drawn: " + strings.Join(missing, "; ") + "."
	}
	f.X, f.Y, f.Interval = s.metricAxis(s.spec.XAxis, x), s.metricAxis(s.spec.YAxis, y), s.interval
	return f, nil
}

// splitAlong cuts each curve into its points, and returns for each point a mark that has its curve and its step.
// Numbers, durations and percentages are put in rising order, and other values keep the sweep's.
func (s *sketch) splitAlong(curves []lineCells) (points []lineCells, marks []figure.TradeOffPoint) {
	along := s.spec.Along
	at, _ := s.Plan.Axes.Find(along) // checked when the definition was read
	_, unordered := s.shownAxis(along).Dimension()
	for _, curve := range curves {
		parts := s.Plan.Split(curve.cells, at)
		if unordered == nil {
			slices.SortStableFunc(parts, func(a, b sweep.Part) int { return compareMagnitudes(a.Level, b.Level) })
		}
		for _, of := range parts {
			step := figure.CurveStep{Name: of.Level.Name, Text: s.levelText(along, of.Level), FullText: s.levelText(along, of.Level)}
			if _, hasFormat := s.spec.Levels[along]; !hasFormat && of.Level.Value != nil {
				step.FullText = s.Plan.Definition.Heading(along) + " " + step.Text
			}
			point := curve
			point.cells, point.fixed, point.label = of.Cells, with(curve.fixed, along, of.Level), step.FullText
			if len(curves) > 1 {
				point.label = curve.label + ", " + step.FullText
			}
			points, marks = append(points, point), append(marks, figure.TradeOffPoint{Curve: curve.label, Step: step})
		}
	}
	return points, marks
}

func compareMagnitudes(a, b define.Level) int {
	first, _, _ := a.Magnitude()
	second, _, _ := b.Magnitude()
	return cmp.Compare(first, second)
}

func (s *sketch) nameOnlyPoint(p lineCells) string {
	var names []string
	for _, axis := range s.seriesAxes() {
		names = append(names, s.levelName(axis, p.fixed[axis]))
	}
	return cmp.Or(strings.Join(names, ", "), "all trials")
}

// estimateAt evaluates one axis's quantity for each point. A point without a value gets nil.
func (s *sketch) estimateAt(points []lineCells, quantity define.Line) (estimates []*figure.Estimate, intervalName string, err error) {
	expression, err := judge.Compile(s.spec.Expression(quantity), s.Plan.Definition.Names())
	if err != nil {
		return nil, "", err
	}
	places := make([]*judge.Evaluation, len(points))
	for i, p := range points {
		places[i] = s.Evaluate(p.cells, p.fixed)
	}
	withInterval := s.spec.Shows("interval") && s.HasIntervals()
	if withInterval {
		intervalName = expression.Bound(places)
	}
	estimates = make([]*figure.Estimate, len(points))
	for i, place := range places {
		found, err := place.Estimate(expression, withInterval)
		_, hasNoValue := errors.AsType[judge.NoValue](err)
		switch {
		case err != nil && !hasNoValue:
			return nil, "", err
		case s.MadeUp: // made-up numbers may give no point where real ones do
			estimates[i] = &figure.Estimate{Value: 1}
		case hasNoValue:
		case found.Interval == nil:
			estimates[i] = &figure.Estimate{Value: found.Value}
		default:
			estimates[i] = &figure.Estimate{Value: found.Value, Low: found.Interval.Low, High: found.Interval.High}
		}
	}
	return estimates, intervalName, nil
}

// metricAxis is labeled as the definition says, or else with the expression and its unit.
func (s *sketch) metricAxis(spec define.AxisSpec, quantity define.Line) figure.Axis {
	source := s.spec.Expression(quantity)
	unit, _ := judge.UnitOf(source, s.Plan.Units) // planning has reported any error
	if define.IsName(quantity.Value) {
		source = s.spec.Statistic + " " + spoken(trial.Measure{Name: quantity.Value, Unit: unit})
		if s.Plan.Definition.Labels[quantity.Value] != "" {
			source = s.nameQuantity(quantity)
		}
	}
	spec.Label = cmp.Or(spec.Label, quantity.Label, source)
	return axis(spec, "", unit)
}
