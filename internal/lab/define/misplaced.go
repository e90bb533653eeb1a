package define

import (
	"errors"
	"fmt"
	"reflect"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/trial/keys"
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// ExplainMisplaced rewords an error about an unknown key of a SWIM experiment, if another section has that key.
// For example, system.loss belongs under network. It returns nil for any other error.
func ExplainMisplaced(key *keys.Error) *keys.Error {
	unknown, is := errors.AsType[*keys.Unknown](key.Err)
	if !is || unknown.IsValue || strings.Contains(key.Key, "layers.") || strings.HasPrefix(key.Key, "faults.") {
		return nil
	}
	meant := findSWIMKey(unknown.Word)
	if meant == "" || meant == key.Key { // A custom world may lack a key that the simulator has.
		return nil
	}
	plain := *key
	plain.Err = fmt.Errorf("%v (did you mean %s?)", key.Err, meant) //nolint:errorlint // Wrapping would get it a second suggestion.
	return &plain
}

// findSWIMKey returns the full path of the key with a name, or "".
func findSWIMKey(name string) string {
	if name == "alpha" { // The Lifeguard paper's name for it.
		return "system.suspicion_mult"
	}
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
