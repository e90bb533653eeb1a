package sim

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/internal/lab/closedform"
)

func TestPacketLossReachesTCPByDefault(t *testing.T) {
	const lossy = "system: {protocol: swim, preset: lan, members: 10}\nnetwork: {latency: 300us, loss: 40%}\nrun: {duration: 60s}"
	assert.Greater(t, mean(over(t, 5, "probe_failures", lossy)), 30.0)
	assert.Zero(t, mean(over(t, 5, "probe_failures", lossy, "network: {loss_harms_streams: false}")))

	const paper = "system: {preset: paper}"
	assert.Equal(t, over(t, 3, "messages_sent", lossy, paper, "network: {loss_harms_streams: false}"), over(t, 3, "messages_sent", lossy, paper),
		"a protocol without TCP is unaffected")
}

func TestAMemberThatLosesEveryPacketIsRemoved(t *testing.T) {
	const setup = "system: {protocol: swim, preset: lan, members: 8}\nnetwork: {latency: 300us}\nrun: {duration: 90s}"
	assert.Positive(t, slices.Min(over(t, 3, "verdicts_on_impaired", setup, "faults: [{at: 5s, rule: {to: {ids: [3]}, both_ways: true, lose: 100%}}]")))
	assert.Zero(t, slices.Max(over(t, 3, "verdicts_on_impaired", setup, "faults: [{at: 5s, rule: {to: {ids: [3]}, both_ways: true, block: datagrams}}]")))
}

func TestExpectedFailedProbesAllowForLossyTCP(t *testing.T) {
	group, err := closedform.NewGroup(map[string]any{"protocol": "swim", "preset": "deployed", "members": 16, "suspicion_mult": 100}, 0.3)
	assert.NoError(t, err)
	all := group.Expect()
	expected := all[slices.IndexFunc(all, func(e closedform.Expectation) bool { return e.Quantity == "failed probes of healthy members, by loss" })]
	const hour = "system: {protocol: swim, preset: deployed, members: 16, suspicion_mult: 100}\nnetwork: {latency: 300us, loss: 30%}\nrun: {duration: 3600s}"
	assert.InEpsilon(t, expected.Value, mean(over(t, 1, "probe_failures", hour)), 0.1)
}

func TestJoinerTriesAnotherContactIfItsOwnStops(t *testing.T) {
	const setup = "network: {latency: 500us}\nrun: {duration: 200s}\n"
	for _, system := range []string{"protocol: swim", "protocol: swim, preset: lan", "protocol: swim, preset: memberlist"} {
		for _, stop := range []string{"crash: {ids: [0]}", "restart: {ids: [0], down: 1s, same_name: true, new_address: true}"} {
			faults := "faults: [{at: 9s, pause: {ids: [0], for: 1500ms}}, {at: 10s, join: {members: 1}}, {at: 10100ms, " + stop + "}]"
			assert.Zero(t, slices.Max(over(t, 5, "join_missed", setup+faults, "system: {members: 8, "+system+"}")), "%s, %s", system, stop)
		}
	}
	const cutOff = "faults: [{at: 5s, rule: {block: everything}}, {at: 10s, join: {members: 1}}]"
	assert.Positive(t, slices.Min(over(t, 2, "join_missed", setup+cutOff, "system: {protocol: swim, preset: lan, members: 8}")), "nobody can answer")
}

func TestMembersThatJoinedAStrandedOneFindTheClusterToo(t *testing.T) {
	assert.Len(t, over(t, 10, "agreement", `
system: {protocol: swim, preset: lan, members: 4}
network: {latency: 300us}
faults: [{at: 5s, pause: {ids: [0], for: 10s}}, {at: 6s, join: {members: 1}}, {at: 7s, crash: {ids: [0]}}, {at: 8s, join: {members: 3, via: random}}]
run: {duration: 200s}`), 10)
}

func TestFirstRestartMustRefuteAndSettlesQuickly(t *testing.T) {
	const restarts = `
system: {protocol: swim, preset: lan, members: 16}
network: {latency: 500us}
faults: [{at: 3s, restart: {members: 8, same_name: true, down: 20s, every: 1s}}]
run: {duration: 120s}`
	assert.InDelta(t, 8, mean(over(t, 20, "refutations", restarts)), 0.5)
	assert.Zero(t, mean(over(t, 3, "refutations", restarts, "system: {refute_first_restart: false}")))
	// On real processes, the lists agreed within 2.3 s in 14 of 18 trials.
	times := slices.Sorted(slices.Values(over(t, 60, "agreement", restarts)))
	assert.Less(t, times[30], 2.3)
	times = slices.Sorted(slices.Values(over(t, 60, "agreement", restarts, "system: {resync_after_restart: false}")))
	assert.Greater(t, times[30], 2.3)
}

// memberlist v0.7.0 gives 89.2%, with a 95% confidence interval of 87.7% to 90.9%.
func TestMemberlistPresetGossipsInRandomOrder(t *testing.T) {
	const leave = `
system: {protocol: swim, preset: memberlist, members: 8, wire: {codec: memberlist}}
network: {latency: 500us}
faults: [{at: 10s, crash: {members: 3}}, {at: {uniform: [35s, 37s]}, leave: {members: 1}}]
run: {duration: 42s}`
	percentInTime := func(sections ...string) float64 {
		const seeds = 2000
		return 100 * float64(len(slices.DeleteFunc(over(t, seeds, "agreement", sections...), func(s float64) bool { return s >= 2 }))) / seeds
	}
	assert.InDelta(t, 89.2, percentInTime(leave), 2.5)
	assert.Less(t, percentInTime(leave, "system: {shuffle_gossip: false}"), 86.7)
	const quiet = "faults: []"
	assert.Equal(t, over(t, 2, "bytes_sent", leave, quiet, "system: {shuffle_gossip: false}"), over(t, 2, "bytes_sent", leave, quiet))
}

func TestNobodyFlapsIfRemovalIsFinal(t *testing.T) {
	const lossy = "system: {protocol: swim, members: 16}\nnetwork: {latency: 500us, loss: 30%}\nrun: {duration: 300s}"
	assert.Positive(t, mean(over(t, 3, "false_positives", lossy)))
	assert.Zero(t, mean(over(t, 3, "flaps", lossy)))
	assert.Positive(t, mean(over(t, 3, "flaps", lossy, "system: {precedence: deployed, stop_when_excluded: false}")))
}
