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
