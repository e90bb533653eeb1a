package peer_test

import (
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/worlds"
)

// These tests build the worlds' programs as repro does, with each module file.

func repositoryRoot(t *testing.T) string {
	if testing.Short() {
		t.Skip("builds programs with both versions of memberlist; run without -short")
	}
	root, err := filepath.Abs("../..")
	require.NoError(t, err)
	return root
}

func threeMembers(l worlds.Library) trial.Spec {
	return trial.Spec{Seed: 1, System: map[string]any{
		"protocol": "swim", "preset": l.Preset, "members": 3,
		"lifeguard": map[string]any{"lha_probe": true, "lha_suspicion": true, "buddy": true, "s": 0},
	}}
}

// v0.1.0 gives the TCP fallback's dial 10 s, and later versions the rest of the protocol period.
func TestOnlyTheVersionOf2017WaitsForAMachineThatIsGone(t *testing.T) {
	root := repositoryRoot(t)
	detection := func(l worlds.Library) float64 {
		spec := threeMembers(l)
		spec.Faults = []any{map[string]any{"at": "10s", "crash": map[string]any{"members": 1}}}
		spec.Run, spec.Measure = map[string]any{"warmup": "10s", "duration": "40s"}, []string{"first_detection"}
		seen, err := l.In(root).Run(t.Context(), spec)
		require.NoError(t, err)
		require.Len(t, seen.Samples["first_detection"], 1)
		return seen.Samples["first_detection"][0]
	}
	assert.Less(t, detection(worlds.Memberlist), 6.0)
	assert.Greater(t, detection(worlds.Memberlist2017), 10.0)
}

func TestAVersionRefusesThePresetOfTheOther(t *testing.T) {
	spec := threeMembers(worlds.Memberlist)
	spec.Run = map[string]any{"duration": "40s"}
	assert.ErrorContains(t, worlds.Memberlist2017.In(repositoryRoot(t)).Check(spec), "memberlist-2017, the preset that models memberlist v0.1.0")
}

// The block outlasts a protocol period many times, so the probe that it meets must fail.
func TestAProcessThatWasBlockedAccusesAHealthyOne(t *testing.T) {
	root := repositoryRoot(t)
	for _, l := range []worlds.Library{worlds.Memberlist, worlds.Memberlist2017} {
		t.Run(l.Version, func(t *testing.T) {
			t.Parallel()
			w, spec := l.ProcessesIn(root), threeMembers(l)
			spec.System["protocol_period"], spec.System["ping_timeout"] = "200ms", "100ms"
			spec.System["suspicion_mult"] = 100
			spec.Faults = []any{map[string]any{"at": "1s", "slow": map[string]any{"members": 1, "blocked": "3s", "normal": "1s", "for": "3s"}}}
			spec.Run, spec.Measure = map[string]any{"duration": "8s"}, []string{"probe_failures", "refutations"}
			seen, err := w.Run(t.Context(), spec)
			require.NoError(t, err)
			assert.Positive(t, seen.Samples["probe_failures"][0])
			assert.Positive(t, seen.Samples["refutations"][0])

			spec.Faults = []any{map[string]any{"at": "1s", "crash": map[string]any{"members": 1}}}
			assert.ErrorContains(t, w.Check(spec), "faults.0.crash: not supported in world "+l.ProcessWorld())
		})
	}
}

func TestOnlyProcessesTakeTheCompressionKey(t *testing.T) {
	root, spec := repositoryRoot(t), threeMembers(worlds.Memberlist2017)
	spec.System["peer"], spec.Run = map[string]any{"compression": false}, map[string]any{"duration": "40s"}
	require.NoError(t, worlds.Memberlist2017.ProcessesIn(root).Check(spec))
	assert.ErrorContains(t, worlds.Memberlist2017.In(root).Check(spec), "system.peer.compression")
}
