package define

import (
	"cmp"
	"errors"
	"reflect"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/trial/keys"
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// otherNames are what the Lifeguard paper and memberlist call some keys.
var otherNames = map[string]string{
	"alpha": "system.suspicion_mult", "nodes": "system.members", "indirect_checks": "system.ping_req_members",
	"probe_interval": "system.protocol_period", "probe_timeout": "system.ping_timeout",
}

// ExplainMisplaced rewords an error about an unknown key of a SWIM experiment, if another section has that key.
// For example, system.loss belongs under network. It returns nil for any other error, and for a likely typo.
func ExplainMisplaced(key *keys.Error) *keys.Error {
	unknown, is := errors.AsType[*keys.Unknown](key.Err)
	if !is || unknown.IsValue || slices.ContainsFunc(unknown.Known, func(known string) bool { return EditDistance(known, unknown.Word) == 1 }) {
		return nil
	}
	meant := ""
	switch strings.TrimSuffix(key.Key, unknown.Word) { // Deeper down, a key of the same name would mean something else.
	case "", "system.", "network.", "run.":
		meant = cmp.Or(otherNames[unknown.Word], findSWIMKey(unknown.Word))
	case LifeguardKey + ".":
		meant = otherNames[unknown.Word]
	}
	if meant == "" || meant == key.Key { // A custom world may lack a key that the simulator has.
		return nil
	}
	plain := *key
	plain.Err = errors.New(key.Err.Error() + " (did you mean " + meant + "?)")
	return &plain
}

// findSWIMKey returns the full path of the key with a name, or "".
func findSWIMKey(name string) string {
	for _, section := range []struct {
		path   string
		fields any
	}{
		{"system", scenario.System{}}, {"network", scenario.Network{}}, {"run", scenario.Run{}}, {LifeguardKey, scenario.Lifeguard{}},
	} {
		if slices.ContainsFunc(keys.Fields(reflect.ValueOf(section.fields)), func(f keys.Field) bool { return f.Key == name }) {
			return keys.Join(section.path, name)
		}
	}
	return ""
}
