package run

import (
	"fmt"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/trial"
)

// AddedAxes returns the axes that --set has added. They are the last of the plan's axes.
func (p *Plan) AddedAxes() define.Axes {
	return slices.DeleteFunc(slices.Clone(p.Settings), func(a define.Axis) bool { return len(a.Levels) < 2 })
}

// nameSettings names each setting after the last part of its path, as a sweep does. If that name is
// ambiguous, it uses the whole path: system.members becomes system_members.
func (p *Plan) nameSettings() {
	lastPart := func(a define.Axis) string { return a.Key[strings.LastIndexByte(a.Key, '.')+1:] }
	for i, setting := range p.Settings {
		name := lastPart(setting)
		shared := slices.ContainsFunc(p.Settings, func(other define.Axis) bool { return other.Key != setting.Key && lastPart(other) == name })
		if shared || name == "x" || !define.IsName(name) || slices.Contains(p.Definition.Names(), name) {
			name = strings.ReplaceAll(setting.Key, ".", "_")
		}
		p.Settings[i].Name = name
	}
}

// findTextsWithCommas returns the keys of the overrides whose commas are part of a single value, such as
// a custom layer's "zones=a,b". Only the world knows a key's type, so a value stays whole if the world accepts it.
func (l *Runner) findTextsWithCommas(d *define.Definition) []string {
	var ambiguous []int
	for i, o := range l.Overrides {
		if value, _ := o.Plain(o.Value); value == o.Value && len(o.Split()) > 1 && o.Key != "measure" && findAxis(d.Axes, o.Key) < 0 {
			ambiguous = append(ambiguous, i)
		}
	}
	for whole := 1<<len(ambiguous) - 1; whole > 0; whole-- { // a bit for each value, so a set comes before its subsets
		probe := *l
		probe.Overrides = slices.Clone(l.Overrides)
		for bit, i := range ambiguous {
			if o := &probe.Overrides[i]; whole&(1<<bit) != 0 {
				probe.unsplit = append(probe.unsplit, o.Key)
			} else {
				o.Value = define.InYAML(o.Split()[0])
			}
		}
		if p, err := probe.keyed(d, true); err == nil && slices.ContainsFunc(p.Cells, l.mayCheck) {
			return probe.unsplit
		}
	}
	return nil
}

// buildCells makes the plan's cells, and appends the added axes to its own. It builds the sweep once for each
// combination of the settings, so that every cell is the one that a run with those single values would have.
func (p *Plan) buildCells(base trial.Spec) error {
	var cells []Cell
	combinations := p.Settings.Multiply()
	for k, levels := range combinations {
		var sets []pathValue
		var added []define.Level
		for i, level := range levels {
			sets = append(sets, pathValue{p.Settings[i].Key, level.Value})
			if len(p.Settings[i].Levels) > 1 {
				added = append(added, level)
			}
		}
		part := *p
		part.Narrowed = nil
		if err := part.buildSweep(base, sets); err != nil {
			return err
		}
		if k == 0 {
			cells, p.Narrowed = make([]Cell, len(part.Cells)*len(combinations)), append(p.Narrowed, part.Narrowed...)
		}
		for i, c := range part.Cells {
			c.Levels = append(slices.Clip(c.Levels), added...)
			cells[i*len(combinations)+k] = c
		}
	}
	p.noteOverruledSettings()
	p.Cells, p.Axes = cells, append(p.Axes, p.AddedAxes()...)
	return nil
}

// noteOverruledSettings names the variants that a --set doesn't change.
func (p *Plan) noteOverruledSettings() {
	for _, setting := range p.Settings {
		for _, axis := range p.Axes {
			var names []string
			for _, level := range axis.Levels {
				if overrules(level, setting.Key) {
					names = append(names, level.Name)
				}
			}
			if names != nil {
				p.Narrowed = append(p.Narrowed, fmt.Sprintf("--set %s has no effect on %s=%s, where the sweep sets that key.",
					setting.Key, axis.Name, strings.Join(names, ",")))
			}
		}
	}
}

// overrules reports whether a level replaces what --set gives a key. Layers have their own rule: see [Plan.setInLayers].
func overrules(level define.Level, key string) bool {
	return !belowLayers.MatchString(key) && slices.ContainsFunc(inOrder(level.Set), func(path string) bool { return isAtOrBelow(key, path) })
}

// SettingIn returns the value that one of the plan's settings has in a cell. A single value gives way to a
// variant's own. An added axis always has the cell's level, which tells the configurations apart.
func (p *Plan) SettingIn(c Cell, setting define.Axis) define.Level {
	if at := findAxis(p.Axes, setting.Key); at >= 0 {
		return c.Levels[at]
	}
	for _, level := range slices.Backward(c.Levels) {
		if overrules(level, setting.Key) {
			return define.LevelOf(setting.Key, c.Spec.Given(setting.Key))
		}
		if own := level.Set[setting.Key]; own != nil && setting.Levels[0].Value != nil {
			return define.LevelOf(setting.Key, own)
		}
	}
	return setting.Levels[0]
}
