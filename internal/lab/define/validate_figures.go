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
		c.checkTradeOff(f, at)
		c.Want(!f.HasPoints() || f.X != "" || f.IsList(), at("x"), "missing; expected an axis of the sweep")
		c.filter(at("where"), f.Where)
		c.bounds(at("x_axis"), f.XAxis)
		c.bounds(at("y_axis"), f.YAxis)
		c.Want(f.Kind == "xy" || !f.Shows("points"), at("show"), "points requires `kind: xy`; remove it from show")
		c.Want(len(f.Band) == 2 && f.Band[0] >= 0 && f.Band[0] < f.Band[1] && f.Band[1] <= 1, at("band"),
			"%s is not valid; expected two quantiles, the lower first, such as [0.05, 0.95]", asYAML{f.Band})
		c.figureAxes(f, at)
		c.checkContinuous(f, at)
		c.Want(f.Bins >= 0 && f.Bins <= 1000, at("bins"), "%d is not valid; expected 1 to 1000", f.Bins)
		c.Want(f.Kind != "map" || len(f.Y) == 1, at("y"), "a map figure cannot have %d entries; list exactly one metric, which must be a map", len(f.Y))
		c.Want(f.Kind == "map" || f.Labels == nil, at("labels"), "not supported with `kind: %s`; remove labels, or use `kind: map`", f.Kind)
		for _, axis := range slices.Sorted(maps.Keys(f.Levels)) {
			c.axis(at("levels."+axis), axis)
			c.Want(strings.Contains(f.Levels[axis], "{}"), at("levels."+axis), "%q has no placeholder; add {} where the value should appear", f.Levels[axis])
		}
		c.Want(f.Kind == "xy" || f.IsList() || f.Quoted == nil, at("quoted"),
			"not supported with `kind: %s`; remove quoted, or use `kind: xy`, or `kind: dots` without x", f.Kind)
		c.Want(f.Kind == "curve" || f.Events == nil, at("events"), "not supported with `kind: %s`; remove events, or use `kind: curve`", f.Kind)
		c.lines(f, at)
		c.checkPanels(f, at)
		if f.Kind == "dots" {
			c.checkDots(f, at)
		}
		if f.IsHeatmap() {
			c.checkHeatmap(f, at)
		}
	}
}

// checkTradeOff checks the keys that only a trade-off figure has, and those that it has no use for.
func (c *Checker) checkTradeOff(f FigureSpec, at func(string) string) {
	if !f.IsTradeOff() {
		c.Want(f.Along == "", at("along"), "not supported with `kind: %s`; remove along, or use `kind: tradeoff`", f.Kind)
		c.Want(f.Background == nil, at("background"), "not supported with `kind: %s`; remove background, or use `kind: tradeoff`", f.Kind)
		c.Want(!slices.Contains(c.Measure, f.X) && !strings.Contains(f.X, "("), at("x"),
			"%s is not an axis of the sweep; to plot one metric against another, use `kind: tradeoff`", f.X)
		return
	}
	c.Want(f.X != "", at("x"), "missing; expected a metric or an expression")
	_, err := c.Axes.Find(f.X)
	c.Want(err != nil, at("x"), "%s is an axis of the sweep; give a metric or an expression, or use `kind: xy`", f.X)
	c.Want(f.Reference == nil, at("reference"), "`kind: tradeoff` cannot draw formulas; remove the key")
	c.Want(f.Published == nil, at("published"), "`kind: tradeoff` cannot draw published points; remove the key")
	c.Want(!f.Shows("trials") && !f.Shows("band"), at("show"), "`kind: tradeoff` can show only confidence intervals; use [interval] or []")
	c.Want(len(f.Y) == 1 || f.YAxis.Label == "", at("y_axis.label"), "each entry of y gets its own panel; set label on those entries instead")
	if f.Background != nil {
		c.filter(at("background.where"), f.Background.Where)
		for _, axis := range slices.Sorted(maps.Keys(f.Background.Where)) {
			tellsApart := f.Series == nil || slices.Contains(f.Series, axis) || axis == f.Along
			c.Want(tellsApart, at("background.where"), "%s doesn't tell the points apart; use an axis listed in series", axis)
		}
	}
}

// checkDots blames the keys that a dot plot has no use for.
func (c *Checker) checkDots(f FigureSpec, at func(string) string) {
	c.Want(f.Reference == nil, at("reference"), "`kind: dots` cannot draw formulas; use `kind: xy`")
	for i, p := range f.Published {
		c.Want(p.Draw == "" || p.Draw == "points", at(fmt.Sprintf("published.%d.draw", i)), "`kind: dots` cannot join published points; remove draw")
	}
	c.Want(!f.Shows("trials") && !f.Shows("band"), at("show"), "`kind: dots` can show only confidence intervals; use [interval] or []")
	c.Want(f.XAxis == AxisSpec{}, at("x_axis"), "not supported with `kind: dots`, where x selects the rows; use y_axis to set the scale")
	c.Want(f.YAxis.Label == "" || f.IsList(), at("y_axis.label"), "with `kind: dots`, each panel has its own label; set label on the entries of y instead")
	for i, line := range f.Y {
		c.Want(line.Style == "", at(fmt.Sprintf("y.%d.style", i)), "a dot plot panel cannot have a style; set style on a variant in the sweep instead")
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
		if f.IsList() {
			c.Want(len(p.Points) == 1 && (len(p.Points[0]) == 1 || len(p.Points[0]) == 3), key+"points",
				"%s is not valid in a dot plot without x; expected one number, or [[value, low, high]]", asYAML{p.Points})
			continue
		}
		for n, point := range p.Points {
			c.Want(len(point) == len(p.Points[0]) && (len(point) == 2 || len(point) == 4), fmt.Sprintf("%spoints.%d", key, n),
				"%s is not valid; expected [x, y] or [x, y, low, high], in the same form for every point", asYAML{point})
		}
	}
}

// bounds blames bounds that no axis can have.
func (c *Checker) bounds(key string, a AxisSpec) {
	positive := func(name string, bound *float64) {
		if a.Scale == "log" && bound != nil {
			c.Want(*bound > 0, key+"."+name, "%v is not valid on a logarithmic axis; expected a number above 0", *bound)
		}
	}
	positive("min", a.Min)
	positive("max", a.Max)
	if a.Min != nil && a.Max != nil {
		c.Want(*a.Min < *a.Max, key+".min", "%v is not valid; it must be less than max (%v)", *a.Min, *a.Max)
	}
}

// figureAxes blames axes of the sweep that are not there or that a figure uses twice.
func (c *Checker) figureAxes(f FigureSpec, at func(string) string) {
	used := map[string]string{}
	use := func(key, axis string) {
		c.axis(at(key), axis)
		c.Want(axis == "" || used[axis] == "", at(key), "%s is already used as the figure's %s; use each axis only once", axis, used[axis])
		used[axis] = key
	}
	if !f.IsTradeOff() {
		use("x", f.X)
	}
	use("facet", f.Facet)
	use("panels", f.PanelAxis())
	for _, axis := range f.Series {
		use("series", axis)
	}
	if !slices.Contains(f.Series, f.Along) { // Either key gives the axis's values a point each.
		use("along", f.Along)
	}
}

func (c *Checker) pictures() {
	taken := map[string]bool{}
	for _, f := range c.Figures {
		taken[f.Name] = true
	}
	for i, s := range c.Pictures {
		at := func(key string) string { return fmt.Sprintf("pictures.%d.%s", i, key) }
		c.Want(isID(s.Name) && !taken[s.Name], at("name"), "%q is not valid; expected a lowercase name that no other figure or picture uses", s.Name)
		taken[s.Name] = true
		c.Want(s.Seed > 0, at("seed"), "%d is not valid; expected a trial number, starting at 1", s.Seed)
		c.filter(at("where"), s.Where)
		for _, axis := range c.Axes {
			level, given := s.Where[axis.Name]
			_, several := level.([]any)
			c.Want(given && !several, at("where"), "a picture shows a single trial; select exactly one value of %s from %s",
				axis.Name, strings.Join(c.EveryLevel(axis).names(), ", "))
		}
	}
}
