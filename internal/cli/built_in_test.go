package cli

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab"
)

// callOnBuiltIns runs repro in this checkout, and returns its output on one line. Results and the report go to dir.
func callOnBuiltIns(t *testing.T, dir string, wantStatus int, args ...string) string {
	t.Helper()
	if testing.Short() {
		t.Skip("reads the built-in experiments")
	}
	t.Setenv("REPRO_RESULTS", filepath.Join(dir, "results"))
	t.Setenv("REPRO_REPORT", filepath.Join(dir, "report"))
	var out strings.Builder
	require.Equal(t, wantStatus, execute(args, &out, &out, allWorlds, sourcesIn(swimlab.Source)), out.String())
	return strings.Join(strings.Fields(out.String()), " ")
}

func TestPublishedResultNamesItsLoopbackExperiment(t *testing.T) {
	for result, experiment := range map[string]string{"swim2002/fig2": "swim2002/fig2", "lifeguard2018/table5": "lifeguard2018/threshold"} {
		assert.Contains(t, callOnBuiltIns(t, t.TempDir(), exitBadInput, "run", result, "--world", "loopback"), "`repro run "+experiment+"-loopback`")
	}
}

func TestWorldWithoutAConfigurationIsAnError(t *testing.T) {
	dir := t.TempDir()
	file := filepath.Join(dir, "x.yaml")
	require.NoError(t, os.WriteFile(file, []byte("extends: swim2002/fig2-loopback\nsweep: {world: [simulation]}\n"), 0o644))
	assert.Contains(t, callOnBuiltIns(t, dir, exitBadInput, "run", file, "--world", "loopback"), "no configuration of file/x runs in this world")
}

func TestUnlistedWorldGetsTheWarningAboutLabels(t *testing.T) {
	dir := t.TempDir()
	file := filepath.Join(dir, "x.yaml")
	require.NoError(t, os.WriteFile(file, []byte("extends: lifeguard2018/authors\nworlds: [simulation]\n"), 0o644))
	assert.Contains(t, callOnBuiltIns(t, dir, exitOK, "run", file, "--profile", "smoke"), "inherited labels")
}

func TestChangedFigureLeavesOutAQuotedResult(t *testing.T) {
	dir := t.TempDir()
	callOnBuiltIns(t, dir, exitOK, "run", "lifeguard2018/authors", "--set", "faults.0.slow.members=8,16")
	read := func(figure string) string {
		data, err := os.ReadFile(filepath.Join(dir, "report/lifeguard2018/authors/lifeguard2018-authors-"+figure+".csv"))
		require.NoError(t, err)
		return string(data)
	}
	assert.Contains(t, read("share"), "memberlist v0.1.0")
	assert.NotContains(t, read("share"), "Calibrated model", "it averages over all numbers of slow members")
	assert.Contains(t, read("fig2"), "SWIM, calibrated model", "each of its points still has its setup")
}

func TestSummaryCountsOnlyKnownAccusers(t *testing.T) {
	out := callOnBuiltIns(t, t.TempDir(), exitOK, "trace", "currey2019/attack", "--seed", "2", "--summary")
	assert.Contains(t, out, "│ 23 members")
	assert.NotContains(t, out, "│ 24 members")
}

func TestSummaryGivesTheComparisonThenTheIncidentThenTheTable(t *testing.T) {
	args := []string{"trace", "currey2019/attack", "--summary"}
	assert.Regexp(t, `seed 1\. [^.]* The whole trial has \d+ false positives\. With all of Lifeguard on, it has \d+\. 1\. A probe.*more incidents.*likely culprits.*│ accuser`,
		callOnBuiltIns(t, t.TempDir(), exitOK, args...))
	withLifeguard := callOnBuiltIns(t, t.TempDir(), exitOK, append(args, "--set", "lifeguard=all")...)
	assert.Regexp(t, `seed 1 1\. A probe.*│ accuser`, withLifeguard)
	assert.NotContains(t, withLifeguard, "With all of Lifeguard on")
}

func TestSummaryTellsTheFalsePositiveThatSpreadFurthest(t *testing.T) {
	assert.Regexp(t, `\b100 members`, callOnBuiltIns(t, t.TempDir(), exitOK, "trace", "lifeguard2018/bursts", "--summary"))
}

// The firewall isolates member 1, which declares everyone dead. Member 0 later crashes, and the other six notice.
func TestSummarySeparatesAFalsePositiveFromALaterCrash(t *testing.T) {
	args := []string{"trace", "incidents/firewall", "--set", "firewall=nothing", "--summary"}
	assert.Contains(t, callOnBuiltIns(t, t.TempDir(), exitOK, args...), "member 1 is the only one to mark it dead")
	assert.Contains(t, callOnBuiltIns(t, t.TempDir(), exitOK, append(args, "--member", "0")...),
		"Only 1 of the 7 members marked it dead while it was healthy. Injected faults: member 0 crashes at 120.000 s.")
}

func TestSummaryWithoutAFalsePositiveIsAboutTheCulprit(t *testing.T) {
	dir := t.TempDir()
	file := filepath.Join(dir, "x.yaml")
	require.NoError(t, os.WriteFile(file, []byte(`title: A slow member and an unrelated crash
system: {protocol: swim, preset: lan, members: 16}
run: {duration: 200s}
faults:
  - {at: 10s, slow: {members: 1, blocked: 2500ms, normal: 1s, for: 180s}}
  - {at: 100s, crash: {members: 1}}
measure: [false_positives]
trials: 1
`), 0o644))
	out := callOnBuiltIns(t, dir, exitOK, "trace", file, "--summary")
	assert.Contains(t, out, "Member 0 is the likely culprit")
	assert.Contains(t, out, "1. A probe of member 0 ")
	assert.Contains(t, out, "To see them all, use --member 0.")
}
