package sweep

import (
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/worlds/settings"
)

// Setting is the value that a key has in a configuration.
type Setting struct {
	Key    string `json:"key"`
	Value  any    `json:"value"`
	Source string `json:"source"` // such as "default", "preset lan" or "variant swim"
}

// SettingList is a grid's configurations with presets and defaults expanded.
type SettingList struct {
	// Shared are the settings that all configurations have.
	Shared []Setting
	// Own has the other settings of each configuration.
	Own [][]Setting
	// Notes describe what no key can express.
	Notes []string
}

// ListSettings resolves every configuration, and finds where each value came from.
func (p *Grid) ListSettings() (list SettingList) {
	var resolver settings.Resolver
	finder, trials := p.newSourceFinder(), p.describeTrials()
	for _, c := range p.Configurations {
		resolved := resolver.Resolve(c.Spec)
		applied := finder.listApplied(c)
		own := make([]Setting, 0, len(resolved.Settings)+1)
		for _, s := range resolved.Settings {
			source := finder.describeSource(s, applied)
			if variables := p.findVariables(c, s.WrittenAt); s.WrittenAt != "" && variables != nil {
				source = "axis " + p.Axes[variables[0]].Name
			}
			own = append(own, Setting{s.Key, s.Value, source})
		}
		list.Own = append(list.Own, append(own, trials))
		for _, note := range resolved.Notes {
			if !slices.Contains(list.Notes, note) {
				list.Notes = append(list.Notes, note)
			}
		}
	}
	isShared := map[string]bool{}
	for _, column := range tabulate(list.Own) {
		if isShared[column.key] = len(column.values) == 1; isShared[column.key] {
			list.Shared = append(list.Shared, column.merge(Indexes(list.Own)))
		}
	}
	for i, own := range list.Own {
		list.Own[i] = slices.Clone(slices.DeleteFunc(own, func(s Setting) bool { return isShared[s.Key] }))
	}
	return list
}

func (p *Grid) describeTrials() Setting {
	switch d, profile := p.Definition, string(p.Profile); {
	case p.Trials != d.Trials[profile]:
		return Setting{"trials", p.Trials, "--set"}
	case d.Control() != nil:
		return Setting{"trials", p.Trials, "control " + d.Control().Name}
	case !d.States("trials." + profile):
		return Setting{"trials", p.Trials, "default"}
	default:
		return Setting{"trials", p.Trials, p.nameDefinition(p.definitionOf(p.findAuthor("trials", profile)))}
	}
}

// sourceFinder finds the assignment behind each written value.
type sourceFinder struct {
	*Grid
	all    []assignment
	leaves [][]pathValue // of each assignment
}

func (p *Grid) newSourceFinder() sourceFinder {
	f := sourceFinder{Grid: p, all: p.listAssignments()}
	for _, a := range f.all {
		f.leaves = append(f.leaves, leavesOf(a.path, a.value))
	}
	return f
}

// listApplied returns the last assignment to each path whose value the configuration has.
func (f sourceFinder) listApplied(c Configuration) map[string]*assignment {
	applied := map[string]*assignment{}
	for i := range f.all {
		if a := &f.all[i]; a.appliesTo(c) && a.level.Changes(f.Axes, c.Levels) {
			for _, leaf := range f.leaves[i] {
				if c.has(leaf) {
					applied[byLayerName(c.Spec, leaf.path)] = a
				}
			}
		}
	}
	return applied
}

func (f sourceFinder) describeSource(s settings.Setting, applied map[string]*assignment) string {
	d, a := f.Definition, applied[s.WrittenAt]
	switch {
	case s.Preset != "":
		return "preset " + s.Preset
	case s.WrittenAt == "" && s.Key == "run.duration":
		return "the faults"
	case s.WrittenAt == "":
		return "default"
	case a == nil && s.Key == "worlds" && f.World != nil && f.World.Name() != d.Worlds[0]:
		return "--world"
	case a == nil && s.Key == "measure" && f.AskedMetrics != nil:
		return "--set"
	case a == nil && !d.States(s.Key) && s.Key == "worlds":
		return "default"
	case a == nil && (s.Key == "worlds" || s.Key == "measure"):
		return f.nameDefinition(d.AuthorOf(s.Key))
	case a == nil:
		return f.nameDefinition(f.definitionOf(original))
	}
	return f.nameAssignment(a)
}

// nameAssignment says where an assignment is written.
func (p *Grid) nameAssignment(a *assignment) string {
	switch control := p.Definition.Control(); {
	case a.place == inFlag:
		return "--set"
	case a.place == inProfile:
		return "profile " + string(p.Profile)
	case a.place == inAxis:
		return "axis " + p.Axes[a.axis].Name
	case a.place == inVariant && control != nil && p.Axes[a.axis].Name == define.ControlAxis:
		return "control " + control.Name
	case a.place == inVariant:
		return "variant " + a.level.Name
	}
	return p.nameDefinition(p.definitionOf(a.author))
}

// definitionOf returns the grid's definition, or the one among its bases that an author stands for.
func (p *Grid) definitionOf(by author) *define.Definition {
	d := p.Definition
	for authorOf(d) > by {
		d = d.Base()
	}
	return d
}

// nameDefinition gives a base with its version, because a later one may have other values.
func (p *Grid) nameDefinition(d *define.Definition) string {
	if d.Loose() {
		return d.File()
	}
	id, _, _ := strings.Cut(d.ID, "~") // A control has its experiment's sections.
	if authorOf(d) < authorOf(p.Definition) {
		return d.Pinned()
	}
	return id
}
