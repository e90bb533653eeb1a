package define

import (
	"fmt"
	"slices"
	"time"
)

// Dimension is what the values on a continuous axis measure.
type Dimension int

// The dimensions. An axis whose only value is a plain 0 could have any of them, and is Dimensionless.
const (
	Dimensionless Dimension = iota
	Percentage
	Duration
)

// IsContinuous reports whether an xy figure asks for the values of x on a true scale. A log scale implies that it does.
func (f FigureSpec) IsContinuous() bool {
	if f.XAxis.Continuous != nil {
		return f.Kind == "xy" && *f.XAxis.Continuous
	}
	return f.Kind == "xy" && f.XAxis.Scale == "log"
}

// AsksForCategories reports whether an xy figure sets `continuous: false`, which makes even plain numbers categories.
func (f FigureSpec) AsksForCategories() bool {
	return f.Kind == "xy" && f.XAxis.Continuous != nil && !*f.XAxis.Continuous
}

// Magnitude returns a level's value as a number: a percentage as a fraction, and a duration in seconds.
// isPlaced is false for a word or a variant, which has no place on a scale.
func (l Level) Magnitude() (x float64, dimension Dimension, isPlaced bool) {
	text, isText := l.Value.(string)
	if !isText {
		x, isPlaced = l.Number()
		return x, Dimensionless, isPlaced
	}
	if fraction, isPercentage := ParsePercentage(text); isPercentage {
		return fraction, Percentage, true
	}
	duration, err := time.ParseDuration(text)
	return duration.Seconds(), Duration, err == nil
}

// Dimension returns what the axis's values measure, or an error that names a value with no place on their scale.
// Plain numbers among percentages are fractions, and a plain 0 fits any scale.
func (a Axis) Dimension() (Dimension, error) {
	common := Dimensionless
	for _, level := range a.Levels {
		_, dimension, isPlaced := level.Magnitude()
		if !isPlaced {
			return 0, a.explainUnplaced(level, "a continuous or logarithmic scale")
		}
		common = max(common, dimension)
	}
	for _, level := range a.Levels {
		if x, dimension, _ := level.Magnitude(); common == Duration && dimension != Duration && x != 0 {
			return 0, a.explainUnplaced(level, "a scale of durations")
		}
	}
	return common, nil
}

func (a Axis) explainUnplaced(level Level, scale string) error {
	return fmt.Errorf("%s has the value %s, which has no place on %s; "+
		"leave it out with the figure's `where`, or remove `continuous` and `scale` to draw bars", a.Name, level.Name, scale)
}

// checkContinuous checks the key `continuous`, and that each value on a continuous axis has a place there.
func (c *Checker) checkContinuous(f FigureSpec, at func(string) string) {
	c.Want(f.YAxis.Continuous == nil, at("y_axis.continuous"), "only x_axis has this key, because y is always continuous; remove it")
	c.Want(f.XAxis.Continuous == nil || f.Kind == "xy" || f.Kind == "dots", at("x_axis.continuous"), // checkDots rejects all of x_axis.
		"not supported with `kind: %s`; remove the key, or use `kind: xy`", f.Kind)
	c.Want(f.Kind != "xy" || f.XAxis.Scale != "log" || f.IsContinuous(), at("x_axis.continuous"),
		"a log scale is always continuous; remove this key or `scale: log`")
	c.Want(!f.AsksForCategories() || f.Quoted == nil, at("x_axis.continuous"), "a quoted result needs a true scale; remove this key or `quoted`")
	place, err := c.Axes.Find(f.X)
	if err == nil && f.AsksForCategories() && !slices.Contains(c.doc.inherited, "figures") {
		if levels := c.EveryLevel(c.Axes[place]).Levels; !slices.ContainsFunc(levels, isNoNumber) { // Their limits could be meant as values.
			places := float64(len(levels))
			c.Want(f.XAxis.Min == nil || *f.XAxis.Min < places, at("x_axis.min"), limitOfCategories, places-1)
			c.Want(f.XAxis.Max == nil || *f.XAxis.Max <= places, at("x_axis.max"), limitOfCategories, places-1)
		}
		c.checkPointsAtNumbers(f, c.EveryLevel(c.Axes[place]), at)
	}
	if err != nil || !f.IsContinuous() || slices.Contains(c.doc.inherited, "figures") { // An inherited figure is left out instead.
		return
	}
	where, err := c.Filter(c.Axes, f.Where)
	if err != nil { // The caller reports it.
		return
	}
	shown := c.Axes[place]
	if wanted, isFiltered := where[f.X]; isFiltered {
		shown.Levels = slices.DeleteFunc(slices.Clone(shown.Levels), func(l Level) bool { return !slices.Contains(wanted, l.Name) })
	}
	key := "x_axis.continuous"
	if f.XAxis.Continuous == nil {
		key = "x_axis.scale"
	}
	_, err = shown.Dimension()
	c.Try(at(key), err)
}

// checkPointsAtNumbers blames a published point that has no place among categories that are plain numbers.
func (c *Checker) checkPointsAtNumbers(f FigureSpec, axis Axis, at func(string) string) {
	var values []float64
	for _, level := range axis.Levels {
		x, isNumber := level.Number()
		if !isNumber {
			return
		}
		values = append(values, x)
	}
	for k, p := range f.Published {
		for _, point := range p.Points {
			c.Want(len(point) == 0 || slices.Contains(values, point[0]), at(fmt.Sprintf("published.%d.points", k)),
				"%s has no place among the categories; use an x from %v, or remove `continuous: false`", asYAML{point}, asYAML{values})
		}
	}
}

func isNoNumber(l Level) bool {
	_, isNumber := l.Number()
	return !isNumber
}

const limitOfCategories = "with `continuous: false`, the values are at the positions 0 to %v; remove this limit, and select values with `where`"
