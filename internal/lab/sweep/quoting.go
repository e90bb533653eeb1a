package sweep

import (
	"cmp"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
)

// Titles and labels are prose, so nothing connects "three slow members" to faults.0.slow.members. This file finds the
// numbers in such a text, so that a change to a setting with the same value can cast doubt on it.

// numberWords has each word at the index of its value.
var numberWords = strings.Fields(`zero one two three four five six seven eight nine ten
	eleven twelve thirteen fourteen fifteen sixteen seventeen eighteen nineteen twenty`)

// unitWords gives the suffix of a setting's value for each way of writing its unit.
var unitWords = map[string]string{
	"%": "%", "percent": "%", "us": "us", "µs": "us", "ms": "ms", "millisecond": "ms", "s": "s", "second": "s",
	"m": "m", "min": "m", "minute": "m", "h": "h", "hour": "h",
}

var (
	// wordOrNumber splits a text. A word includes its digits, so that neither p99 nor v0.1.0 contains a number.
	wordOrNumber = regexp.MustCompile(`\pL[\pL\d_]*(\.\d+)*|\d+(,\d{3}\b)*(\.\d+)?|%`)
	// partsOfPaper are followed by a number that is no quantity.
	partsOfPaper = []string{"figure", "fig", "table", "section", "version"}
)

// Quotes reports whether a text mentions a value that a key had. For example, "three slow" mentions 3, and
// "after 5 minutes" mentions 300s. A bare 0 or 1 is too common to count, except as a number of members.
func Quotes(text, key, value string) bool {
	value = define.Normalize(value)
	if value == "0" || value == "1" && !strings.HasSuffix(key, ".members") {
		return false
	}
	return slices.Contains(listQuantities(text), value)
}

// HasNumber reports whether a text could mention the value of any setting.
func HasNumber(text string) bool { return listQuantities(text) != nil }

// listQuantities returns the numbers in a text, with their units, as [define.Normalize] spells them.
func listQuantities(text string) (quantities []string) {
	words := wordOrNumber.FindAllString(strings.ToLower(text), -1)
	for i, word := range words {
		quantity := strings.ReplaceAll(word, ",", "")
		if n := slices.Index(numberWords, word); n >= 0 {
			quantity = strconv.Itoa(n)
		}
		if quantity[0] < '0' || quantity[0] > '9' || i > 0 && slices.Contains(partsOfPaper, words[i-1]) {
			continue
		}
		if i+1 < len(words) {
			quantity += cmp.Or(unitWords[words[i+1]], unitWords[strings.TrimSuffix(words[i+1], "s")])
		}
		quantities = append(quantities, define.Normalize(quantity))
	}
	return quantities
}

// Former returns the values that a text or formula may still mention: those that no configuration has any longer, or an
// only value that others have joined. A preset changes many small counts, which would match by chance, so its values
// count only if they have a unit.
func (d Difference) Former() []string {
	now := sortValues(d.Now)
	return slices.DeleteFunc(slices.Clone(d.Was), func(value string) bool {
		_, err := strconv.ParseFloat(value, 64)
		return len(d.Was) > 1 && slices.Contains(now, define.Normalize(value)) || !d.isWritten && err == nil
	})
}

// IsQuotedIn reports whether a text mentions a former value.
func (d Difference) IsQuotedIn(text string) bool {
	return slices.ContainsFunc(d.Former(), func(value string) bool { return Quotes(text, d.Key, value) })
}
