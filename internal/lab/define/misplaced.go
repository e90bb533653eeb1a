package define

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/trial/keys"
	"github.com/swimlab/swimlab/internal/worlds/settings"
)

// paperNames are what the Lifeguard paper calls some keys. See also [deployedNames].
var paperNames = map[string]string{"alpha": "suspicion_mult", "nodes": "members"}

// ExplainMisplaced rewords an error about an unknown key, if the protocol has that key in another section.
// For example, system.loss belongs under network. It returns nil for any other error, and for a likely typo.
func ExplainMisplaced(key *keys.Error, protocol string) *keys.Error {
	unknown, is := errors.AsType[*keys.Unknown](key.Err)
	if !is || unknown.IsValue || slices.ContainsFunc(unknown.Known, func(known string) bool { return EditDistance(known, unknown.Word) == 1 }) {
		return nil
	}
	protocol = cmp.Or(protocol, "swim")
	meant, translated := "", ""
	if protocol == "swim" {
		translated = translateKey(unknown.Word)
	}
	switch strings.TrimSuffix(key.Key, unknown.Word) { // Deeper down, a key of the same name would mean something else.
	case "", "system.", "network.", "run.":
		meant = cmp.Or(translated, findKey(protocol, unknown.Word))
	case LifeguardKey + ".":
		meant = translated
	}
	if meant == "" || meant == key.Key { // A custom world may lack a key that the simulator has.
		return nil
	}
	plain := *key
	plain.Err = errors.New(key.Err.Error() + " (did you mean " + meant + "?)")
	return &plain
}

// translateKey returns the full path of the key that a paper or a deployed program calls by another name, or "".
func translateKey(name string) string {
	if ours := cmp.Or(paperNames[name], deployedNames[name]); ours != "" {
		return "system." + strings.TrimPrefix(ours, "system.")
	}
	return ""
}

// findKey returns the full path of a protocol's key with a name, or "".
func findKey(protocol, name string) string {
	known := settings.Keys(protocol)
	for _, section := range []string{"system", "network", "run", LifeguardKey} {
		if path := keys.Join(section, name); slices.Contains(known, path) {
			return path
		}
	}
	return ""
}
