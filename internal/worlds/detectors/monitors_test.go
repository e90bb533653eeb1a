package detectors

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/trial"
)

// play is run with a system of one's own.
func play(t *testing.T, seed uint64, system section, faults faults, measures ...string) map[string][]float64 {
	t.Helper()
	system["protocol_period"] = "1s"
	o, err := NewWorld(system["protocol"].(string), nil).Run(t.Context(), trial.Spec{
		System: system, Network: lan, Faults: faults, Measure: measures, Seed: seed, Run: section{"warmup": "10s", "duration": "100s"},
	})
	require.NoError(t, err)
	return o.Samples
}

// Members 4 to 7 stand in one rack, which loses power.
var rack = faults{section{"at": "20s", "crash": section{"ids": []any{4, 5, 6, 7}}}}

// Jon Currey's talk: fixed monitors may die with those whom they watch. In a ring or a tree, others take over.
func TestARackDelaysDetectionOnlyIfItHoldsAllOfAMembersMonitors(t *testing.T) {
	for _, c := range []struct {
		monitors section
		sent     float64
		delayed  bool
	}{
		{section{"next": 2}, 2, true},
		{section{"next": 4}, 4, false},
		{section{"tree": 2}, 2 * 19.0 / 20, true}, // both ways on 19 links
		{section{"random": 4}, 4, false},
		{section{}, 19, false},
	} {
		seen := play(t, 1, section{"protocol": "heartbeat", "members": 20, "monitors": c.monitors}, nil, "sent_mean", "false_positives")
		assert.InDelta(t, c.sent, seen["sent_mean"][0], 0.01, "%v", c.monitors)
		assert.Zero(t, seen["false_positives"][0])
		seen = play(t, 1, section{"protocol": "heartbeat", "members": 20, "monitors": c.monitors}, rack, "undetected", "removal", "false_positives")
		assert.Zero(t, seen["undetected"][0], "%v", c.monitors)
		assert.Equal(t, c.delayed, slices.Max(seen["removal"]) > 5, "%v: %v", c.monitors, seen)
		assert.Zero(t, seen["false_positives"][0])
	}
}

// A member that its monitors accuse wrongly says that it lives, and is on every list again.
func TestAFalseVerdictIsTakenBack(t *testing.T) {
	seen := play(t, 1, section{"protocol": "heartbeat", "members": 20, "monitors": section{"random": 3}},
		faults{section{"at": "20s", "pause": section{"ids": []any{4}, "for": "8s"}}}, "group_size_end", "refutations")
	assert.Equal(t, 20.0, seen["group_size_end"][0])
}

func TestMonitorsOfMembersThatComeAndGoAreReplaced(t *testing.T) {
	for _, monitors := range []section{{"next": 3}, {"tree": 2}, {"random": 3}} {
		seen := play(t, 1, section{"protocol": "heartbeat", "members": 10, "monitors": monitors}, faults{
			section{"at": "20s", "join": section{"members": 5}},
			section{"at": "40s", "crash": section{"members": 2}},
			section{"at": "60s", "leave": section{"members": 2}},
			section{"at": "70s", "crash": section{"members": 1}},
		}, "group_size_end", "false_positives", "undetected")
		assert.Equal(t, map[string][]float64{"group_size_end": {10}, "false_positives": {0}, "undetected": {0}}, seen, "%v", monitors)
	}
}

// Each link of the tree has two ends, and all members hang together.
func TestATreeReachesAll(t *testing.T) {
	for branches := 1; branches <= 4; branches++ {
		for n := 1; n <= 40; n++ {
			var all []uint32
			for id := range uint32(n) {
				all = append(all, id)
			}
			links, reached := 0, map[uint32]bool{0: true}
			for place, id := range all {
				near := neighbours(all, place, branches)
				assert.LessOrEqual(t, len(near), branches+1)
				links += len(near)
				for _, other := range near {
					assert.Contains(t, neighbours(all, int(other), branches), id)
					assert.True(t, reached[id], "parents come before their children")
					reached[other] = true
				}
			}
			assert.Len(t, reached, n)
			assert.Equal(t, 2*(n-1), links)
		}
	}
}

func TestGossipedCountersFindACrash(t *testing.T) {
	seen := play(t, 1, section{"protocol": "gossip", "members": 30, "timeout_mult": 20},
		faults{section{"at": "20s", "crash": section{"members": 1}}, section{"at": "60s", "join": section{"members": 3}}},
		"sent_mean", "first_detection", "removal", "false_positives", "group_size_end", "undetected")
	assert.InDelta(t, 1, seen["sent_mean"][0], 0.1, "one message a period, however large the group")
	assert.InDelta(t, 20, seen["first_detection"][0], 4)
	assert.Greater(t, seen["removal"][0], seen["first_detection"][0])
	assert.Equal(t, 32.0, seen["group_size_end"][0])
	assert.Zero(t, seen["false_positives"][0])
}
