package trial

import (
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/swimlab/swimlab/internal/trial/keys"
)

// Unread are keys that a trial gives and that nothing reads, because of what another key says:
// a dead parameter looks like a measured one. Another trial of the same sweep may read them.
// So [World.Check] returns Unread only for a trial that can run, and whoever knows the whole
// sweep judges. If an error has a Got, the other trial must read that very value.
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
	fields := map[string]keys.Field{}
	for place, section := range decoded {
		keys.Walk(place, reflect.ValueOf(section), func(key string, f keys.Field) { fields[key] = f })
	}
	var unread Unread
	for key, f := range fields {
		for _, condition := range f.When {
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

// unmet says why a key is not read, if a condition does not hold.
func unmet(fields map[string]keys.Field, key, condition string) *KeyError {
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
		if _, is := fields[keys.Join(above, name)]; is {
			other = keys.Join(above, name)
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
	is := fmt.Sprint(f.Value)
	if isList && slices.Contains(values, is) != not || !isList && !f.Value.IsZero() {
		return nil
	}
	err := &KeyError{Key: key, Err: fmt.Errorf("this key has no effect when %s is %s", other, is), Want: other + ": " + strings.Join(values, " or ")}
	switch {
	case not:
		err.Want = other + " other than " + list
	case is == "" || f.Value.Kind() == reflect.Pointer || f.Value.Kind() == reflect.Struct:
		err.Err, err.Want = errors.New("this key has no effect without "+other), other
	case !isList && f.Value.Kind() == reflect.Bool:
		err.Want = other + ": true"
	case !isList && f.Value.Type() == reflect.TypeFor[time.Duration]():
		err.Want = other + " above 0s"
	case !isList:
		err.Want = other + " above 0"
	}
	err.Want += " (or remove this key)"
	return err
}
