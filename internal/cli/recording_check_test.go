package cli

import (
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/toy"
	"github.com/swimlab/swimlab/internal/trial"
)

func TestSpotChecksOfSeveralExperimentsShareATable(t *testing.T) {
	check := func(experiment string, here float64) recordingCheck {
		seen := func(v float64) []trial.Observations {
			return []trial.Observations{{Samples: map[string][]float64{"m": {v}}}}
		}
		return recordingCheck{experiment, []string{"m"}, nil, []run.Remeasured{{Name: "n=1", Measured: seen(here), Recorded: seen(1.5)}}}
	}
	compared, conclusion := tabulateRemeasured(check("dice/a", 1.5), check("dice/b", 9.5))
	text, err := compared.Markdown()
	require.NoError(t, err)
	assert.Contains(t, text, "| m | b n=1 | 9.5 | 1.5 | ✗ NO |\n| m | a n=1 | 1.5 | 1.5 | yes |")
	assert.Contains(t, conclusion, "1 of 2 values")
}

const recordedDice = `version: 1
title: Dice on a table
worlds: [table]
system: {protocol: dice, players: 50}
sweep: {sides: [4, 6]}
trials: {smoke: 1, standard: 3}
profiles: {smoke: {sweep: {sides: [6]}}}
measure: [wait]
`

func TestNamedWorldIsMeasuredAgainAndShownNextToItsRecording(t *testing.T) {
	root, world := toy.Repository(t, map[string]string{"dice/real.yaml": recordedDice}), toy.NewTaped()
	worlds := func(string, *datasets.Store) []trial.World { return []trial.World{world} }
	callCommand := func(command, flags string) (out string, measured int64) {
		var text strings.Builder
		before := world.Trials.Load()
		args := append([]string{command, "dice/real", "--root", root}, strings.Fields(flags)...)
		require.Zero(t, execute(args, &text, io.Discard, worlds, run.Sources(toy.NewCode())), flags)
		return text.String(), world.Trials.Load() - before
	}
	call := func(flags string) (out string, measured int64) { return callCommand("run", flags) }
	readCommitted := func() string {
		recording, err := os.ReadFile(filepath.Join(root, "experiments/dice/recorded/real.table.jsonl"))
		require.NoError(t, err)
		lock, err := os.ReadFile(filepath.Join(root, "paper/repro.lock"))
		require.NoError(t, err)
		return string(recording) + string(lock)
	}
	_, measured := call("--rerecord --world table --no-reference")
	assert.EqualValues(t, 6, measured, "a new recording isn't measured a second time")
	call("--rerecord --accept")
	committed := readCommitted()

	for _, flags := range []string{"--world table", "--profile smoke", "--no-reference"} {
		out, measured := call(flags)
		assert.Zero(t, measured, flags)
		assert.NotContains(t, out, "next to the recording", flags)
	}
	for _, flags := range []string{"--world table --profile smoke", "--world table --no-reference"} {
		out, measured := callCommand("export", flags)
		assert.Zero(t, measured, flags)
		assert.Contains(t, out, "wait", flags)
	}
	out, measured := call("--world table --profile smoke")
	assert.EqualValues(t, 1, measured)
	assert.Regexp(t, `(?m)^wait +sides=6 +[\d.]+ +[\d.]+ +[\d.]+ to [\d.]+ +yes$`, out)
	assert.Regexp(t, `The recording agrees with these measurements \(1 value compared\)\.\s*$`, out)
	assert.NotContains(t, out, "cached")

	out, measured = call("--world table --no-reference")
	assert.EqualValues(t, 5, measured, "the smoke run's trial is cached")
	assert.Contains(t, out, "sides=4")

	out, _ = call("--world table --profile smoke")
	assert.Contains(t, out, "cached from an earlier run")
	out, _ = call("--world table --profile smoke --set sides=8")
	assert.Contains(t, out, "not recorded")
	assert.Contains(t, out, "wasn't checked")
	assert.Equal(t, committed, readCommitted())
}

func TestRecordedMeanUsesOnlyTheSeedsThatWereMeasuredAgain(t *testing.T) {
	trials := func(waits ...float64) (all []trial.Observations) {
		for _, wait := range waits {
			all = append(all, trial.Observations{Samples: map[string][]float64{"wait": {wait, wait + 2}}})
		}
		return all
	}
	cells := []run.Remeasured{{Name: "sides=6", Measured: trials(1, 2), Recorded: trials(10, 20, 90, 70)}}
	compared, conclusion := tabulateRemeasured(recordingCheck{"dice/real", []string{"wait", "a_curve"}, nil, cells})
	text, err := compared.Markdown()
	require.NoError(t, err)
	assert.Contains(t, text, "| wait | sides=6 | 2.5 | 16 | 71 to 91 | ✗ NO |", "the range is the rule's, without the seeds that are checked")
	assert.NotContains(t, text, "curve")
	assert.Contains(t, conclusion, "The recording doesn't agree")
}

func TestSpotCheckAcceptsRepeatedMeasurementsAndMarksFalseOnes(t *testing.T) {
	trials := func(values ...float64) (all []trial.Observations) {
		for _, value := range values {
			all = append(all, trial.Observations{Samples: map[string][]float64{"m": {value}}})
		}
		return all
	}
	for name, c := range map[string]struct {
		here, recorded []float64
		agrees         bool
	}{
		"the widest repetition of a count": {[]float64{9}, []float64{94}, true},
		"messages, measured again":         {[]float64{136658}, []float64{144375}, true},
		"no event on either side":          {[]float64{0}, []float64{0}, true},
		"no time on either side":           {[]float64{0}, []float64{0, 1.5}, true},
		"a time that is a little longer":   {[]float64{2.9}, []float64{1.6}, true},
		"a burst that other seeds had":     {[]float64{150}, []float64{0, 0, 200}, true},
		"a count that was erased":          {[]float64{380}, []float64{0}, false},
		"a count that was inflated":        {[]float64{111}, []float64{5000}, false},
		"one seed that was inflated":       {[]float64{111}, []float64{5000, 60, 90}, false},
		"messages that were doubled":       {[]float64{136658}, []float64{280000}, false},
		"a time that was tripled":          {[]float64{2.9}, []float64{8.7}, false},
		"a small gap in many trials":       {[]float64{0, 0, 0, 0}, []float64{20, 20, 20, 20}, false},
	} {
		compared, conclusion := tabulateRemeasured(recordingCheck{"dice/real", []string{"m"}, map[string]string{"m": "events"}, []run.Remeasured{{Measured: trials(c.here...), Recorded: trials(c.recorded...)}}})
		text, err := compared.Markdown()
		require.NoError(t, err)
		assert.Equal(t, !c.agrees, strings.Contains(text, "✗"), name)
		assert.Equal(t, !c.agrees, strings.Contains(conclusion, "doesn't agree with these measurements in 1 of 1 value"), name)
	}
}
