package sweep

import (
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/worlds/settings"
)

// resolved is a configuration with its settings, in the parts that [settings.Resolver] shares between configurations.
type resolved struct {
	spec  trial.Spec
	parts [3]*flatList
}

type flatList struct{ byKey map[string]settings.Setting }

// find returns the zero setting for a key that is unset or has no effect.
func (r resolved) find(key string) settings.Setting {
	for _, part := range r.parts {
		if s, isListed := part.byKey[key]; isListed {
			return s
		}
	}
	return settings.Setting{}
}

// uses reports whether the configuration has a value, and the value has an effect.
func (r resolved) uses(set pathValue) bool {
	for _, part := range r.parts {
		for key, s := range part.byKey {
			if overlap(key, set.path) || s.WrittenAt != "" && overlap(s.WrittenAt, set.path) {
				return !slices.ContainsFunc(leavesOf(set.path, set.value), func(leaf pathValue) bool { return !leaf.holdsIn(r.spec) })
			}
		}
	}
	return false
}

// flattener resolves configurations, and converts each distinct part of their settings once.
type flattener struct {
	resolver settings.Resolver
	parts    map[*settings.List]*flatList
}

func (f *flattener) resolve(spec trial.Spec) resolved {
	r := resolved{spec: spec}
	for i, list := range []*settings.List{f.resolver.System(spec), f.resolver.Conditions(spec), f.resolver.Faults(spec)} {
		if f.parts[list] == nil {
			f.parts[list] = &flatList{flatten(spec, list)}
		}
		r.parts[i] = f.parts[list]
	}
	return r
}

// flatten returns settings under keys that mean the same in any configuration, so a layer has its name and not its position.
//
// A list of settings has no entry for turning on a layer or a policy, but only for its defaults. Those alone would look
// like the effect of some other change, so flatten adds each list of layers, and each section that is written as true or {}.
func flatten(spec trial.Spec, list *settings.List) map[string]settings.Setting {
	flat := map[string]settings.Setting{}
	for _, s := range list.Settings {
		key := s.Key
		if parts := belowLayers.FindStringSubmatch(key); parts != nil && isNumber(parts[2]) && parts[3] != "" {
			place := parts[1]
			name, _, _ := strings.Cut(parts[3][1:], ".")
			key = place + parts[3]
			if names, _ := flat[place].Value.([]any); !slices.Contains(names, any(name)) && !s.IsRedundant {
				flat[place] = settings.Setting{Value: append(names, name), WrittenAt: place}
			}
			if key == place+"."+name && s.Value == true {
				continue
			}
		} else if section := findBareSection(spec, s); section != "" {
			flat[section] = settings.Setting{Value: true, WrittenAt: section}
		}
		if key == "worlds" {
			key, s.Value = "world", spec.World
		}
		if key != "measure" { // More metrics don't change a trial.
			flat[key] = s
		}
	}
	return flat
}

// findBareSection returns the path above a default that a configuration sets to true or {}, or "" if there is none.
func findBareSection(spec trial.Spec, s settings.Setting) string {
	for path := s.Key; s.WrittenAt == "" && strings.Count(path, ".") > 1; {
		path = path[:strings.LastIndexByte(path, '.')]
		value := spec.Given(path)
		if section, isSection := value.(map[string]any); isSection && len(section) == 0 || value == true {
			return path
		}
	}
	return ""
}
