package sweep

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/worlds/settings"
)

// ListParameter returns the distinct values that an axis or a path has in some configurations, including those of presets
// and defaults. It fails if none of them has that parameter.
func ListParameter(axes define.Axes, all []Configuration, name string) (values []any, err error) {
	r := flattener{parts: map[*settings.List]*flatList{}}
	at, known := findAxis(axes, name), map[string]bool{}
	for _, c := range all {
		var value any
		switch {
		case at >= 0 && c.Levels[at].Value == nil:
			value = c.Levels[at].Label
		case at >= 0:
			value = c.Levels[at].Value
		case valueAt(c.Spec, name) != nil && !isSection(valueAt(c.Spec, name)):
			value = valueAt(c.Spec, name) // as the author spelled it
		default:
			resolved := r.resolve(c.Spec)
			if value = resolved.findWithShorthand(name); value == nil {
				value = valueAt(c.Spec, name) // a whole section, such as a fault
			}
			for _, part := range resolved.parts {
				for key := range part.byKey {
					known[key] = true
				}
			}
		}
		if value != nil && !slices.ContainsFunc(values, func(other any) bool { return isSameValue(value, other) }) {
			values = append(values, value)
		}
	}
	if values != nil {
		return values, nil
	}
	paths := slices.Sorted(maps.Keys(known))
	suggestion := define.DidYouMean(name, paths)
	if at := slices.IndexFunc(paths, func(path string) bool { return strings.HasSuffix(path, "."+name) || strings.HasPrefix(path, name+".") }); at >= 0 {
		suggestion = " (did you mean " + paths[at] + "?)"
	}
	return nil, fmt.Errorf("no configuration has the parameter %s%s; expected an axis, or a path that `repro why --verbose` lists", name, suggestion)
}

// ListWritten returns the paths of the parameters that all of some configurations set, without those that an axis sweeps.
// A list of layers counts as one parameter, and so do Lifeguard's three switches.
func ListWritten(axes define.Axes, all []Configuration) []string {
	var paths []string
	spec := all[0].Spec
	for _, section := range []string{"system", "network", "faults", "run"} {
		for _, leaf := range leavesOf(section, spec.Given(section)) {
			isSwept := slices.ContainsFunc(axes, func(a define.Axis) bool { return a.Key != "" && overlap(a.Key, leaf.path) })
			isLacking := slices.ContainsFunc(all, func(c Configuration) bool { return valueAt(c.Spec, leaf.path) == nil })
			if leaf.path != section && !isSwept && !isLacking {
				paths = append(paths, leaf.path)
			}
		}
	}
	switches := expandLifeguard(define.LifeguardKey, true)
	hasShorthand := !slices.ContainsFunc(switches, func(s pathValue) bool { return !slices.Contains(paths, s.path) })
	var short []string
	for _, path := range paths {
		if list, _, isLayer := strings.Cut(path, ".layers."); isLayer {
			path = list + ".layers"
		} else if hasShorthand && slices.Contains(switches, pathValue{path, true}) {
			path = define.LifeguardKey
		}
		if !slices.Contains(short, path) {
			short = append(short, path)
		}
	}
	return short
}

// findWithShorthand returns a key's value. Lifeguard's key has one if all of its switches agree.
func (r resolved) findWithShorthand(key string) any {
	for _, isOn := range []bool{true, false} {
		switches := expandLifeguard(key, isOn)
		if switches != nil && !slices.ContainsFunc(switches, func(s pathValue) bool { return r.find(s.path).Value != s.value }) {
			return isOn
		}
	}
	return r.find(key).Value
}
