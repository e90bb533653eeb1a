package keyref

import (
	"reflect"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/trial/keys"
	"github.com/swimlab/swimlab/internal/trial/preset"
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// place identifies an entry. protocol is empty unless the key belongs to one protocol other than SWIM.
type place struct{ path, protocol string }

// String returns the name under which descriptions.txt lists the entry, such as "system.phi (heartbeat)".
func (p place) String() string { return p.path + p.suffix() }

func (p place) suffix() string {
	if p.protocol == "" {
		return ""
	}
	return " (" + p.protocol + ")"
}

func (p place) child(key string) place { return place{keys.Join(p.path, key), p.protocol} }

// presetValue is what a key or section holds if a definition selects a preset and sets nothing else.
type presetValue struct {
	preset string
	value  reflect.Value
}

// entry is what the code says about one key.
type entry struct {
	place
	field    reflect.StructField
	defaults []presetValue // one per preset, or a single one
	choices  []string
	when     []string
	children []*entry
	borrowed []place // keys that it also takes, and that are described elsewhere
}

var target = place{path: "TARGET"}

// homes says where to describe the structs that several keys share. The other keys link there.
var homes = map[reflect.Type]place{
	reflect.TypeFor[scenario.Target]():    target,
	reflect.TypeFor[scenario.RuleFault](): {path: "faults[].rule"},
	reflect.TypeFor[scenario.Timers]():    {path: "system"},
	reflect.TypeFor[scenario.Group]():     {path: "system"},
	reflect.TypeFor[preset.Vivaldi]():     {"system", "vivaldi"},
	reflect.TypeFor[define.AxisSpec]():    {path: "figures[].x_axis"},
	reflect.TypeFor[define.SeriesSpec]():  {path: "scorecard[].table.columns[]"},
}

// only wraps a value that no preset affects.
func only(value any) []presetValue { return []presetValue{{value: reflect.ValueOf(value)}} }

// mapValues applies f to the value of each preset.
func mapValues(values []presetValue, f func(reflect.Value) reflect.Value) []presetValue {
	mapped := slices.Clone(values)
	for i := range mapped {
		mapped[i].value = f(mapped[i].value)
	}
	return mapped
}

// addKeys adds an entry for each key below sections, which are structs, or pointers, lists, or maps that lead to one.
// It adds nothing for other values. at is the path of the sections, and when has conditions for all of their keys.
func (e *entry) addKeys(at place, sections []presetValue, when ...string) {
	switch t := sections[0].value.Type(); t.Kind() {
	case reflect.Pointer:
		e.addKeys(at, mapValues(sections, firstItem))
	case reflect.Slice:
		e.addKeys(place{at.path + "[]", at.protocol}, mapValues(sections, firstItem))
	case reflect.Map:
		e.addKeys(at.child("NAME"), mapValues(sections, firstItem))
	case reflect.Struct:
		if home, shared := homes[t]; shared && home != at {
			for _, f := range keys.Fields(sections[0].value) {
				e.borrowed = append(e.borrowed, home.child(f.Key))
			}
			return
		}
		for field := range t.Fields() {
			e.addField(at, field, mapValues(sections, func(v reflect.Value) reflect.Value { return v.FieldByIndex(field.Index) }), when)
		}
	}
}

func (e *entry) addField(at place, field reflect.StructField, values []presetValue, when []string) {
	when = slices.Concat(when, strings.FieldsFunc(field.Tag.Get("when"), func(r rune) bool { return r == ',' }))
	switch key, option := keys.Name(field); {
	case option == "squash":
		e.addKeys(at, values, when...)
	case key != "" && key != "-":
		child := &entry{place: at.child(key), field: field, defaults: values, when: when, choices: strings.Fields(field.Tag.Get("one"))}
		child.addKeys(child.place, values)
		if key == "preset" && len(values) > 1 {
			child.defaults = values[:1]
			for _, v := range values {
				child.choices = append(child.choices, v.preset)
			}
		}
		e.children = append(e.children, child)
	}
}

// firstItem returns what a pointer points to or a list starts with, and otherwise the zero value of such an item.
func firstItem(v reflect.Value) reflect.Value {
	switch {
	case v.Kind() == reflect.Pointer && !v.IsNil():
		return v.Elem()
	case v.Kind() == reflect.Slice && v.Len() > 0:
		return v.Index(0)
	}
	return reflect.Zero(v.Type().Elem())
}

// addEntry adds a key that no struct has a field for. value gives its type, its default, and the keys below it.
func (e *entry) addEntry(at place, value any) *entry {
	child := &entry{place: at, defaults: only(value)}
	child.addKeys(at, child.defaults)
	e.children = append(e.children, child)
	return child
}

// descendants lists the entries below e, each before its own children.
func (e *entry) descendants() (all []*entry) {
	for _, child := range e.children {
		all = append(append(all, child), child.descendants()...)
	}
	return all
}

// find returns the entry below e that has the given path. It panics if the code no longer has that key.
func (e *entry) find(path string) *entry {
	for _, below := range e.descendants() {
		if below.path == path {
			return below
		}
	}
	panic("keyref: there is no key " + path + "; update sections.go")
}
