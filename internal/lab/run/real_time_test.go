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
