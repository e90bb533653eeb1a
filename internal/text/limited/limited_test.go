package limited

import (
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestLimitAppliesToFilesAndPipes(t *testing.T) {
	asFile := func(data []byte) string {
		path := filepath.Join(t.TempDir(), "file")
		require.NoError(t, os.WriteFile(path, data, 0o644))
		return path
	}
	asPipe := func(data []byte) string {
		r, w, err := os.Pipe()
		require.NoError(t, err)
		t.Cleanup(func() { r.Close() })
		go func() {
			defer w.Close()
			_, _ = w.Write(data) // The reader's result shows a failure.
		}()
		return fmt.Sprint("/dev/fd/", r.Fd())
	}
	sources := []func([]byte) string{asFile}
	if runtime.GOOS != "windows" {
		sources = append(sources, asPipe)
	}
	for _, source := range sources {
		data, err := ReadFile(source(make([]byte, 1<<20)), 1)
		require.NoError(t, err)
		assert.Equal(t, 1<<20, len(data))
		_, err = ReadFile(source(make([]byte, 1<<20+1)), 1)
		assert.ErrorContains(t, err, "file is too large (limit: 1 MB)")
	}
	_, err := ReadFile(filepath.Join(t.TempDir(), "absent"), 1)
	assert.ErrorIs(t, err, fs.ErrNotExist)
}
