package sim

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

func TestASteeredCrashTakesTheCourseOfAScheduledOne(t *testing.T) {
	spec := trial.Spec{
		World: "simulation", Seed: 1,
		System:  map[string]any{"protocol": "swim", "preset": "lan", "members": 8},
		Network: map[string]any{"latency": "1ms", "loss": "20%"},
		Run:     map[string]any{"duration": "60s"},
	}
	steered, err := NewWorld(nil).Steer(spec)
	require.NoError(t, err)
	steered.Log.Keep(scenario.AllKinds)
	steered.At(5*time.Second, func() { steered.Crash(3) })
	steered.Run(func(time.Duration, uint32, scenario.Snapshot) {})

	spec.Faults = []any{map[string]any{"at": "5s", "crash": map[string]any{"ids": []any{3}}}}
	scheduled, err := NewWorld(nil).Session(spec)
	require.NoError(t, err)
	scheduled.Log.Keep(scenario.AllKinds)
	_, err = scheduled.Run(t.Context())
	require.NoError(t, err)

	assert.Greater(t, len(scheduled.Log.Events), 10)
	for i := range scheduled.Log.Events {
		scheduled.Log.Events[i].Cause = nil // a steered crash isn't one of the definition's faults
	}
	assert.Equal(t, scheduled.Log.Events, steered.Log.Events)
}
