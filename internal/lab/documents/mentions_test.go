package documents

import (
	"path"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestDocumentsOfAnUnpackedArchiveDoNotCount(t *testing.T) {
	const figure, script = "paper/figures/dice-wait.svg", "./repro verify dice/wait"
	for _, c := range []struct {
		dir, script string
		counts      bool
	}{
		{"artifact", script, false},
		{"paper/tried/artifact", script, false},
		{"submission", "make", true}, // the author's own, with the same file names
		{"paper/submission", "make", true},
		{".", script, true}, // a reviewer's workspace
	} {
		files := fstest.MapFS{figure: {}, path.Join(c.dir, "ARTIFACT.md"): {}, path.Join(c.dir, "SHA256SUMS"): {}}
		files[path.Join(c.dir, "reproduce.sh")] = &fstest.MapFile{Data: []byte(c.script)}
		files[path.Join(c.dir, "main.tex")] = &fstest.MapFile{Data: []byte(`\includesvg{figures/dice-wait}`)}
		used := map[string]bool{}
		require.NoError(t, addMentioned(files, readSources(files, "paper"), used))
		assert.Equal(t, c.counts, used[figure], c.dir)
	}
}

func TestSourceCodeInAFiguresDirectoryIsNotAFigure(t *testing.T) {
	found := findUsages("[A test](internal/publish/figures/tables_test.go) and scripts/figures/draw.py check figures/dice-wait.svg.")
	require.Len(t, found, 1)
	assert.Equal(t, "figures/dice-wait.svg", found[0][3])
}
