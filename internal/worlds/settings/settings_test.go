package settings

import (
	"reflect"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/preset"
)

func listDifferentFields(path string, a, b reflect.Value) (paths []string) {
	if a.Kind() != reflect.Struct {
		if !a.Equal(b) {
			paths = append(paths, path[1:])
		}
		return paths
	}
	for field := range a.Type().Fields() {
		paths = append(paths, listDifferentFields(path+"."+field.Name, a.FieldByIndex(field.Index), b.FieldByIndex(field.Index))...)
	}
	return paths
}

// If this test fails, update beyondKeys.
func TestVivaldisPresetsSetOnlyTheseFieldsBeyondKeys(t *testing.T) {
	for name, want := range map[string][]string{
		"serf":        {"Config.MinRTT", "Filter.Peers", "WholeNanoseconds", "Gravity.Unit", "Adjustment.WholeWindow", "Adjustment.InSpring"},
		"recommended": {"Config.MinRTT", "Filter.Peers"},
	} {
		named, err := preset.VivaldiOf("system", map[string]any{"preset": name})
		require.NoError(t, err)
		spelledOut := named
		spelledOut.Preset = "paper"
		assert.ElementsMatch(t, want, listDifferentFields("", reflect.ValueOf(named.Config()), reflect.ValueOf(spelledOut.Config())), name)

		list := new(Resolver).Resolve(trial.Spec{
			World: "simulation", System: map[string]any{"protocol": "vivaldi", "preset": name}, Network: map[string]any{"dataset": "any"},
		})
		require.Len(t, list.Notes, 1)
		assert.Contains(t, list.Notes[0], name+" preset also")
	}
}

func TestUnknownProtocolIsListedAsWritten(t *testing.T) {
	list := new(Resolver).Resolve(trial.Spec{World: "toy", System: map[string]any{"protocol": "dice", "die": map[string]any{"sides": 6}}})
	sides, _ := list.Find("system.die.sides")
	assert.Equal(t, 6, sides.Value)
	assert.Len(t, list.Notes, 1)
}

func TestEveryProtocolHasKeys(t *testing.T) {
	assert.Subset(t, Keys("swim"), []string{"system.lifeguard.beta", "network.loss", "run.seed_offset"})
	assert.Subset(t, Keys("vivaldi"), []string{"system.guards.outlier", "network.noise", "run.rounds"})
	assert.NotContains(t, Keys("vivaldi"), "network.loss")
}
