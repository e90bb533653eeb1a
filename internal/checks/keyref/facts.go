package keyref

import (
	"cmp"
	"errors"
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/trial/keys"
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// typeNames are the types that aren't written the way that their Go kind suggests.
var typeNames = map[reflect.Type]string{
	reflect.TypeFor[time.Duration]():         "duration",
	reflect.TypeFor[scenario.Distribution](): "distribution",
	reflect.TypeFor[scenario.Fraction]():     "fraction",
	reflect.TypeFor[scenario.Bandwidth]():    "bandwidth",
	reflect.TypeFor[define.Recompute]():      "string",
	reflect.TypeFor[define.Published]():      "number, list of numbers, string, or mapping",
	reflect.TypeFor[define.Tolerance]():      "number or percentage",
}

// nameType returns what the reference calls a Go type, or "" if it can hold anything.
func nameType(t reflect.Type) string {
	if name, is := typeNames[t]; is {
		return name
	}
	switch t.Kind() {
	case reflect.Pointer:
		return nameType(t.Elem())
	case reflect.Bool:
		return "boolean"
	case reflect.Int:
		return "integer"
	case reflect.Float64:
		return "number"
	case reflect.String:
		return "string"
	case reflect.Map:
		return "mapping"
	case reflect.Struct:
		if t.NumField() == 0 || len(keys.Fields(reflect.Zero(t))) > 0 {
			return "mapping"
		}
	case reflect.Slice:
		if first, rest, _ := strings.Cut(nameType(t.Elem())+" ", " "); first != "" {
			return strings.TrimSpace("list of " + first + "s " + rest)
		}
		return "list"
	}
	return ""
}

// formatFacts returns the line below an entry's heading, such as "Type: duration. Default: `0s`. Needs: `suspicion`."
func (e *entry) formatFacts(d *description) (string, error) {
	typeName := nameType(e.defaults[0].value.Type())
	switch {
	case typeName == "" && d.typeName == "":
		return "", errors.New(`its Go type doesn't say how to write it; add a line such as "Type: list of layers"`)
	case typeName != "" && d.typeName != "":
		return "", fmt.Errorf(`the code gives it the type %s; remove the "Type:" line`, typeName)
	}
	facts := []string{"Type: " + cmp.Or(typeName, d.typeName)}
	if len(e.choices) > 0 {
		facts[0] += " (" + joinWords(quoteAll(e.choices), "or") + ")"
	}
	isSection := e.children != nil || e.borrowed != nil
	hasDefault := !isSection && slices.ContainsFunc(e.defaults, func(v presetValue) bool { return !v.value.IsZero() })
	switch {
	case hasDefault && d.defaultValue+d.required != "":
		return "", fmt.Errorf(`the code says %q; remove the "Default:" or "Required" line`, formatDefaults(e.defaults))
	case d.required != "":
		facts = append(facts, d.required)
	case d.defaultValue != "":
		facts = append(facts, "Default: "+d.defaultValue)
	case e.field.Tag.Get("need") != "" && e.defaults[0].value.IsZero():
		facts = append(facts, "Required")
	case isSection:
		facts = append(facts, "Optional")
	default:
		facts = append(facts, formatDefaults(e.defaults))
	}
	if len(e.when) > 0 {
		facts = append(facts, "Needs: "+formatConditions(e.when))
	}
	return strings.Join(facts, ". ") + ".", nil
}

// formatDefaults groups the presets by their values. The largest group becomes "all others" if it has more than two.
func formatDefaults(defaults []presetValue) string {
	var values []string
	presets := map[string][]string{}
	for _, d := range defaults {
		value := "none"
		if text := formatValue(d.value); text != "" {
			value = "`" + text + "`"
		}
		if presets[value] == nil {
			values = append(values, value)
		}
		presets[value] = append(presets[value], d.preset)
	}
	if len(values) == 1 {
		return "Default: " + values[0]
	}
	usual := slices.MaxFunc(values, func(a, b string) int { return len(presets[a]) - len(presets[b]) })
	var parts, rest []string
	for _, value := range values {
		if value == usual && len(presets[value]) > 2 {
			rest = []string{value + " (all others)"}
		} else {
			parts = append(parts, value+" ("+strings.Join(presets[value], ", ")+")")
		}
	}
	return "Default by preset: " + strings.Join(append(parts, rest...), ", ")
}

var zeroUnits = regexp.MustCompile(`(h)0m0s$|(m)0s$`)

// formatValue writes a value as in YAML, or returns "" if it stands for an absent key.
func formatValue(v reflect.Value) string {
	switch {
	case v.Type() == reflect.TypeFor[time.Duration]():
		return strings.ReplaceAll(zeroUnits.ReplaceAllString(time.Duration(v.Int()).String(), "$1$2"), "µ", "u")
	case v.Type() == reflect.TypeFor[scenario.Distribution]() && v.IsZero():
		return "0s"
	case v.CanFloat():
		return strconv.FormatFloat(v.Float(), 'f', -1, 64)
	case v.CanInt() || v.Kind() == reflect.Bool || v.Kind() == reflect.String:
		return fmt.Sprint(v)
	case v.IsZero():
		return ""
	case v.Kind() == reflect.Slice:
		var items []string
		for _, item := range v.Seq2() {
			items = append(items, formatValue(item))
		}
		return "[" + strings.Join(items, ", ") + "]"
	}
	return fmt.Sprint(reflect.Indirect(v))
}

// formatConditions translates the conditions of `when` tags, whose syntax [trial.CheckUnread] describes.
func formatConditions(conditions []string) string {
	var all []string
	for _, condition := range conditions {
		if slices.ContainsFunc(conditions, func(other string) bool { return isNarrower(other, condition) }) {
			continue
		}
		var alternatives []string
		for alternative := range strings.SplitSeq(condition, " or ") {
			name, list, hasValues := strings.Cut(strings.Replace(alternative, "?=", "=", 1), "=")
			name, negated := strings.CutSuffix(name, "!")
			values := strings.Split(list, "|")
			switch {
			case negated:
				alternatives = append(alternatives, "`"+name+"` other than "+joinWords(quoteAll(values), "or"))
			case hasValues:
				values[0] = name + ": " + values[0]
				alternatives = append(alternatives, joinWords(quoteAll(values), "or"))
			default:
				alternatives = append(alternatives, "`"+name+"`")
			}
		}
		all = append(all, joinWords(alternatives, "or"))
	}
	return strings.Join(all, "; ")
}

// isNarrower reports whether one condition allows only some of another's values, as "method=a" does of "method=a|b".
func isNarrower(one, other string) bool {
	name, values, _ := strings.Cut(one, "=")
	otherName, otherValues, _ := strings.Cut(other, "=")
	if one == other || name != otherName || strings.HasSuffix(name, "!") || strings.Contains(one+other, " or ") {
		return false
	}
	allowed := strings.Split(otherValues, "|")
	return !slices.ContainsFunc(strings.Split(values, "|"), func(value string) bool { return !slices.Contains(allowed, value) })
}

func quoteAll(words []string) (quoted []string) {
	for _, word := range words {
		quoted = append(quoted, "`"+word+"`")
	}
	return quoted
}

// joinWords returns "a or b", or "a, b, or c".
func joinWords(words []string, conjunction string) string {
	if len(words) <= 2 {
		return strings.Join(words, " "+conjunction+" ")
	}
	return strings.Join(words[:len(words)-1], ", ") + ", " + conjunction + " " + words[len(words)-1]
}
