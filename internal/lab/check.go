package lab

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/lockfile"
	"github.com/swimlab/swimlab/internal/lab/run"
)

// check finds what only those see who know the worlds' measures, the language of
// expressions, the figures' styles and what was published.
func (project *Project) check(d *define.Definition) error {
	c := &define.Checker{Definition: d}
	if lock, err := project.LockOf(d); err == nil && !d.Superseded() { // who needs the lock complains of it
		entry, _ := lock.Experiment(d.ID)
		c.Want(d.Version >= entry.Version, "version", "%d is lower than version %d, which %s records; restore that version, or use a higher one if the experiment has changed",
			d.Version, entry.Version, lockfile.Path)
	}
	// Slips of measures' names come before the figures and claims that name them rightly.
	// Any other mistake is for the world to tell.
	known := slices.Sorted(maps.Keys(project.curves()))
	for i, name := range d.Measure {
		key, near := fmt.Sprintf("measure.%d", i), define.Nearest(name, known)
		c.Want(!slices.Contains(judge.Syntax, name), key, "%s is already the name of a function; rename the metric", name)
		c.Want(slices.Contains(known, name) || near == "", key, "unknown metric %s (did you mean %s?); run `repro measures` to list the metrics", name, near)
	}
	for _, axis := range d.Axes {
		c.Want(!slices.Contains(judge.Syntax, axis.Name), axis.Path, "%s is already the name of a function; rename the axis", axis.Name)
		for _, level := range axis.Levels {
			project.checkStyle(c, level.Path+".style", level.Style)
		}
	}
	if err := c.Err(); err != nil {
		return err
	}
	if err := project.Limits.CheckCells(d, d.Axes); err != nil {
		return err
	}
	try := judge.Rehearse(d, project.curves())
	for i, f := range d.Figures {
		project.checkFigure(c, f, fmt.Sprintf("figures.%d.", i), try)
	}
	for i, t := range d.Tables {
		for k, column := range t.Columns {
			if column.Value != "" {
				c.Try(fmt.Sprintf("tables.%d.columns.%d.value", i, k), try.Column(t, column))
			}
		}
	}
	findQuoted(c)
	for i, v := range d.Values {
		if v.Value != "" {
			c.Try(fmt.Sprintf("values.%d.value", i), try.Numbers(v.Value))
		}
	}
	for _, claim := range d.Claims {
		key, err := try.Claim(claim)
		c.Try(claim.Path+"."+key, err)
	}
	return c.Err()
}

// checkFigure checks what a figure draws; key is where it stands.
func (project *Project) checkFigure(c *define.Checker, f define.FigureSpec, key string, try *judge.Rehearsal) {
	f.Series = append(slices.Clone(f.Series), f.PanelAxis(), f.Along) // An expression may use the value that these axes have at its point.
	if f.IsTradeOff() && f.X != "" {
		c.Try(key+"x", try.Line(f, define.Line{Value: f.X}))
	}
	for k, line := range f.Y {
		at := fmt.Sprintf("%sy.%d.", key, k)
		c.Want(f.Kind != "cdf" && f.Kind != "histogram" || !project.curves()[line.Value], at+"value", "%s is already a curve; use `kind: curve`", line.Value)
		c.Try(at+"value", try.Line(f, line))
		project.checkStyle(c, at+"style", line.Style)
	}
	for k, r := range f.Reference {
		at := fmt.Sprintf("%sreference.%d.", key, k)
		c.Try(at+"y", try.Reference(r.Y))
		project.checkStyle(c, at+"style", r.Style)
	}
	for k, p := range f.Published {
		project.checkStyle(c, fmt.Sprintf("%spublished.%d.style", key, k), p.Style)
	}
	for k, q := range f.Quoted {
		project.checkStyle(c, fmt.Sprintf("%squoted.%d.style", key, k), q.Style)
	}
}

// checkStyle blames a style that is one slip away from a registered one. Any other
// name that the registry does not hold is a look of its own.
func (project *Project) checkStyle(c *define.Checker, key, style string) {
	if style == "" || slices.Contains(project.Styles, style) {
		return
	}
	letters := func(s string) string { return strings.Trim(s, "0123456789") }
	for _, k := range project.Styles {
		c.Want(define.EditDistance(style, k) != 1 || letters(style) == letters(k), key,
			"unknown style %q (did you mean %s?); "+
				"use a style from internal/publish/draw/figure/styles.go, or give your own style a more distinct name", style, k)
	}
}

// checkUnits compares the units of expressions with one another, and with those
// that claims, values and columns are said to be in. It also looks for the parameters that values cite.
func checkUnits(p *run.Plan) error {
	c := &define.Checker{Definition: p.Definition}
	check := func(key, source, unitKey, unit string) {
		measured, err := judge.UnitOf(source, p.Units)
		c.Try(key, err)
		c.Want(unit == "" || measured == "" || judge.SameUnit(unit, measured), unitKey,
			"%s is not the unit of %s, which is in %s; correct the unit, or add a conversion factor to the expression", unit, source, measured)
	}
	for i, f := range p.Definition.Figures {
		if f.IsTradeOff() {
			check(fmt.Sprintf("figures.%d.x", i), f.X, "", "")
		}
		for k, line := range f.Y {
			// A period may last a second, so package figures checks the axes' units.
			check(fmt.Sprintf("figures.%d.y.%d.value", i, k), line.Value, "", "")
		}
	}
	for i, t := range p.Definition.Tables {
		for k, column := range t.Columns {
			key := fmt.Sprintf("tables.%d.columns.%d.", i, k)
			check(key+"value", column.Value, key+"unit", column.Unit)
		}
	}
	for i, v := range p.Definition.Values {
		key := fmt.Sprintf("values.%d.", i)
		check(key+"value", v.Value, key+"unit", v.Unit)
		if isWhole := !p.Overridden && p.Profile != define.Smoke; v.Parameter != "" && isWhole {
			_, err := judge.CiteParameter(p, p.All(), v.Parameter)
			c.Try(key+"parameter", err)
		}
	}
	for _, claim := range p.Definition.Claims {
		check(claim.Path+".measured", claim.Measured, claim.Path+".unit", claim.Unit)
		check(claim.Path+".expect", claim.Expect, claim.Path+".unit", claim.Unit)
	}
	return c.Err()
}
