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
			value = resolved.find(name).Value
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
