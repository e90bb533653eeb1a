package archive

import (
	"os"
	"os/exec"
	"path/filepath"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/workspace"
)

func TestTheGuideSaysHowAWorkspacesCopyOfSwimlabWasEdited(t *testing.T) {
	for _, name := range []string{"XDG_CACHE_HOME", "HOME", "LocalAppData"} {
		t.Setenv(name, t.TempDir())
	}
	source := fstest.MapFS{
		"go.mod": {Data: []byte("module " + workspace.Module + "\ngo 1.26\n")}, "go.sum": {},
		"swim/node.go": {Data: []byte("package swim\n\nconst k = 3\n")}, "swim/old.go": {Data: []byte("package swim\n")},
	}
	root := filepath.Join(t.TempDir(), "mine")
	dir := filepath.Join(root, workspace.SourceFolder)
	require.NoError(t, workspace.Init(root, source))
	guide := func() (text, diff string) {
		edits, err := findEdits(t.Context(), root, dir)
		require.NoError(t, err)
		written, err := Guide{Edits: edits}.Text()
		require.NoError(t, err)
		return string(written), string(edits.Diff)
	}
	text, _ := guide()
	assert.NotContains(t, text, "Edits to swimlab")

	require.NoError(t, os.WriteFile(filepath.Join(dir, "swim/node.go"), []byte("package swim\n\nconst k = 4\n"), 0o644))
	require.NoError(t, os.Rename(filepath.Join(dir, "swim/old.go"), filepath.Join(dir, "swim/new.go")))
	text, _ = guide()
	assert.Contains(t, text, "- swim/new.go: added\n- swim/node.go: changed (no diff, because the file is binary or the original is unavailable)\n")

	_, err := workspace.Workspace{Dir: root}.Unpack(source)
	require.NoError(t, err)
	text, diff := guide()
	assert.Contains(t, text, "`swimlab.diff` shows the edits.\n\n- swim/new.go: added\n- swim/node.go: changed\n- swim/old.go: removed\n")
	assert.Contains(t, diff, "-const k = 3\n+const k = 4\n")

	require.NoError(t, os.Remove(filepath.Join(dir, workspace.OriginalSums)))
	text, _ = guide()
	assert.Contains(t, text, "cannot tell whether it was edited")
}

func TestTheEditsOfACheckoutAreThoseSinceItsOrigin(t *testing.T) {
	dir := filepath.Join(folderMadeBy(t, `commit() { git add .; git -c user.name=a -c user.email=a@example.org commit -qm a; }
		add a.go b.go paper/values.json; git init -q; commit; git clone -q . fork; cd fork
		echo committed > a.go; commit; echo uncommitted > b.go; add c.go private.csv; echo other > paper/values.json`), "fork")
	edits, err := findEdits(t.Context(), dir, dir)
	require.NoError(t, err)
	assert.Equal(t, []EditedFile{{"a.go", "changed", true}, {"b.go", "changed", true}, {"c.go", "added", true}}, edits.Files)
	undo := exec.Command("git", "apply", "--reverse", "--check", filepath.Join(dir, diffFile))
	undo.Dir = dir
	require.NoError(t, os.WriteFile(filepath.Join(dir, diffFile), edits.Diff, 0o644))
	said, err := undo.CombinedOutput()
	assert.NoError(t, err, "%s", said)
}

func TestTheDiffShowsNoFileThatTheArchiveLeavesOut(t *testing.T) {
	dir := folderMadeBy(t, `add a.go; echo secret > deleted.csv; echo secret > ignored.csv
		git init -q; git add .; git -c user.name=a -c user.email=a@example.org commit -qm a
		rm deleted.csv; git rm -q --cached ignored.csv; echo ignored.csv > .git/info/exclude; echo more secrets >> ignored.csv`)
	edits, err := findEdits(t.Context(), dir, dir)
	require.NoError(t, err)
	assert.Equal(t, []EditedFile{{"deleted.csv", "removed", false}, {"ignored.csv", "removed", false}}, edits.Files)
	assert.Empty(t, string(edits.Diff))
}

func TestEditsThatWerePushedToAForkAreNotPassedOver(t *testing.T) {
	const fork = `commit() { git add "$1"; git -c user.name=a -c user.email=a@example.org commit -qm a; }
		add a.go; git init -q; commit a.go; echo edited > a.go; commit a.go; git clone -q . mine; cd mine; `
	dir := filepath.Join(folderMadeBy(t, fork), "mine")
	edits, err := findEdits(t.Context(), dir, dir)
	require.NoError(t, err)
	assert.Contains(t, edits.Unknown, "may be a fork")

	const upstream = "git remote add upstream https://" + workspace.Module + ".git; git update-ref refs/remotes/upstream/main HEAD~1"
	dir = filepath.Join(folderMadeBy(t, fork+upstream), "mine")
	edits, err = findEdits(t.Context(), dir, dir)
	require.NoError(t, err)
	assert.Empty(t, edits.Unknown)
	assert.Equal(t, []EditedFile{{"a.go", "changed", true}}, edits.Files)
}

func TestAnIgnoredFileInAWorkspacesCopyOfSwimlabIsNoEdit(t *testing.T) {
	root := folderMadeBy(t, `add swimlab/swim/new.go swimlab/swim/private.go; : > swimlab/ORIGINAL.sha256
		echo private.go > .gitignore; git init -q`)
	edits, err := findEdits(t.Context(), root, filepath.Join(root, workspace.SourceFolder))
	require.NoError(t, err)
	assert.Equal(t, []EditedFile{{Name: "swim/new.go", How: "added", InDiff: true}}, edits.Files)
	assert.NotContains(t, string(edits.Diff), "private")
}
