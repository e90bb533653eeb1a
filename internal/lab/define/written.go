package define

import (
	"fmt"
	"reflect"
	"slices"
)

// Written returns the value that an extension's own file has under a sequence of keys, or nil.
func (d *Definition) Written(keys ...string) any { return lookUp(d.written, keys...) }

func lookUp(value any, keys ...string) any {
	for _, key := range keys {
		section, _ := value.(map[string]any)
		value = section[key]
	}
	return value
}

// AuthorOfVariant returns the definition whose file defines a variant: this one, or one that it extends.
func (d *Definition) AuthorOfVariant(axis Axis, variant Level) *Definition {
	return d.findVariantWriter(axis, func(item any) bool { return lookUp(item, "name") == variant.Name })
}

// AuthorOfVariantKey returns the definition whose file has the value that a variant gives to a path. That isn't
// the variant's author if the value comes from an inherited variant that it extends.
func (d *Definition) AuthorOfVariantKey(axis Axis, variant Level, path string) *Definition {
	return d.AuthorOfVariant(axis, variant).findVariantWriter(axis, func(item any) bool {
		set, _ := lookUp(item, "set").(map[string]any)
		value, found := set[path]
		return found && reflect.DeepEqual(value, variant.Set[path])
	})
}

func (d *Definition) findVariantWriter(axis Axis, matches func(item any) bool) *Definition {
	if items, _ := d.Written("sweep", axis.SweepKey()).([]any); d.base == nil || slices.ContainsFunc(items, matches) {
		return d
	}
	return d.base.findVariantWriter(axis, matches)
}

// explainInheritedAxes ends an error about some axes by naming the first that the definition's base has too.
func (d *Definition) explainInheritedAxes(axes ...Axis) string {
	for _, axis := range axes {
		if d.base != nil && d.base.Sweep[axis.SweepKey()] != nil {
			return fmt.Sprintf(" (the %s axis is inherited from %s; to change its values, write them under %s; to remove it, write `sweep: {%[3]s: null}`)",
				axis.Name, d.base.ID, axis.SweepKey())
		}
	}
	return ""
}
