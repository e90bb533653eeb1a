package blame_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/operate/blame"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/internal/worlds"
)

// In a simulated group the culprits are known: they are those that a fault has touched.
func TestTheCulpritsOfATrialAreFound(t *testing.T) {
	fault := func(kind string, keys map[string]any) any { return map[string]any{"at": "10s", kind: keys} }
	slow := func(members int) any {
		return fault("slow", map[string]any{"members": members, "blocked": "16s", "normal": "64ms", "for": "70s"})
	}
	cut := func(members int) any { return fault("partition", map[string]any{"members": members, "for": "40s"}) }
	for _, c := range []struct {
		what    string
		members int
		faults  []any
		says    string // of the verdict
		named   int    // how many culprits
	}{
		{"one overloaded member", 24, []any{slow(1)}, "is the likely culprit", 1},
		{"eight overloaded members", 64, []any{slow(8)}, "are the likely culprits", 8},
		{"one member cut off", 30, []any{cut(1)}, "cut off from the", 1},
		{"a quarter cut off", 60, []any{cut(15)}, "cut off from", 0},
		{"half cut off", 60, []any{cut(30)}, "cut off from", 0},
		{"a quarter cut off, and one overloaded", 60, []any{cut(15), slow(1)}, "were cut off from", 1},
		{"a restart at another address", 8, []any{fault("restart", map[string]any{"members": 1, "same_name": true, "down": "3s", "new_address": true})}, "restarts under the same name at a new address", 0},
		{"a firewall that passes TCP only", 8, []any{fault("rule", map[string]any{"from": map[string]any{"members": 1}, "both_ways": true, "block": "datagrams"})}, "UDP is blocked or mostly lost between member", 0},
		{"a crash", 48, []any{fault("crash", map[string]any{"members": 1})}, "No member was falsely suspected", 0},
	} {
		t.Run(c.what, func(t *testing.T) {
			s, err := worlds.NewSimulation(nil).Session(trial.Spec{
				Experiment: "blame", World: "simulation", Seed: 1,
				System:  map[string]any{"protocol": "swim", "preset": "deployed", "members": c.members},
				Network: map[string]any{"latency": "300us"}, Run: map[string]any{"duration": "90s"}, Faults: c.faults,
			})
			require.NoError(t, err)
			followed := blame.Watch(s.Log)
			_, err = s.Run(t.Context())
			require.NoError(t, err)
			r := followed.Report()
			t.Log(r.Verdict)
			assert.Contains(t, r.Verdict, c.says)
			assert.Len(t, r.Culprits, c.named)
			for id, h := range s.Log.Histories {
				if c.named > 0 && len(c.faults) == 1 {
					assert.Equal(t, h.Touched != scenario.Never, slices.Contains(r.Culprits, fmt.Sprintf("member %d", id)), id)
				}
			}
		})
	}
}

// Many members that stand still together accuse the healthy ones and are accused by them, as across a cut.
func TestSlowMembersAreNoCut(t *testing.T) {
	for _, lasts := range []string{"33s", "100s"} {
		s, err := worlds.NewSimulation(nil).Session(trial.Spec{
			Experiment: "blame", World: "simulation", Seed: 1,
			System:  map[string]any{"protocol": "swim", "preset": "memberlist-2017", "members": 128},
			Network: map[string]any{"latency": "300us"}, Run: map[string]any{"duration": "130s"},
			Faults: []any{map[string]any{"at": "10s", "slow": map[string]any{"members": 16, "blocked": "32768ms", "normal": "256ms", "for": lasts}}},
		})
		require.NoError(t, err)
		followed := blame.Watch(s.Log)
		_, err = s.Run(t.Context())
		require.NoError(t, err)
		r := followed.Report()
		require.Len(t, r.Faults, 1, r.Verdict)
		assert.Equal(t, blame.Slow, r.Faults[0].Kind, r.Verdict)
	}
}

func TestASummaryRelatesWrongAccusationsToFalsePositives(t *testing.T) {
	world, spec := worlds.NewSimulation(nil), trial.Spec{
		Experiment: "blame", World: "simulation", Seed: 1, Measure: []string{"false_positives"},
		System:  map[string]any{"protocol": "swim", "members": 8, "protocol_period": "1s"},
		Network: map[string]any{"latency": "300us", "loss": 0.3}, Run: map[string]any{"duration": "90s"},
	}
	var out strings.Builder
	require.NoError(t, blame.Summary(t.Context(), world, spec, nil, &out))
	observed, err := world.Run(t.Context(), spec)
	require.NoError(t, err)
	assert.Regexp(t, fmt.Sprintf(`The trial has \d+ false suspicions and %v false positives\. .* In \d+ of these cases, the member learned`, observed.Samples["false_positives"][0]),
		strings.Join(strings.Fields(out.String()), " "))
}

// Member 1 misses the leave, so it rejects the new address and probes the old one.
func TestSummaryShowsARestartedMemberThatWasDeclaredDead(t *testing.T) {
	type keys = map[string]any
	for down, isRunning := range map[string]bool{"3s": true, "100s": false} {
		var out strings.Builder
		require.NoError(t, blame.Summary(t.Context(), worlds.NewSimulation(nil), trial.Spec{
			World: "simulation", Seed: 1, System: keys{"protocol": "swim", "preset": "memberlist", "members": 6, "push_pull_interval": "1h"},
			Network: keys{"latency": "300us"}, Run: keys{"duration": "130s"},
			Faults: []any{
				keys{"at": "10s", "rule": keys{"to": keys{"ids": []any{1}}, "block": "datagrams", "for": "1500ms"}},
				keys{"at": "10s", "restart": keys{"ids": []any{4}, "leave": true, "down": down, "same_name": true, "new_address": true}},
			},
		}, nil, &out))
		assert.Contains(t, out.String(), "and it was declared dead.")
		assert.Equal(t, isRunning, strings.Contains(out.String(), "Declared dead while running: member 4."), out.String())
		assert.Equal(t, isRunning, strings.Contains(out.String(), "By then, it was running again."), out.String())
	}
}

func TestEachSuspicionIsInOneRow(t *testing.T) {
	blocked := map[string]any{"at": "60s", "rule": map[string]any{"from": map[string]any{"members": 1}, "both_ways": true, "block": "everything"}}
	split := func(lasts string) any {
		return map[string]any{"at": "60s", "partition": map[string]any{"members": 3, "for": lasts}}
	}
	crash := func(at string) any { return map[string]any{"at": at, "crash": map[string]any{"members": 1}} }
	for i, faults := range [][]any{{blocked, crash("120s")}, {blocked, crash("65s")}, {split("40s"), crash("80s")}, {split("200s"), crash("120s")}, {split("30s")}} {
		for seed := range uint64(40) {
			s, err := worlds.NewSimulation(nil).Session(trial.Spec{
				Experiment: "blame", World: "simulation", Seed: seed + 1,
				System:  map[string]any{"protocol": "swim", "preset": "deployed", "members": 8},
				Network: map[string]any{"latency": "300us"}, Run: map[string]any{"duration": "300s"}, Faults: faults,
			})
			require.NoError(t, err)
			followed := blame.Watch(s.Log)
			_, err = s.Run(t.Context())
			require.NoError(t, err)
			r, inRows := followed.Report(), 0
			for _, row := range r.Rows {
				inRows += row.Accusations
			}
			assert.Equal(t, blame.CountAccusations(followed), inRows, "faults %d, seed %d", i, seed+1)
			if i == 0 {
				assert.NotContains(t, r.Verdict, "Not enough evidence", "seed %d", seed+1)
			}
		}
	}
}

// Without packet loss, only probes of the stopped process can fail, however close to the restart they end.
func TestARestartIsDatedByItsFirstFailedProbeAndCausesNoFalseSuspicion(t *testing.T) {
	type keys = map[string]any
	for _, down := range []string{"2s", "15s"} {
		for seed := range uint64(40) {
			s, err := worlds.NewSimulation(nil).Session(trial.Spec{
				World: "simulation", Seed: seed + 1, System: keys{"protocol": "swim", "preset": "lan", "members": 6}, Run: keys{"duration": "60s"},
				Faults: []any{keys{"at": "10s", "restart": keys{"ids": []any{2}, "down": down, "same_name": true}}},
			})
			require.NoError(t, err)
			var failed []float64
			s.Log.Listen(func(e *scenario.Event) {
				if e.Kind == scenario.ProbeFailed {
					failed = append(failed, e.At.Seconds())
				}
			})
			followed := blame.Watch(s.Log)
			_, err = s.Run(t.Context())
			require.NoError(t, err)
			if len(failed) == 0 {
				continue
			}
			r := followed.Report()
			assert.Contains(t, r.Verdict, fmt.Sprintf("first missed at %.3f s", failed[0]), "down for %s, seed %d", down, seed+1)
			for _, row := range r.Rows {
				assert.Zero(t, row.Wrong, "down for %s, seed %d", down, seed+1)
			}
		}
	}
}
