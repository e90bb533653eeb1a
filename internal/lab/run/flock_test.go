package run

import (
	"context"
	"os"
	"path/filepath"
	"sync/atomic"
	"syscall"
	"testing"
	"time"

	"github.com/gofrs/flock"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// withoutFlock has every flock fail as it does on some network file systems.
func withoutFlock(t *testing.T, answer error) {
	before := tryFlock
	t.Cleanup(func() { tryFlock = before })
	tryFlock = func(*flock.Flock, context.Context, time.Duration) (bool, error) { return false, answer }
}

func TestLocksExcludeEachOtherWithAndWithoutFlock(t *testing.T) {
	for name, answer := range map[string]error{"flock": nil, "Lustre": syscall.ENOSYS, "NFS": syscall.ENOLCK} {
		t.Run(name, func(t *testing.T) {
			if answer != nil {
				withoutFlock(t, answer)
			}
			file := filepath.Join(t.TempDir(), "lock")
			var inside atomic.Int64
			_, err := Each(make([]int, 8), func(int) (any, error) {
				return nil, Locked(t.Context(), file, nil, func() error {
					assert.EqualValues(t, 1, inside.Add(1))
					time.Sleep(2 * time.Millisecond)
					inside.Add(-1)
					return nil
				})
			})
			require.NoError(t, err)
			assert.NoDirExists(t, file+".held")
		})
	}
}

func TestALockThatAKilledProcessLeftIsNamed(t *testing.T) {
	withoutFlock(t, syscall.ENOSYS)
	s, c := oneCell(t)
	require.NoError(t, s.Append(t.Context(), c, 1, seenWait(1)))
	held := filepath.Join(s.dir, ".lock.held")
	require.NoError(t, os.Mkdir(held, 0o755))
	require.NoError(t, os.Chtimes(held, time.Time{}, time.Now().Add(-time.Hour)))
	assert.ErrorContains(t, s.Append(t.Context(), c, 2, seenWait(1)), "if no other repro is running, remove "+held)
}
