package scenario

import (
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/keys"
)

// Limits say what a world can do of what scenarios ask for. Worlds refuse the rest by
// them, all in the same words: the key, the world, and what it can do.
type Limits struct {
	World    string
	Measures []trial.Measure
	// Members is how many there can be, those included that join later; 0 is any number.
	Members int
	// Keys are those that the world reads, with all keys below them: "system.wire" or
	// "faults.slow", for any entry of the faults. Any other key may only say what holds
	// without it. Without Keys the world reads all.
	Keys map[string]Limit
}

// Limit says what would be right in the place of a value that a world cannot do; nothing
// if it can.
type Limit func(value any) (want string)

// Any is the limit of a key that a world reads, whatever its value. Unread excepts a key
// from those above it.
var (
	Any    Limit = func(any) string { return "" }
	Unread Limit
)

// Only is the limit of a key whose value has to be ok.
func Only[T any](ok func(T) bool, want string) Limit {
	return func(value any) string {
		if ok(value.(T)) {
			return ""
		}
		return want
	}
}

// Always is the limit of a key with one value that a world can do.
func Always[T comparable](value T, why string) Limit {
	return Only(func(v T) bool { return v == value }, fmt.Sprintf("%v: %s", value, why))
}

// Check says what of the scenario the world cannot do. Errors are *trial.KeyError.
func (l *Limits) Check(s *Scenario) error {
	if n := s.Capacity(); l.Members > 0 && n > l.Members {
		return &trial.KeyError{Key: "system.members", Err: fmt.Errorf("the trial has %d members, including those that join later", n), Want: fmt.Sprintf("at most %d in the %s world", l.Members, l.World)}
	}
	if l.Keys != nil {
		var without System
		if err := without.Read(map[string]any{"protocol": s.System.Protocol, "preset": s.System.Preset, "members": s.System.Members}); err != nil {
			return err
		}
		for _, section := range []struct {
			key         string
			is, without any
		}{{"system", s.System, without}, {"network", s.Network, Network{LossHarmsStreams: s.Network.LossHarmsStreams}}, {"run", s.Run, Run{}}} {
			if err := l.check(section.key, section.key, reflect.ValueOf(section.is), reflect.ValueOf(section.without), false); err != nil {
				return err
			}
		}
		for i, f := range s.Faults {
			if err := l.check(fmt.Sprintf("faults.%d", i), "faults", reflect.ValueOf(f), reflect.ValueOf(Fault{At: f.At}), false); err != nil {
				return err
			}
		}
	}
	var names []string
	for _, m := range l.Measures {
		names = append(names, m.Name)
	}
	for i, name := range s.Measure {
		if !slices.Contains(names, name) {
			return &trial.KeyError{Key: fmt.Sprintf("measure.%d", i), Err: fmt.Errorf("the %s world has no metric %q", l.World, name), Want: "one of " + strings.Join(names, ", ")}
		}
	}
	return nil
}

// check goes through a value and those below it. listed is the key as Keys has it, without
// the fault's number; read says whether the world reads the key above it.
func (l *Limits) check(key, listed string, is, without reflect.Value, read bool) error {
	if is.Kind() == reflect.Pointer && is.IsNil() {
		return nil
	}
	if limit, given := l.Keys[listed]; given {
		read = limit != nil
		if read {
			if want := limit(is.Interface()); want != "" {
				return l.refuse(key, is, want)
			}
		}
	}
	if is.Kind() == reflect.Pointer {
		if !read {
			return l.refuse(key, is, l.beside(listed))
		}
		is, without = is.Elem(), reflect.Zero(is.Type().Elem())
	}
	if _, leaf := reflect.New(is.Type()).Interface().(trial.Unmarshaler); is.Kind() != reflect.Struct || leaf {
		if read || reflect.DeepEqual(is.Interface(), without.Interface()) {
			return nil
		}
		if fmt.Sprint(without) == "" {
			return l.refuse(key, is, "the key to be omitted")
		}
		return l.refuse(key, is, fmt.Sprintf("the default (%v), because this world doesn't implement the setting", without))
	}
	return l.checkFields(key, listed, is, without, read)
}

func (l *Limits) checkFields(key, listed string, is, without reflect.Value, read bool) error {
	defaults := keys.Fields(without)
	for i, f := range keys.Fields(is) {
		if err := l.check(key+"."+f.Key, listed+"."+f.Key, f.Value, defaults[i].Value, read); err != nil {
			return err
		}
	}
	return nil
}

func (l *Limits) refuse(key string, is reflect.Value, want string) error {
	err := errors.New("not supported in world " + l.World)
	if k := is.Kind(); k != reflect.Pointer && k != reflect.Struct {
		err = fmt.Errorf("%v is %w", is, err)
	}
	return &trial.KeyError{Key: key, Err: err, Want: want}
}

// beside lists the faults that the world can do, for one that it cannot.
func (l *Limits) beside(listed string) string {
	above := listed[:strings.LastIndex(listed, ".")+1]
	if above != "faults." {
		return "the key to be omitted"
	}
	var can []string
	for _, key := range slices.Sorted(maps.Keys(l.Keys)) {
		if name, is := strings.CutPrefix(key, above); is && !strings.Contains(name, ".") && l.Keys[key] != nil {
			can = append(can, name)
		}
	}
	return "one of " + strings.Join(can, ", ")
}
