package judge

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/worlds"
)

// docs/interpreting-results.md quotes this coverage as a limit of the bootstrap. The truth is the mean of all trials.
func TestTenTrialsMissTheBurstsOfACount(t *testing.T) {
	if testing.Short() {
		t.Skip("it simulates three thousand trials")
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
	all, world := make([]trial.Observations, 3000), worlds.NewSimulation(nil)
	for i := range all {
		var err error
		spec.Seed, spec.Run["seed_offset"] = run.Seed(1+i%10), 10000+i-i%10
		all[i], err = world.Run(t.Context(), spec)
		require.NoError(t, err)
	}
	coverage := func(source string) (percents [3]int) { // in three samples of a hundred runs
		whole, _ := valueOf(t, observed(all), source).(float64)
		for k, ten := range slices.Collect(slices.Chunk(all, 10)) {
			if i := intervalOf(t, observed(ten), source); i != nil {
				assert.False(t, source == "mean(false_positives)" && i.Low > whole, "a miss is too high")
				percents[k%3] += int(truth(i.Low <= whole && whole <= i.High))
			}
		}
		return percents
	}
	assert.Equal(t, [3]int{63, 76, 72}, coverage("mean(false_positives)"))
	for _, percent := range coverage("mean(flaps)") {
		assert.GreaterOrEqual(t, percent, 93)
	}
}
