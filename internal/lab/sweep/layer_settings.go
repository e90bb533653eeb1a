package sweep

import (
	"fmt"
	"maps"
	"slices"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// This file keeps a layer's setting from changing more than it says: it moves no layer, and a profile's setting doesn't
// decide who runs the layer. For the settings of axes, see [Grid.findDeferred].

// parseLayerSetting returns the layer whose key or section a value sets. The layer has no name for any other value,
// including one that only turns a layer on or off.
func parseLayerSetting(set pathValue) (sweptLayer, role) {
	if set.value == nil {
		return sweptLayer{}, choosesLayer
	}
	return parseSweptLayer(define.Axis{Levels: []define.Level{{Set: map[string]any{set.path: set.value}}}}, set.path)
}

// setInPlace is [setPath], except that a layer that already runs keeps its place in the order, even if it comes from the
// preset and so isn't listed.
func setInPlace(spec *trial.Spec, path string, value any) error {
	layer, _ := parseLayerSetting(pathValue{path, value})
	if layer.name != "" && layer.runsIn(*spec) {
		if err := setPath(spec, layer.list, scenario.ExpandLayers(*spec, layer.list)); err != nil {
			return err
		}
	}
	return setPath(spec, path, value)
}

// isPlacedByAxis reports whether a profile's value is the setting of a layer, and an axis chooses where that layer runs.
func (p *Grid) isPlacedByAxis(base trial.Spec, set pathValue) bool {
	layer, own := parseLayerSetting(set)
	return layer.name != "" && slices.ContainsFunc(p.Axes, func(axis define.Axis) bool {
		places, _ := previewAxis(base, p.widenAxis(axis, axisPath{profileAxis, set.path}), layer, own)
		return places && !p.isControl(axis)
	})
}

// listSets returns what --set and the axes have set in a configuration since the profile, in order.
func (p *Grid) listSets(c Configuration, flags define.Axes) (sets []map[string]any) {
	for _, flag := range flags {
		if !belowLayers.MatchString(flag.Key) { // Those are still to come.
			sets = append(sets, flag.Levels[0].Set)
		}
	}
	for _, level := range c.Levels {
		if level.Changes(p.Axes, c.Levels) {
			sets = append(sets, level.Set)
		}
	}
	return sets
}

// applyWhereLayerRuns gives a profile's setting to a configuration that runs the layer. Each key that one of the later
// sets gives or removes keeps its value.
func applyWhereLayerRuns(spec *trial.Spec, set pathValue, later []map[string]any) error {
	isOverridden := func(path string) bool {
		return slices.ContainsFunc(later, func(other map[string]any) bool {
			_, isSet := other[path]
			return isSet || givesKey(other, path)
		})
	}
	layer, _ := parseLayerSetting(set)
	if !layer.runsIn(*spec) || layer.key != "" && isOverridden(set.path) {
		return nil
	}
	if section, setsSection := set.value.(map[string]any); setsSection && layer.key == "" {
		merged, _ := valueAt(*spec, set.path).(map[string]any)
		merged = maps.Collect(maps.All(merged))
		maps.DeleteFunc(merged, func(key string, _ any) bool { return !isOverridden(set.path + "." + key) })
		for key, value := range section {
			if !isOverridden(set.path + "." + key) {
				merged[key] = value
			}
		}
		set.value = merged
	}
	return setInPlace(spec, set.path, set.value)
}

// placeUnlistedLayer puts a layer that only a setting has listed first if the configuration's preset has it, and otherwise
// last. The setting may have applied while another preset was chosen. sets are all sources of values, in order.
func placeUnlistedLayer(spec *trial.Spec, sets []map[string]any) error {
	const list = "system.layers"
	items, _ := spec.System["layers"].([]any)
	if len(items) < 2 {
		return nil
	}
	var listed map[string]any
	isTuned := map[sweptLayer]bool{}
	for _, set := range sets {
		if layers, isSet := set[list]; isSet {
			listed = layersByName(layers)
		}
		for path, value := range set {
			layer, _ := parseLayerSetting(pathValue{path, value})
			isTuned[layer.withoutKey()] = true
		}
	}
	isListed := func(item any) bool { return listed[nameOfItem(item)] != nil }
	presetAlone := trial.Spec{System: map[string]any{"preset": spec.System["preset"]}}
	for at, item := range items {
		layer := sweptLayer{list: list, name: nameOfItem(item)}
		switch before, after := items[:at], items[at+1:]; {
		case !isTuned[layer] || isListed(item):
		case layer.runsIn(presetAlone):
			return setPath(spec, list, slices.Concat([]any{item}, before, after))
		case slices.ContainsFunc(after, isListed):
			return setPath(spec, list, slices.Concat(before, after, []any{item}))
		}
	}
	return nil
}

// warnOfLayersInBaselines returns a warning for each layer that only some values of an axis bring, and that a setting adds
// to the others. With --set, that can't be avoided, because each of its values has to run as it would alone.
func (p *Grid) warnOfLayersInBaselines() (warnings []string) {
	if len(p.Settings) == 0 || p.Definition.Control() != nil {
		return nil
	}
	all := slices.DeleteFunc(p.listAssignments(), func(a assignment) bool { return a.place == inSection })
	for _, settings := range groupBy(all, p.findTunedLayer) {
		layer, last := p.findTunedLayer(settings[0]), settings[len(settings)-1]
		if layer.name == "" {
			continue
		}
		others := slices.DeleteFunc(slices.Clone(all), func(a assignment) bool { return p.findTunedLayer(a) == layer })
		// The variant that brings the layer may have been left out of this run.
		isBrought := last.place == inFlag && p.isPlacedByAxis(sectionsOf(p.Definition), last.pathValue)
		var gainers []string
		for _, c := range p.Configurations {
			if layer.runsIn(p.rebuild(c, others)) {
				isBrought = true
			} else if layer.runsIn(c.Spec) {
				gainers = append(gainers, Name(p.Axes, c.Levels))
			}
		}
		if isBrought && gainers != nil {
			warnings = append(warnings, fmt.Sprintf("%s also adds the layer `%s` to %s, which wouldn't run it otherwise. "+
				"If that is your baseline, run it without this setting.", last.path, layer.name, listSome(gainers)))
		}
	}
	return warnings
}

// rebuild returns the parameters that a configuration would have with only some of the plan's assignments.
func (p *Grid) rebuild(c Configuration, some []assignment) trial.Spec {
	spec := sectionsOf(p.Definition)
	for _, a := range some {
		if a.appliesTo(c) {
			_ = setPath(&spec, a.path, a.value) // It only fails for a key that another assignment would have added.
		}
	}
	return spec
}

// findTunedLayer returns the layer that an assignment configures without choosing where it runs, or one without a name.
func (p *Grid) findTunedLayer(a assignment) sweptLayer {
	layer, r := parseLayerSetting(a.pathValue)
	if layer.name != "" && a.place == inVariant {
		_, r = parseSweptLayer(p.Definition.EveryLevel(p.Axes[a.axis]), a.path)
	}
	if r >= setsInSome {
		return sweptLayer{}
	}
	return layer.withoutKey()
}

func (l sweptLayer) withoutKey() sweptLayer { return sweptLayer{list: l.list, name: l.name} }

// warnOfKeptLayers returns a warning for each variant or --set whose null leaves a preset's layer running.
func (p *Grid) warnOfKeptLayers() (warnings []string) {
	for _, a := range p.listAssignments() {
		if a.value != nil || !layerPlace.MatchString(a.path) {
			continue
		}
		parts := belowLayers.FindStringSubmatch(a.path)
		layer := sweptLayer{list: parts[1], name: parts[2]}
		if slices.ContainsFunc(p.Configurations, func(c Configuration) bool { return a.appliesTo(c) && layer.runsIn(c.Spec) && a.holdsIn(c.Spec) }) {
			warnings = append(warnings, fmt.Sprintf("%s sets %s to null, but the layer still runs, with the preset's settings. To turn it off, use false. "+
				"To undo only a setting, set that key to null.",
				p.nameAssignment(&a), a.path))
		}
	}
	return warnings
}
