package judge

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/worlds"
)

// docs/interpreting-results.md quotes this coverage as a limit of the bootstrap. The truth is the mean of all trials.
func TestTenTrialsMissTheBurstsOfACount(t *testing.T) {
	if testing.Short() {
		t.Skip("it simulates a thousand trials")
	}
	const lossy = `
world: simulation
system: {protocol: swim, preset: lan, members: 16, stream_fallback: false, suspicion_mult: 2, lifeguard: {lha_probe: false, lha_suspicion: false, buddy: false}}
network: {latency: {uniform: [200us, 800us]}, loss: 20%}
run: {duration: 70s, warmup: 10s}
measure: [false_positives, flaps]
`
	var spec trial.Spec
	require.NoError(t, yaml.Unmarshal([]byte(lossy), &spec))
	all, world := make([]trial.Observations, 1000), worlds.NewSimulation(nil)
	for i := range all {
		var err error
		spec.Seed = uint64(10001 + i)
		all[i], err = world.Run(t.Context(), spec)
		require.NoError(t, err)
	}
	coverage := func(source string) (percent int) {
		truth, _ := valueOf(t, observed(all), source).(float64)
		for ten := range slices.Chunk(all, 10) {
			if i := intervalOf(t, observed(ten), source); i != nil && i.Low <= truth && truth <= i.High {
				percent++
			}
		}
		return percent
	}
	assert.Equal(t, 63, coverage("mean(false_positives)"))
	assert.GreaterOrEqual(t, coverage("mean(flaps)"), 93)
}
