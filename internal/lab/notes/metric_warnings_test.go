package notes_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/toy"
)

// warningsOfRun runs one trial of each configuration of a definition's body, and returns the warnings about them.
func warningsOfRun(t *testing.T, body string) string {
	t.Helper()
	const head = "id: mine/k\nversion: 1\ntitle: T\nsource: {paper: mine}\nquestion: Q?\nmethod: M.\nworlds: [simulation]\n" +
		"trials: {smoke: 1, standard: 1, full: 1}\n"
	l := simulating(t, head+body+"\n")
	p, err := planned(t, l)
	require.NoError(t, err)
	require.NoError(t, l.Runner.Run(t.Context(), []*run.Plan{p}, &toy.Progress{}))
	results, err := l.Runner.Load(p)
	require.NoError(t, err)
	return strings.Join(ofTrials(results), "\n")
}

func TestEmptyMetricNamesOnlyThePrerequisitesThatAreMissing(t *testing.T) {
	const quiet = "system: {protocol: swim, preset: lan, members: 4}\nrun: {duration: 2s}\n"
	const codec = "system.wire.codec=memberlist (with system.wire.count_only=true to leave the protocol unchanged)"
	for _, c := range []struct{ metric, more, want string }{
		{"removal", "", "It needs a crash among the faults."},
		{"join_latency", "", "It needs a join among the faults."},
		{"anomaly_detection", "", "It needs a slow member among the faults."},
		{"infection_median", "", "It needs a fault that starts an update, such as a crash."},
		{"coordinate_error", "", "It needs system.coordinates.preset=serf (or paper)."},
		{"bytes_between_sites", "", "It needs " + codec + ", and network.sites."},
		{"sent_bytes_mean", "", "It needs " + codec + "."},
		{"infection_median", "faults: [{at: 1s, crash: {members: 4}}]", "Check the setup against its description: Median of infection_latency"},
	} {
		assert.Contains(t, warningsOfRun(t, quiet+"measure: ["+c.metric+"]\n"+c.more), c.metric+" has no value in any trial. "+c.want)
	}
}

func TestAJoinThatTheEndCutsShortIsCountedAsMissing(t *testing.T) {
	l := labWith(t, "system: {protocol: swim, preset: lan, members: 4}\nnetwork: {latency: 5ms}\nrun: {duration: 2s}\n"+
		"faults: [{at: 1999ms, join: {members: 1}}]\nmeasure: [join_complete]")
	assert.Contains(t, noteAbout(t, l, "join_complete"), "lack the times of 5 of 5 joins, which never reached every member")
}

func TestLateJoinsAreWarnedAbout(t *testing.T) {
	const churn = "system: {protocol: swim, preset: lan, members: 30}\nnetwork: {latency: 500us}\nmeasure: [join_missed, group_incomplete]\n" +
		"faults: [{at: 0s, churn: {rate: 2, down: 1s, leaves: 100%, for: 10s}}, {at: 9990ms, join: {members: 1}}]\n"
	warnings := warningsOfRun(t, churn+"run: {duration: 10s}")
	assert.Contains(t, warnings, "join_missed counts a join that was still spreading when the trial ended")
	assert.Contains(t, warnings, "group_incomplete counts a join")
	assert.NotContains(t, warningsOfRun(t, churn+"run: {duration: 30s}"), "still spreading")

	const cutOff = "system: {protocol: swim, preset: lan, members: 8}\nnetwork: {latency: 500us}\nmeasure: [join_missed]\n" +
		"faults: [{at: 0s, partition: {ids: [2]}}, {at: 1s, join: {members: 1}}]\nrun: {duration: 6s}"
	assert.NotContains(t, warningsOfRun(t, cutOff), "still spreading", "gossip had time, and really missed a member")
}

func TestLateUpdatesAreWarnedAbout(t *testing.T) {
	const leave = "system: {protocol: swim, preset: lan, members: 30}\nnetwork: {latency: 500us}\nmeasure: [infection_missed]\n" +
		"faults: [{at: 2s, leave: {members: 1}}]\n"
	assert.Contains(t, warningsOfRun(t, leave+"run: {duration: 2100ms}"), "infection_missed counts an update that was still spreading")
	assert.Empty(t, warningsOfRun(t, leave+"run: {duration: 10s}"))
}

func TestTrialWarningNamesTheFirstConfigurationThatHasIt(t *testing.T) {
	const body = "system: {protocol: swim, members: 10, suspicion: false}\nrun: {duration: 120s}\nmeasure: [sent_mean]\n"
	swept := warningsOfRun(t, body+"sweep: {network.loss: [0, 0.3, 0.35]}")
	assert.Contains(t, swept, "Warning: in at least one trial (first with loss=0.3), at least half of the members")
	assert.Equal(t, 1, strings.Count(swept, "at least half"))
	assert.Contains(t, warningsOfRun(t, body+"network: {loss: 0.3}"), "Warning: in at least one trial, at least half of the members")
}
