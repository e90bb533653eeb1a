package keys

import (
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"sync"
)

// Field is a struct's field that a key sets.
type Field struct {
	Key string
	Tag reflect.StructTag
	// When lists the conditions of its tag `when`, after those of the squashed structs around it.
	When  []string
	Value reflect.Value
}

// Name is the key that a field's tag gives it, and the option behind that: "squash" lifts the keys
// of a struct into the one around it.
func Name(f reflect.StructField) (key, option string) {
	key, option, _ = strings.Cut(f.Tag.Get("key"), ",")
	return key, option
}

// Fields lists the fields of a struct that have a key, in their order, with those of squashed structs
// in their place. Any other value has none.
func Fields(section reflect.Value) []Field { return appendFields(nil, section, nil) }

func appendFields(fields []Field, section reflect.Value, when []string) []Field {
	if section = reflect.Indirect(section); section.Kind() != reflect.Struct {
		return fields
	}
	own := taggedOf(section.Type())
	fields = slices.Grow(fields, len(own))
	for _, f := range own {
		f.When, f.Value = slices.Concat(when, f.When), section.Field(f.index)
		if f.squashed {
			fields = appendFields(fields, f.Value, f.When)
		} else {
			fields = append(fields, f.Field)
		}
	}
	return fields
}

// tagged is what its tags say of a field that has a key or is squashed.
type tagged struct {
	Field
	index    int
	squashed bool
}

var taggedByType sync.Map

// taggedOf reads a struct's tags once.
func taggedOf(t reflect.Type) []tagged {
	if known, is := taggedByType.Load(t); is {
		return known.([]tagged)
	}
	var fields []tagged
	for f := range t.Fields() {
		if key, option := Name(f); option == "squash" || key != "" && key != "-" {
			when := strings.FieldsFunc(f.Tag.Get("when"), func(r rune) bool { return r == ',' })
			fields = append(fields, tagged{Field{Key: key, Tag: f.Tag, When: when}, f.Index[0], option == "squash"})
		}
	}
	taggedByType.Store(t, fields)
	return fields
}

// Walk visits the fields of a decoded section and of all sections below it, each with its path.
func Walk(place string, section reflect.Value, visit func(path string, f Field)) {
	switch section = reflect.Indirect(section); section.Kind() {
	case reflect.Pointer:
		Walk(place, section, visit)
	case reflect.Slice:
		for i := range section.Len() {
			Walk(Join(place, strconv.Itoa(i)), section.Index(i), visit)
		}
	case reflect.Map:
		if section.Type().Elem().Kind() == reflect.Interface {
			return // plain data
		}
		byName := map[string]reflect.Value{}
		for name, value := range section.Seq2() {
			byName[name.String()] = value
		}
		for _, name := range slices.Sorted(maps.Keys(byName)) {
			Walk(Join(place, name), byName[name], visit)
		}
	default:
		for _, f := range Fields(section) {
			path := Join(place, f.Key)
			visit(path, f)
			Walk(path, f.Value, visit)
		}
	}
}
