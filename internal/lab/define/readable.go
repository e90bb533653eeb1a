package define

import (
	"cmp"
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"
)

// oneUnit matches a duration such as 500us, or a bandwidth.
var oneUnit = regexp.MustCompile(`^([0-9.]+)(ns|us|µs|ms|s|m|h|[kMG]?(?:bit|B)/s)$`)

// unitsInPrint has the units that a paper spells differently.
var unitsInPrint = map[string]string{"us": "µs", "m": "min"}

// distributionsInPrint has a place for each argument of a distribution.
var distributionsInPrint = map[string]string{
	"uniform": "%s to %s", "exponential": "exponential (mean %s)", "normal": "normal (mean %s, SD %s)", "lognormal": "log-normal (median %s, σ %s)",
}

// Readable writes a parameter's value for the reader of a paper, as in "250 ms" or "0.2 to 0.8 ms".
func Readable(value any) string {
	switch v := value.(type) {
	case float64:
		return strconv.FormatFloat(v, 'f', -1, 64)
	case string:
		if parts := oneUnit.FindStringSubmatch(v); parts != nil {
			return parts[1] + " " + cmp.Or(unitsInPrint[parts[2]], parts[2])
		} else if d, err := time.ParseDuration(v); err == nil && v != "0" { // such as 1m30s
			return Readable(d.Seconds()) + " s"
		}
	case []any:
		texts, separator := make([]string, len(v)), ", "
		for i, item := range v {
			if texts[i] = Readable(item); strings.Contains(texts[i], ",") {
				separator = "; "
			}
		}
		return cmp.Or(strings.Join(texts, separator), "none")
	case map[string]any:
		return readableSection(v)
	case nil:
		return "none"
	}
	return fmt.Sprint(value)
}

func readableSection(section map[string]any) string {
	var parts []string
	for _, key := range slices.Sorted(maps.Keys(section)) {
		if IsDistribution(section) {
			return readableDistribution(key, section[key])
		}
		text := Readable(section[key])
		if inner, is := section[key].(map[string]any); is && !IsDistribution(inner) {
			text = "(" + text + ")"
		}
		parts = append(parts, strings.ReplaceAll(key, "_", " ")+" "+text)
	}
	return cmp.Or(strings.Join(parts, ", "), "defaults")
}

func readableDistribution(kind string, value any) string {
	arguments, isList := value.([]any)
	if !isList {
		arguments = []any{value}
	}
	if kind == "uniform" && len(arguments) == 2 {
		low, errLow := time.ParseDuration(fmt.Sprint(arguments[0]))
		high, errHigh := time.ParseDuration(fmt.Sprint(arguments[1]))
		unit, name := time.Second, "s"
		if high < time.Second {
			unit, name = time.Millisecond, "ms"
		}
		if errLow == nil && errHigh == nil {
			return Readable(float64(low)/float64(unit)) + " to " + Readable(float64(high)/float64(unit)) + " " + name
		}
	}
	texts := make([]any, len(arguments))
	for i, argument := range arguments {
		texts[i] = Readable(argument)
	}
	return fmt.Sprintf(distributionsInPrint[kind], texts...)
}
