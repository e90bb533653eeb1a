package run

import (
	"bytes"
	"io/fs"
	"os"
	"path/filepath"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"github.com/swimlab/swimlab/internal/lab/memo"
)

func TestMemosDependOnCodeAndAssetsAlone(t *testing.T) {
	plain, err := ProgramOf(fstest.MapFS{}, "example.org/lab")
	require.NoError(t, err)
	for name, counts := range map[string]bool{
		"internal/lab/judge/judge.go": true, "internal/publish/report/web/style.css": true, "experiments/run.go": true, "datasets/cities.csv": true,
		"README.md": false, "docs/diagram.svg": false, "experiments/swim2002/fig4.yaml": false, "paper/repro.lock": false,
		"internal/lab/lock_test.go": false, "internal/cli/testdata/slow.yaml": false, "notebooks/swim.ipynb": false, "Makefile": false,
	} {
		changed, err := ProgramOf(fstest.MapFS{name: {Data: []byte("changed")}}, "example.org/lab")
		require.NoError(t, err)
		assert.Equal(t, counts, changed != plain, name)
	}
}

func TestAMemoHoldsForItsProgramAndStamp(t *testing.T) {
	l, p := diceLab(t, nil)
	runAll(t, l, p)
	memo.Put(l.Memos(), "sum", "2+2", 4)
	sum, found := memo.Peek[int](l.Memos(), "sum", "2+2")
	assert.True(t, found)
	assert.Equal(t, 4, sum)
	_, found = memo.Peek[int](l.Memos(), "sum", "2+3")
	assert.False(t, found)
	text, err := os.ReadFile(filepath.Join(l.Memos().Dir, "sum"))
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(filepath.Join(l.Memos().Dir, "damaged"), append(text[:len(text)-1], '5'), 0o644))
	_, found = memo.Peek[int](l.Memos(), "damaged", "2+2")
	assert.False(t, found)
	l.Program = "another"
	_, found = memo.Peek[int](l.Memos(), "sum", "2+2")
	assert.False(t, found)
}

func TestRecordingsAndResultsMayHaveCRLF(t *testing.T) {
	root, w := recordedRepository(t)
	l, p := sideLab(t, root, w, nil)
	runAll(t, l, p)
	want, err := l.Load(p)
	require.NoError(t, err)
	require.NoError(t, filepath.WalkDir(root, func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.IsDir() {
			return err
		}
		text, err := os.ReadFile(path)
		require.NoError(t, err)
		return os.WriteFile(path, bytes.ReplaceAll(text, []byte("\n"), []byte("\r\n")), 0o644)
	}))
	l, p = sideLab(t, root, w, nil)
	progress := runAll(t, l, p)
	assert.Equal(t, progress.Total, progress.Cached)
	got, err := l.Load(p)
	require.NoError(t, err)
	assert.Equal(t, want.Trials, got.Trials)
	assert.Equal(t, want.Digest(p.All()), got.Digest(p.All()))
}
