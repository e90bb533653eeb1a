package archive

import (
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestWorkspaceCopyOfSwimlabIsPackedOnceAndRestored(t *testing.T) {
	root := folderMadeBy(t, `add swimlab/internal/data.txt swimlab/internal/NOTES.md swimlab/office.key
		printf '0  internal/data.txt\n0  internal/NOTES.md\n' > swimlab/ORIGINAL.sha256
		printf 'module github.com/swimlab/swimlab\ngo 1.21\n' > swimlab/go.mod
		printf 'package swimlab\nimport _ "embed"\n//go:embed internal/data.txt\nvar Data string\n' > swimlab/source.go
		printf 'module mine\ngo 1.21\nrequire github.com/swimlab/swimlab v0.0.0\nreplace github.com/swimlab/swimlab => ./swimlab\n' > go.mod
		printf 'package main\nimport "github.com/swimlab/swimlab"\nfunc main() { print(swimlab.Data) }\n' > main.go`)
	file := filepath.Join(t.TempDir(), "mine.zip")
	out, err := os.Create(file)
	require.NoError(t, err)
	w, program := New(out, "mine"), Program{Module: root, Place: ".", Package: "."}
	_, err = w.AddProgram(t.Context(), program)
	require.NoError(t, err)
	assert.Contains(t, w.had, "vendor/github.com/swimlab/swimlab/internal/data.txt")
	assert.NotContains(t, w.had, "swimlab/internal/data.txt")
	assert.NotContains(t, w.had, "vendor/github.com/swimlab/swimlab/office.key")

	script, err := Guide{Smallest: "a/b", Experiments: []Experiment{{Address: "a/b"}}, Program: program, Swimlab: w.vendoredCopy + "/", OmitsCopy: true}.Reproduce()
	require.NoError(t, err)
	require.NoError(t, w.Add(scriptFile, script, 0o755))
	require.NoError(t, w.Close())
	require.NoError(t, out.Close())
	into := filepath.Join(t.TempDir(), "there")
	require.NoError(t, Extract(file, into))
	for range 2 {
		said, err := exec.CommandContext(t.Context(), "sh", filepath.Join(into, scriptFile)).CombinedOutput()
		require.NoError(t, err, "%s", said)
		assert.Contains(t, string(said), "swimlab/internal/data.txt", "the program that was built")
	}
	for _, restored := range []string{"go.mod", "internal/NOTES.md", "source.go", "internal/data.txt"} {
		assert.FileExists(t, filepath.Join(into, "swimlab", restored))
	}
}

func TestAModuleFromAnotherRepositoryGivesOnlyWhatABuildNeeds(t *testing.T) {
	const modules = `add lib/data.txt lib/LICENSE lib/notes.txt; printf 'module example.org/lib\ngo 1.21\n' > lib/go.mod
		printf 'package lib\nimport _ "embed"\n//go:embed data.txt\nvar Data string\n' > lib/lib.go; echo 'package lib' > lib/lib_plan9.go
		printf 'module mine\ngo 1.21\nrequire example.org/lib v0.0.0\nreplace example.org/lib => ./lib\n' > go.mod
		printf 'package main\nimport "example.org/lib"\nfunc main() { print(lib.Data) }\n' > main.go; git init -q; `
	for script, isOwn := range map[string]bool{"git add .": true, "echo /lib/ > .gitignore; cd lib; git init -q; git add .": false} {
		w := New(io.Discard, "mine")
		_, err := w.AddProgram(t.Context(), Program{Module: folderMadeBy(t, modules+script), Place: ".", Package: "."})
		require.NoError(t, err)
		const vendored = "vendor/example.org/lib/"
		for _, name := range []string{"LICENSE", "data.txt", "lib.go", "lib_plan9.go"} {
			assert.Contains(t, w.had, vendored+name, script)
		}
		_, isPacked := w.had[vendored+"notes.txt"]
		assert.Equal(t, isOwn, isPacked, script)
		assert.Equal(t, isOwn, w.left[vendored+"notes.txt"] == "", script)
	}
}
