package public

import (
	"io/fs"
	"os/exec"
	"path/filepath"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/course"
	"github.com/swimlab/swimlab/internal/lab/workspace"
)

// makeDirectory runs a shell script in a new directory w, and returns that.
func makeDirectory(t *testing.T, script string) string {
	t.Helper()
	for _, program := range []string{"git", "sh"} {
		if _, err := exec.LookPath(program); err != nil {
			t.Skip("needs ", program)
		}
	}
	const helpers = `add() { for f; do mkdir -p "$(dirname "$f")"; echo "$f" > "$f"; done; }
		commit() { git add .; git -c user.name=a -c user.email=a@example.org commit -qm a; }; mkdir w; cd w; `
	shell := exec.Command("sh", "-ec", helpers+script)
	shell.Dir = t.TempDir()
	said, err := shell.CombinedOutput()
	require.NoError(t, err, "%s", said)
	return filepath.Join(shell.Dir, "w")
}

// sortFiles lists the public files and the strays of a directory.
func sortFiles(t *testing.T, dir string) (public, strays []string) {
	t.Helper()
	files, err := List(t.Context(), dir)
	require.NoError(t, err)
	for _, name := range files.Names() {
		if files.Has(name) {
			public = append(public, name)
		} else if files.Status(name) == Stray {
			strays = append(strays, name)
		}
	}
	return public, strays
}

func TestOnlyKnownFilesArePublicUntilGitTracksOthers(t *testing.T) {
	known := []string{
		".gitignore", "Makefile", "experiments/a/b.yaml", "experiments/a/recorded/b.loopback.jsonl", "experiments/a/reference/b.jsonl.gz",
		"experiments/a/superseded/b.v1.yaml", "go.mod", "layer/a.go", "paper/paper.tex", "paper/repro.code", "repro.yaml",
	}
	script := `add .env .old/a.go a.go~ "for Zoë.txt" experiments/a/data/hosts.yaml paper/values.tex paper/paper.log private.go; `
	for _, name := range known {
		script += "add " + name + "; "
	}
	script += `printf '*.log\nprivate.go\n' > .gitignore; `
	for name, git := range map[string]string{
		"without Git": "", "in a repository": "git init -q", "in a subdirectory": "git init -q ..",
		"in an ignored directory": "git init -q ..; echo w > ../.gitignore", "where all is ignored": "git init -q ..; echo 'w/*' > ../.gitignore",
	} {
		dir := makeDirectory(t, script+git)
		public, strays := sortFiles(t, dir)
		assert.Equal(t, known, public, name)
		assert.Equal(t, []string{"experiments/a/data/hosts.yaml", "for Zoë.txt", "paper/values.tex"}, strays, name)
	}
	for _, git := range []string{"git init -q", "git init -q ..", "git init -q ..; echo w > ../.gitignore"} {
		public, _ := sortFiles(t, makeDirectory(t, script+git+`; git add -f .env for*; add gone; git add -f gone; rm gone`))
		assert.ElementsMatch(t, append(known, ".env", "for Zoë.txt"), public, git)
	}
}

func TestCourseFilesArePublicOnlyInACourseDirectory(t *testing.T) {
	const learner = "add repro.yaml member.py PROTOCOL.md notes.md; "
	_, strays := sortFiles(t, makeDirectory(t, learner))
	assert.Equal(t, []string{"PROTOCOL.md", "member.py", "notes.md"}, strays)
	_, strays = sortFiles(t, makeDirectory(t, learner+"add "+course.Stages()[0].Lesson()))
	assert.Equal(t, []string{"notes.md"}, strays)
}

func TestWorkspacesPatternsDoNotBreakItsCopyOfSwimlab(t *testing.T) {
	dir := makeDirectory(t, `add swimlab/a.go swimlab/cities.csv swimlab/hosts.csv; echo '0  cities.csv' > swimlab/ORIGINAL.sha256
		echo '*.csv' > .gitignore; git init -q`)
	public, _ := sortFiles(t, filepath.Join(dir, "swimlab"))
	assert.Equal(t, []string{"ORIGINAL.sha256", "a.go", "cities.csv"}, public)
}

func TestLinkDoesNotPublishAPrivateFile(t *testing.T) {
	public, strays := sortFiles(t, makeDirectory(t, `add a.txt customers.csv ../library.bib ../data/private.csv; echo customers.csv > .gitignore
		ln -s a.txt b.txt; ln -s customers.csv data.csv; ln -s ../library.bib refs.bib; git init -q; git add .
		add .env; ln -s .env main.go; ln -s ../library.bib other.bib; ln -s ../data data`))
	assert.Equal(t, []string{".gitignore", "a.txt", "b.txt", "refs.bib"}, public)
	assert.Equal(t, []string{"data", "data.csv", "main.go", "other.bib"}, strays)
}

func TestSubmoduleIsPublicButAnUntrackedCloneIsNot(t *testing.T) {
	const clones = `for d in lib empty notes; do (add $d/a.txt; cd $d; git init -q; commit); done; add lib/b.txt; git init -q; git add lib empty; `
	public, strays := sortFiles(t, makeDirectory(t, clones+"rm -rf empty; mkdir empty"))
	assert.Subset(t, public, []string{"lib/a.txt"})
	assert.Equal(t, []string{"lib/b.txt", "notes"}, strays)
}

func TestOnlyTheOwnRepositoryAndItsSubmodulesMakeALinkedFilePublic(t *testing.T) {
	const files = `fill() { add $1/a.txt $1/a.go; }; clone() { fill $1; (cd $1; git init -q; commit); }; `
	for script, isPublic := range map[string]bool{
		"clone ../other; ln -s ../other data; git init -q":                                  false,
		"fill ../other/sub; clone ../other; ln -s ../other/sub data; git init -q":           false,
		"fill ../plain; ln -s ../plain data; git init -q":                                   false,
		"clone other; ln -s other data; echo other > .gitignore; git init -q":               false,
		"fill private; ln -s private data; echo private > .gitignore; git init -q":          false,
		"fill private; ln -s private data; echo 'private/*' > .gitignore; git init -q":      false,
		"clone ../other/sub; clone ../other; ln -s ../other/sub data; git init -q":          false,
		"fill shared; ln -s shared data; git init -q":                                       true,
		"fill ../shared; ln -s ../shared data; git init -q ..; git add ../shared":           true,
		"clone lib; ln -s lib data; git init -q":                                            true,
		"clone lib/inner; (cd lib; git init -q; commit); ln -s lib/inner data; git init -q": true,
	} {
		found, err := List(t.Context(), makeDirectory(t, files+script+"; git add ."))
		require.NoError(t, err)
		want := map[bool]Status{false: Foreign, true: Tracked}[isPublic]
		assert.Equal(t, []Status{want, want}, []Status{found.Status("data/a.txt"), found.Status("data/a.go")}, script)
	}
}

func TestLinkedExperimentsArePublicUnlessTheWorkspaceIgnoresThem(t *testing.T) {
	public, strays := sortFiles(t, makeDirectory(t, `add ../other/a.yaml ../other/README.md scratch/a.yaml experiments/cloned/a.yaml experiments/cloned/notes.txt
		for d in ../other experiments/cloned; do (cd $d; git init -q; commit); done
		ln -s ../../other experiments/linked; ln -s ../scratch experiments/scratch; echo /scratch/ > .gitignore; git init -q`))
	assert.Equal(t, []string{".gitignore", "experiments/cloned/a.yaml", "experiments/linked/a.yaml"}, public)
	assert.Empty(t, strays)
}

func TestGitignoreHoldsWithoutGit(t *testing.T) {
	const mine = `printf '# a.txt\n/paper/*.aux\r\n*.log\n!keep.log\nbuild/\n/mine\ndata/**/raw\n[!a].csv\n' > .gitignore
		add a.txt a.csv b.csv mine x/mine x/build x/y/build/z paper/paper.tex paper/paper.aux paper/old/paper.aux paper/paper.log keep.log
		add data/raw data/a/b/raw/c data/clean x/secret x/y/secret secret; echo secret > x/.gitignore; `
	_, byGit := sortFiles(t, makeDirectory(t, mine+"git init -q"))
	dir := makeDirectory(t, mine)
	t.Setenv("PATH", "")
	_, strays := sortFiles(t, dir)
	assert.Equal(t, byGit, strays)
	assert.Contains(t, strays, "paper/old/paper.aux")
	assert.NotContains(t, strays, "paper/paper.aux")
}

func TestPagesSeeOnlyTrackedOrListedFiles(t *testing.T) {
	const source = `add docs/manual.md docs/withdrawn.md docs/fork.md ` + workspace.ListFile + `
		printf 'docs/manual.md\ndocs/withdrawn.md\n' > ` + workspace.ListFile + `; `
	const private = "add docs/draft.md docs/ignored.md notes/a.md paper/paper.tex office.key; "
	const clone = source + "git init -q; git add docs/manual.md docs/fork.md; printf 'ignored.md\\nwithdrawn.md' > .git/info/exclude; " + private
	see := func(dir string) (names []string) {
		files := OpenSource(t.Context(), dir)
		for _, name := range []string{"office.key", ".git/config", "notes", "docs/draft.md"} {
			_, err := fs.Stat(files, name)
			assert.ErrorIs(t, err, fs.ErrNotExist, name)
		}
		names, err := fs.Glob(files, "*/*")
		require.NoError(t, err)
		return names
	}
	listed := []string{"docs/manual.md", "docs/withdrawn.md"}
	dir := makeDirectory(t, clone)
	assert.Equal(t, []string{"docs/fork.md", "docs/manual.md"}, see(dir))
	assert.Equal(t, listed, see(makeDirectory(t, source+private+"add docs/new.go")), "outside a repository")
	t.Setenv("PATH", "")
	assert.Equal(t, listed, see(dir), "Git isn't installed")
}
