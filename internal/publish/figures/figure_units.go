package figures

import (
	"cmp"
	"fmt"
	"math"
	"regexp"
	"slices"
	"strings"
	"time"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/publish/draw/figure"
	"github.com/swimlab/swimlab/internal/text/number"
	"github.com/swimlab/swimlab/internal/worlds/settings"
)

// The unit of an axis of metrics is only text, and converts nothing. A table rejects a wrong unit, but a figure may call periods seconds
// if a period lasts one second. This file finds all other mismatches between units of time.

// protocolPeriod stands for the length of a period, which depends on the configuration.
const protocolPeriod time.Duration = -1

// timeUnits has the length of each unit. Words are in the singular.
var timeUnits = map[string]time.Duration{
	"ns": time.Nanosecond, "nanosecond": time.Nanosecond,
	"us": time.Microsecond, "µs": time.Microsecond, "μs": time.Microsecond, "microsecond": time.Microsecond,
	"ms": time.Millisecond, "msec": time.Millisecond, "millisecond": time.Millisecond,
	"s": time.Second, "sec": time.Second, "second": time.Second,
	"min": time.Minute, "minute": time.Minute, "h": time.Hour, "hour": time.Hour,
	"period": protocolPeriod, "protocol period": protocolPeriod, "probe interval": protocolPeriod,
}

// lengthOf returns 0 for a text that isn't a unit of time.
func lengthOf(unit string) time.Duration {
	unit = strings.ToLower(strings.TrimSpace(unit))
	if length := timeUnits[unit]; length != 0 {
		return length
	}
	return timeUnits[strings.TrimSuffix(unit, "s")]
}

// unitInLabel matches the places where a label may name a unit, as in "Time (s)", "Time / s", "Time in seconds, mean" and
// "Seconds until removal".
var unitInLabel = regexp.MustCompile(`(?i)[(\[]([^()\[\]]+)[)\]]|(?:,|\bin|(?:time|delay|latency|duration) /) ((?:protocol )?\pL+)(?:$|,)|^((?:protocol )?\pL{4,}s)\b`)

// listStatedUnits returns the units of time that an axis shows its reader.
func listStatedUnits(a figure.Axis) []string {
	units := strings.FieldsFunc(a.Unit, func(c rune) bool { return strings.ContainsRune(",;()", c) }) // as in "s, mean"
	for i, part := range units {
		if units[i] = strings.TrimSpace(part); units[i] == "min" && i > 0 { // After a unit, it means the minimum.
			units[i] = ""
		}
	}
	for _, match := range unitInLabel.FindAllStringSubmatch(a.Label, -1) {
		if unit := match[1] + match[2] + match[3]; unit != "min" || a.Unit == "" { // Next to a unit, it means the minimum.
			units = append(units, unit)
		}
	}
	return slices.DeleteFunc(units, func(unit string) bool { return lengthOf(unit) == 0 })
}

// unitCheck says what is wrong with an axis, given the expression that it shows and that expression's unit. mayConvert
// is true if the figure accepts an expression there, which could convert the values.
type unitCheck func(s *sketch, a figure.Axis, shown, unit string, mayConvert bool) []string

// checkAxes compares each axis of metrics, as it will be drawn, with the values on it.
func (s *sketch) checkAxes(check unitCheck) (x, y []string) {
	if s.spec.Kind == "map" {
		return nil, nil
	}
	for _, line := range s.spec.Y {
		unit, _ := judge.UnitOf(line.Value, s.Plan.Units) // planning has reported any error
		own := *s
		own.spec.Y = []define.Line{line}
		switch {
		case s.spec.IsTradeOff():
			y = append(y, check(&own, s.metricAxis(s.spec.YAxis, line), line.Value, unit, true)...)
		case s.spec.Kind == "dots" && !s.spec.IsList():
			panel := own.yAxis()
			panel.Label = cmp.Or(s.spec.YAxis.Label, line.Label)
			y = append(y, check(&own, panel, line.Value, unit, true)...)
		case s.spec.Kind == "cdf" || s.spec.Kind == "histogram":
			x = append(x, check(s, s.xAxis(), line.Value, unit, false)...)
		case s.spec.HasPanelPerLine(): // Each panel's axis has the unit of its own line.
			y = append(y, check(&own, own.yAxis(), line.Value, unit, s.spec.HasPoints())...)
		default:
			y = append(y, check(s, s.yAxis(), line.Value, unit, s.spec.Kind != "curve")...)
		}
		if s.spec.Kind == "curve" {
			if axes := own.timeAxes(); axes != nil {
				x = append(x, check(&own, s.xAxis(), "the time of "+line.Value, axes[0].Unit, false)...)
			}
		}
	}
	if s.spec.IsTradeOff() {
		unit, _ := judge.UnitOf(s.spec.X, s.Plan.Units)
		x = check(s, s.metricAxis(s.spec.XAxis, define.Line{Value: s.spec.X}), s.spec.X, unit, true)
	}
	return x, y
}

// compareUnits returns a warning if an axis states a unit of time that differs in length from the unit of what it shows.
func (s *sketch) compareUnits(a figure.Axis, shown, unit string, mayConvert bool) []string {
	if label := s.spec.Y[0].Label; label != "" && strings.HasSuffix(a.Label, ": "+label) { // The metric's name before it states no unit.
		a.Label = label
	}
	if warnings := s.warnOfPercentInValues(a.Unit, a.Label, shown); warnings != nil {
		return warnings
	}
	units := listStatedUnits(a)
	if other, otherUnit := s.findLineInOtherUnit(shown, unit); len(units) == 0 && a.Unit == "" && s.comesBefore(other, shown) {
		units = []string{otherUnit} // An axis without a unit hides the mismatch from the reader.
	}
	for _, stated := range units {
		if text := s.checkFactor(shown, stated); text != "" {
			return []string{text}
		}
		if text := s.explainMismatch(stated, shown, unit, mayConvert); text != "" {
			return []string{text}
		}
	}
	return nil
}

// explainMismatch returns "" unless a stated unit of time differs in length from the unit of what is shown.
func (s *sketch) explainMismatch(stated, shown, unit string, mayConvert bool) string {
	if lengthOf(unit) == 0 || lengthOf(unit) == lengthOf(stated) {
		return ""
	}
	factors := s.listFactors(lengthOf(unit), lengthOf(stated))
	if slices.Equal(factors, []float64{1}) {
		return ""
	}
	text := fmt.Sprintf(wrongUnit, stated, shown, unit)
	if other, otherUnit := s.findLineInOtherUnit(shown, unit); other != "" { // No unit would be true for both lines.
		text = fmt.Sprintf("the lines have different units: %s is in %s, but %s is in %s; draw them in separate figures", other, otherUnit, shown, unit)
	}
	if len(factors) == 1 && mayConvert {
		converted := "(" + shown + ")"
		if define.IsName(shown) {
			converted = s.spec.Expression(define.Line{Value: shown})
		}
		text += fmt.Sprintf(", or plot `%s * %s`", number.Rounded(factors[0], 6), converted)
	}
	return text
}

const wrongUnit = "the axis states the unit %s, but %s is in %s, and nothing is converted; change the axis's unit to %[3]s"

// findLineInOtherUnit returns a line that shares its axis with the line shown, but has another unit of time.
func (s *sketch) findLineInOtherUnit(shown, unit string) (value, otherUnit string) {
	for _, line := range s.spec.Y {
		other, _ := judge.UnitOf(line.Value, s.Plan.Units)
		isShared := len(s.spec.Y) > 1 && !s.spec.IsTradeOff() && line.Value != shown
		if isShared && lengthOf(unit) != 0 && lengthOf(other) != 0 && !slices.Equal(s.listFactors(lengthOf(unit), lengthOf(other)), []float64{1}) {
			return line.Value, other
		}
	}
	return "", ""
}

// comesBefore reports whether one expression is an earlier entry of y than another.
func (s *sketch) comesBefore(first, second string) bool {
	values := make([]string, len(s.spec.Y))
	for i, line := range s.spec.Y {
		values[i] = line.Value
	}
	return slices.Contains(values, first) && slices.Index(values, first) < slices.Index(values, second)
}

// checkFactor returns a warning if an expression multiplies a time by a number that fails to convert it to the stated unit.
//
// A factor may have another purpose, such as halving a round trip or averaging over members. It is therefore only
// checked if the units need converting, and if it looks like a conversion: a power of ten, 60, 3600, the inverse of one of
// these or of the right factor, or a factor that is right for only some of the configurations.
func (s *sketch) checkFactor(shown, stated string) string {
	factor, unit := judge.FactorOf(shown, s.Plan.Units)
	if lengthOf(unit) == 0 || lengthOf(unit) == lengthOf(stated) || slices.Contains(tokensOf(shown), "sum(") {
		return ""
	}
	isNear := func(a, b float64) bool { return math.Abs(a/b-1) < 0.01 }
	needed := s.listFactors(lengthOf(unit), lengthOf(stated))
	if needed == nil || len(needed) == 1 && (needed[0] == 1 || isNear(factor, needed[0])) {
		return ""
	}
	conversions := append([]float64{1, 10, 100, 1e3, 1e4, 1e5, 1e6, 1e9, 60, 3600}, needed...)
	if !slices.ContainsFunc(conversions, func(c float64) bool { return isNear(factor, c) || isNear(factor, 1/c) }) {
		return ""
	}
	text := fmt.Sprintf("the axis states the unit %s, but %s multiplies a time in %s by %s", stated, shown, unit, number.Rounded(factor, 6))
	if len(needed) > 1 {
		return text + ", although the length of a period varies; plot a metric in the axis's unit"
	}
	return text + "; to convert it, multiply by " + number.Rounded(needed[0], 6)
}

// listFactors returns the distinct factors that convert one unit to another in the sketch's configurations. It returns
// nil if the length of a period is needed, and unknown.
func (s *sketch) listFactors(from, to time.Duration) (factors []float64) {
	if from == to || from != protocolPeriod && to != protocolPeriod {
		return []float64{float64(from) / float64(to)}
	}
	var resolver settings.Resolver
	for _, cell := range s.cells {
		setting, _ := resolver.System(s.Plan.Cells[cell].Spec).Find("system.protocol_period")
		period, err := time.ParseDuration(fmt.Sprint(setting.Value))
		if err != nil || period <= 0 {
			return nil
		}
		factor := float64(period) / float64(to)
		if to == protocolPeriod {
			factor = float64(from) / float64(period)
		}
		if !slices.Contains(factors, factor) {
			factors = append(factors, factor)
		}
	}
	return factors
}
