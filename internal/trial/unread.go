package trial

import (
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"
)

// Unread are keys that a trial gives and that nothing reads, because of what another key says:
// a dead parameter looks like a measured one. Another trial of the same sweep may read them.
// So [World.Check] returns Unread only for a trial that can run, and whoever knows the whole
// sweep judges.
type Unread []*KeyError

func (u Unread) Error() string { return u[0].Error() }

// Has says whether a key is one of them.
func (u Unread) Has(key string) bool {
	return slices.ContainsFunc(u, func(k *KeyError) bool { return k.Key == key })
}

// CheckUnread returns the [Unread] keys of a trial, or nil. decoded are its sections as [Decode]
// filled them in, by name. A field's tag says what it takes for
// the field to be read; that of an embedded struct holds for all its fields:
//
//	when:"suspicion"                           suspicion is neither false, 0 nor empty
//	when:"method=landmarks|direct"             method is one of the two
//	when:"lha_suspicion,k_from_alpha!=true"    both hold
//	when:"stream_fallback or push_pull_interval"   one of them holds
//	when:"method?=vivaldi"                     the same where there is such a key, and else nothing
//
// A name is that of a key beside the field, or else of one in a section around it.
func CheckUnread(spec Spec, decoded map[string]any) error {
	fields := map[string]field{}
	for place, section := range decoded {
		collect(fields, place, "", reflect.ValueOf(section))
	}
	var unread Unread
	for key, f := range fields {
		for condition := range strings.SplitSeq(f.when, ",") {
			if condition == "" {
				continue
			}
			if err := unmet(fields, key, condition); err != nil && spec.Given(key) != nil {
				unread = append(unread, err)
				break
			}
		}
	}
	if unread == nil {
		return nil
	}
	slices.SortFunc(unread, func(a, b *KeyError) int { return strings.Compare(a.Key, b.Key) })
	return unread
}

// field is a key's value, and what it takes for the key to be read.
type field struct {
	value reflect.Value
	when  string
}

func collect(into map[string]field, place, when string, section reflect.Value) {
	for section.Kind() == reflect.Pointer && !section.IsNil() {
		section = section.Elem()
	}
	if section.Kind() == reflect.Slice {
		for i := range section.Len() {
			collect(into, place+"."+strconv.Itoa(i), "", section.Index(i))
		}
	}
	if section.Kind() != reflect.Struct {
		return
	}
	for i := range section.NumField() {
		tag := section.Type().Field(i).Tag
		name, squash, _ := strings.Cut(tag.Get("key"), ",")
		needs := strings.Trim(when+","+tag.Get("when"), ",")
		switch {
		case squash != "":
			collect(into, place, needs, section.Field(i))
		case name != "" && name != "-":
			into[place+"."+name] = field{section.Field(i), needs}
			collect(into, place+"."+name, "", section.Field(i))
		}
	}
}

// unmet says why a key is not read, if a condition does not hold.
func unmet(fields map[string]field, key, condition string) *KeyError {
	if first, rest, either := strings.Cut(condition, " or "); either {
		if unmet(fields, key, rest) == nil {
			return nil
		}
		condition = first
	}
	name, list, isList := strings.Cut(condition, "=")
	name, not := strings.CutSuffix(name, "!")
	name, maybe := strings.CutSuffix(name, "?")
	other, above := name, key
	for above != "" {
		above = above[:max(0, strings.LastIndexByte(above, '.'))]
		if _, is := fields[join(above, name)]; is {
			other = join(above, name)
			break
		}
	}
	f, known := fields[other]
	switch {
	case !known && maybe:
		return nil
	case !known:
		panic("trial: " + key + " hangs on " + name + ", which is no key")
	}
	values := strings.Split(list, "|")
	is := fmt.Sprint(f.value)
	if isList && slices.Contains(values, is) != not || !isList && !f.value.IsZero() {
		return nil
	}
	err := &KeyError{Key: key, Err: fmt.Errorf("nothing reads it while %s is %s", other, is), Want: other + ": " + strings.Join(values, " or ")}
	switch {
	case not:
		err.Want = other + " other than " + list
	case is == "" || f.value.Kind() == reflect.Pointer || f.value.Kind() == reflect.Struct:
		err.Err, err.Want = errors.New("nothing reads it without "+other), other
	case !isList && f.value.Kind() == reflect.Bool:
		err.Want = other + ": true"
	case !isList && f.value.Type() == reflect.TypeFor[time.Duration]():
		err.Want = other + " above 0s"
	case !isList:
		err.Want = other + " above 0"
	}
	err.Want += ", or the key left out"
	return err
}
