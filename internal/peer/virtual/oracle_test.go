package virtual_test

import (
	"context"
	"math"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/peer/virtual"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/measure"
	"github.com/swimlab/swimlab/internal/worlds"
	"github.com/swimlab/swimlab/internal/worlds/sim"
)

// aCrash is a group of 16 of which one member crashes, with Lifeguard as
// memberlist has it.
func aCrash(seed uint64) trial.Spec {
	return trial.Spec{
		World: virtual.Library.World, Seed: seed,
		System: map[string]any{
			"protocol": "swim", "preset": virtual.Library.Preset, "members": 16,
			"lifeguard": map[string]any{"lha_probe": true, "lha_suspicion": true, "buddy": true},
		},
		Network: map[string]any{"latency": "300us"},
		Faults:  []any{map[string]any{"at": map[string]any{"uniform": []any{"20s", "21s"}}, "crash": map[string]any{"members": 1}}},
		Run:     map[string]any{"warmup": "10s", "duration": "60s", "stop_when": "removed"},
		Measure: []string{"first_detection", "removal", "undetected", "false_positives"},
	}
}

func meanAndError(xs []float64) (mean, standardError float64) {
	for _, x := range xs {
		mean += x / float64(len(xs))
	}
	for _, x := range xs {
		standardError += (x - mean) * (x - mean)
	}
	n := float64(len(xs))
	return mean, math.Sqrt(standardError / (n - 1) / n)
}

// memberlist and the simulation, which share no code, drop a crashed member
// equally soon, within six standard errors of the difference: memberlist has no seed.
func TestMemberlistAndTheSimulationDropACrashedMemberEquallySoon(t *testing.T) {
	const trials = 60
	simulation := sim.NewWorld(nil)
	var theirs, ours []float64
	for seed := range uint64(trials) {
		seen, err := virtual.Run(context.Background(), t, aCrash(seed+1))
		require.NoError(t, err)
		require.Len(t, seen.Samples["removal"], 1)
		assert.Equal(t, []float64{0}, seen.Samples["undetected"])
		assert.Equal(t, []float64{0}, seen.Samples["false_positives"])
		theirs = append(theirs, seen.Samples["removal"][0])
		spec := aCrash(seed + 1)
		spec.World = "simulation"
		seen, err = simulation.Run(context.Background(), spec)
		require.NoError(t, err)
		ours = append(ours, seen.Samples["removal"]...)
	}
	a, ea := meanAndError(theirs)
	b, eb := meanAndError(ours)
	t.Logf("removal after %.2f ± %.2f periods in memberlist, %.2f ± %.2f in the simulation", a, ea, b, eb)
	assert.InDelta(t, a, b, 6*math.Hypot(ea, eb))
}

// The comparison above can fail: a longer suspicion shows.
func TestALongerSuspicionShows(t *testing.T) {
	spec := aCrash(1)
	spec.System["suspicion_mult"] = 12
	seen, err := virtual.Run(context.Background(), t, spec)
	require.NoError(t, err)
	assert.Greater(t, seen.Samples["removal"][0], 12.0)
}

// With real time a trial takes as long as it says.
func TestATrialInRealTime(t *testing.T) {
	spec := aCrash(1)
	spec.System["protocol_period"], spec.System["ping_timeout"], spec.System["gossip_interval"] = "100ms", "50ms", "20ms"
	spec.System["peer"] = map[string]any{"real_time": true}
	spec.Faults = nil
	spec.Run = map[string]any{"warmup": "1s", "duration": "2s"}
	spec.Measure = []string{"messages_sent"}
	began := time.Now()
	seen, err := virtual.Run(context.Background(), t, spec)
	require.NoError(t, err)
	assert.GreaterOrEqual(t, time.Since(began), 2*time.Second)
	require.Len(t, seen.Samples["messages_sent"], 1)
	assert.Positive(t, seen.Samples["messages_sent"][0])
}

// A member whose messages are held back accuses whom it was about to probe, and
// the group misses it.
func TestABlockedMemberIsMissedAndAccuses(t *testing.T) {
	spec := aCrash(1)
	spec.Faults = []any{map[string]any{"at": "15s", "slow": map[string]any{"members": 1, "blocked": "25s", "normal": "1s", "for": "40s"}}}
	spec.Run = map[string]any{"warmup": "10s", "duration": "60s"}
	spec.Measure = []string{"anomaly_detected", "probe_failures", "probe_failures_at_healthy", "health_score", "health_score_distressed"}
	seen, err := virtual.Run(context.Background(), t, spec)
	require.NoError(t, err)
	assert.Equal(t, []float64{1}, seen.Samples["anomaly_detected"])
	assert.Positive(t, seen.Samples["probe_failures"][0])
	assert.Zero(t, seen.Samples["probe_failures_at_healthy"][0])
	assert.Greater(t, seen.Samples["health_score_distressed"][0], seen.Samples["health_score"][0])
}

// Members that are cut off or not heard are removed by the others; only one that is not heard
// hears of it. One that loses only its datagrams is not removed: pings are repeated over streams. A new member takes the place of one that crashed.
func TestTheNetworksFaultsAreThoseOfAllWorlds(t *testing.T) {
	one, others := map[string]any{"ids": []any{1}}, map[string]any{"ids": []any{0, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15}}
	for name, c := range map[string]struct {
		fault   map[string]any
		removed float64
		refutes bool
	}{
		"partition":         {one, 15, false},
		"one_way":           {map[string]any{"from": one, "to": others}, 15, true},
		"loss":              {map[string]any{"ids": []any{1}, "rate": 1}, 15, false},
		"loss of datagrams": {map[string]any{"ids": []any{1}, "rate": 1}, 0, false},
		"rule":              {map[string]any{"from": one, "both_ways": true, "block": "everything"}, 15, false},
	} {
		spec := aCrash(1)
		kind, sparesStreams := strings.CutSuffix(name, " of datagrams")
		if sparesStreams {
			spec.Network["loss_harms_streams"] = false
		}
		spec.Faults = []any{map[string]any{"at": "20s", kind: c.fault}}
		spec.Run = map[string]any{"warmup": "10s", "duration": "200s"}
		spec.Measure = []string{"false_positives", "false_positives_at_healthy", "refutations"}
		seen, err := virtual.Run(context.Background(), t, spec)
		require.NoError(t, err)
		assert.GreaterOrEqual(t, seen.Samples["false_positives"][0], c.removed, name)
		assert.Equal(t, c.removed > 0, seen.Samples["false_positives"][0] > 0, name)
		assert.Equal(t, c.refutes, seen.Samples["refutations"][0] > 0, name)
	}
	spec := aCrash(1)
	spec.Faults = append(spec.Faults, map[string]any{"at": "40s", "restart": map[string]any{"members": 1}})
	spec.Run = map[string]any{"warmup": "10s", "duration": "60s"}
	spec.Measure = []string{"join_missed", "undetected"}
	seen, err := virtual.Run(context.Background(), t, spec)
	require.NoError(t, err)
	assert.Equal(t, map[string][]float64{"join_missed": {0}, "undetected": {0}}, seen.Samples)
}

func TestMembersMayLeaveAsTheWarmUpEnds(t *testing.T) {
	spec := aCrash(1)
	spec.Faults = []any{map[string]any{"at": "10s", "leave": map[string]any{"members": 8}}}
	spec.Run, spec.Measure = map[string]any{"warmup": "10s", "duration": "15s"}, []string{"false_positives"}
	_, err := virtual.Run(context.Background(), t, spec)
	assert.NoError(t, err)
}

// The member can't send its leave as many times as this multiplier asks for.
func TestLeavingMemberStopsAfterSerfsTimeout(t *testing.T) {
	spec := aCrash(1)
	spec.System["retransmit_mult"] = 1000
	spec.Faults = []any{map[string]any{"at": "20s", "leave": map[string]any{"members": 1}}}
	spec.Measure = []string{"processes_end"}
	for duration, running := range map[string]float64{"24s": 16, "26s": 15} {
		spec.Run = map[string]any{"warmup": "10s", "duration": duration}
		seen, err := virtual.Run(context.Background(), t, spec)
		require.NoError(t, err)
		assert.Equal(t, []float64{running}, seen.Samples["processes_end"], duration)
	}
}

func TestAGoodbyeReachesEverybodyBeforeItsSenderStops(t *testing.T) {
	spec := aCrash(1)
	spec.Faults = []any{map[string]any{"at": "20s", "leave": map[string]any{"members": 1}}}
	spec.Run = map[string]any{"warmup": "10s", "duration": "60s"}
	spec.Measure = []string{"infection_latency", "infection_missed", "false_positives"}
	seen, err := virtual.Run(context.Background(), t, spec)
	require.NoError(t, err)
	assert.Equal(t, []float64{0}, seen.Samples["infection_missed"])
	assert.Len(t, seen.Samples["infection_latency"], 15)
	assert.Equal(t, []float64{0}, seen.Samples["false_positives"], "a goodbye is no Confirm")
}

// A joining member's update told often reaches all 16; told twice by each that has it, it
// misses one in seven, and nothing repairs that before lists are exchanged. How many
// it misses varies from trial to trial (2.4 ± 1.8, none in a tenth of them), and
// memberlist has no seed: twenty trials miss 47 ± 8, far from both bounds.
func TestAnUpdateOfANewcomerThatIsToldTooSeldomMissesSomebody(t *testing.T) {
	spec := aCrash(1)
	spec.System["push_pull_interval"] = "1h"
	spec.Faults = []any{map[string]any{"at": "20s", "join": map[string]any{"members": 1}}}
	spec.Run = map[string]any{"warmup": "10s", "duration": "30s"}
	spec.Measure = []string{"join_latency", "join_missed", "join_complete", "false_positives"}
	missed := map[int]float64{}
	const trials = 20
	for _, mult := range []int{1, 20} {
		spec.System["retransmit_mult"] = mult
		for range trials {
			seen, err := virtual.Run(context.Background(), t, spec)
			require.NoError(t, err)
			require.Len(t, seen.Samples["join_missed"], 1)
			missed[mult] += seen.Samples["join_missed"][0]
			assert.Len(t, seen.Samples["join_latency"], 16-int(seen.Samples["join_missed"][0]))
			assert.Equal(t, []float64{0}, seen.Samples["false_positives"])
		}
	}
	assert.Zero(t, missed[20])
	assert.Greater(t, missed[1], 0.02*trials*16)
	assert.Less(t, missed[1], 0.6*trials*16)
}

func TestWhatMemberlistCannotDoIsRefusedByItsKey(t *testing.T) {
	for key, change := range map[string]func(*trial.Spec){
		"system.lifeguard.buddy":      func(s *trial.Spec) { s.System["lifeguard"].(map[string]any)["buddy"] = false },
		"system.lifeguard.lha_probe":  func(s *trial.Spec) { s.System["lifeguard"].(map[string]any)["lha_probe"] = false },
		"system.lifeguard.nack_share": func(s *trial.Spec) { s.System["lifeguard"].(map[string]any)["nack_share"] = 0.8 },
		"system.preset":               func(s *trial.Spec) { s.System["preset"] = "paper" },
		"system.suspicion_mult":       func(s *trial.Spec) { s.System["suspicion_mult"] = 4.5 },
		"system.push_pull_confirms":   func(s *trial.Spec) { s.System["push_pull_confirms"] = false },
		"system.peer.receive_buffer":  func(s *trial.Spec) { s.System["peer"] = map[string]any{"receive_buffer": -1} },
		"system.peer.resume_time":     func(s *trial.Spec) { s.System["peer"] = map[string]any{"resume_time": "-1us"} },
		"system.member":               func(s *trial.Spec) { s.System["member"] = 3 },
		"network.dataset":             func(s *trial.Spec) { s.Network = map[string]any{"dataset": "four"} },
		"system.table":                func(s *trial.Spec) { s.System["table"] = "dense" },
		"faults.1.cpu_exhaustion": func(s *trial.Spec) {
			s.Faults = append(s.Faults, map[string]any{"at": "1s", "cpu_exhaustion": map[string]any{"members": 1, "run": "1ms", "stall": "9ms", "for": "9s"}})
		},
		"measure.0": func(s *trial.Spec) { s.Measure = []string{"false_suspicions"} },
		"measure.1": func(s *trial.Spec) { s.Measure = []string{"removal", "infection_max"} },
	} {
		spec := aCrash(1)
		change(&spec)
		var blamed *trial.KeyError
		if assert.ErrorAs(t, virtual.Check(spec), &blamed, key) {
			assert.Equal(t, key, blamed.Key)
		}
	}
	assert.NoError(t, virtual.Check(aCrash(1)))
}

func TestAGroupThatHasNotFormedIsSaidTo(t *testing.T) {
	spec := aCrash(1)
	spec.Run["warmup"] = "500ms"
	_, err := virtual.Run(context.Background(), t, spec)
	assert.ErrorContains(t, err, "after 500ms, member")
}

// The main module states what it cannot ask: the measures and the version.
func TestTheMainModuleKnowsWhatIsMeasuredHere(t *testing.T) {
	spec := aCrash(1)
	spec.Faults, spec.Run["stop_when"] = nil, ""
	spec.Measure = measure.Names(worlds.MemberlistMeasures())
	seen, err := virtual.Run(context.Background(), t, spec)
	require.NoError(t, err)
	assert.Equal(t, len(spec.Measure), len(seen.Samples)+len(seen.Series))
	modules, err := os.ReadFile("../" + virtual.Library.ModFile)
	require.NoError(t, err)
	assert.Contains(t, string(modules), "github.com/hashicorp/memberlist "+virtual.Library.Version+"\n")
}

// A member that is started again at once under its name is not missed. At another address it is
// refused until the others have forgotten it, half a minute after they declared it faulty.
func TestAMemberIsStartedAgainUnderItsName(t *testing.T) {
	for _, elsewhere := range []bool{false, true} {
		spec := aCrash(1)
		spec.Faults = []any{map[string]any{"at": "20s", "restart": map[string]any{"ids": []any{3}, "down": "500ms", "same_name": true, "new_address": elsewhere}}}
		spec.Run = map[string]any{"warmup": "10s", "duration": "32s"}
		spec.Measure = []string{"group_size_end", "undetected"}
		for duration, whole := range map[string]bool{"45s": !elsewhere, "200s": true} {
			spec.Run["duration"] = duration
			seen, err := virtual.Run(context.Background(), t, spec)
			require.NoError(t, err)
			assert.Equal(t, whole, seen.Samples["group_size_end"][0] == 16, "elsewhere %v, after %s: %v", elsewhere, duration, seen.Samples)
		}
	}
}
