package figures

import (
	"regexp"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/publish/draw/figure"
	"github.com/swimlab/swimlab/internal/trial"
)

var (
	namesTimeUnit  = regexp.MustCompile(`(?i)[(\[]|second|period|sample|round|frame|slice`)
	secondsAsUnit  = regexp.MustCompile(`(?i)^(s|secs?|seconds?)$`)
	secondsInLabel = regexp.MustCompile(`(?i) *([(\[](s|secs?|seconds?)[)\]]|(^|\bin )seconds)$`)
)

// timeAxes returns the x axis of each of the sketch's curves over time, in each of its configurations.
func (s *sketch) timeAxes() (axes []trial.TimeAxis) {
	for _, line := range s.spec.Y {
		for _, cell := range s.cells {
			c := s.Plan.Cells[cell]
			if describe := trial.DescribeMeasure(c.World, c.Spec, line.Value).TimeAxis; describe != nil {
				axes = append(axes, describe(c.Spec))
			}
		}
	}
	return axes
}

// cdfVariables names the x of each built-in curve that is a cumulative distribution function.
var cdfVariables = map[string]string{
	"relative_error_cdf": "Relative error",
	"triangle_ratio_cdf": "Longest RTT / sum of the other two",
}

// nameCDFVariable returns what the x of the sketch's curves is, or "" unless they are all the same CDF.
func (s *sketch) nameCDFVariable() string {
	if slices.ContainsFunc(s.spec.Y, func(line define.Line) bool { return line.Value != s.spec.Y[0].Value }) {
		return ""
	}
	return cdfVariables[s.spec.Y[0].Value]
}

// curveAxis returns the x axis of a figure of curves. A time axis gets its true unit, unless the definition names
// that unit in its own words.
func (s *sketch) curveAxis() figure.Axis {
	axes, spec := s.timeAxes(), s.spec.XAxis
	if axes == nil {
		return axis(spec, s.nameCDFVariable(), "")
	}
	var units []string
	for _, a := range axes {
		if !slices.Contains(units, a.Unit) {
			units = append(units, a.Unit)
		}
	}
	isNotSeconds := func(a trial.TimeAxis) bool { return a.Unit != "s" && a.PerSecond != 1 }
	if slices.ContainsFunc(axes, isNotSeconds) {
		spec.Label, spec.Unit = secondsInLabel.ReplaceAllString(spec.Label, ""), secondsAsUnit.ReplaceAllString(spec.Unit, "")
	}
	if namesTimeUnit.MatchString(spec.Label) {
		units = nil
	}
	return axis(spec, axes[0].Label, strings.Join(units, " or "))
}
