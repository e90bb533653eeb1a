package workspace

import (
	"os"
	"path/filepath"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAddGoOverwritesNothing(t *testing.T) {
	source := fstest.MapFS{"go.mod": {Data: []byte("module " + Module + "\ngo 1.26\n")}, "go.sum": {}, "a.go": {Data: []byte("package swimlab\n")}}
	create := func(own ...string) string {
		dir := filepath.Join(t.TempDir(), "My Paper")
		for _, name := range append(own, Settings) {
			require.NoError(t, writeFile(dir, name, []byte("REPRO = repro\n")))
		}
		return dir
	}

	dir := create("Makefile", "main.go", "README.md")
	added, err := AddGo(dir, source)
	require.NoError(t, err)
	assert.Equal(t, []string{"go.mod", "go.sum", SourceFolder}, added)
	for _, name := range []string{"Makefile", "main.go", "README.md", Settings} {
		text, err := os.ReadFile(filepath.Join(dir, name))
		require.NoError(t, err)
		assert.Equal(t, "REPRO = repro\n", string(text), name)
	}
	assert.NoDirExists(t, filepath.Join(dir, "experiments"))
	assert.True(t, MakesWithoutGo(dir))
	_, err = AddGo(dir, source)
	require.ErrorContains(t, err, "already has a go.mod")

	dir = create("swimlab/notes.txt")
	_, err = AddGo(dir, source)
	require.ErrorContains(t, err, "already contains swimlab")
	assert.FileExists(t, filepath.Join(dir, "swimlab", "notes.txt"))
	assert.NoFileExists(t, filepath.Join(dir, "go.mod"))

	dir = filepath.Join(t.TempDir(), "fresh")
	require.NoError(t, Init(dir, nil))
	added, err = AddGo(dir, source)
	require.NoError(t, err)
	assert.Contains(t, added, "main.go")
	assert.False(t, MakesWithoutGo(dir), "its Makefile notices go.mod")
}
