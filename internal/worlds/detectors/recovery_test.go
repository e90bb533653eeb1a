package detectors

import (
	"fmt"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/swimlab/swimlab/internal/trial"
)

// meanOf returns a metric's mean over trials of a definition's system, network, faults and run.
// The period is 1 s, and the network defaults to a LAN.
func meanOf(t *testing.T, metric string, trials uint64, definition string) float64 {
	t.Helper()
	d := struct {
		System, Network, Run section
		Faults               faults
	}{Network: section{"latency": section{"uniform": []any{"200us", "800us"}}}}
	require.NoError(t, yaml.Unmarshal([]byte(definition), &d))
	d.System["protocol_period"] = "1s"
	sum, count := 0.0, 0.0
	for seed := range trials {
		o, err := NewWorld(d.System["protocol"].(string), nil).Run(t.Context(), trial.Spec{
			System: d.System, Network: d.Network, Faults: d.Faults, Run: d.Run, Measure: []string{metric}, Seed: seed,
		})
		require.NoError(t, err)
		for _, value := range o.Samples[metric] {
			sum, count = sum+value, count+1
		}
	}
	return sum / count
}

var fewMonitors = []string{"{next: 3}", "{tree: 2}", "{random: 3}"}

func TestMonitorsTakeOverFromThoseThatCrashed(t *testing.T) {
	for _, monitors := range []string{"{next: 3}", "{next: 1}", "{tree: 2}", "{tree: 4}"} {
		for _, at := range []string{"0s", "10s"} {
			assert.Zero(t, meanOf(t, "undetected", 3, fmt.Sprintf(`{system: {protocol: heartbeat, members: 36, monitors: %s},
				faults: [{at: %s, crash: {ids: [12, 13, 14, 15, 16, 17, 18, 19]}}], run: {duration: 60s}}`, monitors, at)), monitors)
		}
	}
}

// The loss is too short for any time-out, and hits the verdict and the releases that follow it.
func TestShortLossDuringARepairCausesNoFalsePositives(t *testing.T) {
	for _, monitors := range fewMonitors {
		for _, loss := range []string{"10%", "50%"} {
			assert.Zero(t, meanOf(t, "false_positives", 20, fmt.Sprintf(`{system: {protocol: heartbeat, members: 32, monitors: %s},
				faults: [{at: 10s, crash: {members: 1}}, {at: 13s, rule: {lose: %s, for: 2900ms}}], run: {duration: 30s}}`, monitors, loss)), monitors+loss)
		}
	}
}

// The lists are right within milliseconds, without waiting for heartbeats to expose a difference.
func TestADenialMayOvertakeItsVerdict(t *testing.T) {
	for _, monitors := range fewMonitors {
		assert.Equal(t, 32.0, meanOf(t, "group_size_end", 10, fmt.Sprintf(`{system: {protocol: heartbeat, members: 32, monitors: %s},
			faults: [{at: 20s, pause: {ids: [9], for: 8s}}], run: {duration: 28010ms}}`, monitors)), monitors)
	}
}

func TestChenTreatsAnOvertakenHeartbeatAsLost(t *testing.T) {
	const pair = `{system: {protocol: heartbeat, members: 2, margin: 1480ms}, run: {duration: 5000s}, network: {%s}}`
	lost := meanOf(t, "false_positives", 3, fmt.Sprintf(pair, "loss: 1%"))
	late := meanOf(t, "false_positives", 3, fmt.Sprintf(pair, "reorder: 1%, reorder_delay: 3s"))
	assert.InDelta(t, lost, late, 3, "either takes two heartbeats in a row, which happens once per trial")
}

// NFD-E trusts a member again only if the next heartbeat isn't overdue yet.
func TestChenMakesOneMistakeWhenAllHeartbeatsBecomeLate(t *testing.T) {
	assert.Equal(t, 2.0, meanOf(t, "false_positives", 1, `{system: {protocol: heartbeat, members: 2, margin: 500ms},
		faults: [{at: 150s, rule: {delay: 3s}}], run: {duration: 170s}}`), "one by each member")
}

func TestGossipDoesNotTellNewMembersOfTheDead(t *testing.T) {
	assert.Equal(t, 48.0, meanOf(t, "group_size_end", 5, `{system: {protocol: gossip, members: 32, timeout_mult: 25},
		faults: [{at: 10s, crash: {members: 8}}, {at: 100s, join: {members: 24}}], run: {duration: 124s}}`))
}

func TestALostJoinIsRetried(t *testing.T) {
	for _, protocol := range []string{"gossip", "rapid", "heartbeat", "heartbeat, monitors: {next: 3}", "heartbeat, monitors: {random: 3}"} {
		assert.Zero(t, meanOf(t, "join_missed", 5, fmt.Sprintf(`{system: {protocol: %s, members: 8},
			faults: [{at: 10s, rule: {lose: 90%%, for: 2s}}, {at: 10s, join: {members: 4, every: 100ms, via: random}}], run: {duration: 60s}}`, protocol)), protocol)
	}
}

func TestALowPhiIsNeverTheFixedTimeout(t *testing.T) {
	check := func(phi float64) error {
		return NewWorld("heartbeat", nil).Check(trial.Spec{System: section{"protocol": "heartbeat", "members": 3, "phi": phi}, Run: section{"duration": "1s"}})
	}
	for _, phi := range []float64{-1, 0.001, 0.25, 0.3, 17} {
		assert.EqualError(t, check(phi), fmt.Sprintf("system.phi: %v is not valid; expected a threshold above 0.3 and up to 16, such as 8, or 0 for a fixed timeout", phi))
	}
	assert.NoError(t, check(0))
	for _, phi := range []float64{0.3001, 0.301, 0.31} {
		assert.NoError(t, check(phi))
		assert.True(t, timeout{z: standardDeviations(phi), fixed: time.Hour}.learns(), phi)
	}
}

// The network's delay is almost steady, so no gap between two heartbeats exceeds these time-outs.
func TestAShortTimeoutLeavesTimeForTheFirstHeartbeat(t *testing.T) {
	for _, monitors := range append([]string{"{}"}, fewMonitors...) {
		for _, timeout := range []float64{1.1, 1.5} {
			for _, change := range []string{"crash: {members: 4}", "join: {members: 8, every: 700ms, via: random}", "restart: {members: 6, every: 2s, down: 1s}"} {
				definition := fmt.Sprintf(`{system: {protocol: heartbeat, members: 16, monitors: %s, timeout_mult: %v},
					network: {latency: {uniform: [50ms, 60ms]}}, faults: [{at: 5s, %s}], run: {duration: 30s}}`, monitors, timeout, change)
				assert.Zero(t, meanOf(t, "false_positives", 3, definition), definition)
			}
		}
	}
}

// Member 0 monitors member 3, except while member 4 is between them on the ring.
func TestPhiDoesNotLearnFromTheTimeThatAnotherMonitorWatched(t *testing.T) {
	assert.LessOrEqual(t, meanOf(t, "first_verdict_s", 3, `{system: {protocol: heartbeat, members: 4, monitors: {next: 1}, phi: 8},
		faults: [{at: 30s, join: {members: 1}}, {at: 60s, leave: {ids: [4]}}, {at: 70s, crash: {ids: [3]}}], run: {duration: 120s}}`), 1.1)
}

// Some heartbeats arrive after the last release, and must not make a former monitor watch again.
func TestAFormerMonitorIgnoresAnOvertakenHeartbeat(t *testing.T) {
	assert.Zero(t, meanOf(t, "false_positives", 10, `{system: {protocol: heartbeat, members: 16, monitors: {next: 3}},
		faults: [{at: 8s, rule: {reorder: 50%, reorder_delay: 15s, for: 2s}}, {at: 10s, join: {members: 3}}], run: {duration: 40s}}`))
}

func TestRandomMonitorsNoticeACrashRightAfterAJoin(t *testing.T) {
	assert.Equal(t, 8.0, meanOf(t, "group_size_end", 3, `{system: {protocol: heartbeat, members: 8, monitors: {random: 3}},
		faults: [{at: 10s, join: {members: 1}}, {at: 10500ms, crash: {ids: [8]}}], run: {duration: 30s}}`))
}

// The crashed members have been removed, but their counters aren't yet twice the time-out old.
func TestGossipDoesNotPassOnTheRecentlyRemoved(t *testing.T) {
	assert.Equal(t, 7.0, meanOf(t, "group_size_end", 3, `{system: {protocol: gossip, members: 8, timeout_mult: 40},
		faults: [{at: 10s, crash: {members: 2}}, {at: 70s, join: {members: 1}}], run: {duration: 100s}}`))
}
