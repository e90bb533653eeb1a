package define

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// PanelsSpec splits a figure into panels with shared axes. A bare string is its By.
type PanelsSpec struct {
	By     string            `key:"by" need:"an axis of the sweep, or y"`
	Titles map[string]string `key:"titles"` // by the name of the axis's value
}

// PanelAxis returns the axis of the sweep that gets a panel per value, or "" if the figure asks for none.
func (f FigureSpec) PanelAxis() string {
	if f.Panels == nil || f.Panels.By == "y" {
		return ""
	}
	return f.Panels.By
}

// HasPanelPerLine reports whether each entry of Y gets its own panel.
func (f FigureSpec) HasPanelPerLine() bool {
	return f.Panels != nil && f.Panels.By == "y" || (f.IsTradeOff() || f.IsHeatmap()) && len(f.Y) > 1 || f.Kind == "dots" && !f.IsList()
}

// IsList reports whether the figure is a dot plot of single numbers, with a row for each entry of Published, Y, and Quoted.
func (f FigureSpec) IsList() bool { return f.Kind == "dots" && f.X == "" }

// Name is the line's label, or else its expression.
func (l Line) Name() string { return cmp.Or(l.Label, l.Value) }

// checkPanels checks the key `panels`, and that each published series can find its panel.
func (c *Checker) checkPanels(f FigureSpec, at func(string) string) {
	var names []string
	for _, line := range f.Y {
		names = append(names, line.Name())
	}
	for i, p := range f.Published {
		key := at(fmt.Sprintf("published.%d.panel", i))
		switch {
		case !f.HasPanelPerLine():
			c.Want(p.Panel == "", key, "the figure has no panel per entry of y; add `panels: y`, or select a panel of an axis with `where`")
		case p.Panel == "":
			c.Want(len(names) == 1, key, "missing; expected the label of an entry of y: %s", strings.Join(names, ", "))
		default:
			c.Want(slices.Contains(names, p.Panel), key, "%q is not the label of an entry of y; expected one of %s", p.Panel, strings.Join(names, ", "))
		}
	}
	if f.Panels == nil {
		return
	}
	c.Want(f.Kind != "map", at("panels"), "a map already has a panel per configuration; remove panels")
	if f.PanelAxis() == "" {
		c.Want(f.Panels.Titles == nil, at("panels.titles"), "with `by: y`, each panel's title is the label of its entry of y; remove titles")
		c.Want(f.Quoted == nil || len(f.Y) == 1, at("quoted"), "a quoted line would appear in every panel; remove quoted, or draw it in a figure of its own")
	} else if _, err := c.Axes.Find(f.PanelAxis()); err == nil {
		for _, name := range slices.Sorted(maps.Keys(f.Panels.Titles)) {
			c.filter(at("panels.titles."+name), map[string]any{f.PanelAxis(): name})
		}
	}
}
