package datasets

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

var ourLab = Dataset{Name: "lab", Title: "Our lab"}

// addLab imports ourLab into a new cache, and returns that.
func addLab(t *testing.T) (cache string) {
	t.Helper()
	cache = t.TempDir()
	_, err := NewStore(cache).Add(ourLab, pair(t, ms, ms, nil), false)
	require.NoError(t, err)
	return cache
}

func TestInterruptedReplaceLeavesUsersFilesInPlace(t *testing.T) {
	for _, stopsAt := range []string{entryFile, "raw/matrix"} {
		cache, staging := addLab(t), filepath.Join(addLab(t), "lab")
		notes := write(t, cache, "lab/notes.txt", "mine")
		require.NoError(t, os.Remove(filepath.Join(staging, stopsAt)))
		require.Error(t, replaceDir(staging, filepath.Join(cache, "lab")))
		assert.FileExists(t, notes)
		_, err := NewStore(cache).Open("lab")
		assert.ErrorContains(t, err, "repro datasets import lab", "no mixture of two imports is read")

		_, err = NewStore(cache).Add(ourLab, pair(t, 5*ms, ms, nil), true)
		require.NoError(t, err)
		assert.FileExists(t, notes)
	}
}

func TestReplaceLeavesTheTargetOfALinkUnchanged(t *testing.T) {
	cache, shared := t.TempDir(), addLab(t)
	require.NoError(t, os.Symlink(filepath.Join(shared, "lab"), filepath.Join(cache, "lab")))
	_, err := NewStore(cache, shared).Add(ourLab, pair(t, 5*ms, ms, nil), true)
	assert.ErrorContains(t, err, "instead of this import")
	_, err = NewStore(cache).Add(ourLab, pair(t, 5*ms, ms, nil), true)
	require.NoError(t, err)
	m, err := NewStore(shared).Open("lab")
	require.NoError(t, err)
	rtt, _ := m.RTT(0, 1)
	assert.Equal(t, ms, rtt)
}

func TestImportThatAnotherCopyWouldHideIsRejected(t *testing.T) {
	shared := addLab(t)
	for _, cache := range []string{addLab(t), filepath.Join(t.TempDir(), "new")} {
		_, err := NewStore(cache, t.TempDir(), shared).Add(ourLab, pair(t, 5*ms, ms, nil), true)
		assert.ErrorContains(t, err, "commands would read "+filepath.Join(shared, "lab"))
	}
}

func TestImportThatWillBeReadIsAccepted(t *testing.T) {
	cache, linking, unrelated := addLab(t), t.TempDir(), t.TempDir()
	require.NoError(t, os.Symlink(filepath.Join(cache, "lab"), filepath.Join(linking, "lab")))
	write(t, unrelated, "lab/notes.txt", "no dataset")
	for name, dirs := range map[string][]string{
		"the cache comes first":        {cache, addLab(t)},
		"a link to the cache's copy":   {linking},
		"a directory of the same name": {unrelated},
	} {
		_, err := NewStore(cache, dirs...).Add(ourLab, pair(t, 5*ms, ms, nil), true)
		assert.NoError(t, err, name)
	}
}
