// Package settings resolves a configuration's YAML, with presets and defaults expanded. A [Setup] has it as typed values
// for the program. A [List] has it for people, under the keys that an experiment definition uses, and a definition written
// from that list runs the same trials.
//
// The values come from the decoders that the simulators use. No trial imports this package, so editing it invalidates no cached trial.
package settings

import (
	"encoding/json"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/added"
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// Setting is the value of one key.
type Setting struct {
	Key   string // a dotted path, in which a number is a position in a list
	Value any    // plain data, as YAML gives it
	// WrittenAt is the path that the configuration sets, with layers by name. It is empty for a default or a preset's value.
	WrittenAt string
	// Preset names the preset that supplies the value, if any.
	Preset string
	// IsRedundant is true if the other settings spell out all that this one does, as they do for a preset of SWIM.
	IsRedundant bool
}

// List is everything that determines a configuration's trials. It omits keys that are unset or have no effect.
type List struct {
	Settings []Setting
	// Notes describe what no key can express, in sentences.
	Notes []string
}

// Find returns the setting with a key.
func (l List) Find(key string) (Setting, bool) {
	if at := slices.IndexFunc(l.Settings, func(s Setting) bool { return s.Key == key }); at >= 0 {
		return l.Settings[at], true
	}
	return Setting{}, false
}

func (l *List) remove(path string) {
	l.Settings = slices.DeleteFunc(l.Settings, func(s Setting) bool { return isAtOrBelow(s.Key, path) })
}

func isAtOrBelow(key, path string) bool {
	return strings.HasPrefix(key, path) && (len(key) == len(path) || key[len(path)] == '.')
}

// Resolver resolves the configurations of a sweep, and decodes each distinct section once.
// The zero value is ready to use, and isn't safe for concurrent use.
type Resolver struct{ known map[string]*List }

// Resolve returns a configuration's settings. If they can't be decoded, it lists the keys as written, with a note.
func (r *Resolver) Resolve(spec trial.Spec) (list List) {
	for _, part := range []*List{r.System(spec), r.Conditions(spec), r.Faults(spec)} {
		list.Settings, list.Notes = append(list.Settings, part.Settings...), append(list.Notes, part.Notes...)
	}
	return list
}

// remember returns the list that was made from the same inputs before, or else makes it.
func (r *Resolver) remember(makeList func() List, inputs ...any) *List {
	key, err := json.Marshal(inputs)
	if r.known == nil {
		r.known = map[string]*List{}
	}
	if r.known[string(key)] == nil || err != nil {
		r.known[string(key)] = new(makeList())
	}
	return r.known[string(key)]
}

// System returns the world and the system section, except for a cluster's size, on which no other setting depends.
// Like the other parts of a list, it is shared and must not be changed.
func (r *Resolver) System(spec trial.Spec) *List {
	inputs := []any{"system", spec.World, spec.System, spec.Network, spec.Run, spec.Faults, spec.Measure}
	if isCluster(spec) {
		section := maps.Clone(spec.System)
		delete(section, "members")
		inputs = []any{"system", spec.World, section}
	}
	return r.remember(func() List {
		list := listSystem(spec)
		if isCluster(spec) {
			list.remove("system.members")
		}
		return list
	}, inputs...)
}

// Conditions returns a cluster's size, its network and run sections, and the metrics.
// Vivaldi's sections depend on each other, so they are all in [Resolver.System].
func (r *Resolver) Conditions(spec trial.Spec) *List {
	inputs := []any{"conditions", isCluster(spec), spec.System["members"], spec.Network, spec.Run, spec.Measure}
	if spec.Run["duration"] == nil { // The faults determine it.
		inputs = append(inputs, spec.Faults)
	}
	return r.remember(func() List { return listConditions(spec) }, inputs...)
}

// Faults returns the keys that the faults use. It omits those that are off, because many of them exclude each other.
func (r *Resolver) Faults(spec trial.Spec) *List {
	// seed_by_faults hashes the faults as written, so one more key would change the random numbers.
	mayExpand := spec.Run["seed_by_faults"] != true && isCluster(spec)
	return r.remember(func() List { return listFaults(spec, mayExpand) }, "faults", mayExpand, spec.Faults)
}

func listSystem(spec trial.Spec) (list List) {
	list.Settings = []Setting{{Key: "worlds", Value: []any{spec.World}, WrittenAt: "world"}}
	d, err := decodeSystem(spec)
	if err != nil {
		defaults := added.DefaultsOf(added.AWorld, spec.World)
		list.addDefaults("system", defaults, spec.System)
		if !isCluster(spec) {
			list.addWritten("network", spec.Network)
			list.addWritten("run", spec.Run)
		}
		if defaults == nil {
			list.Notes = append(list.Notes, fmt.Sprintf("The defaults of the protocol %v in world %s aren't known, so only the keys that are set are listed.",
				spec.System["protocol"], spec.World))
		}
		return list
	}
	list.addSystem(spec, d)
	list.addMixed(spec, d)
	if spec.World != "simulation" {
		list.Notes = append(list.Notes, "In world "+spec.World+", defaults and presets are listed as the simulator has them. Real code may ignore some of them.")
	}
	return list
}

func listConditions(spec trial.Spec) (list List) {
	if isCluster(spec) {
		list.addWritten("system.members", spec.System["members"]) // With network.sites, the key is neither written nor allowed.
		if d, err := decodeConditions(spec); err == nil {
			list.addSections(spec, d)
		} else {
			list.addWritten("network", spec.Network)
			list.addWritten("run", spec.Run)
		}
	}
	for _, metric := range spec.Measure {
		if defaults := added.DefaultsOf(added.AMeasure, metric); defaults != nil {
			list.addDefaults("run.measures."+metric, defaults, spec.Given("run.measures."+metric))
		}
	}
	list.Settings = append(list.Settings, Setting{Key: "measure", Value: spec.Measure, WrittenAt: "measure"})
	return list
}

// Keys returns the paths that a protocol accepts under system, network and run, sorted. It omits those inside
// lists and optional sections, and returns nil for a protocol that the simulator lacks.
func Keys(protocol string) []string {
	spec := trial.Spec{World: "simulation", System: map[string]any{"protocol": protocol}, Network: map[string]any{"dataset": "any"}}
	if isCluster(spec) {
		spec.System["members"] = 100
	}
	d, err := decodeSystem(spec)
	if err != nil {
		return nil
	}
	if isCluster(spec) {
		d.sections["network"], d.sections["run"] = &scenario.Network{}, &scenario.Run{}
	}
	return slices.Sorted(maps.Keys(d.fields()))
}
