package define

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/swimlab/swimlab/internal/trial"
)

// Axis is one dimension of a sweep. Axes multiply.
type Axis struct {
	// Name is how claims and figures call it: "members".
	Name string
	// Key is the parameter it sets, "system.members"; empty for an axis of
	// bundles, whose levels each set parameters of their own. See also [Axis.IsVariable].
	Key string
	// Levels are its values, in the definition's order.
	Levels []Level

	Path string // its place in the definition, for messages
}

// SweepKey is the axis's key under sweep, as written.
func (a Axis) SweepKey() string { return strings.TrimPrefix(a.Path, "sweep.") }

// Axes are a sweep.
type Axes []Axis

// Find returns the place of the axis with a name.
func (a Axes) Find(name string) (int, error) {
	known := make([]string, len(a))
	for i, axis := range a {
		if axis.Name == name {
			return i, nil
		}
		known[i] = axis.Name
	}
	if len(known) == 0 {
		return 0, fmt.Errorf("there is no axis %s, because this experiment has no sweep section", name)
	}
	return 0, fmt.Errorf("there is no axis %s%s; expected one of %s", name, DidYouMean(name, known), strings.Join(known, ", "))
}

// Multiply lists the combinations of the axes' levels; the first axis varies slowest.
func (a Axes) Multiply() [][]Level {
	all := [][]Level{nil}
	for _, axis := range a {
		var longer [][]Level
		for _, levels := range all {
			for _, level := range axis.Levels {
				longer = append(longer, slices.Concat(levels, []Level{level}))
			}
		}
		all = longer
	}
	return all
}

// Level is one value of an axis.
type Level struct {
	Name  string         // the value as text, or the bundle's name
	Label string         // for legends and table rows
	Style string         // the drawing style of a bundle, such as "swim-basic"
	Value any            // the plain value; nil for a bundle
	Set   map[string]any // what it sets, by dotted path
	// Only names, by axis, the levels of the cells in which it sets that; nil for all cells.
	Only map[string][]string

	Path string // its place in the definition, for messages
}

// Number is the level's value where it has a numeric one.
func (l Level) Number() (float64, bool) {
	switch v := l.Value.(type) {
	case int:
		return float64(v), true
	case float64:
		return v, true
	}
	return 0, false
}

// level finds a level by name.
func (a Axis) level(name string) (Level, bool) {
	for _, l := range a.Levels {
		if l.Name == name {
			return l, true
		}
	}
	return Level{}, false
}

func (a Axis) names() []string {
	names := make([]string, len(a.Levels))
	for i, l := range a.Levels {
		names[i] = l.Name
	}
	return names
}

// bundle is one item of an axis of bundles.
type bundle struct {
	Name  string         `key:"name"`
	Label string         `key:"label"`
	Style string         `key:"style"`
	Set   map[string]any `key:"set"`
	// Extends names the bundle that this one builds on. See [document.buildOn], which leaves none.
	Extends string `key:"extends"`
}

// levelForm is what expressions take for one word, see wordForm.
var levelForm = regexp.MustCompile(`^[A-Za-z0-9_][A-Za-z0-9_.:-]*$`)

// Exceed reports whether the axes multiply to more than so many cells.
func (axes Axes) Exceed(most int) bool {
	cells := 1
	for _, axis := range axes {
		if cells *= len(axis.Levels); cells > most {
			return true
		}
	}
	return false
}

// readSweep reads the axes in the order they are written.
//
// An axis with a plain name sets the parameter of that name in the system
// section: members sets system.members. A dotted name is the whole path:
// run.rounds, and the axis is called by its last part, rounds. The axis world
// takes names of worlds. A list of sections is an axis of bundles: each has a name
// and what it sets, which may be the world, too.
func (d *Definition) readSweep() (Axes, error) {
	var axes Axes
	for _, written := range d.doc.keys("sweep") {
		axis, err := d.readAxis(written, d.Sweep[written])
		if err != nil {
			return nil, d.Wrap(err)
		}
		for _, other := range axes {
			if other.Name == axis.Name {
				return nil, d.Blame(axis.Path, "two axes are called %s; remove or rename one of them%s", axis.Name, d.explainInheritedAxes(other, axis))
			}
			for _, level := range axis.Levels {
				if _, sets := level.Set[other.Key]; sets {
					return nil, d.Blame(level.Path, "%s sets %s, which overrides the values of the %s axis; set the key in only one place%s",
						level.Name, other.Key, other.Name, d.explainInheritedAxes(other, axis))
				}
			}
		}
		axes = append(axes, axis)
	}
	return axes, nil
}

func (d *Definition) readAxis(written string, value any) (Axis, error) {
	axis := Axis{Name: written, Key: "system." + written, Path: "sweep." + written}
	if written == "world" {
		axis.Key = written
	}
	if i := strings.LastIndexByte(written, '.'); i >= 0 {
		axis.Name, axis.Key = written[i+1:], written
	}
	if IsVariable(written) {
		axis.Name, axis.Key = written[1:], written
	}
	list, ok := value.([]any)
	if !ok || len(list) == 0 {
		return axis, &trial.KeyError{Key: axis.Path, Got: value, Want: "a list of values"}
	}
	_, bundles := list[0].(map[string]any)
	switch {
	case axis.IsVariable():
	case bundles:
		axis.Key = ""
	default:
		if err := CheckSectionPath(axis.Path, axis.Key); err != nil {
			return axis, err
		}
	}
	for i, item := range list {
		path := fmt.Sprintf("%s.%d", axis.Path, i)
		level, err := readLevel(path, axis.Key, item)
		if err != nil {
			return axis, err
		}
		if _, taken := axis.level(level.Name); taken {
			return axis, &trial.KeyError{Key: path, Err: fmt.Errorf("%s is listed twice", level.Name)}
		}
		axis.Levels = append(axis.Levels, level)
	}
	return axis, nil
}

// readLevel reads one item of an axis; key is empty for an axis of bundles.
func readLevel(path, key string, item any) (Level, error) {
	if key == "" {
		var b bundle
		if err := trial.Decode(path, item, &b); err != nil {
			return Level{}, err
		}
		if b.Name == "" {
			return Level{}, &trial.KeyError{Key: path + ".name", Want: "a name for the variant, in lower_snake_case"}
		}
		if !levelForm.MatchString(b.Name) {
			return Level{}, &trial.KeyError{Key: path + ".name", Got: fmt.Sprintf("%q", b.Name), Want: "a single word, such as round_robin (use `label` for the text in legends)"}
		}
		for _, target := range slices.Sorted(maps.Keys(b.Set)) {
			if err := CheckSectionPath(path+".set."+target, target); err != nil {
				return Level{}, err
			}
		}
		if b.Label == "" {
			b.Label = b.Name
		}
		return Level{Name: b.Name, Label: b.Label, Style: b.Style, Set: b.Set, Path: path}, nil
	}
	name, ok := ScalarText(item)
	switch {
	case IsVariable(key) && ok:
		return Level{Name: name, Label: name, Value: item, Path: path}, nil
	case IsVariable(key):
		return Level{}, &trial.KeyError{Key: path, Got: item, Want: "a single number or word, such as 5% (to compare sections or lists, use variants)"}
	case !ok:
		return Level{}, &trial.KeyError{Key: path, Got: item, Want: "a list of only plain values, or of only variants with `name` and `set` keys"}
	}
	return Level{Name: name, Label: name, Value: item, Set: map[string]any{key: item}, Path: path}, nil
}

// ScalarText prints a plain value as it names a level.
func ScalarText(value any) (string, bool) {
	switch v := value.(type) {
	case string:
		return v, true
	case bool:
		return strconv.FormatBool(v), true
	case int:
		return strconv.Itoa(v), true
	case float64:
		return strconv.FormatFloat(v, 'g', -1, 64), true
	}
	return "", false
}

// sections are the parts of a definition that describe a trial.
var sections = []string{"system", "network", "faults", "run"}

// checkSectionPath says whether target may be set; path is who asks.
func CheckSectionPath(path, target string) error {
	if target == "world" && strings.HasPrefix(path, "sweep.") || target == "faults" && strings.HasSuffix(path, ".set.faults") {
		return nil
	}
	root, rest, _ := strings.Cut(target, ".")
	if !slices.Contains(sections, root) || rest == "" {
		return &trial.KeyError{Key: path, Err: fmt.Errorf("%s cannot be set", target),
			Want: "a path under " + strings.Join(sections, ", ") + ", such as system.members"}
	}
	return nil
}

// AxesIn are the axes of one profile, with the values that it changes.
func (d *Definition) AxesIn(profile Profile) (Axes, error) {
	axes, change := slices.Clone(d.Axes), d.Profiles[string(profile)]
	for i, axis := range axes {
		written := axis.SweepKey()
		value, ok := change.Sweep[written]
		if !ok {
			continue
		}
		path := "profiles." + string(profile) + ".sweep." + written
		if axis.Key != "" {
			changed, err := d.readAxis(written, value)
			if err != nil {
				return nil, d.Blame(path, "%v is not valid; expected a list of values", value)
			}
			axes[i].Levels = changed.Levels
			continue
		}
		var kept []Level
		list, _ := value.([]any)
		for _, item := range list {
			name, _ := item.(string)
			level, ok := axis.level(name)
			if !ok {
				return nil, d.Blame(path, "%v is not a variant of %s; expected one of %s", item, axis.Name, strings.Join(axis.names(), ", "))
			}
			kept = append(kept, level)
		}
		if len(kept) == 0 {
			return nil, d.Blame(path, "%v is not valid; expected a list of variant names from the %s axis", value, axis.Name)
		}
		axes[i].Levels = kept
	}
	return axes, nil
}

// EveryLevel adds to an axis the levels that it has in the definition or in any
// profile.
func (d *Definition) EveryLevel(axis Axis) Axis {
	add := func(from Axes) {
		for _, other := range from {
			if other.Name != axis.Name {
				continue
			}
			for _, l := range other.Levels {
				if _, known := axis.level(l.Name); !known {
					axis.Levels = append(axis.Levels[:len(axis.Levels):len(axis.Levels)], l)
				}
			}
		}
	}
	add(d.Axes)
	for _, profile := range Profiles {
		if axes, err := d.AxesIn(profile); err == nil {
			add(axes)
		}
	}
	return axis
}

// Filter reads {axis: value or list of values}: the names of the levels that are
// wanted, by axis. axes are the definition's, or what is left of them.
func (d *Definition) Filter(axes Axes, where map[string]any) (map[string][]string, error) {
	wanted := map[string][]string{}
	for _, name := range slices.Sorted(maps.Keys(where)) {
		at, err := axes.Find(name)
		if err != nil {
			return nil, err
		}
		values, many := where[name].([]any)
		if !many {
			values = []any{where[name]}
		}
		for _, v := range values {
			text, ok := ScalarText(v)
			if !ok {
				return nil, fmt.Errorf("%s: %v is not valid; expected one of the axis's values, or a list of them", name, v)
			}
			spellings := d.findSpellings(axes[at], text)
			if err := d.hasLevel(axes[at], spellings[0]); err != nil {
				return nil, err
			}
			wanted[name] = append(wanted[name], spellings...)
		}
	}
	return wanted, nil
}

// hasLevel blames a level that an axis has in no profile, and in no definition that this one
// extends. An inherited figure or table about a level that is gone is left out, and is no mistake.
func (d *Definition) hasLevel(axis Axis, name string) error {
	if d.base == nil && d.Extends != "" || d.base != nil && d.base.hasLevel(axis, name) == nil {
		return nil // a text that is read alone has no base to ask
	}
	known := d.EveryLevel(axis).names()
	slices.Sort(known)
	if !slices.Contains(known, name) {
		return fmt.Errorf("%s has no value %s%s; expected one of %s", axis.Name, name, DidYouMean(name, known), strings.Join(known, ", "))
	}
	return nil
}

// Sets says whether every level of an axis of variants sets a parameter, so that no other
// value of it counts.
func (a Axis) Sets(path string) bool {
	return a.Key == "" && len(a.Levels) > 0 && !slices.ContainsFunc(a.Levels, func(l Level) bool {
		_, sets := l.Set[path]
		return !sets
	})
}
