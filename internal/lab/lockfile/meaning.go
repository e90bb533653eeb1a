package lockfile

import (
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"maps"
	"reflect"
	"slices"

	"github.com/swimlab/swimlab/internal/lab/define"
)

// notJudged are the keys of a definition and of a claim that a claim's verdict does not depend on.
var notJudged = []string{
	"-", "id", "extends", "version", "title", "source", "question", "method", "datasets", "recompute", "recompute_limit",
	"figures", "pictures", "tables", "values", "claims", "controls", "scorecard",
	"statement", "location", "finding", "change", "fails",
}

// Meanings have a digest for each claim of a definition, by the claim's ID.
type Meanings map[string]string

// MeaningsOf hashes, for each claim, the parts of a definition that can affect its outcome in the standard profile.
// The lockfile uses these hashes to detect stale outcomes. Comments, prose, and unset keys are left out, so that
// neither rewording nor a release that adds keys changes a hash.
func MeaningsOf(d *define.Definition) Meanings {
	const profile = string(define.Standard)
	standard := *d
	standard.Trials = map[string]int{profile: d.Trials[profile]}
	standard.Profiles = map[string]define.ProfileChange{profile: d.Profiles[profile]}
	if !d.Comparison.Scores() {
		standard.Comparison = nil
	}
	text := appendMeaning(nil, reflect.ValueOf(standard))
	for _, axis := range d.Axes { // in their order, which the map of the sweep has lost
		text = fmt.Appendf(text, "%q", axis.Name)
	}
	if control := d.Control(); control != nil {
		text = appendMeaning(text, reflect.ValueOf(control))
	}
	meanings := Meanings{}
	for _, claim := range d.Claims {
		sum := sha256.Sum256(appendMeaning(text, reflect.ValueOf(claim)))
		meanings[claim.ID] = hex.EncodeToString(sum[:6])
	}
	return meanings
}

// appendMeaning appends a deterministic encoding of v to text, without zero fields and the keys in notJudged.
func appendMeaning(text []byte, v reflect.Value) []byte {
	switch v.Kind() {
	case reflect.Pointer, reflect.Interface:
		return appendMeaning(text, v.Elem())
	case reflect.Struct:
		for field, value := range v.Fields() {
			key := field.Tag.Get("key")
			if field.IsExported() && !value.IsZero() && !slices.Contains(notJudged, key) {
				text = appendMeaning(fmt.Appendf(text, "%s:", cmp.Or(key, field.Name)), value)
			}
		}
	case reflect.Map:
		values := map[string]reflect.Value{}
		for key, value := range v.Seq2() {
			values[fmt.Sprint(key)] = value
		}
		for _, key := range slices.Sorted(maps.Keys(values)) {
			text = appendMeaning(fmt.Appendf(text, "%q:", key), values[key])
		}
	case reflect.Slice:
		for i := range v.Len() {
			text = appendMeaning(text, v.Index(i))
		}
	case reflect.Invalid:
		return append(text, "null,"...)
	default:
		return fmt.Appendf(text, "%q,", fmt.Sprint(v))
	}
	return append(text, ';')
}

// IsOutdated reports whether the claim or its experiment was edited after the outcome was recorded. Outcomes from
// releases that stored no hash count as current.
func (o Outcome) IsOutdated(now Meanings) bool {
	return o.Meaning != "" && o.Meaning != now[o.ID]
}

// WhyOutdated returns the message for a claim whose recorded outcome is outdated, including the command to rerun it.
func WhyOutdated(d *define.Definition) string { return whyRunAgain(d, "its definition") }

func whyRunAgain(d *define.Definition, changed string) string {
	return fmt.Sprintf("%s has changed since %s was written; run `repro run %s` to evaluate it", changed, Path, d.Address())
}
