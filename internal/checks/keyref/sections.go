package keyref

import (
	"errors"
	"fmt"
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/added"
	"github.com/swimlab/swimlab/internal/trial/added/rollcall"
	"github.com/swimlab/swimlab/internal/trial/added/verdicttimer"
	"github.com/swimlab/swimlab/internal/trial/preset"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	_ "github.com/swimlab/swimlab/internal/worlds/detectors" // registers the other failure detectors
	"github.com/swimlab/swimlab/lifeguard/patience"
	"github.com/swimlab/swimlab/vivaldi/frog"
	"github.com/swimlab/swimlab/vivaldi/newton"
)

// readKeys returns a tree of all keys. root is the repository's directory.
func readKeys(root string) (*entry, error) {
	top := &entry{}
	if err := top.addDefinition(root); err != nil {
		return nil, err
	}
	if err := top.addSWIM(root); err != nil {
		return nil, err
	}
	// The sections of trials stay together, so these go between run and the next top-level key.
	others := &entry{}
	others.addEntry(target, scenario.Target{})
	if err := others.addVivaldi(root); err != nil {
		return nil, err
	}
	for _, name := range added.Names(added.AProtocol) {
		others.addEntry(place{"system", name}, added.DetectorOf(name)())
	}
	top.children = slices.Insert(top.children, slices.Index(top.children, top.find("run"))+1, others.children...)
	return top, nil
}

// sparseDefinition has just enough for the parser to fill in the defaults of the definition and of its lists' items.
const sparseDefinition = `
title: t
system: {protocol: swim}
trials: {standard: 1}
measure: [m]
figures: [{y: [{value: m}]}]
pictures: [{name: p}]
`

// addDefinition adds the keys that package define reads.
func (e *entry) addDefinition(root string) error {
	d, err := define.Parse("experiments/PAPER/NAME.yaml", []byte(sparseDefinition))
	if d == nil { // Otherwise the defaults are there, although the definition can't run.
		return err
	}
	e.addKeys(place{}, only(d))
	for _, key := range e.descendants() {
		if d.States(strings.ReplaceAll(key.path, "[]", ".0")) { // written above, so not a default
			key.defaults = mapValues(key.defaults, func(v reflect.Value) reflect.Value { return reflect.Zero(v.Type()) })
		}
	}
	trials := e.find("trials")
	for _, profile := range define.Profiles {
		count := 0
		if profile == define.Smoke { // The other two come from trials.standard.
			count = d.Trials[string(profile)]
		}
		trials.addEntry(trials.child(string(profile)), count)
	}
	variant, err := mirrorStruct(root, "internal/lab/define", "bundle")
	if err != nil {
		return err
	}
	e.find("sweep").addKeys(place{path: "sweep.AXIS[]"}, only(variant))
	return nil
}

// addSWIM adds the keys below system, network, faults, and run for a SWIM cluster.
func (e *entry) addSWIM(root string) error {
	var systems []presetValue
	for _, name := range slices.Insert(scenario.PresetNames(), 0, "") {
		var s scenario.System
		if err := s.Read(withPreset(name, map[string]any{"members": 1})); err != nil {
			return err
		}
		if s.Members = 0; len(systems) == 0 || s.Preset != systems[0].preset {
			systems = append(systems, presetValue{s.Preset, reflect.ValueOf(s)})
		}
	}
	system := e.find("system")
	system.addKeys(system.place, systems)
	system.find("system.layers").addLayers(map[string]any{
		patience.Name: patience.Default(), rollcall.Name: rollcall.Default(), verdicttimer.Name: verdicttimer.Default(),
	})
	peer := system.addEntry(system.child("peer"), struct{}{})
	for _, dir := range []string{"internal/peer/virtual", "internal/peer/processes"} {
		section, err := mirrorStruct(root, dir, "Peer")
		if err != nil {
			return err
		}
		peer.addKeys(peer.place, only(section))
	}
	e.find("network").addKeys(place{path: "network"}, only(scenario.Network{}))
	e.find("faults").addKeys(place{path: "faults[]"}, only(scenario.Fault{}))
	run := e.find("run")
	run.addKeys(run.place, only(scenario.Run{}))
	_, runs, err := trial.Unpool(trial.Spec{})
	run.addEntry(run.child("pool"), runs)
	return err
}

// withPreset adds the preset to a system section, unless its name is empty.
func withPreset(name string, section map[string]any) map[string]any {
	if name != "" {
		section["preset"] = name
	}
	return section
}

func (e *entry) addLayers(defaults map[string]any) {
	for _, name := range slices.Sorted(maps.Keys(defaults)) {
		e.addEntry(e.child(name), defaults[name])
	}
}

// addVivaldi adds the sections system, network, faults, and run as the vivaldi protocol reads them.
func (e *entry) addVivaldi(root string) error {
	presets, err := readVivaldiPresets()
	if err != nil {
		return err
	}
	for _, section := range []struct{ path, goType string }{{"system", "system"}, {"network", "network"}, {"faults", "event"}, {"run", "run"}} {
		value, err := mirrorStruct(root, "internal/worlds/coordinates", section.goType)
		if err != nil {
			return err
		}
		switch at := (place{section.path, "vivaldi"}); section.path {
		case "system":
			system := e.addEntry(at, struct{}{})
			system.addKeys(at, mapValues(presets, func(algorithm reflect.Value) reflect.Value {
				filled := reflect.New(reflect.TypeOf(value)).Elem()
				filled.Set(reflect.ValueOf(value))
				filled.FieldByName("Vivaldi").Set(algorithm)
				return filled
			}))
			system.find("system.layers").addLayers(map[string]any{frog.Name: frog.Default(), newton.Name: newton.Default()})
		case "faults":
			e.addEntry(at, reflect.Zero(reflect.SliceOf(reflect.TypeOf(value))).Interface())
		default:
			e.addEntry(at, value)
		}
	}
	return nil
}

// readVivaldiPresets returns the settings of each preset, starting with the default. It takes the names from the error
// about an unknown one, because package preset doesn't export them.
func readVivaldiPresets() (presets []presetValue, err error) {
	_, err = preset.VivaldiOf("system", map[string]any{"preset": "?"})
	unknown, is := errors.AsType[*trial.KeyError](err)
	if !is {
		return nil, fmt.Errorf("an unknown Vivaldi preset gave %v; expected an error that lists the presets", err)
	}
	for _, name := range slices.Insert(regexp.MustCompile(", | or ").Split(unknown.Want, -1), 0, "") {
		v, err := preset.VivaldiOf("system", withPreset(name, map[string]any{}))
		if err != nil {
			return nil, err
		}
		if len(presets) == 0 || v.Preset != presets[0].preset {
			presets = append(presets, presetValue{v.Preset, reflect.ValueOf(v)})
		}
	}
	return presets, nil
}
