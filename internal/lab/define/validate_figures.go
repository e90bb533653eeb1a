package define

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

func (c *Checker) figures() {
	names := owners{}
	for i, f := range c.Figures {
		at := func(key string) string { return fmt.Sprintf("figures.%d.%s", i, key) }
		c.id(names, at("name"), f.Name)
		c.Want(!f.HasPoints() || f.X != "", at("x"), "missing; want an axis of the sweep")
		c.filter(at("where"), f.Where)
		c.bounds(at("x_axis"), f.XAxis)
		c.bounds(at("y_axis"), f.YAxis)
		c.Want(f.Kind == "xy" || !f.Shows("points"), at("show"), "points is for the kind xy; want show without it")
		c.Want(len(f.Band) == 2 && f.Band[0] >= 0 && f.Band[0] < f.Band[1] && f.Band[1] <= 1, at("band"),
			"%s is not valid; want two quantiles, the lower first, such as [0.05, 0.95]", asYAML{f.Band})
		c.figureAxes(f, at)
		c.Want(f.Bins >= 0 && f.Bins <= 1000, at("bins"), "%d is not valid; want 1 to 1000", f.Bins)
		c.Want(f.Kind != "map" || len(f.Y) == 1, at("y"), "%d lines; want one measure that is a map", len(f.Y))
		c.Want(f.Kind == "map" || f.Labels == nil, at("labels"), "kind %s has no places; want kind map", f.Kind)
		for _, axis := range slices.Sorted(maps.Keys(f.Levels)) {
			c.axis(at("levels."+axis), axis)
			c.Want(strings.Contains(f.Levels[axis], "{}"), at("levels."+axis), "%q has no place for the value; want {} in it", f.Levels[axis])
		}
		c.Want(f.Kind == "xy" || f.Quoted == nil, at("quoted"), "kind %s has no axis to draw a claim along; want kind xy", f.Kind)
		c.lines(f, at)
		if f.Kind == "dots" {
			c.checkDots(f, at)
		}
	}
}

// checkDots blames the keys that a dot plot has no use for.
func (c *Checker) checkDots(f FigureSpec, at func(string) string) {
	c.Want(f.Reference == nil, at("reference"), "kind dots draws no formulas; want kind xy")
	c.Want(f.Published == nil, at("published"), "kind dots draws no published points; want kind xy")
	c.Want(!f.Shows("trials") && !f.Shows("band"), at("show"), "kind dots shows only intervals; want [interval] or []")
	c.Want(f.XAxis == AxisSpec{}, at("x_axis"), "x names the rows of kind dots; want y_axis for the scale of its panels")
	c.Want(f.YAxis.Label == "", at("y_axis.label"), "each panel of kind dots has its own label; want it in y")
	for i, line := range f.Y {
		c.Want(line.Style == "", at(fmt.Sprintf("y.%d.style", i)), "a panel has no style; want it in a variant")
	}
}

// lines checks the closed forms and published points of a figure.
func (c *Checker) lines(f FigureSpec, at func(string) string) {
	for k, r := range f.Reference {
		c.axis(at(fmt.Sprintf("reference.%d.for", k)), r.For)
	}
	for k, p := range f.Published {
		key := at(fmt.Sprintf("published.%d.", k))
		c.filter(key+"where", p.Where)
		for n, point := range p.Points {
			c.Want(len(point) == len(p.Points[0]) && (len(point) == 2 || len(point) == 4), fmt.Sprintf("%spoints.%d", key, n),
				"%s is not valid; want [x, y] or [x, y, low, high], the same in all points", asYAML{point})
		}
	}
}

// bounds blames bounds that no axis can have.
func (c *Checker) bounds(key string, a AxisSpec) {
	positive := func(name string, bound *float64) {
		if a.Scale == "log" && bound != nil {
			c.Want(*bound > 0, key+"."+name, "%v is not valid on a logarithmic axis; want a number above 0", *bound)
		}
	}
	positive("min", a.Min)
	positive("max", a.Max)
	if a.Min != nil && a.Max != nil {
		c.Want(*a.Min < *a.Max, key+".min", "%v is not valid; want less than max, %v", *a.Min, *a.Max)
	}
}

// figureAxes blames axes of the sweep that are not there or that a figure uses twice, and
// a logarithmic scale for names.
func (c *Checker) figureAxes(f FigureSpec, at func(string) string) {
	used := map[string]string{}
	use := func(key, axis string) {
		c.axis(at(key), axis)
		c.Want(axis == "" || used[axis] == "", at(key), "%s is the figure's %s already; want each axis once", axis, used[axis])
		used[axis] = key
	}
	use("x", f.X)
	use("facet", f.Facet)
	for _, axis := range f.Series {
		use("series", axis)
	}
	if i, err := c.Axes.Find(f.X); err == nil && f.Kind == "xy" && f.XAxis.Scale == "log" {
		for _, level := range c.Axes[i].Levels {
			_, is := level.Number()
			c.Want(is, at("x_axis.scale"), "log is not valid: %s has the level %s, which is no number; want linear", f.X, level.Name)
		}
	}
}

func (c *Checker) pictures() {
	taken := map[string]bool{}
	for _, f := range c.Figures {
		taken[f.Name] = true
	}
	for i, s := range c.Pictures {
		at := func(key string) string { return fmt.Sprintf("pictures.%d.%s", i, key) }
		c.Want(isID(s.Name) && !taken[s.Name], at("name"), "%q is not valid; want a name that no figure or other picture has: lower-case words", s.Name)
		taken[s.Name] = true
		c.Want(s.Seed > 0, at("seed"), "%d is not valid; want the number of a trial, from 1", s.Seed)
		c.filter(at("where"), s.Where)
		for _, axis := range c.Axes {
			level, given := s.Where[axis.Name]
			_, several := level.([]any)
			c.Want(given && !several, at("where"), "a picture is of one trial; want one level of %s, one of %s", axis.Name, strings.Join(c.EveryLevel(axis).names(), ", "))
		}
	}
}
