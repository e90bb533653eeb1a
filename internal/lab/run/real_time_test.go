package run

import (
	"context"
	"fmt"
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/worlds/process"
)

// loadedWorld adds to the ticks in a file like /proc/stat while its trial runs.
type loadedWorld struct {
	trial.Recorded
	statFile    string
	busyPercent int
	isReal      bool
}

func (w loadedWorld) UsesRealClock(trial.Spec) (uses, isKnown bool) { return w.isReal, true }

func (w loadedWorld) Run(context.Context, trial.Spec) (trial.Observations, error) {
	return trial.Observations{}, os.WriteFile(w.statFile, fmt.Appendf(nil, "cpu %d 0 0 %d 0 0 0 0 0 0\n", w.busyPercent, 10_100-w.busyPercent), 0o644)
}

func TestOnlyARealTimeTrialOnASaturatedMachineGetsAWarning(t *testing.T) {
	for w, warnings := range map[loadedWorld][]string{
		{busyPercent: 99, isReal: true}: {saturatedWarning},
		{busyPercent: 80, isReal: true}: nil,
		{busyPercent: 99}:               nil,
	} {
		w.statFile = filepath.Join(t.TempDir(), "stat")
		require.NoError(t, os.WriteFile(w.statFile, []byte("cpu 0 0 0 10000 0 0 0 0 0 0\n"), 0o644))
		seen, err := runGuarded(t.Context(), w, trial.Spec{}, w.statFile)
		require.NoError(t, err)
		assert.Equal(t, warnings, seen.Warnings, w)
	}
}

// clockedWorld observes 42, unless its context has ended.
type clockedWorld struct {
	trial.Recorded
	isReal, isKnown bool
}

func (w clockedWorld) UsesRealClock(trial.Spec) (uses, isKnown bool) { return w.isReal, w.isKnown }

func (clockedWorld) Run(ctx context.Context, _ trial.Spec) (trial.Observations, error) {
	return trial.Observations{Samples: map[string][]float64{"answer": {42}}}, ctx.Err()
}

func TestASuspensionDiscardsOnlyATrialOnARealClock(t *testing.T) {
	t.Cleanup(func() { watchClock = process.WatchClock })
	watchClock = func(parent context.Context) (context.Context, func() error) {
		ctx, cancel := context.WithCancel(parent)
		cancel()
		return ctx, func() error { return process.ErrSuspended }
	}
	_, err := runGuarded(t.Context(), clockedWorld{isReal: true, isKnown: true}, trial.Spec{}, "")
	assert.ErrorIs(t, err, process.ErrSuspended)

	for w, warnings := range map[clockedWorld][]string{{isKnown: true}: nil, {isKnown: false}: {unknownClockWarning}} {
		seen, err := runGuarded(t.Context(), w, trial.Spec{}, "")
		require.NoError(t, err)
		assert.Equal(t, []float64{42}, seen.Samples["answer"])
		assert.Equal(t, warnings, seen.Warnings, w)
	}
}
