//go:build linux

package main

import (
	"context"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/worlds"
	"github.com/swimlab/swimlab/internal/worlds/sim"
)

type runner interface {
	Run(context.Context, trial.Spec) (trial.Observations, error)
}

func TestDefaultsPredictTheFailedProbesOfALossyNetwork(t *testing.T) {
	if testing.Short() {
		t.Skip("builds the memberlist world; run without -short")
	}
	root, err := filepath.Abs("../../..")
	require.NoError(t, err)
	measured := readMeasurements(t)
	for name, world := range map[string]runner{"simulation": sim.NewWorld(nil), "memberlist": worlds.Memberlist.In(root)} {
		for scenario, loss := range map[string]string{"loss20": "20%", "loss40": "40%", "loss60": "60%"} {
			t.Run(name+"/"+scenario, func(t *testing.T) {
				var want float64
				for _, run := range measured[scenario] {
					want += run["probe_failures"].(float64) / float64(len(measured[scenario]))
				}
				predicted := meanFailedProbes(t, world, loss)
				t.Logf("predicted %.1f, measured %.1f", predicted, want)
				assert.InEpsilon(t, want, predicted, 0.25)
			})
		}
	}
}

func meanFailedProbes(t *testing.T, world runner, loss string) (mean float64) {
	const trials = 10
	spec := trial.Spec{
		System: map[string]any{
			"protocol": "swim", "preset": "deployed", "members": 10,
			"lifeguard": map[string]any{"lha_probe": true, "lha_suspicion": true, "buddy": true},
		},
		Network: map[string]any{"latency": "300us"},
		Faults:  []any{map[string]any{"at": "40s", "rule": map[string]any{"lose": loss}}},
		Run:     map[string]any{"warmup": "40s", "duration": "160s"},
		Measure: []string{"probe_failures"},
	}
	for spec.Seed = 1; spec.Seed <= trials; spec.Seed++ {
		seen, err := world.Run(t.Context(), spec)
		require.NoError(t, err)
		mean += seen.Samples["probe_failures"][0] / trials
	}
	return mean
}
