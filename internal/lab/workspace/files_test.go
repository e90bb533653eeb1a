package workspace

import (
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"testing/fstest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestOnlyListedFilesAndTheCodeTheyNeedTravel(t *testing.T) {
	source := fstest.MapFS{
		ListFile:                     {Data: []byte("a/\r\nexperiments/a/ours.yaml\r\nremoved.md\r\n" + ListFile + "\r\n")},
		"a/a.go":                     {Data: []byte(`package a; import "` + Module + `/new"`)},
		"a/script.go":                {Data: []byte("//go:build ignore\n")},
		"new/new.go":                 {Data: []byte(`package new; import "` + Module + `/newer"`)},
		"newer/newer.go":             {},
		"scratch/main.go":            {},
		"experiments/a/ours.yaml":    {},
		"experiments/a/private.yaml": {},
	}
	dir := t.TempDir()
	require.NoError(t, WriteSource(source, dir))
	require.NoError(t, os.Remove(filepath.Join(dir, ListFile))) // to see all that was written
	written, err := Files(os.DirFS(dir))
	require.NoError(t, err)
	assert.Equal(t, []string{"a/a.go", "experiments/a/ours.yaml", "new/new.go", "newer/newer.go"}, written)
	assert.NoFileExists(t, filepath.Join(dir, "a/script.go"))
}

func TestUnpackingRemovesOnlyWhatAKilledProgramLeft(t *testing.T) {
	source, cache := fstest.MapFS{"a.md": {Data: []byte("whole")}}, t.TempDir()
	for _, name := range []string{".new-1/a.md", ".new-2/a.md", "digest/a.md", "digest/mine.md"} {
		require.NoError(t, writeFile(cache, name, nil))
	}
	require.NoError(t, os.Chtimes(filepath.Join(cache, ".new-1"), time.Time{}, time.Now().Add(-time.Hour)))
	names := []string{"a.md"}
	require.NoError(t, unpack(source, names, filepath.Join(cache, "digest")))
	assert.True(t, whole(source, names, filepath.Join(cache, "digest")))
	assert.FileExists(t, filepath.Join(cache, "digest/mine.md"))
	assert.NoDirExists(t, filepath.Join(cache, ".new-1"))
	assert.DirExists(t, filepath.Join(cache, ".new-2"), "another program may be filling it")
}

// unreadable fails at one file, after others have been written, as a disk does that fills up.
type unreadable struct{ fs.FS }

func (u unreadable) Open(name string) (fs.File, error) {
	if name == "z.md" {
		return nil, fs.ErrPermission
	}
	return u.FS.Open(name)
}

func TestAFailedInitCanBeTriedAgain(t *testing.T) {
	source := fstest.MapFS{"go.mod": {Data: []byte("module " + Module + "\ngo 1.26\n")}, "go.sum": {}, "z.md": {}}
	dir := filepath.Join(t.TempDir(), "mine")
	assert.ErrorContains(t, Init(dir, unreadable{source}), "the workspace was not created")
	assert.NoDirExists(t, dir)

	require.NoError(t, writeFile(dir, ".git/HEAD", nil))
	require.Error(t, Init(dir, unreadable{source}))
	assert.FileExists(t, filepath.Join(dir, ".git/HEAD"))
	assert.Empty(t, Workspace{Dir: dir}.FindCopy())
	assert.NoError(t, Init(dir, source))
	assert.Equal(t, filepath.Join(dir, SourceFolder), Workspace{Dir: dir}.FindCopy())
}

func TestGitIgnoresTheProgramButNoDirectoryOfItsName(t *testing.T) {
	if _, err := exec.LookPath("git"); err != nil {
		t.Skip("needs git")
	}
	source := fstest.MapFS{"go.mod": {Data: []byte("module " + Module + "\ngo 1.26\n")}, "go.sum": {}}
	for name, want := range map[string]string{"paper": "", "experiments": "", "report": "", "mine": "mine\n"} {
		dir := filepath.Join(t.TempDir(), name)
		require.NoError(t, Init(dir, source))
		for _, file := range []string{"mine", "paper/paper.pdf", "report/index.html"} {
			require.NoError(t, writeFile(dir, file, nil))
		}
		require.NoError(t, exec.Command("git", "-C", dir, "init").Run())
		ignored, err := exec.Command("git", "-C", dir, "ls-files", "--others", "--ignored", "--exclude-from=.gitignore").Output()
		require.NoError(t, err)
		assert.Equal(t, want+"paper/paper.pdf\nreport/index.html\n", string(ignored), name)
	}
}

func TestInitKeepsLineEndsUnlessTheUserHasRules(t *testing.T) {
	for own, want := range map[string]string{"": "* -text", "*.pdf binary": "*.pdf binary"} {
		dir := filepath.Join(t.TempDir(), "mine")
		if own != "" {
			require.NoError(t, writeFile(dir, ".gitattributes", []byte(own)))
		}
		require.NoError(t, Init(dir, nil))
		rules, err := os.ReadFile(filepath.Join(dir, ".gitattributes"))
		require.NoError(t, err)
		assert.Contains(t, string(rules), want)
	}
}
