package define

import (
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
)

// Override is one "key=value" that the user sets for this call alone. Key is
// "trials", "measure", the name of an axis, or the dotted path of a parameter, which null takes away.
// Value may list several values, with commas. A run with overrides never writes to paper/.
type Override struct {
	Key   string
	Value string
}

// ParseOverride reads "members=8,16" or "system.suspicion=false". Settings may have the names that
// they have in memberlist, Consul and Alertmanager: "probe_interval=2s".
func ParseOverride(text string) (Override, error) {
	key, value, found := strings.Cut(text, "=")
	key, err := ourKey(strings.TrimPrefix(key, "$"))
	if err != nil {
		return Override{}, err
	}
	if lower := strings.ToLower(key); found && lower != key && keyForm.MatchString(lower) {
		return Override{}, fmt.Errorf("--set %s: keys are lowercase; use %s=%s", key, lower, value)
	}
	if !found || !keyForm.MatchString(key) || value == "" {
		return Override{}, fmt.Errorf("--set %q is not valid; expected key=value, such as members=8,16 or system.suspicion=false", text)
	}
	return Override{Key: key, Value: value}, nil
}

// plain reads the value as YAML would: 3 is a number, 3s is text, null is nil.
func (o Override) Plain(text string) (any, error) {
	var value any
	err := yaml.Unmarshal([]byte(text), &value)
	if err == nil {
		_, err = json.Marshal(value) // {1: 2} has a key that is none
	}
	if err != nil || value == nil && text != "null" {
		return nil, fmt.Errorf("--set %s=%s is not valid; expected a YAML value, such as 3, 2s, true or [1, 2]", o.Key, o.Value)
	}
	return value, nil
}

// Split reads Value as a list without its brackets: "5%,10%" has two items, and "[a, b]" has one.
// It returns nil if Value can't be read that way.
func (o Override) Split() []any {
	list, _ := o.Plain("[" + o.Value + "]")
	items, _ := list.([]any)
	return items
}

// Axis returns an unnamed axis that sets the parameter at Key. Without split, it has one level.
func (o Override) Axis(split bool) (Axis, error) {
	axis, values := Axis{Key: o.Key}, o.Split()
	if !split || len(values) < 2 {
		value, err := o.Plain(o.Value)
		if err != nil {
			return axis, err
		}
		values = []any{value}
	} else if err := o.checkLeadingZeros(axis); err != nil {
		return axis, err
	}
	for _, value := range values {
		level := LevelOf(o.Key, value)
		if _, taken := axis.level(level.Name); taken {
			return axis, fmt.Errorf("--set %s=%s: %s is listed twice", o.Key, o.Value, level.Name)
		}
		axis.Levels = append(axis.Levels, level)
	}
	return axis, nil
}

// leadingZero matches a number such as 024, which YAML reads as octal, and the second half of 1,000ms.
var leadingZero = regexp.MustCompile(`^[-+]?0\d(\d|[\d.]*$)`)

// checkLeadingZeros rejects a list such as 1,024, which was probably meant as one number.
func (o Override) checkLeadingZeros(axis Axis) error {
	var items []yaml.Node
	if yaml.Unmarshal([]byte("["+o.Value+"]"), &items) != nil || len(items) < 2 {
		return nil
	}
	for _, item := range items {
		if _, isListed := axis.level(item.Value); !isListed && item.Style == 0 && leadingZero.MatchString(item.Value) {
			return fmt.Errorf("--set %s=%s: %s has a leading zero; commas separate values, so write numbers without thousands separators or leading zeros",
				o.Key, o.Value, item.Value)
		}
	}
	return nil
}

// LevelOf returns the level that gives a parameter any value, including a list, a section or null.
func LevelOf(key string, value any) Level {
	name, isScalar := ScalarText(value)
	if value == nil {
		name = "null"
	} else if !isScalar {
		name = InYAML(value)
	}
	return Level{Name: name, Label: name, Value: value, Set: map[string]any{key: value}}
}

// narrow returns the axis with only the levels that Value lists. A plain axis
// takes values it did not list; an axis of bundles has only its own.
func (o Override) Narrow(axis Axis) (Axis, error) {
	if err := o.checkLeadingZeros(axis); err != nil {
		return axis, err
	}
	var levels []Level
	for _, part := range strings.Split(o.Value, ",") {
		part = strings.TrimSpace(part)
		level, ok := axis.level(part)
		if !ok && axis.Key == "" {
			return axis, errors.New(fmt.Sprintf("--set %s=%s: %s has no %q", o.Key, o.Value, axis.Name, part) + DidYouMean(part, axis.names()) +
				"; expected one of " + strings.Join(axis.names(), ", "))
		}
		if !ok {
			value, err := o.Plain(part)
			if err != nil {
				return axis, err
			}
			if value == nil {
				return axis, fmt.Errorf("--set %s=%s is not valid, because null cannot remove a sweep axis; list the values to run instead", o.Key, o.Value)
			}
			if level, err = readLevel(axis.Path, axis.Key, value); err != nil {
				return axis, err
			}
		}
		if slices.ContainsFunc(levels, func(l Level) bool { return l.Name == level.Name }) {
			return axis, fmt.Errorf("--set %s=%s: %s is listed twice", o.Key, o.Value, level.Name)
		}
		levels = append(levels, level)
	}
	axis.Levels = levels
	return axis, nil
}
