package figures

import (
	"cmp"
	"fmt"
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

// An axis's unit is only text, and converts nothing. A table rejects a wrong unit, but a figure may call periods seconds
// if a period lasts one second. This file warns about all other mismatches between units of time.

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
	units := []string{a.Unit}
	for _, match := range unitInLabel.FindAllStringSubmatch(a.Label, -1) {
		if unit := match[1] + match[2] + match[3]; unit != "min" || a.Unit == "" { // Next to a unit, it means the minimum.
			units = append(units, unit)
		}
	}
	return slices.DeleteFunc(units, func(unit string) bool { return lengthOf(unit) == 0 })
}

// warnOfUnits compares each axis, as it will be drawn, with the values on it.
func (s *sketch) warnOfUnits() (x, y []string) {
	if s.spec.Kind == "map" {
		return nil, nil
	}
	for _, line := range s.spec.Y {
		unit, _ := judge.UnitOf(line.Value, s.Plan.Units) // planning has reported any error
		own := *s
		own.spec.Y = []define.Line{line}
		switch {
		case s.spec.IsTradeOff():
			y = append(y, s.compareUnits(s.metricAxis(s.spec.YAxis, line), line.Value, unit, true)...)
		case s.spec.Kind == "dots":
			panel := own.yAxis()
			panel.Label = cmp.Or(s.spec.YAxis.Label, line.Label)
			y = append(y, s.compareUnits(panel, line.Value, unit, true)...)
		case s.spec.Kind == "cdf" || s.spec.Kind == "histogram":
			x = append(x, s.compareUnits(s.xAxis(), line.Value, unit, false)...)
		case s.spec.HasPanelPerLine(): // Each panel's axis has the unit of its own line.
			y = append(y, s.compareUnits(own.yAxis(), line.Value, unit, s.spec.Kind == "xy")...)
		default:
			y = append(y, s.compareUnits(s.yAxis(), line.Value, unit, s.spec.Kind == "xy")...)
		}
		if s.spec.Kind == "curve" {
			if axes := own.timeAxes(); axes != nil {
				x = append(x, s.compareUnits(s.xAxis(), "the time of "+line.Value, axes[0].Unit, false)...)
			}
		}
	}
	if s.spec.IsTradeOff() {
		unit, _ := judge.UnitOf(s.spec.X, s.Plan.Units)
		x = s.compareUnits(s.metricAxis(s.spec.XAxis, define.Line{Value: s.spec.X}), s.spec.X, unit, true)
	}
	return x, y
}

// compareUnits returns a warning if an axis states a unit of time that differs in length from the unit of what it shows.
// mayConvert is true if the figure accepts an expression there, which could convert the values.
func (s *sketch) compareUnits(a figure.Axis, shown, unit string, mayConvert bool) []string {
	for _, stated := range listStatedUnits(a) {
		if lengthOf(unit) == 0 || lengthOf(unit) == lengthOf(stated) {
			continue
		}
		factors := s.listFactors(lengthOf(unit), lengthOf(stated))
		if slices.Equal(factors, []float64{1}) {
			continue
		}
		text := fmt.Sprintf("the axis states the unit %s, but %s is in %s, and nothing is converted; change the axis's unit to %[3]s", stated, shown, unit)
		if len(factors) == 1 && mayConvert {
			converted := "(" + shown + ")"
			if define.IsName(shown) {
				converted = s.spec.Expression(define.Line{Value: shown})
			}
			text += fmt.Sprintf(", or plot `%s * %s`", number.Rounded(factors[0], 6), converted)
		}
		return []string{text}
	}
	return nil
}

// listFactors returns the distinct factors that convert one unit to another in the sketch's configurations. It returns
// nil if the length of a period is needed, and unknown.
func (s *sketch) listFactors(from, to time.Duration) (factors []float64) {
	if from != protocolPeriod && to != protocolPeriod {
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
