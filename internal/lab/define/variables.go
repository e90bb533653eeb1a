package define

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/trial/keys"
)

// A variable is an axis such as $size, which sets no key of its own. Each whole value that is written as $size takes the
// axis's value instead. Its [Axis.Key] has the dollar sign, and its name doesn't.

var (
	variableForm = regexp.MustCompile(`^\$[a-z][a-z0-9_]*$`)
	// sweepPath matches the mappings whose keys are axes.
	sweepPath = regexp.MustCompile(`^(profiles\.\w+\.|controls(\.\d+)?\.)?sweep$`)
)

// IsVariable reports whether the axis is a variable.
func (a Axis) IsVariable() bool { return IsVariable(a.Key) }

// IsVariable reports whether a value is written as a variable.
func IsVariable(value any) bool {
	text, _ := value.(string)
	return strings.HasPrefix(text, "$") && variableForm.MatchString(text)
}

// MapVariables returns a copy of a value in which replace has been called for each variable, with its path.
func MapVariables(path string, value any, replace func(path, variable string) any) any {
	switch v := value.(type) {
	case string:
		if IsVariable(v) {
			return replace(path, v)
		}
	case map[string]any:
		section := maps.Clone(v)
		for _, key := range slices.Sorted(maps.Keys(v)) {
			section[key] = MapVariables(keys.Join(path, key), v[key], replace)
		}
		return section
	case []any:
		list := slices.Clone(v)
		for i, item := range v {
			list[i] = MapVariables(fmt.Sprint(path, ".", i), item, replace)
		}
		return list
	}
	return value
}

// checkVariables blames a variable that the sweep lacks, and one that nothing uses.
func (c *Checker) checkVariables() {
	var known []string
	places := map[string]any{"system": c.System, "network": c.Network, "faults": c.Faults, "run": c.Run}
	for name, change := range c.Profiles {
		places["profiles."+name+".set"] = change.Set
	}
	for i, control := range c.Controls {
		places[fmt.Sprintf("controls.%d.set", i)] = control.Set
	}
	for _, axis := range c.Axes {
		if axis.IsVariable() {
			known = append(known, axis.Key)
		}
		for _, level := range axis.Levels {
			if axis.Key == "" {
				places[level.Path+".set"] = level.Set
			}
		}
	}
	used := map[string]bool{}
	MapVariables("", places, func(path, variable string) any {
		used[variable] = true
		c.Want(slices.Contains(known, variable), path, "unknown variable %s%s; list its values under sweep, as in `%[1]s: [1, 2]`",
			variable, meant{variable, known})
		return nil
	})
	for _, axis := range c.Axes {
		c.Want(!axis.IsVariable() || used[axis.Key], axis.Path, "no value is written as %s; use it as a whole value under system, "+
			"network, faults, run or a variant's set, or remove the axis%s", axis.Key, c.explainInheritedAxes(axis))
	}
}
