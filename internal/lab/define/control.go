package define

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

// ControlSpec is a negative control: a change under which some claims must fail.
type ControlSpec struct {
	Name   string         `key:"name" need:"a name, such as no-suspicion"`
	Change string         `key:"change" need:"what the control changes, in a few words"`
	Set    map[string]any `key:"set" need:"the parameters that it changes, by their dotted path"`
	Where  map[string]any `key:"where"` // selects the configurations to change (default: all)
	Sweep  map[string]any `key:"sweep"` // the subset of the sweep to run, written as in a profile
	Trials int            `key:"trials" need:"its number of seeds"`
	Fails  []string       `key:"fails" need:"the ids of the claims that must fail under it"`
}

// A control runs its subset of the sweep with and without the change, along an extra axis. The intact half shows that the
// change makes a claim fail, rather than the smaller sweep. That half usually reuses the experiment's trials.
const (
	ControlAxis = "control"
	Intact      = "intact"
	Changed     = "changed"
)

// controlMark separates an experiment's ID from its control's name.
const controlMark = "~"

// ControlOf is the experiment that this definition is a control of; nil for an experiment.
func (d *Definition) ControlOf() *Definition { return d.controlOf }

// Control returns the entry under `controls` that this definition was generated from, or nil if it isn't a control.
func (d *Definition) Control() *ControlSpec { return d.control }

// ControlDefinitions are the controls as definitions of their own, such as
// swim2002/fig4~no-loss. They are planned, run, stored and locked like any other.
func (d *Definition) ControlDefinitions() []*Definition {
	if d.old {
		return nil
	}
	all := make([]*Definition, len(d.Controls))
	for i := range d.Controls {
		all[i] = d.controlDefinition(i)
	}
	return all
}

// controlDefinition turns d.Controls[at] into an experiment that can be run.
// It has an extra axis, which runs the sweep with and without the control's
// change, and evaluates each claim under `fails` on both halves.
func (d *Definition) controlDefinition(at int) *Definition {
	spec, path := &d.Controls[at], fmt.Sprintf("controls.%d", at)
	c := *d
	c.controlOf, c.control = d, spec
	c.ID, c.Title = d.ID+controlMark+spec.Name, "Control of "+d.ID+": "+spec.Change
	c.Comparison = nil
	c.RecomputeLimit = (d.RecomputeLimit + 9) / 10 // A control has only a small part of the sweep to check.
	c.Figures, c.Pictures, c.Tables, c.Values, c.Claims, c.Controls, c.Scorecard = nil, nil, nil, nil, nil, nil, nil
	only, _ := d.Filter(d.Axes, spec.Where) // validate has already reported any error.
	c.Axes = append(slices.Clone(d.Axes), Axis{Name: ControlAxis, Path: path, Levels: []Level{
		{Name: Intact, Label: Intact, Path: path},
		{Name: Changed, Label: spec.Change, Set: spec.Set, Only: only, Path: path},
	}})
	c.Trials, c.Profiles = map[string]int{}, map[string]ProfileChange{}
	for _, profile := range Profiles {
		name := string(profile)
		c.Trials[name] = spec.Trials
		change := ProfileChange{Sweep: map[string]any{}, Set: d.Profiles[name].Set}
		maps.Copy(change.Sweep, d.Profiles[name].Sweep)
		maps.Copy(change.Sweep, spec.Sweep)
		if profile == Smoke { // which must stay cheap
			c.Trials[name] = 1
			maps.Copy(change.Sweep, d.Profiles[name].Sweep)
		}
		c.Profiles[name] = change
	}
	for _, claim := range d.ClaimsNamed(spec.Fails) {
		changed, intact := claim, claim
		changed.Side, intact.Side, intact.ID = Changed, Intact, claim.ID+controlMark+Intact
		changed.Finding, intact.Finding = "", ""
		c.Claims = append(c.Claims, changed, intact)
	}
	return &c
}

// ClaimsNamed returns the claims with the given IDs. The ID of an entry with an `each` key selects all the claims that it
// expands to.
func (d *Definition) ClaimsNamed(ids []string) []ClaimSpec {
	return slices.DeleteFunc(slices.Clone(d.Claims), func(c ClaimSpec) bool {
		return !slices.Contains(ids, c.ID) && !slices.Contains(ids, c.Entry)
	})
}

// Changes reports whether the level applies to the configuration with the given axis values. It is false only if a
// control's `where` excludes that configuration.
func (l Level) Changes(axes Axes, cell []Level) bool {
	for i, axis := range axes {
		if wanted, named := l.Only[axis.Name]; named && !slices.Contains(wanted, cell[i].Name) {
			return false
		}
	}
	return true
}

// controls validates the entries under the definition's `controls` key.
func (c *Checker) controls() {
	names := owners{}
	for i, control := range c.Controls {
		at := func(key string) string { return fmt.Sprintf("controls.%d.%s", i, key) }
		c.id(names, at("name"), control.Name)
		c.Want(control.Trials >= 1 && control.Trials <= maxTrials, at("trials"), "%d is not valid; expected 1 to %d trials", control.Trials, maxTrials)
		c.Want(!slices.Contains(c.Names(), ControlAxis), at("name"),
			"the name %s is reserved in a definition that has controls; rename the axis or metric that uses it", ControlAxis)
		c.filter(at("where"), control.Where)
		c.claimIDs(at("fails"), control.Fails)
		for _, target := range slices.Sorted(maps.Keys(control.Set)) {
			if err := CheckSectionPath(at("set."+target), target); err != nil {
				c.keep(at("set."+target), c.Wrap(err))
			}
		}
		for _, written := range slices.Sorted(maps.Keys(control.Sweep)) {
			c.part(at("sweep."+written), written, control.Sweep[written])
		}
	}
}

// part checks one entry of a control's `sweep`: written must be the key of an axis, and levels a list of values for it.
func (c *Checker) part(key, written string, levels any) {
	known := make([]string, len(c.Axes))
	for i, axis := range c.Axes {
		known[i] = strings.TrimPrefix(axis.Path, "sweep.")
	}
	at := slices.Index(known, written)
	list, _ := levels.([]any)
	c.Want(at >= 0, key, "the sweep has no axis %s%s; expected one of %s", written, meant{written, known}, strings.Join(known, ", "))
	c.Want(len(list) > 0, key, "%s is not valid; expected a list of values", asYAML{levels})
	if at >= 0 {
		c.filter(key, map[string]any{c.Axes[at].Name: levels})
		for _, value := range list { // Unlike a filter's values, these become the names of levels, so the spelling must match.
			name, _ := ScalarText(value)
			c.Try(key, c.hasLevel(c.Axes[at], name))
		}
	}
}

// claimIDs reports an error at key for an ID that matches no claim.
func (c *Checker) claimIDs(key string, ids []string) {
	var known []string
	for _, claim := range c.Claims {
		known = append(known, claim.Entry, claim.ID)
	}
	for _, id := range ids {
		c.Want(slices.Contains(known, id), key, "no claim has the id %s%s; use the id of a claim in this definition", id, meant{id, known})
	}
}
