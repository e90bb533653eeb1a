package added

import (
	"errors"
	"fmt"
	"reflect"
	"strings"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/keys"
)

// checkTags refuses a type of keys of which a definition could not set every exported field.
func checkTags(t reflect.Type) error {
	if t == nil || t.Kind() != reflect.Struct {
		return fmt.Errorf("its settings have type %v; use a struct, or struct{}{} if it has no settings", t)
	}
	for field := range t.Fields() {
		name, option := keys.Name(field)
		if field.IsExported() && option == "" && name != "-" && !nameForm.MatchString(name) {
			return fmt.Errorf("the settings field %s has no valid YAML key; add a tag such as `key:%q`, or `key:\"-\"` to skip the field", field.Name, strings.ToLower(field.Name))
		}
		if !field.IsExported() && name != "" {
			return fmt.Errorf("the settings field %s is unexported, so it can't be set from YAML; capitalize its name", field.Name)
		}
	}
	return nil
}

// Keys returns the defaults with a section of a definition over them, checked. place is the
// section's key. true stands for a section without keys.
func Keys[K any](place string, section any, defaults K) (*K, error) {
	if err := checkCopyable(defaults); err != nil { // The program may have filled a map since it registered them.
		return nil, &trial.KeyError{Key: place, Err: err}
	}
	filled := fresh(defaults)
	if section == true {
		section = nil
	}
	if _, is := section.(map[string]any); !is && section != nil {
		return nil, &trial.KeyError{Key: place, Got: section, Want: "a mapping of settings, or true to use the defaults"}
	}
	if err := trial.Decode(place, section, filled); err != nil {
		if key, is := errors.AsType[*trial.KeyError](err); is && key.Want == "one of " {
			key.Want = "just true, because this extension has no settings"
		}
		return nil, err
	}
	return filled, check(place, filled)
}

// layerKeys is [Keys] for a layer, whose keys are copied again for each member, after Check may have added a pointer.
func layerKeys[K any](place string, section any, defaults K) (*K, error) {
	filled, err := Keys(place, section, defaults)
	if err == nil {
		if err = checkCopyable(*filled); err != nil {
			return nil, &trial.KeyError{Key: place, Err: err}
		}
	}
	return filled, err
}

// check calls the keys' method Check, if they have one.
func check(place string, filled any) (err error) {
	checker, has := filled.(interface{ Check() error })
	if !has {
		return nil
	}
	defer func() {
		if r := recover(); r != nil {
			err = Panic(r)
		}
	}()
	err = checker.Check()
	if _, blames := errors.AsType[*trial.KeyError](err); err != nil && !blames {
		return &trial.KeyError{Key: place, Err: err}
	}
	return err
}
