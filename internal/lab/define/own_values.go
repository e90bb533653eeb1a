package define

import (
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
)

// preferOwnValues removes the entries of inherited profiles that would override a value in own, the extension
// as written. The smoke profile keeps them, so that it stays fast. For axes of variants, see [document.fitProfiles].
//
// It runs after the merge, because own can remove such an entry with null, which requires the entry to exist.
func (d *document) preferOwnValues(own *yaml.Node) {
	for _, profile := range []string{string(Standard), string(Full)} {
		var overruled [][]string
		for axis := range pairs(valueAt(d.root, "profiles", profile, "sweep")) {
			if values := valueAt(own, "sweep", axis); values != nil && !areBundles(values) {
				overruled = append(overruled, []string{"profiles", profile, "sweep", axis})
			}
		}
		for key := range pairs(valueAt(d.root, "profiles", profile, "set")) {
			if replacesPath(own, strings.Split(key, ".")) {
				overruled = append(overruled, []string{"profiles", profile, "set", key})
			}
		}
		for _, path := range overruled {
			if valueAt(own, path...) == nil {
				prune(d.root, path...)
				d.overruled = append(d.overruled, Profile(profile))
			}
		}
	}
}

// OverrulesInherited reports whether the definition, or one that it extends, has a value that takes precedence
// over the given inherited profile.
func (d *Definition) OverrulesInherited(profile Profile) bool {
	return d.Base() != nil && (slices.Contains(d.doc.overruled, profile) || d.Base().OverrulesInherited(profile))
}

// replacesPath reports whether an extension has a whole value at a path or above it, as its faults are above faults.0.at.
func replacesPath(own *yaml.Node, path []string) bool {
	return len(path) > 0 && (isWholeValue(valueAt(own, path...)) || replacesPath(own, path[:len(path)-1]))
}

// isWholeValue reports whether a node replaces an inherited value, rather than merging with it.
func isWholeValue(n *yaml.Node) bool {
	return n != nil && (n.Kind != yaml.MappingNode || isDistribution(n))
}
