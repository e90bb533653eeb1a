package figures

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
)

// A unit of % is only text, so on a plain fraction it makes 40% read as 0.4%. This file warns of that.

// percentAsUnit matches a percent sign or its name in the place of a unit, as in "% of SWIM", "Loss (%)" and "Loss in percent".
var percentAsUnit = regexp.MustCompile(`(?i)(^|[(\[]|, |\bin )\s*(%|per ?cent(age)?\b)`)

func statesPercent(unit, label string) bool {
	return percentAsUnit.MatchString(unit) || percentAsUnit.MatchString(label)
}

// isFraction reports whether an expression gives a plain fraction.
func (r *drawer) isFraction(source string) bool {
	var fractions []string
	for _, axis := range r.Plan.Axes {
		if hasLevelOf(axis, define.Percentage) || findPlainFraction(axis) != nil {
			fractions = append(fractions, axis.Name)
		}
	}
	return judge.IsFraction(source, r.Plan.Units, fractions)
}

// findPlainFraction returns the axis's largest plain number between 0 and 1, or nil if its values can't all be fractions.
func findPlainFraction(axis define.Axis) (found *define.Level) {
	if strings.Contains(axis.Name, "percent") { // such as filter_percentile
		return nil
	}
	largest := 0.0
	for i, level := range axis.Levels {
		if x, isNumber := level.Number(); isNumber && x > 1 {
			return nil
		} else if isNumber && x > largest && x < 1 {
			found, largest = &axis.Levels[i], x
		}
	}
	return found
}

// explainFraction returns the warning about a fraction under a unit of %. converted is the expression to multiply by
// 100, or "" where no expression is allowed.
func explainFraction(shown, converted string) string {
	text := fmt.Sprintf("the unit is %%, but %s is a plain fraction, so 40%% would appear as 0.4; ", shown)
	if converted == "" {
		return text + "remove the %"
	}
	if judge.IsSum(converted) {
		converted = "(" + converted + ")"
	}
	return text + fmt.Sprintf("write `100 * %s`, or remove the %%", converted)
}

// warnOfPercentInValues checks an axis that shows an entry of y, or the x of a trade-off.
func (s *sketch) warnOfPercentInValues(unit, label, shown string) []string {
	if !statesPercent(unit, label) || !s.isFraction(shown) {
		return nil
	}
	if s.spec.Kind == "curve" {
		return []string{explainFraction(shown, "")}
	}
	return []string{explainFraction(shown, s.spec.Expression(define.Line{Value: shown}))}
}

// warnOfPercentOnOtherAxis checks the axis that doesn't show the entries of y.
func (s *sketch) warnOfPercentOnOtherAxis() (x, y []string) {
	isXInPercent := statesPercent(s.spec.XAxis.Unit, s.spec.XAxis.Label)
	switch s.spec.Kind {
	case "cdf", "histogram":
		if statesPercent(s.spec.YAxis.Unit, s.spec.YAxis.Label) {
			y = []string{explainFraction("the y of a "+s.spec.Kind, "")}
		}
	case "curve":
		if isXInPercent && s.nameCDFVariable() != "" {
			x = []string{explainFraction("the x of "+s.spec.Y[0].Value, "")}
		}
	case "xy":
		isConverted := s.scale != nil && s.scale.dimension != define.Dimensionless
		if level := findPlainFraction(s.shownAxis(s.spec.X)); isXInPercent && !isConverted && level != nil {
			fraction, _ := level.Number()
			x = []string{fmt.Sprintf("the unit is %%, but the values of %s are plain fractions, so %.12g%% is drawn as %s; "+
				"set `continuous: true` to draw them in percent, or remove the %%", s.spec.X, 100*fraction, level.Name)}
		}
	}
	return x, y
}

// warnOfPercentInNumbers checks the tables' columns, the values and the claims. It calls add with each warning and its key.
func (r *drawer) warnOfPercentInNumbers(add func(key string, texts ...string)) {
	var warned []string // The claims of one entry with `each` share a key.
	check := func(key, unit, label, source string) {
		if statesPercent(unit, label) && !slices.Contains(warned, key) && r.isFraction(source) {
			warned = append(warned, key)
			add(key, explainFraction(source, source))
		}
	}
	d := r.Plan.Definition
	for i, t := range d.Tables {
		for k, column := range t.Columns {
			check(fmt.Sprintf("tables.%d.columns.%d.unit", i, k), column.Unit, column.Label, column.Value)
		}
	}
	for i, v := range d.Values {
		check(fmt.Sprintf("values.%d.unit", i), v.Unit, "", v.Value)
	}
	for _, claim := range d.Claims {
		check(claim.Path+".unit", claim.Unit, "", claim.Measured)
	}
}
