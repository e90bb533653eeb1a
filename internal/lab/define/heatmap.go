package define

import (
	"fmt"
	"slices"
	"strings"
)

// IsHeatmap reports whether the figure has a column per value of X and a row per value of its only Series axis.
func (f FigureSpec) IsHeatmap() bool { return f.Kind == "heatmap" }

// listFreeAxes names the axes that could give a heat map its rows: those of which it shows several values, and that no other
// key uses. An axis that an extension adds doesn't count, because it gets panels.
func (d *Definition) listFreeAxes(f FigureSpec) (names []string) {
	author := d.AuthorOf("figures")
	where, _ := author.Filter(author.Axes, f.Where) // The checker reports any error.
	for _, axis := range author.Axes {
		isUsed := slices.Contains([]string{f.X, f.Facet, f.PanelAxis()}, axis.Name)
		if !isUsed && len(where[axis.Name]) != 1 && len(author.EveryLevel(axis).Levels) > 1 {
			names = append(names, axis.Name)
		}
	}
	return names
}

// checkHeatmap checks that a heat map has one axis for its rows, and none of the keys that it has no use for.
func (c *Checker) checkHeatmap(f FigureSpec, at func(string) string) {
	switch {
	case len(f.Series) == 0:
		c.Want(false, at("series"), "a heat map needs a second axis for its rows; name one here, add one to the sweep, or use `kind: xy`")
	case len(f.Series) > 1:
		c.Want(f.X == "", at("series"), "a heat map has one axis for its rows, but could use %s; name one in series, "+
			"and use panels, facet or where for any other whose trials shouldn't be pooled", strings.Join(f.Series, " or "))
	}
	c.Want(f.Reference == nil, at("reference"), "`kind: heatmap` cannot draw formulas; remove the key")
	c.Want(f.Published == nil, at("published"), "`kind: heatmap` cannot draw published points; remove the key")
	c.Want(f.Bins == 0, at("bins"), "`kind: heatmap` has a cell for each value of its axes; remove the key")
	c.Want(!f.Shows("trials") && !f.Shows("band"), at("show"), "`kind: heatmap` can show only confidence intervals; use [interval] or []")
	c.Want(f.XAxis.Scale == "" && f.XAxis.Min == nil && f.XAxis.Max == nil, at("x_axis"),
		"a heat map has a column for each value of x; remove scale, min and max, or move them to y_axis, which sets the color scale")
	for i, line := range f.Y {
		c.Want(line.Style == "", at(fmt.Sprintf("y.%d.style", i)), "a heat map has its own colors; remove style")
	}
}
