package compat_test

import (
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"runtime"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/lockfile"
	"github.com/swimlab/swimlab/internal/publish/paper"
)

// Each release's workspace verifies. It fails, with the name of the value or file, once a number differs.
func TestStoredLock(t *testing.T) {
	if testing.Short() || runtime.GOOS != "linux" {
		t.Skip("builds repro, and needs Linux to move the user's cache")
	}
	eachRelease(t, func(t *testing.T, r release) {
		dir := r.upgraded(t)
		verify := func() (found paper.Verification, failed error) {
			cmd := exec.CommandContext(t.Context(), today(t).Path, "verify", "--format", "json")
			cmd.Dir, cmd.Env = dir, append(os.Environ(), "XDG_CACHE_HOME="+filepath.Join(dir, "cache"), "REPRO_DATASETS=captures")
			out, failed := cmd.Output()
			require.NoError(t, json.Unmarshal(out, &found), failed)
			return found, failed
		}
		lock, err := lockfile.Read(dir)
		require.NoError(t, err)
		saveLock := func() {
			text, err := lock.Text()
			require.NoError(t, err)
			require.NoError(t, os.WriteFile(filepath.Join(dir, lockfile.Path), text, 0o644))
		}
		if lock.Format == lockfile.Format { // The snapshot is laid out as a clone, whose lockfile names no version.
			lock.Swimlab = "a release"
			saveLock()
		}
		found, failed := verify()
		require.NoError(t, failed, found.Different)
		assert.Contains(t, found.Same, lockfile.Path)

		// No correction affects the snapshots, so pretend that the release computed another value.
		lock.Experiments[0].Values[0].Measured = 8.25
		saveLock()
		require.NoError(t, os.WriteFile(filepath.Join(dir, "paper/figures/gate-detect.svg"), []byte("<svg/>"), 0o644))
		found, failed = verify()
		assert.Error(t, failed)
		assert.Regexp(t, `gate/detect.longest was 8.25 .* and is now \d.*gate-detect.svg does not match`, fmt.Sprint(found.Different))
	})
}
