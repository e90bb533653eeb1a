package added

import (
	"cmp"
	"fmt"
	"reflect"
	"unsafe"
)

// fresh returns a deep copy of keys, unexported fields included. Functions and channels stay shared,
// and so does what other packages hide in their types, such as an open file, and a struct with a lock behind a pointer.
// The keys must have passed [checkCopyable].
func fresh[K any](keys K) *K {
	settings := reflect.ValueOf(&keys).Elem()
	(&copier{home: settings.Type().PkgPath()}).detach(settings, true)
	return &keys
}

// checkCopyable rejects a pointer that no definition can set. A copy wouldn't equal the original, and sharing it would
// leak state between trials, so either could change a program's results unnoticed.
func checkCopyable(keys any) error {
	c := copier{home: reflect.TypeOf(keys).PkgPath()}
	if c.copyValue(reflect.ValueOf(keys), true); c.rejected != "" {
		return fmt.Errorf("the settings field %s holds a pointer, which can't be copied for each trial; "+
			"move read-only data to a package variable, and create state in the extension's function", c.rejected)
	}
	return nil
}

// copier makes one deep copy.
type copier struct {
	home   string                     // the package that declares the keys
	copies map[original]reflect.Value // by which cycles end, and two references to one value stay so

	private  string // the field that is being copied, if no definition can set it
	rejected string // the first such field that holds a pointer
}

// original identifies a pointer, a slice or a map.
type original struct {
	of      reflect.Type
	address unsafe.Pointer
	length  int
}

// detach replaces all that an addressable value refers to by copies. isKey says that a definition may write into the value.
func (c *copier) detach(v reflect.Value, isKey bool) {
	switch v.Kind() {
	case reflect.Struct:
		for field, value := range v.Fields() {
			if field.IsExported() || v.Type().Name() == "" || field.PkgPath == c.home {
				writable := reflect.NewAt(field.Type, value.Addr().UnsafePointer()).Elem()
				c.detachField(field, writable, isKey)
			}
		}
	case reflect.Array:
		c.detachItems(v, isKey)
	case reflect.Interface:
		if !v.IsNil() {
			v.Set(c.copyValue(v.Elem(), false))
		}
	case reflect.Pointer:
		if !v.IsNil() && (isKey || !c.staysShared(v.Type().Elem())) {
			c.rejected = cmp.Or(c.rejected, c.private)
			c.detachReference(v, 0, isKey)
		}
	case reflect.Slice, reflect.Map:
		if !v.IsNil() {
			c.detachReference(v, v.Len(), isKey)
		}
	}
}

// detachField is detach for a struct's field. The exported fields of an embedded struct are keys like any other.
func (c *copier) detachField(field reflect.StructField, value reflect.Value, isKey bool) {
	isEmbedded := field.Anonymous && field.Type.Kind() == reflect.Struct
	if c.private == "" && (!field.IsExported() && !isEmbedded || field.Tag.Get("key") == "-") {
		c.private, isKey = field.Name, false
		defer func() { c.private = "" }()
	}
	c.detach(value, isKey)
}

// detachReference is detach for a pointer, a slice or a map.
func (c *copier) detachReference(v reflect.Value, length int, isKey bool) {
	id := original{v.Type(), v.UnsafePointer(), length}
	if own, known := c.copies[id]; known {
		v.Set(own)
		return
	}
	if c.copies == nil {
		c.copies = map[original]reflect.Value{}
	}
	switch v.Kind() {
	case reflect.Pointer:
		c.copies[id] = reflect.New(v.Type().Elem())
		c.copies[id].Elem().Set(v.Elem())
		c.detach(c.copies[id].Elem(), isKey)
	case reflect.Slice:
		c.copies[id] = reflect.AppendSlice(reflect.MakeSlice(v.Type(), 0, length), v)
		c.detachItems(c.copies[id], isKey)
	case reflect.Map:
		c.copies[id] = reflect.MakeMapWithSize(v.Type(), length)
		for key, value := range v.Seq2() {
			c.copies[id].SetMapIndex(c.copyValue(key, false), c.copyValue(value, false))
		}
	}
	v.Set(c.copies[id])
	if isKey { // two keys with the same default are set independently
		delete(c.copies, id)
	}
}

// isScalar says whether a type is a boolean, a number or a string.
func isScalar(t reflect.Type) bool {
	return t.Kind() <= reflect.Complex128 || t.Kind() == reflect.String
}

func (c *copier) detachItems(list reflect.Value, isKey bool) {
	if isScalar(list.Type().Elem()) {
		return
	}
	for i := range list.Len() {
		c.detach(list.Index(i), isKey)
	}
}

func (c *copier) copyValue(v reflect.Value, isKey bool) reflect.Value {
	own := reflect.New(v.Type()).Elem()
	own.Set(v)
	c.detach(own, isKey)
	return own
}

// staysShared says whether a type is a struct whose copy may not work: another package hides something in it,
// or it has a lock or an atomic value, so that it is made for sharing and may be in use.
func (c *copier) staysShared(t reflect.Type) bool {
	if t.Kind() != reflect.Struct {
		return false
	}
	for field := range t.Fields() {
		from := field.Type.PkgPath()
		if from == "sync" || from == "sync/atomic" || !field.IsExported() && field.PkgPath != c.home {
			return true
		}
	}
	return false
}
