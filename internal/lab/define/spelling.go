package define

import (
	"fmt"
	"math"
	"strconv"
	"strings"
	"time"
)

// ParsePercentage converts a text such as 5% to 0.05.
func ParsePercentage(text string) (fraction float64, isPercentage bool) {
	digits, isPercentage := strings.CutSuffix(text, "%")
	if !isPercentage {
		return 0, false
	}
	fraction, err := strconv.ParseFloat(strings.TrimSpace(digits)+"e-2", 64) // Dividing by 100 would round twice.
	return fraction, err == nil && !math.IsNaN(fraction)
}

// Quantity is the level's value in an expression: its number, or its percentage as a fraction.
// Figures and exports use [Level.Number] instead, for which a percentage is text.
func (l Level) Quantity() (float64, bool) {
	if text, isText := l.Value.(string); isText {
		return ParsePercentage(text)
	}
	return l.Number()
}

// QuantityOf is [Level.Quantity], except that a percentage stays text on an axis that also has words, such as [auto, 50%].
func (a Axis) QuantityOf(level Level) (float64, bool) {
	for _, other := range a.Levels {
		if _, isNumber := other.Quantity(); !isNumber {
			return level.Number()
		}
	}
	return level.Quantity()
}

// Normalize returns the same text for different spellings of a value, such as 2 and 2.0, 5% and 0.05, or 60s and 1m.
func Normalize(value any) string {
	switch value := value.(type) {
	case string:
		if fraction, isPercentage := ParsePercentage(value); isPercentage {
			return Normalize(fraction)
		}
		if duration, err := time.ParseDuration(value); err == nil && duration != 0 {
			return duration.String()
		} else if err == nil {
			return "0"
		}
		return value
	case []any:
		items := make([]string, len(value))
		for i, item := range value {
			items[i] = Normalize(item)
		}
		return fmt.Sprintf("%q", items)
	case map[string]any:
		section := map[string]string{}
		for key, item := range value {
			section[key] = Normalize(item)
		}
		return fmt.Sprintf("%q", section)
	}
	if text, isScalar := ScalarText(value); isScalar {
		return text
	}
	return fmt.Sprint(value)
}

// findSpellings returns the names under which an axis lists a value that a filter gives, such as 10% for 0.1.
// If there are none, or the axis has variants, it returns the value as it is.
func (d *Definition) findSpellings(axis Axis, value string) (names []string) {
	if _, isListed := axis.level(value); isListed || axis.Key == "" {
		return []string{value}
	}
	for ; d != nil && names == nil; d = d.base {
		for _, name := range d.EveryLevel(axis).names() {
			if Normalize(name) == Normalize(value) {
				names = append(names, name)
			}
		}
	}
	if names == nil {
		return []string{value}
	}
	return names
}
