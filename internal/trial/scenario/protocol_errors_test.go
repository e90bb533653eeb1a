package scenario

import (
	"errors"
	"reflect"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/keys"
)

// This gives every key of every preset some bad values, so it also fails if a protocol gains a rule that blameKey lacks.
func TestErrorsNameKeysInsteadOfGoFields(t *testing.T) {
	fields := map[string]keys.Field{}
	keys.Walk("system", reflect.ValueOf(System{}), func(path string, f keys.Field) { fields[path] = f })
	values := map[reflect.Type][]any{
		reflect.TypeFor[int](): {-1, 0, 1 << 30}, reflect.TypeFor[float64](): {-1, 0, 1e5}, reflect.TypeFor[bool](): {true, false},
		reflect.TypeFor[time.Duration](): {"-1s", "0s", "1s", "20000h"}, reflect.TypeFor[string](): {"paper", "deployed", "multicast"},
	}
	for _, name := range PresetNames() {
		for path, f := range fields {
			for _, value := range values[f.Value.Type()] {
				section := map[string]any{"preset": name, "members": 8}
				if above := path[:len(path)-len(f.Key)-1]; above == "system" {
					section[f.Key] = value
				} else {
					section[above[len("system."):]] = map[string]any{f.Key: value}
				}
				if err := new(System).Read(section); err != nil {
					blamed, isOfKey := errors.AsType[*trial.KeyError](err)
					require.True(t, isOfKey, err)
					assert.Contains(t, fields, blamed.Key, err)
					assert.NotRegexp(t, `[A-Z][a-z]+[A-Z]`, err.Error())
				}
			}
		}
	}
}
