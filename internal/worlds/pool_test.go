package worlds_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/worlds"
)

func pooledCrash(seed uint64, pool any) trial.Spec {
	spec := trial.Spec{
		World: "simulation", Seed: seed, Measure: []string{"first_detection"},
		System: map[string]any{"protocol": "swim", "members": 8},
		Faults: []any{map[string]any{"at": "5s", "crash": map[string]any{"members": 1}}},
		Run:    map[string]any{"duration": "60s"},
	}
	if pool != nil {
		spec.Run["pool"] = pool
	}
	return spec
}

func TestAPooledTrialHasTheValuesOfRunsThatNoOtherTrialHas(t *testing.T) {
	w := worlds.NewSimulation(nil)
	detections := func(seed uint64, pool any) []float64 {
		require.NoError(t, w.Check(pooledCrash(seed, pool)))
		seen, err := w.Run(t.Context(), pooledCrash(seed, pool))
		require.NoError(t, err)
		return seen.Samples["first_detection"]
	}
	first := detections(1, 3)
	assert.Equal(t, detections(1, nil), first[:1])
	assert.Equal(t, first, detections(1, 3))
	both := slices.Sorted(slices.Values(slices.Concat(first, detections(2, 3))))
	assert.Len(t, slices.Compact(both), 6)

	_, err := w.Session(pooledCrash(1, 3))
	assert.NoError(t, err, "it can be traced")
}

func TestAPoolThatCannotBeIsRefusedByItsKey(t *testing.T) {
	w := worlds.NewSimulation(nil)
	for _, pool := range []any{0, 2.5, "many", 1001} {
		assert.ErrorContains(t, w.Check(pooledCrash(1, pool)), "run.pool")
	}
	curves := pooledCrash(1, 2)
	curves.Measure = []string{"infected"}
	_, err := w.Run(t.Context(), curves)
	assert.ErrorContains(t, err, "run.pool")
}

func TestAPooledTrialHasTheMissingEventsOfAllItsRuns(t *testing.T) {
	spec := pooledCrash(1, 3)
	spec.Faults = []any{map[string]any{"at": "5s", "restart": map[string]any{"members": 2, "down": "1ms", "same_name": true}}}
	seen, err := worlds.NewSimulation(nil).Run(t.Context(), spec)
	require.NoError(t, err)
	const millisecond = 0.0005 // in protocol periods of 2 s
	assert.InDeltaSlice(t, slices.Repeat([]float64{millisecond}, 6), seen.Waits["first_detection"].Missing, 1e-9)
	assert.Equal(t, 6, seen.Waits["first_detection"].CountMissing())
}
