package sim

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/trial"
)

type keys = map[string]any

func groupOf16(system keys, measures []string, faults ...any) trial.Spec {
	system["protocol"], system["members"] = "swim", 16
	return trial.Spec{World: "simulation", Seed: 1, System: system, Network: keys{"latency": "300us"}, Run: keys{"duration": "80s"}, Measure: measures, Faults: faults}
}

func samplesOf(t *testing.T, spec trial.Spec) map[string][]float64 {
	t.Helper()
	o, err := NewWorld(nil).Run(t.Context(), spec)
	require.NoError(t, err)
	return o.Samples
}

// Member 0 can hear and cannot be heard, so it suspects everybody.
var muteFirst = keys{"at": "5s", "rule": keys{"from": keys{"ids": []int{0}}, "block": "everything", "for": "60s"}}

func TestWitnessesAt0AreLifeguard(t *testing.T) {
	measures := []string{"false_positives", "messages_sent", "verdicts_on_impaired"}
	assert.Equal(t,
		samplesOf(t, groupOf16(keys{"preset": "lan"}, measures, muteFirst)),
		samplesOf(t, groupOf16(keys{"preset": "witness", "witnesses": 0}, measures, muteFirst)))
}

func TestTheFirstMembersOfAMixedGroupRunTheirOwnPreset(t *testing.T) {
	ownVerdicts := func(group, first string, faults ...any) float64 {
		system := keys{"preset": group, "mixed": []any{keys{"members": 1, "preset": first}}}
		return samplesOf(t, groupOf16(system, []string{"own_verdicts_at_impaired"}, faults...))["own_verdicts_at_impaired"][0]
	}
	assert.Positive(t, ownVerdicts("witness", "lan", muteFirst))
	assert.Zero(t, ownVerdicts("lan", "witness", muteFirst))
	upgrade := keys{"at": "1s", "restart": keys{"ids": []int{0}, "down": "1s", "same_name": true}}
	assert.Zero(t, ownVerdicts("witness", "lan", upgrade, muteFirst), "a restarted member runs the group's preset")
}

func TestMixedGroupsAndWitnessesAreChecked(t *testing.T) {
	for want, system := range map[string]keys{
		"system.mixed.1.members: 9 is not valid; expected 0 to 8": {"preset": "lan", "mixed": []any{keys{"members": 8, "preset": "witness"}, keys{"members": 9, "preset": "lan"}}},
		`system.mixed.0.preset: "" is not valid; expected one of`: {"preset": "lan", "mixed": []any{keys{"members": 8}}},
		"expected a preset with precedence deployed":              {"preset": "lan", "mixed": []any{keys{"members": 8, "preset": "paper"}}},
		"TCP timeout differs":                                    {"preset": "lan", "mixed": []any{keys{"members": 8, "preset": "wan"}}},
		"system.witnesses: 9 is not valid; expected 0 to 8":      {"preset": "lan", "witnesses": 9},
		"this key has no effect when system.lifeguard.lha_probe": {"preset": "deployed", "witnesses": 3},
		"expected one of back_off":                               {"preset": "witness", "witnesses_without": "all"},
	} {
		assert.ErrorContains(t, NewWorld(nil).Check(groupOf16(system, nil)), want)
	}
}

func TestLossHarmsStreamsOnlyByItsKey(t *testing.T) {
	run := func(loss string, harms bool) map[string][]float64 {
		spec := groupOf16(keys{"preset": "lan", "lifeguard": keys{"s": 0}}, []string{"probe_failures", "stream_acks"})
		spec.Network["loss"], spec.Network["loss_harms_streams"] = loss, harms
		return samplesOf(t, spec)
	}
	assert.Zero(t, run("30%", false)["probe_failures"][0], "the stream answers every probe")
	harmed := run("30%", true)
	// Half a period leaves no time to repeat a handshake, and enough to repeat a segment once: 0.7² · 0.91².
	share := harmed["stream_acks"][0] / (harmed["stream_acks"][0] + harmed["probe_failures"][0])
	assert.InDelta(t, 0.4, share, 0.12)
	assert.Equal(t, run("0%", false), run("0%", true))
}

func TestRemovalByHealthyMembersDoesNotWaitForImpairedOnes(t *testing.T) {
	measures := []string{"healthy_removal_s", "unremoved", "removal"}
	paused := keys{"at": "5s", "pause": keys{"members": 1, "for": "100s"}}
	got := samplesOf(t, groupOf16(keys{"preset": "lan"}, measures, paused, keys{"at": "20s", "crash": keys{"members": 1}}, keys{"at": "79s", "crash": keys{"members": 1}}))
	assert.Empty(t, got["removal"])
	assert.Equal(t, []float64{0, 1}, got["unremoved"])
	assert.InDelta(t, 1, got["healthy_removal_s"][1], 1e-9, "until the end")
	assert.InDelta(t, 8, slices.Max(got["healthy_removal_s"]), 4)
}
