package rollcall_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/added/rollcall"
	"github.com/swimlab/swimlab/internal/worlds/sim"
)

type keys = map[string]any

func newSpec(members int, settings keys, faults ...any) trial.Spec {
	return trial.Spec{
		World: "simulation", Seed: 1, Faults: faults, Network: keys{"latency": "1ms"}, Run: keys{"duration": "150s"},
		System:  keys{"protocol": "swim", "preset": "lan", "members": members, "layers": []any{keys{rollcall.Name: settings}}},
		Measure: []string{"first_detection_s", "healthy_removal_s", "unremoved", "false_removals", "false_positives_at_healthy", "evictions"},
	}
}

func simulate(t *testing.T, members int, settings keys, faults ...any) map[string][]float64 {
	t.Helper()
	seen, err := sim.NewWorld(nil).Run(t.Context(), newSpec(members, settings, faults...))
	require.NoError(t, err)
	return seen.Samples
}

func crash(members int) keys { return keys{"at": "10s", "crash": keys{"members": members}} }

func TestMajorityRemovesACrashWithinOnePeriodOfTheFailedProbe(t *testing.T) {
	seen := simulate(t, 20, keys{}, crash(1))
	assert.Less(t, seen["healthy_removal_s"][0], seen["first_detection_s"][0]+1)
}

func TestMinorityRemovesNobodyUntilTheHoldTimeEnds(t *testing.T) {
	partition := func(lasts string) keys { return keys{"at": "10s", "partition": keys{"members": 4, "for": lasts}} }
	assert.Equal(t, []float64{0}, simulate(t, 20, keys{}, partition("30s"))["false_removals"])
	long := simulate(t, 20, keys{}, partition("90s"))
	assert.Equal(t, []float64{4 * 16}, long["false_removals"])
	assert.Equal(t, []float64{0}, long["false_positives_at_healthy"], "the minority's removals don't spread")
}

func TestHoldTimeScalesWithTheCluster(t *testing.T) {
	for _, members := range []int{3, 30} {
		removal := slices.Max(simulate(t, members, keys{}, crash(2*members/3))["healthy_removal_s"])
		assert.InDelta(t, 2*members+8, removal, 8, "%d members", members)
	}
}

func TestGraceCoversAShortStall(t *testing.T) {
	pause := keys{"at": "10s", "pause": keys{"members": 2, "for": "5s"}}
	assert.Positive(t, simulate(t, 20, keys{}, pause)["evictions"][0])
	assert.Zero(t, simulate(t, 20, keys{"grace": 6}, pause)["evictions"][0])
}

func TestTargetThatWasHeardBeforeItCrashedIsRemovedWithoutAMajority(t *testing.T) {
	deaf := keys{"at": "10s", "rule": keys{"to": keys{"ids": []any{1}}, "block": "everything"}}
	seen := simulate(t, 2, keys{"hold": 30}, deaf, keys{"at": "25s", "crash": keys{"ids": []any{1}}})
	assert.Equal(t, []float64{0}, seen["unremoved"])
}

func TestInvalidSettingsAreRejected(t *testing.T) {
	assert.ErrorContains(t, sim.NewWorld(nil).Check(newSpec(3, keys{"grace": -1}, crash(1))), "expected 0 to")
	assert.ErrorContains(t, sim.NewWorld(nil).Check(newSpec(3, keys{"caution": -1}, crash(1))), "caution is -1")
	assert.ErrorContains(t, sim.NewWorld(nil).Check(newSpec(3, keys{"hold_per_member": 0}, crash(1))), "hold time is 0")
}

func congest(ids ...any) keys {
	return keys{"at": "10s", "rule": keys{"from": keys{"ids": ids}, "both_ways": true, "delay": "1500ms", "for": "50s"}}
}

func TestCautionLimitsASlowMemberToOneEviction(t *testing.T) {
	assert.Greater(t, simulate(t, 20, keys{}, congest(0))["evictions"][0], 5.0)
	assert.InDelta(t, 1, simulate(t, 20, keys{"caution": 60}, congest(0))["evictions"][0], 0.1)
}

func TestCautionSuspectsMembersThatFallSilentTogether(t *testing.T) {
	rack := congest(0, 1, 2, 3, 4, 5)
	// A caution of one period forgets a refutation at once, so only the members' common silence protects them.
	assert.Less(t, simulate(t, 20, keys{"caution": 1}, rack)["evictions"][0], simulate(t, 20, keys{}, rack)["evictions"][0]/3)
}

func TestCautionDelaysOnlyTheCrashesThatCoincide(t *testing.T) {
	single := simulate(t, 20, keys{"caution": 60}, crash(1))
	assert.Less(t, single["healthy_removal_s"][0], single["first_detection_s"][0]+1)
	several := simulate(t, 20, keys{"caution": 60}, crash(5))
	assert.Equal(t, make([]float64, 5), several["unremoved"])
	assert.Greater(t, slices.Max(several["healthy_removal_s"]), slices.Max(simulate(t, 20, keys{}, crash(5))["healthy_removal_s"])+2)
}

func TestCautionEndsAfterItsPeriods(t *testing.T) {
	removal := func(caution int) float64 {
		pause := keys{"at": "10s", "pause": keys{"ids": []any{3}, "for": "10s"}}
		return simulate(t, 20, keys{"caution": caution}, pause, keys{"at": "60s", "crash": keys{"ids": []any{3}, "overlap": true}})["healthy_removal_s"][0]
	}
	assert.Greater(t, removal(60), removal(10)+3)
}
