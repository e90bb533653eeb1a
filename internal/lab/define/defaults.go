package define

import (
	"errors"
	"fmt"
	"path"
	"reflect"
	"regexp"
	"strings"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/keys"
)

var figureKind = regexp.MustCompile(`^figures\.\d+\.kind$`)

// meansBars matches what other tools call a plain or grouped bar chart.
var meansBars = regexp.MustCompile(`(?i)^(grouped[-_ ]?)?(bar|column)s?([-_ ]?(chart|plot))?$`)

// States reports whether a key is written in the definition or inherited, rather than left to its default.
func (d *Definition) States(key string) bool {
	_, found := d.doc.find(key)
	return found
}

// addDefaults fills in the top-level keys that a definition may omit.
func addDefaults(values map[string]any, file string) {
	setDefault := func(section any, key string, value any) {
		if m, ok := section.(map[string]any); ok && m[key] == nil {
			m[key] = value
		}
	}
	paper := "unpublished"
	if inWorkspace, _ := path.Match("experiments/*/*", home(file)); inWorkspace {
		paper = path.Base(path.Dir(home(file)))
	}
	setDefault(values, "version", 1)
	setDefault(values, "source", map[string]any{})
	setDefault(values["source"], "paper", paper)
	setDefault(values, "method", "As defined.")
	setDefault(values, "worlds", []any{"simulation"})
	setDefault(values["trials"], string(Smoke), 1)
	claims, isList := values["claims"].([]any)
	if !isList {
		claims = []any{values["claims"]}
	}
	for _, claim := range claims {
		if lookUp(claim, "location") == nil && lookUp(claim, "published") == nil { // a hypothesis
			setDefault(claim, "known", "expected")
			setDefault(claim, "kind", "order")
		}
	}
}

// dropDefaultCountOnly removes system.wire.count_only if it is false. That value only confirms that a codec may
// fill messages, so writing it must not invalidate cached trials, stored results, or the lockfile.
func dropDefaultCountOnly(values map[string]any) {
	system, _ := values["system"].(map[string]any)
	if wire, _ := system["wire"].(map[string]any); wire["count_only"] == false {
		delete(wire, "count_only")
		if len(wire) == 0 {
			delete(system, "wire")
		}
	}
}

// explainDecodeError adds the file and line to an error of [keys.Decode]. The decoder stops at the first
// required key that is missing, so in that case the result lists the other missing keys too.
func (d *Definition) explainDecodeError(err error) error {
	first, ok := errors.AsType[*trial.KeyError](err)
	if ok && !strings.Contains(first.Key, ".") && d.doc.mayUseSWIM() {
		if misplaced := ExplainMisplaced(first, "swim"); misplaced != nil {
			return d.Wrap(misplaced)
		}
	}
	if unknown, is := errors.AsType[*keys.Unknown](err); ok && is && figureKind.MatchString(first.Key) && meansBars.MatchString(unknown.Word) {
		return d.Blame(first.Key, "unknown kind %s; for bars, use `kind: xy` with `continuous: false` under x_axis", unknown.Word)
	}
	if ok && figureKind.MatchString(first.Key) && errors.As(err, new(*keys.Unknown)) {
		const otherKinds = " (to draw another kind, see docs/write-a-paper.md#5-add-your-own-script)"
		problem := strings.TrimPrefix(Explain(first, nil).Error(), first.Key+": ")
		return d.Blame(first.Key, "%s", strings.Replace(problem, "; expected", otherKinds+"; expected", 1))
	}
	if !ok || first.Err != nil || first.Got != nil {
		return d.Wrap(err)
	}
	c := &Checker{Definition: d}
	c.keep(first.Key, d.Wrap(err))
	keys.Walk("", reflect.ValueOf(d), func(key string, f keys.Field) {
		need := f.Tag.Get("need")
		if choices := strings.Fields(f.Tag.Get("one")); need != "" && len(choices) > 0 {
			need += ": one of " + strings.Join(choices, ", ")
		}
		c.Want(need == "" || !f.Value.IsZero() || d.States(key), key, "missing; expected %s", need)
	})
	c.trials()
	for i, claim := range d.Claims {
		c.checkLocation(fmt.Sprintf("claims.%d.location", i), claim)
	}
	return c.Err()
}
