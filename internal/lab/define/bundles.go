package define

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"

	"github.com/swimlab/swimlab/internal/trial"
)

// inheritBundles merges the variants ("bundles" in this file) of the base definition into the document's sweep. By
// default, the document's variants are appended, or replace inherited ones with the same name. If its list contains bare
// names, only those variants are inherited. If the list begins with null, none are.
func (d *document) inheritBundles(base *yaml.Node) error {
	for axis, own := range pairs(valueAt(d.root, "sweep")) {
		inherited := valueAt(base, "sweep", axis)
		if !areBundles(inherited) || own.Kind != yaml.SequenceNode || len(own.Content) == 0 || isPlainAxis(axis, own, inherited) {
			continue
		}
		selects := slices.ContainsFunc(own.Content, isScalar)
		if isNull(own.Content[0]) && len(own.Content) > 1 {
			own.Content = own.Content[1:]
		}
		for i, item := range own.Content {
			if isScalar(item) {
				if own.Content[i] = bundleNamed(inherited.Content, item.Value); own.Content[i] == nil {
					return d.noBundle(item, fmt.Sprintf("sweep.%s.%d", axis, i), inherited.Content)
				}
			}
		}
		if !areBundles(own) {
			continue // readSweep reports the malformed list.
		}
		if err := d.buildOn(axis, own, base); err != nil {
			return err
		}
		listed := own.Content
		if !selects {
			all := slices.Clone(inherited.Content)
			for _, bundle := range own.Content {
				if at := slices.Index(inherited.Content, bundleNamed(inherited.Content, nameOf(bundle))); at >= 0 {
					all[at] = bundle
				} else {
					all = append(all, bundle)
				}
			}
			own.Content = all
		}
		d.fitProfiles(base, axis, inherited.Content, own.Content, listed)
	}
	return nil
}

// isPlainAxis reports whether an extension's list holds parameter values, which replace the inherited variants, rather
// than names that select among them. preset: [paper, lan] holds values if no variant has either name. It also does if
// one of them isn't a variant's name, and a variant sets system.preset.
func isPlainAxis(axis string, own, inherited *yaml.Node) bool {
	if slices.ContainsFunc(own.Content, func(item *yaml.Node) bool { return !isScalar(item) }) {
		return false
	}
	isName := func(item *yaml.Node) bool { return bundleNamed(inherited.Content, item.Value) != nil }
	isValue := func(item *yaml.Node) bool { return !isName(item) && !isNull(item) }
	setsParameter := func(bundle *yaml.Node) bool {
		return valueAt(bundle, "set", "system."+axis) != nil || valueAt(bundle, "set", axis) != nil
	}
	return !slices.ContainsFunc(own.Content, isName) || slices.ContainsFunc(own.Content, isValue) && slices.ContainsFunc(inherited.Content, setsParameter)
}

// fitProfiles keeps inherited profiles valid when an extension changes an
// axis's variants from before to now. A profile that runs only some of the
// variants gains the new ones and loses the removed ones. Except for smoke,
// it also gains any inherited variant in listed, the extension's own list.
func (d *document) fitProfiles(base *yaml.Node, axis string, before, now, listed []*yaml.Node) {
	for _, profile := range Profiles {
		kept := valueAt(base, "profiles", string(profile), "sweep", axis)
		if kept == nil {
			continue
		}
		kept.Content = slices.DeleteFunc(kept.Content, func(name *yaml.Node) bool { return bundleNamed(now, name.Value) == nil })
		for _, bundle := range now {
			isKept := slices.ContainsFunc(kept.Content, func(name *yaml.Node) bool { return name.Value == nameOf(bundle) })
			if bundleNamed(before, nameOf(bundle)) == nil {
				kept.Content = append(kept.Content, valueAt(bundle, "name"))
			} else if profile != Smoke && !isKept && slices.Contains(listed, bundle) {
				kept.Content, d.overruled = append(kept.Content, valueAt(bundle, "name")), append(d.overruled, profile)
			}
		}
		if len(kept.Content) == 0 {
			kept.Content = append(kept.Content, valueAt(now[0], "name"))
		}
	}
}

// buildBundles resolves the `extends` key of variants that extend an earlier variant in the same list.
func (d *document) buildBundles() error {
	for axis, bundles := range pairs(valueAt(d.root, "sweep")) {
		if areBundles(bundles) {
			if err := d.buildOn(axis, bundles, nil); err != nil {
				return err
			}
		}
	}
	return nil
}

// buildOn resolves the `extends` key of each variant in list, by laying the variant's `set` over that of its parent. The
// parent must be earlier in the list, or inherited from base.
func (d *document) buildOn(axis string, list, base *yaml.Node) error {
	for i, bundle := range list.Content {
		name := valueAt(bundle, "extends")
		if name == nil {
			continue
		}
		candidates := slices.Concat(list.Content[:i], itemsOf(valueAt(base, "sweep", axis)))
		other := bundleNamed(candidates, name.Value)
		if other == nil {
			return d.noBundle(name, fmt.Sprintf("sweep.%s.%d.extends", axis, i), candidates)
		}
		remove(bundle, "extends")
		set := valueAt(other, "set")
		if set == nil {
			continue
		}
		set = copyAt(set, name.Line)
		if own := valueAt(bundle, "set"); own != nil {
			if err := d.checkSections(fmt.Sprintf("sweep.%s.%d.set", axis, i), set, own); err != nil {
				return err
			}
			set = overlaySet(set, own)
			remove(bundle, "set")
		}
		if set.Kind != yaml.MappingNode || len(set.Content) > 0 {
			bundle.Content = append(bundle.Content, scalarAt("set", name.Line), set)
		}
	}
	return nil
}

// overlaySet returns one set that has the effect of inherited followed by own. It changes inherited.
//
// A set's paths apply in alphabetical order, so each of own's paths first removes the inherited ones that it replaces:
// faults.0 removes faults.0 and faults.0.crash.members. A null undoes the inherited value of its path, if there is one.
// A section with a null only replaces the keys that it gives.
func overlaySet(inherited, own *yaml.Node) *yaml.Node {
	if value := valueAt(own, LifeguardKey); value != nil && isNull(value) {
		restoreShorthand(inherited)
	}
	for taken, value := range pairs(own) {
		isPartial := !isNull(value) && hasNull(value)
		if isOn := value; taken == LifeguardKey && isBool(isOn) { // A variant may switch to SWIM from another protocol.
			value, isPartial = &yaml.Node{Kind: yaml.MappingNode}, true
			addSwitches(value, "", isOn)
		}
		for path := range pairs(copyAt(inherited, 0)) {
			rest, isBelow := strings.CutPrefix(path, taken+".")
			isReplaced := isBelow || path == taken && !isNull(value)
			if isPartial {
				isReplaced = isBelow && replacesPath(value, strings.Split(rest, "."))
			}
			if isReplaced {
				remove(inherited, path)
			}
		}
	}
	return merge(inherited, own)
}

// hasNull reports whether a value is null, or a section with a null somewhere. That only has a meaning in a [merge].
func hasNull(n *yaml.Node) bool {
	return isNull(n) || n.Kind == yaml.MappingNode && slices.ContainsFunc(n.Content, hasNull)
}

// isSetByVariant reports whether a node is a direct child of some variant's `set`.
func (d *document) isSetByVariant(n *yaml.Node) bool {
	for _, bundles := range pairs(valueAt(d.root, "sweep")) {
		for _, bundle := range bundles.Content {
			if set := valueAt(bundle, "set"); set != nil && slices.Contains(set.Content, n) {
				return true
			}
		}
	}
	return false
}

// noBundle returns the error for an unknown variant name, which lists the valid names.
func (d *document) noBundle(name *yaml.Node, key string, bundles []*yaml.Node) error {
	var known []string
	for _, bundle := range bundles {
		if !slices.Contains(known, nameOf(bundle)) {
			known = append(known, nameOf(bundle))
		}
	}
	want := "one of " + strings.Join(known, ", ")
	if known == nil {
		want = "the name of a variant that is defined earlier in the list"
	}
	err := errors.New(fmt.Sprintf("unknown variant %q", name.Value) + DidYouMean(name.Value, known))
	return &FileError{File: d.file, Line: name.Line, Err: &trial.KeyError{Key: key, Err: err, Want: want}}
}

// areBundles reports whether the values of a sweep's axis are variants: a
// nonempty list in which every item has a `name` key.
func areBundles(list *yaml.Node) bool {
	return list != nil && list.Kind == yaml.SequenceNode && len(list.Content) > 0 &&
		!slices.ContainsFunc(list.Content, func(item *yaml.Node) bool { return valueAt(item, "name") == nil })
}

func isScalar(n *yaml.Node) bool { return n.Kind == yaml.ScalarNode }

// nameOf returns the `name` of a variant, figure or table. The key must
// exist.
func nameOf(bundle *yaml.Node) string { return valueAt(bundle, "name").Value }

// bundleNamed returns the first variant with the given name, or nil.
func bundleNamed(bundles []*yaml.Node, name string) *yaml.Node {
	if at := slices.IndexFunc(bundles, func(bundle *yaml.Node) bool { return nameOf(bundle) == name }); at >= 0 {
		return bundles[at]
	}
	return nil
}
