package figures

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/sweep"
	"github.com/swimlab/swimlab/internal/publish/draw/figure"
	"github.com/swimlab/swimlab/internal/text/number"
)

// trueScale places the values of a sweep's axis on a continuous x axis. A position is in the unit that the axis prints,
// as are min, max and published points. A magnitude is what a formula reads: a fraction, or seconds.
type trueScale struct {
	dimension define.Dimension
	unit      string  // to print; empty for plain numbers
	factor    float64 // converts a magnitude to a position
}

func (t trueScale) positionOf(magnitude float64) float64 { return t.trim(magnitude * t.factor) }

func (t trueScale) magnitudeAt(position float64) float64 { return t.trim(position / t.factor) }

// trim removes the rounding error of a conversion, which would put 7% at 7.000000000000001.
func (t trueScale) trim(x float64) float64 {
	if t.dimension != define.Dimensionless {
		x, _ = strconv.ParseFloat(strconv.FormatFloat(x, 'g', 12, 64), 64)
	}
	return x
}

// place returns a level's position, and whether it has one on this scale.
func (t trueScale) place(level define.Level) (position float64, isPlaced bool) {
	x, dimension, isPlaced := level.Magnitude()
	return t.positionOf(x), isPlaced && (x == 0 || (dimension == define.Duration) == (t.dimension == define.Duration))
}

// shownAxis returns an axis of the sweep with only the values that the sketch shows.
func (s *sketch) shownAxis(name string) define.Axis {
	shown := define.Axis{Name: name}
	if at, err := s.Plan.Axes.Find(name); err == nil {
		for _, of := range s.Plan.Split(s.cells, at) {
			shown.Levels = append(shown.Levels, of.Level)
		}
	}
	return shown
}

// authorsAxis returns the sweep's axis that x names, as the figure's author had it.
func (s *sketch) authorsAxis() define.Axis {
	return listPublishedAxis(s.Plan.Definition.AuthorOf("figures"), s.spec.X, nil)
}

// chooseScale sets the scale of a figure that asks for a continuous x axis.
func (s *sketch) chooseScale() error {
	if !s.spec.IsContinuous() {
		return nil
	}
	dimension, err := s.shownAxis(s.spec.X).Dimension()
	if err != nil {
		return err
	}
	if dimension != define.Duration {
		dimension = s.followAuthor(dimension)
	}
	switch dimension {
	case define.Duration:
		s.scale = s.chooseTimeScale()
	case define.Percentage:
		s.scale = &trueScale{dimension, "%", 100}
		if statesPercent(s.spec.XAxis.Unit, "") {
			s.scale.unit = s.spec.XAxis.Unit
		}
	case define.Dimensionless:
		s.scale = &trueScale{dimension, s.spec.XAxis.Unit, 1}
	}
	return nil
}

// followAuthor returns the dimension of values that aren't durations. The figure's label, limits and published points are
// written for its author's spelling of the values, so 0.05 from --set is 5 on an axis of percentages, and vice versa.
func (s *sketch) followAuthor(own define.Dimension) define.Dimension {
	theirs, spec := s.authorsAxis(), s.spec.XAxis
	// Some keys take only plain fractions. A log scale alone doesn't convert them, because released figures have one.
	asksForPercent := spec.Continuous != nil && statesPercent(spec.Unit, spec.Label) && findPlainFraction(theirs) != nil
	switch {
	case asksForPercent || hasLevelOf(theirs, define.Percentage):
		return define.Percentage
	case hasLevelOf(theirs, define.Dimensionless):
		return define.Dimensionless
	case hasLevelOf(theirs, define.Duration) && own == define.Dimensionless && !hasLevelOf(s.shownAxis(s.spec.X), own): // It shows only 0.
		return define.Duration
	}
	return own
}

// hasLevelOf reports whether an axis has a value of a dimension, other than a plain 0.
func hasLevelOf(axis define.Axis, wanted define.Dimension) bool {
	return slices.ContainsFunc(axis.Levels, func(level define.Level) bool {
		x, dimension, isPlaced := level.Magnitude()
		return isPlaced && dimension == wanted && (x != 0 || dimension != define.Dimensionless)
	})
}

// leadingUnit matches the unit in a text that may go on to explain it, such as "ms, one way".
var leadingUnit = regexp.MustCompile(`(?i)^(protocol |probe )?\pL+`)

// chooseTimeScale returns a scale in the axis's unit, or in seconds if that isn't a unit of time with one known length.
func (s *sketch) chooseTimeScale() *trueScale {
	unit := strings.TrimSpace(s.spec.XAxis.Unit)
	if length := lengthOf(leadingUnit.FindString(unit)); length != 0 {
		if factors := s.listFactors(time.Second, length); len(factors) == 1 {
			return &trueScale{define.Duration, unit, factors[0]}
		}
	}
	return &trueScale{define.Duration, "s", 1}
}

// positionOf returns where one of the x axis's values is drawn.
func (s *sketch) positionOf(of sweep.Part) float64 {
	if s.spec.AsksForCategories() {
		at, _ := s.Plan.Axes.Find(s.spec.X)
		return float64(slices.IndexFunc(s.Plan.Axes[at].Levels, func(l define.Level) bool { return l.Name == of.Level.Name }))
	}
	if s.scale == nil {
		return of.X
	}
	position, _ := s.scale.place(of.Level) // chooseScale has checked every value.
	return position
}

// continuousAxis returns the x axis with its scale's unit, unless the label already states the default unit.
func (s *sketch) continuousAxis() figure.Axis {
	a := axis(s.spec.XAxis, s.Plan.Definition.Heading(s.spec.X), "")
	isSecond := func(unit string) bool { return lengthOf(unit) == time.Second }
	isInLabel := s.scale.unit == "%" && statesPercent("", a.Label) || s.scale.unit == "s" && slices.ContainsFunc(listStatedUnits(a), isSecond)
	if a.Unit != "" || !isInLabel {
		a.Unit = s.scale.unit
	}
	a.HasRoundTicks = s.scale.dimension == define.Duration && slices.ContainsFunc(s.shownAxis(s.spec.X).Levels, func(level define.Level) bool {
		position, _ := s.scale.place(level)
		return len(strings.Trim(number.Exact(position), "0.")) > 6 // too long for a label, as 10 s is in minutes
	})
	return a
}

// warnOfScale says where the x axis of an xy figure isn't what its keys suggest.
func (s *sketch) warnOfScale() []string {
	spec := s.spec.XAxis
	if s.scale == nil {
		_, err := s.shownAxis(s.spec.X).Dimension()
		suggestsScale := spec.Continuous == nil && (spec.Scale != "" || spec.Min != nil || spec.Max != nil)
		if !suggestsScale || err != nil || s.ticks() == nil || sweep.IsNumeric(s.authorsAxis()) {
			return nil
		}
		return []string{fmt.Sprintf("the values of %s are drawn as evenly spaced categories, so scale, min and max refer to their positions; "+
			"add `continuous: true` for a true scale, or `continuous: false` to keep the categories", s.spec.X)}
	}
	if unit := strings.TrimSpace(spec.Unit); unit != "" && unit != strings.TrimSpace(s.scale.unit) {
		return []string{fmt.Sprintf("the values of %s can't be converted to the unit %s, so they are drawn in %s; change the axis's unit to %[3]s",
			s.spec.X, unit, s.scale.unit)}
	}
	if s.scale.dimension != define.Duration {
		return nil
	}
	for _, stated := range listStatedUnits(figure.Axis{Label: spec.Label, Unit: spec.Unit}) {
		if !slices.Equal(s.listFactors(time.Second, lengthOf(stated)), []float64{s.scale.factor}) {
			return []string{fmt.Sprintf("the axis states the unit %s, but %s is drawn in %s; remove it from the label, and set `unit: %[1]s` instead",
				stated, s.spec.X, s.scale.unit)}
		}
	}
	return nil
}
