package settings

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/swimlab/swimlab/internal/trial"
)

func TestEventTimesComeFromTheDefinition(t *testing.T) {
	type object = map[string]any
	spec := trial.Spec{Run: object{"attack_after": 250}, Faults: []any{
		object{"at": "10s", "crash": object{"members": 1}},
		object{"at": "1m", "slow": object{"for": "200s"}},
		object{"at": "3s", "join": object{"members": 5, "every": "500ms"}},
		object{"at": object{"uniform": []any{"4s", "6s"}}, "crash": object{"members": 1}},
	}}
	for key, want := range map[string][]float64{"faults.0": {10, 10}, "faults.1": {60, 260}, "faults.2": {3, 5}, "run.attack_after": {250, 250}} {
		e := NewSetup(spec).FindEvent(key)
		assert.True(t, e.IsFixed, key)
		assert.Equal(t, want, []float64{e.From, e.Until}, key)
	}
	for _, key := range []string{"faults.3", "faults.4", "faults.-1", "faults", "run.missing", "system.0"} {
		assert.False(t, NewSetup(spec).FindEvent(key).IsFixed, key)
	}
}
