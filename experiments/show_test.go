package experiments_test

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/experiments"
)

// runAndShow returns all that Run, Show and Trials print, on one line.
func runAndShow(t *testing.T, definition string, filters ...string) string {
	t.Helper()
	return captureOutput(t, func() {
		results, err := experiments.Run(definition + "\ntrials: {standard: 1}")
		require.NoError(t, err)
		require.NoError(t, results.Show())
		results.Trials(filters...)
	})
}

// captureOutput returns all that action prints, on one line.
func captureOutput(t *testing.T, action func()) string {
	t.Helper()
	out, err := os.Create(filepath.Join(t.TempDir(), "out"))
	require.NoError(t, err)
	defer out.Close()
	defer func(stdout, stderr *os.File) { os.Stdout, os.Stderr = stdout, stderr }(os.Stdout, os.Stderr)
	os.Stdout, os.Stderr = out, out
	action()
	text, err := os.ReadFile(out.Name())
	require.NoError(t, err)
	return strings.Join(strings.Fields(string(text)), " ")
}

func TestShowFiguresShowsOnlyTheNamedOnesInOrder(t *testing.T) {
	results, err := experiments.Run(`extends: swim2002/fig3a
trials: {standard: 1}
figures:
  - {name: a, caption: Caption A, x: members, y: first_detection}
  - {name: a-b, caption: Caption B, x: members, y: first_detection}
  - {name: c, caption: Caption C, x: members, y: first_detection}`)
	require.NoError(t, err)
	text := captureOutput(t, func() { require.NoError(t, results.ShowFigures("c", "a")) })
	assert.Regexp(t, "Caption C.*Caption A", text)
	assert.NotContains(t, text, "Caption B")
	assert.ErrorContains(t, results.ShowFigures("d"), `no figure named "d"`)
}

func TestShowReportsAChangedSetup(t *testing.T) {
	text := runAndShow(t, "extends: swim2002/fig4\ntitle: Mine\nnetwork: {loss: 40%}\ntables: null")
	assert.Contains(t, text, "network.loss = 40% instead of 10%")
}

func TestOverriddenValuesAndFiltersGetWarnings(t *testing.T) {
	text := runAndShow(t, "extends: swim2002/fig2\nsystem: {members: 7}\nrun: {duration: 20s, warmup: 0s}", "members=5", "members=55")
	assert.Contains(t, text, "Warning: your value of system.members is used in 0 of")
	assert.NotContains(t, text, "system.members = 7")
	assert.Contains(t, text, "the filter members=55 overrides members=5.")
}

func TestShowExplainsSkippedFiguresAndPrintsMeans(t *testing.T) {
	text := runAndShow(t, "extends: swim2002/fig4\nmeasure: [messages_sent]")
	assert.Contains(t, text, "is skipped because it needs group_size")
	assert.Contains(t, text, "messages sent")
}

func TestShowReportsAMissingDataset(t *testing.T) {
	t.Setenv("REPRO_DATASETS", t.TempDir())
	t.Setenv("REPRO_OFFLINE", "1")
	text := runAndShow(t, `extends: vivaldi2004/time-step
run: {duration: 120s}
tables: null
sweep: {network.dataset: ["synthetic-internet:64", king1740], step: [constant_0.1]}`)
	assert.Contains(t, text, "Some configurations are skipped")
	assert.Contains(t, text, "king1740 is missing or incomplete")
}

func TestRunRejectsAnAttackWithoutAttackers(t *testing.T) {
	_, err := experiments.Run(`title: Attack
trials: 1
system: {protocol: vivaldi, pattern: random, attack: {kind: disorder}}
network: {dataset: "synthetic-internet:16"}
run: {samples: 10}
measure: [median_relative_error]`)
	assert.ErrorContains(t, err, "no node is malicious")
}

func TestRunWarnsOfASiteThatTheDatasetLacks(t *testing.T) {
	assert.Contains(t, runAndShow(t, `title: Sites
system: {protocol: swim}
network: {dataset: "synthetic-internet:16", sites: [{name: pariss, members: 4}]}
run: {duration: 10s}
measure: [messages_sent]`), "has no node called pariss")
}
