package figures

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/sweep"
	"github.com/swimlab/swimlab/internal/publish/draw/figure"
)

func (s *sketch) xAxis() figure.Axis {
	switch s.spec.Kind {
	case "xy":
		if s.scale != nil {
			return s.continuousAxis()
		}
		a := axis(s.spec.XAxis, s.Plan.Definition.Heading(s.spec.X), "")
		a.Ticks = s.ticks()
		for i, tick := range a.Ticks {
			if remark := s.remarkOnMissing(tick); remark != "" {
				a.Ticks[i].Name, a.Ticks[i].Label = tick.Label, tick.Label+" ("+remark+")"
			}
		}
		return a
	case "cdf", "histogram":
		unit, _ := judge.UnitOf(s.spec.Y[0].Value, s.Plan.Units) // planning has reported any error
		return s.valueAxis(s.spec.XAxis, unit)
	}
	return s.curveAxis()
}

// remarkOnMissing says which bars a category lacks, because a missing bar would read as zero.
func (s *sketch) remarkOnMissing(tick figure.Tick) string {
	var missing []string
	isEmpty := true
	for _, drawn := range s.series {
		if slices.Contains(drawn.X, tick.Value) {
			isEmpty = isEmpty && drawn.Role == figure.Analytic
		} else if drawn.Role == figure.Measured && drawn.Kind == figure.Bars {
			missing = append(missing, drawn.Label())
		}
	}
	switch {
	case tick.IsOmitted:
	case isEmpty:
		return "no value"
	case missing != nil:
		return "no value for " + strings.Join(missing, "; ")
	}
	return ""
}

func (s *sketch) yAxis() figure.Axis {
	switch s.spec.Kind {
	case "cdf":
		a := axis(s.spec.YAxis, "Cumulative fraction", "")
		if a.Min == nil && a.Max == nil && a.Scale == figure.Linear {
			a.Min, a.Max = new(0.0), new(1.0)
		}
		return a
	case "histogram":
		return axis(s.spec.YAxis, "Fraction", "")
	}
	return s.valueAxis(s.spec.YAxis, s.Plan.Units[s.spec.Y[0].Value])
}

// valueAxis returns the axis for the values of y. In a panel of one entry, it has that entry's label.
func (s *sketch) valueAxis(spec define.AxisSpec, unit string) figure.Axis {
	label, units := s.nameValues()
	isPanel := s.spec.Panels != nil && len(s.spec.Y) == 1 && spec.Label == "" && !s.spec.IsList()
	isLabeledByAuthor := spec.Label != "" || s.spec.Kind == "dots" && !s.spec.IsList() && !isPanel
	if !isLabeledByAuthor || !slices.ContainsFunc(s.spec.Y, isExpression) { // The label of an expression may state its unit.
		unit = units
	}
	a := axis(spec, "", unit)
	if a.Label = cmp.Or(a.Label, label); isPanel {
		a.Label, a.Quantity = cmp.Or(s.spec.Y[0].Label, label), s.quantityOf(s.spec.Y[0])
	}
	return a
}

func isExpression(line define.Line) bool { return !define.IsName(line.Value) }

// quantityOf identifies what an entry of y measures, by its metrics and its unit.
func (s *sketch) quantityOf(line define.Line) string {
	unit, _ := judge.UnitOf(line.Value, s.Plan.Units) // planning has reported any error
	return fmt.Sprint(s.metricsOf(line.Value), unit)
}

// metricsOf returns the metrics that an expression reads.
func (s *sketch) metricsOf(source string) []string {
	tokens := tokensOf(source)
	return slices.DeleteFunc(slices.Clone(s.Plan.Definition.Measure), func(name string) bool { return !slices.Contains(tokens, name) })
}

// axis is as the definition says, and else has the name and unit of what it shows.
func axis(spec define.AxisSpec, name, unit string) figure.Axis {
	return figure.Axis{
		Label: cmp.Or(spec.Label, name), Unit: cmp.Or(spec.Unit, unit),
		Scale: cmp.Or(figure.Scale(spec.Scale), figure.Linear), Min: spec.Min, Max: spec.Max,
	}
}

// ticks name the levels of an x axis of categories.
func (s *sketch) ticks() []figure.Tick {
	at, _ := s.Plan.Axes.Find(s.spec.X)
	if s.scale != nil || s.isNumeric(s.Plan.Axes[at]) {
		return nil
	}
	var ticks []figure.Tick
	for i, level := range s.Plan.Axes[at].Levels {
		ticks = append(ticks, figure.Tick{Value: float64(i), Label: s.levelText(s.spec.X, level), IsOmitted: true})
	}
	for _, shown := range s.Plan.Split(s.cells, at) {
		ticks[int(s.positionOf(shown))].IsOmitted = false
	}
	return ticks
}

// isNumeric reports whether the figure draws an axis's values as plain numbers, each at its value.
func (s *sketch) isNumeric(axis define.Axis) bool {
	return sweep.IsNumeric(axis) && !s.spec.AsksForCategories()
}
