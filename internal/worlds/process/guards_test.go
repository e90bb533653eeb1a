package process

import (
	"os"
	"path/filepath"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestOnlyASuspensionDisturbsAMeasurement(t *testing.T) {
	const ms = time.Millisecond
	for _, c := range []struct {
		what            string
		monotonic, wall time.Duration
		wasResumed      bool
		want            error
	}{
		{"a timer on a busy machine", 1500 * ms, 1500 * ms, false, nil},
		{"a small correction of the clock", 100 * ms, -400 * ms, false, nil},
		{"a terminal that closes under nohup", 100 * ms, 100 * ms, true, nil},
		{"a short Ctrl-Z", 300 * ms, 300 * ms, true, ErrSuspended},
		{"a paused container", 3 * time.Second, 3 * time.Second, false, ErrSuspended},
		{"a laptop's sleep", 100 * ms, 10 * time.Minute, false, ErrSuspended},
		{"a clock that was set back", 100 * ms, -time.Hour, false, ErrSuspended},
	} {
		assert.ErrorIs(t, new(clockWatch).checkInterval(c.monotonic, c.wall, c.wasResumed), c.want, c.what)
	}
}

func TestSIGCONTCountsOnlySoonAfterAGap(t *testing.T) {
	for looksSinceGap, want := range map[int]error{0: ErrSuspended, 2: ErrSuspended, 10: nil} {
		var watch clockWatch
		require.NoError(t, watch.checkInterval(time.Second, time.Second, false))
		for range looksSinceGap {
			require.NoError(t, watch.checkInterval(lookEvery, lookEvery, false))
		}
		assert.ErrorIs(t, watch.checkInterval(lookEvery, lookEvery, true), want, looksSinceGap)
	}
}

func TestAnEmulatorIsNotTakenForTheProgram(t *testing.T) {
	dir := t.TempDir()
	program, emulator, removed := filepath.Join(dir, "program"), filepath.Join(dir, "emulator"), filepath.Join(dir, "removed")
	require.NoError(t, os.WriteFile(program, nil, 0o755))
	require.NoError(t, os.WriteFile(emulator, nil, 0o755))
	assert.True(t, startsProgram(program, program))
	assert.False(t, startsProgram(emulator, program))
	assert.True(t, startsProgram(program, removed), "a rebuild has already removed the program's file")
	assert.False(t, startsProgram(removed, program), "there is no /proc")
}

func TestWatchFileFailsOnceTheProgramIsReplaced(t *testing.T) {
	program := filepath.Join(t.TempDir(), "program")
	require.NoError(t, os.WriteFile(program, []byte("old"), 0o755))
	check := WatchFile(program)
	require.NoError(t, check())
	require.NoError(t, os.WriteFile(program, []byte("newer"), 0o755))
	require.ErrorContains(t, check(), "changed during this run")
	require.NoError(t, os.Remove(program))
	require.ErrorContains(t, check(), "changed during this run")
}
