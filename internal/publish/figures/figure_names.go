package figures

import (
	"cmp"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/publish/draw/figure"
	"github.com/swimlab/swimlab/internal/trial"
)

// labelOf returns an entry's label, or else its metric or expression in words.
func (s *sketch) labelOf(line define.Line) string {
	labeled := expressionToken.ReplaceAllStringFunc(line.Value, func(token string) string { return cmp.Or(s.Plan.Definition.Labels[token], token) })
	return cmp.Or(line.Label, strings.ReplaceAll(labeled, "_", " "))
}

// separateNamesakes adds to lines with the same label what tells them apart, because a legend lists each label once.
// axes are those that the lines are split by.
func separateNamesakes(lines []lineCells, axes []string) {
	original := slices.Clone(lines)
	for i, l := range original {
		var marks []string
		markIfDiffers := func(of func(lineCells) string) {
			if slices.ContainsFunc(original, func(other lineCells) bool { return other.label == l.label && of(other) != of(l) }) {
				marks = append(marks, of(l))
			}
		}
		markIfDiffers(func(l lineCells) string { return l.line.Value })
		for _, axis := range axes {
			markIfDiffers(func(l lineCells) string { return l.fixed[axis].Name })
		}
		if marks != nil {
			lines[i].label += " (" + strings.Join(marks, ", ") + ")"
		}
	}
}

// nameValues returns the default label and unit of the axis that shows the entries of y, such as
// "first detection, removal" and "periods". Several units are listed only if each has a name.
func (s *sketch) nameValues() (label, unit string) {
	var names, units []string
	for _, line := range s.spec.Y {
		if name := s.nameQuantity(line); !slices.Contains(names, name) {
			names = append(names, name)
		}
		unit, _ := judge.UnitOf(line.Value, s.Plan.Units) // planning has reported any error
		if unit = cmp.Or(unit, "1"); !slices.Contains(units, unit) {
			units = append(units, unit)
		}
	}
	if len(units) > 1 && slices.Contains(units, "1") {
		units = nil
	}
	return strings.Join(names, ", "), strings.Join(units, ", ")
}

// nameQuantity returns what an axis calls one entry of y. A statistic of one metric goes by that metric's name, and also by
// its label unless the reader finds the label elsewhere, as in "removal: p99". A label of several words then stands alone.
func (s *sketch) nameQuantity(line define.Line) string {
	if define.IsName(line.Value) {
		name := s.nameMetric(trial.Measure{Name: line.Value, Unit: s.Plan.Units[line.Value]})
		if isDistribution := s.spec.Kind == "cdf" || s.spec.Kind == "histogram"; !isDistribution && s.spec.Statistic != "mean" {
			name = strings.TrimSpace(s.spec.Statistic + " " + name)
		}
		return name
	}
	isInLegend := len(s.series) > 1 && slices.ContainsFunc(s.series, func(drawn figure.Series) bool { return drawn.Name == s.labelOf(line) })
	isNamedElsewhere := isInLegend || len(s.spec.Y) > 1 || s.spec.HasPanelPerLine() || s.spec.IsList()
	metrics := s.metricsOf(line.Value)
	if len(metrics) != 1 || !isStatistic(line.Value) {
		return s.labelOf(line)
	}
	switch metric := s.Plan.Definition.Heading(metrics[0]); {
	case isNamedElsewhere:
		return metric
	case len(strings.Fields(line.Label)) > 1 || strings.Contains(strings.ToLower(s.labelOf(line)), strings.ToLower(metric)):
		return s.labelOf(line)
	default:
		return metric + ": " + s.labelOf(line)
	}
}

// isStatistic reports whether an expression only selects and summarizes values, as quantile(where(x, {members: 8}), 0.9) does.
func isStatistic(source string) bool {
	summaries := strings.Fields("mean( median( quantile( min( max( where( baseline( at(")
	derives := func(token string) bool { return strings.HasSuffix(token, "(") && !slices.Contains(summaries, token) }
	hasOperator := strings.ContainsAny(expressionToken.ReplaceAllString(source, ""), "+-*/^%<>=?")
	return !hasOperator && !slices.ContainsFunc(tokensOf(source), derives)
}
