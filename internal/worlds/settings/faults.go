package settings

import (
	"fmt"
	"maps"
	"reflect"
	"slices"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/keys"
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// faultDefaults has the defaults of faults that don't just mean off or none, by the kind of fault.
var faultDefaults = map[string]map[string]any{"join": {"via": "first"}, "loss": {"direction": "both"}}

func listFaults(spec trial.Spec, mayExpand bool) (l List) {
	for i, fault := range spec.Faults {
		place := fmt.Sprintf("faults.%d", i)
		entry, _ := fault.(map[string]any)
		l.addWritten(place+".at", entry["at"])
		for _, kind := range slices.Sorted(maps.Keys(entry)) {
			if kind == "at" {
				continue
			}
			path := place + "." + kind
			l.addWritten(path, entry[kind])
			if !mayExpand {
				continue
			}
			written, _ := entry[kind].(map[string]any)
			if layers, _, _ := scenario.ParseLayers(path, written["layers"]); layers != nil {
				l.remove(path + ".layers")
				l.addLayers(spec, path+".layers")
			}
			for _, key := range slices.Sorted(maps.Keys(faultDefaults[kind])) {
				if written[key] == nil {
					l.Settings = append(l.Settings, Setting{Key: path + "." + key, Value: faultDefaults[kind][key]})
				}
			}
			if name, hasPreset := written["preset"].(string); hasPreset {
				l.addFaultPreset(spec, i, path, name)
			}
		}
	}
	return l
}

// addFaultPreset lists the times that a preset such as cpu_quota gives to the fault at path.
func (l *List) addFaultPreset(spec trial.Spec, index int, path, name string) {
	s := readScenario(spec)
	if len(s.Faults) <= index {
		return
	}
	keys.Walk(fmt.Sprintf("faults.%d", index), reflect.ValueOf(s.Faults[index]), func(key string, f keys.Field) {
		if _, isTime := f.Value.Interface().(scenario.Distribution); isTime && isAtOrBelow(key, path) && spec.Given(key) == nil {
			l.Settings = append(l.Settings, Setting{Key: key, Value: plain(f.Value), Preset: name})
		}
	})
}
