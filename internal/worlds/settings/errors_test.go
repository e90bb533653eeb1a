package settings

import (
	"errors"
	"maps"
	"strconv"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/worlds"
)

// withValue returns a copy of a section or list that has a value at a path.
func withValue(tree any, path []string, value any) any {
	if len(path) == 0 {
		return value
	}
	if i, err := strconv.Atoi(path[0]); err == nil {
		list := append([]any(nil), tree.([]any)...)
		list[i] = withValue(list[i], path[1:], value)
		return list
	}
	section := map[string]any{}
	old, _ := tree.(map[string]any)
	maps.Copy(section, old)
	section[path[0]] = withValue(old[path[0]], path[1:], value)
	return section
}

func TestNoListedSettingIsRejectedInTermsOfGo(t *testing.T) {
	type section = map[string]any
	world := worlds.NewSimulation(func(string) (trial.RTTs, error) { return nil, errors.New("no datasets") })
	systems := []section{
		{"protocol": "swim", "preset": "patient", "members": 8, "protocol_period": "2s", "layers": []any{"patience", "rollcall", "verdict_timer"}},
		{"protocol": "vivaldi", "preset": "recommended", "layers": []any{"frog", "newton"}},
		{"protocol": "vivaldi", "preset": "serf"},
		{"protocol": "heartbeat", "members": 8},
		{"protocol": "rapid", "members": 16},
	}
	for _, system := range systems {
		spec := trial.Spec{World: "simulation", System: system, Run: section{"duration": "10s"}}
		if system["protocol"] == "vivaldi" {
			spec.Network = section{"grid": section{"nodes": 40, "spacing": "1ms"}}
		}
		assert.NoError(t, world.Check(spec))
		for _, s := range new(Resolver).System(spec).Settings {
			path, isOfSystem := strings.CutPrefix(s.Key, "system.")
			for _, value := range []any{-1, 0, 1e7, "-1s", "0s", "10ns", "20000h"} {
				changed := spec
				changed.System = withValue(system, strings.Split(path, "."), value).(section)
				if err := world.Check(changed); isOfSystem && err != nil {
					assert.NotRegexp(t, `[A-Z][a-z]+[A-Z]|\b[a-z]+\.[A-Z]|: [A-Z][a-z]+ [-\d=]`, err.Error(), "%s: %v", s.Key, value)
				}
			}
		}
	}
}
