package scenario

import (
	"reflect"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/trial/keys"
	"github.com/swimlab/swimlab/lifeguard"
	"github.com/swimlab/swimlab/swim"
)

// keysOutsideConfig are the keys under system that the worlds read themselves. Any other key must reach swim.Config.
var keysOutsideConfig = []string{
	"protocol", "members", "phases", "preset", "mixed", "table", "stream_timeout", "reclaim_after", "refute_first_restart",
	"wire", "lifeguard", "witnesses", "witnesses_without", "policies", "layers", "coordinates", "delay_first_round", "skip_suspects",
	"resync_after_restart",
}

// copySame pairs fields by name and type, and skips the rest. A key without a partner would be accepted and ignored.
func TestEveryProtocolKeyReachesTheConfig(t *testing.T) {
	var deployed System
	require.NoError(t, deployed.Read(map[string]any{"preset": "deployed", "members": 8}))
	otherNames := map[string]string{"selection": "random", "dissemination": "none", "precedence": "paper"}
	unlisted := slices.Clone(keysOutsideConfig)
	for i, f := range keys.Fields(reflect.ValueOf(&deployed)) {
		if slices.Contains(keysOutsideConfig, f.Key) {
			unlisted = slices.DeleteFunc(unlisted, func(key string) bool { return key == f.Key })
			continue
		}
		changed := deployed
		changeValue(keys.Fields(reflect.ValueOf(&changed))[i].Value, otherNames[f.Key])
		assert.NotEqual(t, deployed.Config(), changed.Config(),
			"system.%s has no effect; give swim.Config a field of the same name and type, or add the key to keysOutsideConfig", f.Key)
	}
	assert.Empty(t, unlisted, "these entries of keysOutsideConfig aren't keys")
}

func TestEveryLifeguardKeyReachesTheConfig(t *testing.T) {
	for i, f := range keys.Fields(reflect.ValueOf(&Lifeguard{})) {
		var changed Lifeguard
		changeValue(keys.Fields(reflect.ValueOf(&changed))[i].Value, "")
		assert.NotZero(t, changed.Config(), "system.lifeguard.%s has no effect; give lifeguard.Config a field of the same name and type", f.Key)
	}
}

// A field without a key would lose its preset's value, because a trial makes its configuration from the keys.
func TestEveryConfigFieldHasAKey(t *testing.T) {
	fromWire := []string{"PacketBytes", "Sizer"}
	for config, section := range map[reflect.Type]reflect.Type{
		reflect.TypeFor[swim.Config]():      reflect.TypeFor[System](),
		reflect.TypeFor[lifeguard.Config](): reflect.TypeFor[Lifeguard](),
	} {
		for _, f := range reflect.VisibleFields(config) {
			if _, hasKey := section.FieldByName(f.Name); !hasKey && !f.Anonymous && !slices.Contains(fromWire, f.Name) {
				t.Errorf("%v.%s has no key; add a field of that name to %v", config, f.Name, section)
			}
		}
	}
}

// changeValue gives a field another value, which for a string is the given one.
func changeValue(field reflect.Value, text string) {
	switch {
	case field.Kind() == reflect.Bool:
		field.SetBool(!field.Bool())
	case field.Kind() == reflect.String:
		field.SetString(text)
	case field.CanInt():
		field.SetInt(field.Int() + 1)
	case field.CanUint():
		field.SetUint(field.Uint() + 1)
	case field.CanFloat():
		field.SetFloat(field.Float() + 1)
	}
}
