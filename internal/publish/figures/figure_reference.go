package figures

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/publish/draw/figure"
	"github.com/swimlab/swimlab/internal/trial/portable"
)

// referencePoints is how finely a closed form is drawn.
const referencePoints = 240

// drawReferences draws closed forms over the range of what was measured.
func (s *sketch) drawReferences() error {
	low, high := s.span()
	if low > high || s.MadeUp { // a closed form may have no value at made-up numbers
		return nil
	}
	for _, r := range s.spec.Reference {
		if s.lacksX(r) {
			s.addNote(fmt.Sprintf("The formula %q is left out, because the x axis has categories.", r.Label))
			continue
		}
		if s.leavesSetupOf(s.Plan.Definition.AuthorOf("figures")) { // A figure travels without its caption.
			r.Label += " (original setup)"
		}
		levels := []define.Level{{}}
		if r.For != "" {
			at, err := s.Plan.Axes.Find(r.For)
			if err != nil {
				return err
			}
			levels = s.Plan.Axes[at].Levels
			if fixed, ok := s.fixed[r.For]; ok {
				levels = []define.Level{fixed}
			}
		}
		for _, level := range levels {
			label := r.Label
			if len(levels) > 1 {
				label += ", " + s.levelName(r.For, level)
			}
			if at, err := s.Plan.Axes.Find(r.For); err == nil && len(levels) > 1 && level.Style == "" {
				level.Style = levelStyle(s.Plan.Axes[at], level)
			}
			positions, xs := s.places(r, low, high)
			series, err := s.reference(r, level, positions, xs)
			if err != nil {
				return fmt.Errorf("reference %q: %w", r.Label, err)
			}
			if series.Name = label; len(series.X) > 0 {
				s.series = append(s.series, series)
			}
		}
	}
	return nil
}

// places returns where a closed form is drawn, and the value of x there. Those are the measured places for points, and
// otherwise finely spaced. On an axis of categories, x has a value only at each of them.
func (s *sketch) places(r define.ReferenceSpec, low, high float64) (positions, xs []float64) {
	if values := s.valuesOfTicks(); values != nil && usesX(r) {
		for i, x := range values {
			if !math.IsNaN(x) {
				positions, xs = append(positions, float64(i)), append(xs, x)
			}
		}
		return positions, xs
	}
	positions = s.choosePositions(r, low, high)
	if s.scale == nil {
		return positions, positions
	}
	for _, position := range positions {
		xs = append(xs, s.scale.magnitudeAt(position))
	}
	return positions, xs
}

func (s *sketch) choosePositions(r define.ReferenceSpec, low, high float64) (xs []float64) {
	if r.Draw == "points" {
		for _, series := range s.series {
			if series.Role == figure.Measured && series.Kind != figure.Points && len(series.X) > 0 {
				return series.X
			}
		}
	}
	for i := range referencePoints + 1 {
		share := float64(i) / referencePoints
		if s.spec.XAxis.Scale == "log" {
			xs = append(xs, low*portable.Pow(high/low, share))
			continue
		}
		xs = append(xs, low+float64((high-low)*share))
	}
	return xs
}

// expressionToken splits an expression. A filter, a quoted text, and a function's name with its parenthesis are single
// tokens, so that their words don't count as names.
var expressionToken = regexp.MustCompile(`\{[^{}]*\}|"[^"]*"|'[^']*'|[A-Za-z_]\w*\(?`)

func tokensOf(source string) []string { return expressionToken.FindAllString(source, -1) }

func usesX(r define.ReferenceSpec) bool { return slices.Contains(tokensOf(r.Y), "x") }

// lacksX reports whether a formula reads x on an axis of categories that have no numeric values.
func (s *sketch) lacksX(r define.ReferenceSpec) bool {
	return s.spec.Kind == "xy" && usesX(r) && s.ticks() != nil && s.valuesOfTicks() == nil
}

// valuesOfTicks returns the numeric value of each category on the x axis. It returns nil if the axis has no categories,
// or shows one without such a value. One that the figure omits has NaN instead.
func (s *sketch) valuesOfTicks() (values []float64) {
	at, err := s.Plan.Axes.Find(s.spec.X)
	if err != nil || s.spec.Kind != "xy" {
		return nil
	}
	for i, tick := range s.ticks() {
		x, dimension, hasValue := s.Plan.Axes[at].Levels[i].Magnitude()
		// Without the key, a formula over durations may have been written for their positions.
		hasValue = hasValue && (dimension != define.Duration || s.spec.AsksForCategories())
		if !hasValue && !tick.IsOmitted {
			return nil
		} else if !hasValue {
			x = math.NaN()
		}
		values = append(values, x)
	}
	return values
}

func (s *sketch) reference(r define.ReferenceSpec, level define.Level, positions, xs []float64) (figure.Series, error) {
	series := figure.Series{Key: cmp.Or(r.Style, level.Style), Role: figure.Analytic, Kind: cmp.Or(figure.Kind(r.Draw), figure.Line)}
	x, err := judge.Compile(r.Y, append(s.Plan.Definition.Names(), "x"))
	if err != nil {
		return series, err
	}
	ys, err := s.evaluateReference(r, level, x, xs)
	if err != nil || ys == nil {
		return series, err
	}
	for i, y := range ys { // a closed form has no value outside its domain
		if isFinite(y) {
			series.X, series.Y = append(series.X, positions[i]), append(series.Y, y)
		}
	}
	if len(series.X) == 0 {
		return series, fmt.Errorf("%s has no value from x = %g to %g", r.Y, xs[0], xs[len(xs)-1])
	}
	if len(series.X) == 1 { // A line would be invisible.
		series.Kind = figure.Points
	}
	return series, nil
}

func isFinite(v float64) bool { return !math.IsNaN(v) && !math.IsInf(v, 0) }

// evaluateReference returns a formula's values at xs. With `for`, its metrics have only the trials of one level, and it
// has no values if the figure leaves that level out, or if those trials give none.
func (s *sketch) evaluateReference(r define.ReferenceSpec, level define.Level, formula *judge.Expression, xs []float64) ([]float64, error) {
	if r.For == "" {
		return s.Evaluate(s.cells, s.fixed).Curve(formula, xs)
	}
	fixed := with(s.fixed, r.For, level)
	if len(s.metricsOf(r.Y)) > 0 {
		at, _ := s.Plan.Axes.Find(r.For)
		own := s.Plan.Match(s.cells, map[string][]string{s.Plan.Axes[at].Name: {level.Name}})
		if len(own) == 0 {
			return nil, nil
		}
		ys, err := s.Evaluate(own, fixed).Curve(formula, xs)
		if slices.ContainsFunc(ys, isFinite) {
			return ys, nil
		}
		if err == nil || errors.As(err, new(judge.NoValue)) {
			s.addNote(fmt.Sprintf("The formula %q has no value for %s.", r.Label, s.levelName(r.For, level)))
			return nil, nil
		}
		// The formula selects another level with where(). Any other error is returned below.
		s.addNote(fmt.Sprintf("The formula %q reads the trials of other values of %s too.", r.Label, r.For))
	}
	return s.Evaluate(s.cells, fixed).Curve(formula, xs)
}

// drawPublished draws the literature's points, those for this facet.
func (s *sketch) drawPublished() error {
	for _, p := range s.spec.Published {
		where, err := s.Plan.Filter(p.Where)
		if err != nil {
			return err
		}
		if len(where) > 0 && len(s.Plan.Match(s.cells, where)) == 0 {
			continue
		}
		series := figure.Series{Name: p.Label, Key: p.Style, Role: figure.Published, Kind: figure.Points, Bars: p.Bars}
		if p.Known != "read" && !strings.Contains(p.Label, p.Known) { // a figure travels without its caption
			series.Name += " (" + p.Known + ")"
		}
		if p.Draw != "" {
			series.Kind = figure.Kind(p.Draw)
			series.Cumulative = s.spec.Kind == "cdf" && series.Kind == figure.Step
		}
		for _, point := range p.Points {
			series.X, series.Y = append(series.X, point[0]), append(series.Y, point[1])
			if len(point) == 4 {
				series.Low, series.High = append(series.Low, point[2]), append(series.High, point[3])
			}
		}
		s.series = append(s.series, series)
	}
	return nil
}

// span is the range of all x drawn so far, for closed forms.
func (s *sketch) span() (low, high float64) {
	low, high = math.Inf(1), math.Inf(-1)
	for _, series := range s.series {
		for _, x := range series.X {
			if x > 0 || s.spec.XAxis.Scale != "log" {
				low, high = min(low, x), max(high, x)
			}
		}
	}
	if m := s.spec.XAxis.Min; m != nil {
		low = *m
	}
	if m := s.spec.XAxis.Max; m != nil {
		high = *m
	}
	return low, high
}
