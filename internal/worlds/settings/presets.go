package settings

import (
	"cmp"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"sync"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/keys"
	"github.com/swimlab/swimlab/internal/trial/preset"
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// beyondKeys describes what Vivaldi's presets set that no key can.
var beyondKeys = map[string]string{
	"serf": "treats a shorter round trip as 1us, keeps latency filters for 4096 peers instead of 1024, rounds distances to whole nanoseconds, " +
		"measures gravity in seconds, averages the adjustment over its whole window, and includes the adjustment in the spring's length",
	"recommended": "treats a shorter round trip as 1us, and keeps latency filters for 4096 peers instead of 1024",
}

// swimPresetKeys returns the paths at which SWIM's presets differ. A value that they all share counts as a default.
var swimPresetKeys = sync.OnceValue(func() map[string]bool {
	first, differs := map[string]any{}, map[string]bool{}
	for _, name := range scenario.PresetNames() {
		var system scenario.System
		_ = system.Read(map[string]any{"preset": name, "members": 2}) // Every preset is valid.
		keys.Walk("system", reflect.ValueOf(system), func(path string, f keys.Field) {
			if _, isSeen := first[path]; !isSeen {
				first[path] = f.Value.Interface()
			}
			differs[path] = differs[path] || !reflect.DeepEqual(first[path], f.Value.Interface())
		})
	}
	return differs
})

// presetAt returns the preset of a section such as system or system.mixed.0.
func presetAt(spec trial.Spec, section string) string {
	name, _ := spec.Given(section + ".preset").(string)
	if name == "" && strings.HasPrefix(section, "system.mixed.") {
		return presetAt(spec, "system")
	}
	return cmp.Or(name, "paper")
}

// attributePresets marks the values that come from a preset, and notes what else the preset does.
func (l *List) attributePresets(spec trial.Spec, d decoded) {
	swim, isSWIM := d.sections["system"].(*scenario.System)
	vivaldi := "system"
	if isSWIM {
		vivaldi = "system.coordinates"
	}
	var ofVivaldi []keys.Field
	if name, isListed := l.Find(vivaldi + ".preset"); isListed && (isSWIM || d.findUnread != nil) {
		ofVivaldi = keys.Fields(reflect.ValueOf(preset.Vivaldi{}))
		if rest := beyondKeys[fmt.Sprint(name.Value)]; rest != "" {
			l.Notes = append(l.Notes, fmt.Sprintf("Vivaldi's %s preset also %s. No key sets this.", name.Value, rest))
		}
	}
	for i := range l.Settings {
		switch s := &l.Settings[i]; {
		case strings.HasSuffix(s.Key, ".preset"):
			s.IsRedundant = s.Key == "system.preset" && isSWIM && spec.World == "simulation" && swim.Mixed == nil
		case s.WrittenAt != "":
		case isSWIM && swimPresetKeys()[s.Key]:
			s.Preset = swim.Preset
		case slices.ContainsFunc(ofVivaldi, func(f keys.Field) bool { return isAtOrBelow(s.Key, vivaldi+"."+f.Key) }):
			s.Preset = presetAt(spec, vivaldi)
		}
	}
}

// addMixed lists how the entries of system.mixed differ from the other members. An entry can only set a few keys,
// and any other key under system applies to all members. So where the presets disagree on such a key, it becomes a note.
func (l *List) addMixed(spec trial.Spec, d decoded) {
	system, isSWIM := d.sections["system"].(*scenario.System)
	if !isSWIM {
		return
	}
	others := List{Settings: slices.Clone(l.Settings)}
	for i, part := range system.Mixed {
		place := fmt.Sprintf("system.mixed.%d", i)
		written, _ := spec.Given(place).(map[string]any)
		l.addSection(place, reflect.ValueOf(struct {
			Members int    `key:"members"`
			Preset  string `key:"preset"`
		}{part.Members, part.Preset}), map[string]any{"members": written["members"], "preset": written["preset"]})

		own := List{}
		ownSpec := trial.Spec{System: maps.Clone(spec.System)}
		maps.Copy(ownSpec.System, part.Overrides())
		ownSpec.System["preset"] = part.Preset
		own.addSystem(ownSpec, decoded{sections: map[string]any{"system": part.System}})
		own.remove("system.preset")
		own.remove("system.layers")
		own.remove("system.resync_after_restart") // All members take it from system.
		var fixed []string
		for _, s := range own.Settings {
			name := strings.TrimPrefix(s.Key, "system.")
			isTimer := slices.ContainsFunc(keys.Fields(reflect.ValueOf(part.Timers)), func(f keys.Field) bool { return f.Key == name })
			switch usual, isListed := others.Find(s.Key); {
			case isListed && reflect.DeepEqual(usual.Value, s.Value):
			case isTimer:
				if s.Key = place + "." + name; written[name] != nil {
					s.WrittenAt = s.Key
				}
				l.Settings = append(l.Settings, s)
			case s.WrittenAt != "": // Only this entry's members read it.
				l.remove(s.Key)
				l.Settings = append(l.Settings, s)
			case isListed:
				l.remove(s.Key)
				fixed = append(fixed, fmt.Sprintf("%s: %v (%v for the other members)", name, s.Value, usual.Value))
			default:
				fixed = append(fixed, fmt.Sprintf("%s: %v", name, s.Value))
			}
		}
		if fixed != nil {
			l.Notes = append(l.Notes, fmt.Sprintf("The %s preset also gives %s these settings, which no key of an entry can set: %s.",
				part.Preset, place, strings.Join(fixed, ", ")))
		}
		before := len(l.Settings)
		l.addLayers(spec, place+".layers")
		if len(l.Settings) == before {
			empty := Setting{Key: place + ".layers", Value: []any{}}
			if written["layers"] != nil {
				empty.WrittenAt = empty.Key
			}
			l.Settings = append(l.Settings, empty)
		}
	}
}
