package sweep

import (
	"fmt"
	"slices"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/trial"
)

// step is one source of values. A source that isn't swept is an axis with a single level.
type step struct {
	place place
	axes  define.Axes
}

// listSteps states the order of overrides: each step overrides the ones before it, and the first overrides the
// defaults and the preset. Building configurations, warnings, errors and the list of settings all follow it.
//
// flags are the parameters of --set that the definition doesn't sweep. A control is the last of the swept axes.
func listSteps(d *define.Definition, profile define.Profile, flags, swept define.Axes) []step {
	only := func(set map[string]any) define.Axes { return define.Axes{{Levels: []define.Level{{Set: set}}}} }
	var early, inLayers define.Axes
	for _, flag := range flags {
		if belowLayers.MatchString(flag.Key) {
			inLayers = append(inLayers, flag)
		} else {
			early = append(early, flag)
		}
	}
	return []step{
		{inSection, only(map[string]any{"system": d.System, "network": d.Network, "faults": d.Faults, "run": d.Run})}, // merged with the base's
		{inProfile, only(d.Profiles[string(profile)].Set)},
		{inFlag, early},
		{inAxis, swept},
		{inFlag, inLayers}, // last, because a variant may replace the whole list of layers
	}
}

// build makes the configurations of the grid's axes. base has everything but the sections, and each flag has one level.
func (p *Grid) build(base trial.Spec, flags define.Axes) error {
	p.Configurations = []Configuration{{Spec: base}}
	protocol := ""
	var deferred []pathValue // of the profile
	given := slices.DeleteFunc(slices.Clone(flags), p.isWANTimer)
	for _, s := range listSteps(p.Definition, p.Profile, given, p.Axes) {
		var err error
		switch spec := &p.Configurations[0].Spec; s.place {
		case inSection:
			d := p.Definition
			spec.System, spec.Network, spec.Faults, spec.Run = d.System, d.Network, d.Faults, d.Run
		case inProfile:
			deferred, err = p.applyProfile(spec, s.axes[0].Levels[0].Set)
		case inFlag:
			err = p.applyFlags(s.axes)
		case inAxis:
			protocol = protocolOf(spec.System)
			if err = p.multiply(*spec); err == nil {
				err = p.completeLayers(deferred, given)
			}
		}
		if err != nil {
			return err
		}
	}
	p.fillVariables()
	p.applyWANTimers(flags)
	p.shedKeys(protocol)
	return p.checkShed(given)
}

// applyProfile applies the profile's set. It returns the settings of layers that an axis places, which have to wait for it.
func (p *Grid) applyProfile(spec *trial.Spec, set map[string]any) (deferred []pathValue, err error) {
	for _, path := range inOrder(set) {
		if value := (pathValue{path, set[path]}); p.isPlacedByAxis(*spec, value) {
			deferred = append(deferred, value)
		} else if err := setInPlace(spec, path, set[path]); err != nil {
			return nil, p.blameProfile(path, err)
		}
	}
	return deferred, nil
}

func (p *Grid) blameProfile(path string, err error) error {
	return p.Definition.Blame("profiles."+string(p.Profile)+".set."+path, "%v", err)
}

// completeLayers applies the profile's deferred settings to each configuration, and puts its layers in order.
func (p *Grid) completeLayers(deferred []pathValue, flags define.Axes) error {
	earlier := []map[string]any{{"system.layers": p.Definition.System["layers"]}, p.Definition.Profiles[string(p.Profile)].Set}
	for i := range p.Configurations {
		c := &p.Configurations[i]
		later := p.listSets(*c, flags)
		for _, set := range deferred {
			if err := applyWhereLayerRuns(&c.Spec, set, later); err != nil {
				return p.blameProfile(set.path, err)
			}
		}
		if err := placeUnlistedLayer(&c.Spec, slices.Concat(earlier, later)); err != nil {
			return err
		}
	}
	return nil
}

// applyFlags applies --set. Except for the keys of layers, it runs before the axes, when there is only one configuration.
func (p *Grid) applyFlags(flags define.Axes) error {
	spec, choosesDataset := &p.Configurations[0].Spec, false
	for _, flag := range flags {
		set := pathValue{flag.Key, flag.Levels[0].Value}
		at := slices.IndexFunc(p.Axes, func(a define.Axis) bool { return a.Sets(set.path) })
		if at >= 0 && !slices.ContainsFunc(p.Axes, set.repeats) {
			return fmt.Errorf("--set %s has no effect in %s, because the %s axis overrides it; %s",
				set.path, p.Definition.ID, p.Axes[at].Name, adviseVariantFor(set, p.Definition.EveryLevel(p.Axes[at])))
		}
		var err error
		if belowLayers.MatchString(set.path) {
			err = p.setInLayers(set)
		} else {
			err = setPath(spec, set.path, set.value)
		}
		if err != nil {
			return fmt.Errorf("--set %s: %w", set.path, err)
		}
		choosesDataset = choosesDataset || set.path == "network.dataset" && set.value != nil
	}
	for _, other := range insteadOfDataset {
		if choosesDataset {
			_ = setPath(spec, "network."+other, nil) // fails only if it is not there
		}
	}
	return nil
}
