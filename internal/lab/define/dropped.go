package define

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/swimlab/swimlab/internal/trial"
)

// A section in a variant's set replaces the inherited one, but its author may expect the two to merge. This file finds
// the settings for which that makes a difference, so that the author has to choose.

var faultPath = regexp.MustCompile(`^faults\.\d+$`)

// faultAlternatives are the keys of which a fault has only one, so that giving one of them replaces the others.
var faultAlternatives = [][]string{{"members", "fraction", "ids", "site"}, {"rate", "lifetime"}}

// ListDropped returns the paths of the inherited settings that a variant's value at a path replaces without mentioning
// them. set is all that the variant sets, which can mention a setting by its path.
func ListDropped(set map[string]any, path string, inherited any) []string {
	return slices.DeleteFunc(listOmitted(path, inherited, set[path]), func(key string) bool {
		for other := range set {
			if strings.HasPrefix(other, path+".") && strings.HasPrefix(key+".", other+".") {
				return true
			}
		}
		return false
	})
}

// listOmitted returns the paths of the settings that an inherited section has, and the section in its place lacks.
func listOmitted(path string, inherited, own any) (omitted []string) {
	old, wasSection := inherited.(map[string]any)
	fresh, isSection := own.(map[string]any)
	if !wasSection || !isSection || IsDistribution(old) || IsDistribution(fresh) {
		return nil
	}
	isWholeFault := faultPath.MatchString(path) && (len(fresh) > 1 || fresh["at"] == nil)
	if isWholeFault || strings.HasSuffix(path, ".layers") { // A single layer stands for a list of one.
		return nil
	}
	isGiven := func(key string) bool { return fresh[key] != nil }
	for _, key := range slices.Sorted(maps.Keys(old)) {
		replacesKey := func(keys []string) bool { return slices.Contains(keys, key) && slices.ContainsFunc(keys, isGiven) }
		switch {
		case isGiven(key):
			omitted = append(omitted, listOmitted(path+"."+key, old[key], fresh[key])...)
		case old[key] == nil, strings.HasPrefix(path, "faults.") && slices.ContainsFunc(faultAlternatives, replacesKey):
		default:
			omitted = append(omitted, path+"."+key)
		}
	}
	return omitted
}

// ExplainDropped returns the error for a section that drops settings. Its second remedy changes no trial.
func ExplainDropped(dropped []string) error {
	return fmt.Errorf("this section would drop inherited settings; to keep them, set each of your keys by its full path, "+
		"or to drop them, add `%s: null` to the variant's set", strings.Join(dropped, ": null, "))
}

// checkSections rejects a section in a variant's own set that drops settings of its parent's. key is the place of own.
func (d *document) checkSections(key string, parent, own *yaml.Node) error {
	var inherited, set map[string]any
	if parent.Decode(&inherited) != nil || own.Decode(&set) != nil {
		return nil // The checks of the whole document report it.
	}
	for path, section := range pairs(own) {
		var dropped []string
		for _, other := range slices.Sorted(maps.Keys(inherited)) {
			if value := inherited[other]; value != nil && strings.HasPrefix(other+".", path+".") {
				for _, step := range slices.Backward(strings.Split(other[len(path):], ".")[1:]) {
					value = map[string]any{step: value}
				}
				dropped = append(dropped, ListDropped(set, path, value)...)
			}
		}
		if dropped != nil && !hasNull(section) { // See [overlaySet].
			slices.Sort(dropped)
			return &FileError{File: d.file, Line: section.Line, Err: &trial.KeyError{Key: key + "." + path, Err: ExplainDropped(slices.Compact(dropped))}}
		}
	}
	return nil
}
