package settings

import (
	"errors"
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/added"
	"github.com/swimlab/swimlab/internal/trial/keys"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/internal/worlds/coordinates"
)

// decoded is a configuration as a simulator reads it.
type decoded struct {
	sections   map[string]any                // pointers to structs, by the section's name
	findUnread func(trial.Spec) trial.Unread // nil unless the fields' tags miss some unread keys
}

var errUnknownKeys = errors.New("the simulator doesn't know the configuration's keys")

// isCluster reports whether a configuration has the network, run and faults sections of a membership protocol.
func isCluster(spec trial.Spec) bool {
	protocol, _ := spec.System["protocol"].(string)
	return !isInCustomWorld(spec) && (protocol == "swim" || protocol == scenario.MemberProgram || added.DetectorOf(protocol) != nil)
}

func isInCustomWorld(spec trial.Spec) bool {
	return spec.World != "simulation" && slices.Contains(added.Names(added.AWorld), spec.World)
}

// decodeSystem decodes the system section of a cluster, or all sections of Vivaldi.
func decodeSystem(spec trial.Spec) (d decoded, err error) {
	protocol, _ := spec.System["protocol"].(string)
	if protocol == coordinates.Protocol && !isInCustomWorld(spec) {
		spec, _, _ = trial.Unpool(spec)
		d.sections, d.findUnread, err = coordinates.Sections(spec)
		return d, err
	}
	if !isCluster(spec) {
		return d, errUnknownKeys
	}
	var system scenario.Settings = &anySystem{scenario.NewGroup()}
	if protocol == "swim" {
		system = &scenario.System{}
	} else if newDetector := added.DetectorOf(protocol); newDetector != nil {
		system = newDetector()
	}
	section := maps.Clone(spec.System)
	delete(section, "peer")        // Only real memberlist reads it.
	if section["members"] == nil { // The sites determine it.
		section["members"] = readScenario(spec).System.Members
	}
	return decoded{sections: map[string]any{"system": system}}, system.Read(section)
}

// decodeConditions decodes the network and run sections of a cluster.
func decodeConditions(spec trial.Spec) (decoded, error) {
	network := scenario.Network{LossHarmsStreams: true}
	var run scenario.Run
	spec, _, _ = trial.Unpool(spec)
	if spec.Run["duration"] == nil {
		run.Duration = readScenario(spec).Run.Duration
	}
	err := errors.Join(trial.Decode("network", spec.Network, &network), trial.Decode("run", spec.Run, &run))
	return decoded{sections: map[string]any{"network": &network, "run": &run}}, err
}

// anySystem reads the keys that all membership protocols share, and skips the others. A member program has no others.
type anySystem struct {
	scenario.Group `key:",squash"`
}

func (a *anySystem) Read(section map[string]any) error {
	shared := map[string]any{}
	for _, f := range keys.Fields(reflect.ValueOf(a)) {
		if section[f.Key] != nil {
			shared[f.Key] = section[f.Key]
		}
	}
	return trial.Decode("system", shared, a)
}

func (d decoded) fields() map[string]keys.Field {
	fields := map[string]keys.Field{}
	for name, section := range d.sections {
		keys.Walk(name, reflect.ValueOf(section), func(path string, f keys.Field) { fields[path] = f })
	}
	return fields
}

// findUnreadKeys returns the keys that have no effect, whether or not they are written. It clears their fields,
// so that it also finds the keys that depend on them: without suspicion, lha_suspicion is unread, and so is beta.
func (d decoded) findUnreadKeys(spec trial.Spec) (paths []string) {
	fields, tree := d.fields(), map[string]any{}
	for path := range fields {
		section := tree
		for step := range strings.SplitSeq(path, ".") {
			if section[step] == nil {
				section[step] = map[string]any{}
			}
			section = section[step].(map[string]any)
		}
	}
	var everyKey trial.Spec
	everyKey.System, _ = tree["system"].(map[string]any)
	everyKey.Network, _ = tree["network"].(map[string]any)
	everyKey.Run, _ = tree["run"].(map[string]any)
	for isChanged := true; isChanged; {
		isChanged, paths = false, nil
		unread, _ := errors.AsType[trial.Unread](trial.CheckUnread(everyKey, d.sections))
		for _, key := range unread {
			paths = append(paths, key.Key)
			if value := fields[key.Key].Value; value.CanSet() && !value.IsZero() {
				value.SetZero()
				isChanged = true
			}
		}
	}
	if d.findUnread != nil {
		everyKey.System["method"] = spec.System["method"]
		for _, key := range d.findUnread(everyKey) {
			paths = append(paths, key.Key)
		}
	}
	return paths
}

// addSections lists the keys of the decoded sections that have an effect, and returns the paths of the others.
func (l *List) addSections(spec trial.Spec, d decoded) (unread []string) {
	unread = d.findUnreadKeys(spec)
	for _, name := range []string{"system", "network", "run"} {
		if section := d.sections[name]; section != nil {
			written, _ := spec.Given(name).(map[string]any)
			l.addSection(name, reflect.ValueOf(section), written)
		}
	}
	for _, path := range unread {
		l.remove(path)
	}
	return unread
}

// addSystem is [List.addSections] for the result of [decodeSystem], with the settings of layers and other extensions.
func (l *List) addSystem(spec trial.Spec, d decoded) {
	unread := l.addSections(spec, d)
	l.addLayers(spec, "system.layers")
	l.addLayers(spec, "system.attack.layers")
	policies, _ := spec.System["policies"].(map[string]any)
	for _, name := range slices.Sorted(maps.Keys(policies)) {
		if policies[name] != false {
			l.addDefaults("system.policies."+name, added.DefaultsOf(added.APolicy, name), policies[name])
		}
	}
	if method, isSet := spec.System["method"].(string); isSet {
		l.addDefaults("system.methods."+method, added.DefaultsOf(added.AMethod, method), spec.Given("system.methods."+method))
	}
	if spec.Given("system.wire.contents") != nil { // It determines the sizes.
		unread = append(unread, "system.wire.name_bytes", "system.wire.meta_bytes", "system.wire.payload_bytes")
	} else if spec.System["coordinates"] != nil {
		unread = append(unread, "system.wire.payload_bytes")
	}
	for _, path := range unread {
		l.remove(path)
	}
	l.attributePresets(spec, d)
}
