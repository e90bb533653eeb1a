package archive

import (
	"archive/zip"
	"io"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// folderMadeBy runs a shell script in a new folder w, and returns that.
func folderMadeBy(t *testing.T, script string) string {
	t.Helper()
	for _, program := range []string{"git", "sh"} {
		if _, err := exec.LookPath(program); err != nil {
			t.Skip("needs ", program)
		}
	}
	dir := t.TempDir()
	shell := exec.Command("sh", "-ec", `add() { for f; do mkdir -p "$(dirname "$f")"; echo "$f" > "$f"; done; }; mkdir w; cd w; `+script)
	shell.Dir = dir
	said, err := shell.CombinedOutput()
	require.NoError(t, err, "%s", said)
	return filepath.Join(dir, "w")
}

// folderAfter packs the folder that a shell script makes.
func folderAfter(t *testing.T, script string) (files []string, inventory string) {
	t.Helper()
	w := New(io.Discard, "a")
	require.NoError(t, w.AddFolder(t.Context(), ".", folderMadeBy(t, script)))
	return slices.Sorted(maps.Keys(w.had)), strings.Join(w.Inventory(), "\n") + "\n"
}

func TestUntrackedHiddenFilesAreLeftOutAndNamed(t *testing.T) {
	const mine = ": > .gitignore; add .env paper/.env .aws/credentials paper/paper.tex paper/paper.tex~ report/index.html; "
	for name, script := range map[string]string{"without Git": mine, "with Git": mine + "git init -q"} {
		files, inventory := folderAfter(t, script)
		assert.Equal(t, []string{".gitignore", "paper/paper.tex"}, files, name)
		assert.Contains(t, inventory, "Packed:\n  .gitignore\n  paper/paper.tex\nLeft out:\n", name)
		assert.Contains(t, inventory, "  paper/.env: hidden, and not tracked by Git\n", name)
	}
	files, inventory := folderAfter(t, mine+"add paper/.latexmkrc; git init -q; git add paper/.latexmkrc")
	assert.Contains(t, files, "paper/.latexmkrc")
	assert.Contains(t, inventory, "  paper/ (1 other file)\n  paper/paper.tex\n")
}

func TestACheckoutGivesItsOwnFilesAndNewExperiments(t *testing.T) {
	const checkout = `add cmd/repro/main.go README.md experiments/.keep/a
		printf 'experiments/.keep/a\nREADME.md\ncmd/repro/\nsource.txt\n' > source.txt; `
	const strays = "add notes.md datasets/customer-hosts.csv experiments/mine/new.yaml"
	for _, git := range []string{"", "git init -q; git add .; "} {
		files, inventory := folderAfter(t, checkout+git+strays)
		assert.Equal(t, []string{"README.md", "cmd/repro/main.go", "experiments/.keep/a", "experiments/mine/new.yaml", "source.txt"}, files)
		assert.Contains(t, inventory, "  datasets/customer-hosts.csv: not one of swimlab's files")
	}
}

func TestAPaperThatIsACloneOrALinkIsPacked(t *testing.T) {
	const paper = "add README.md paper/paper.tex paper/.env; "
	const clone = paper + "git -C paper init -q; git -C paper add paper.tex; "
	const link = paper + "mv paper ../elsewhere; ln -s ../elsewhere paper; "
	for name, script := range map[string]string{
		"a clone":                clone,
		"a clone in a clone":     clone + "git init -q",
		"an ignored clone":       clone + "git init -q; echo paper > .git/info/exclude",
		"a submodule":            clone + "git -C paper -c user.name=a -c user.email=a@example.org commit -qm a; git init -q; git add .",
		"a link":                 link,
		"a link in a repository": link + "git init -q",
	} {
		files, _ := folderAfter(t, script)
		assert.Equal(t, []string{"README.md", "paper/paper.tex"}, files, name)
	}
}

func TestIgnoredFilesInAnOrdinaryPaperDirectoryStayPrivate(t *testing.T) {
	for _, ignored := range []string{"/paper/", "notes.txt"} {
		for _, git := range []string{"", "git init -q"} {
			files, _ := folderAfter(t, "add paper/notes.txt; echo "+ignored+" > .gitignore; "+git)
			assert.Equal(t, []string{".gitignore"}, files, ignored, git)
		}
	}
}

func TestAnIgnoredLockfileIsNamed(t *testing.T) {
	const paper = "add README.md paper/repro.lock; "
	_, inventory := folderAfter(t, paper+"echo /paper/ > .gitignore")
	assert.Contains(t, inventory, "  paper/repro.lock: ignored by Git")
	_, inventory = folderAfter(t, paper)
	assert.NotContains(t, inventory, "ignored by Git")
}

func TestDatasetsInTheWorkspaceAreNotPackedAsOrdinaryFiles(t *testing.T) {
	for _, git := range []string{"", "git init -q; git add ."} {
		files, inventory := folderAfter(t, "add README.md imported/offices/dataset.yaml imported/offices/raw/matrix; "+git)
		assert.Equal(t, []string{"README.md"}, files)
		assert.Contains(t, inventory, "  imported/: datasets; ")
	}
	files, _ := folderAfter(t, "add imported/notes.txt")
	assert.Equal(t, []string{"imported/notes.txt"}, files)
}

func TestLinksAreReplacedByTheirFilesOrNamed(t *testing.T) {
	files, inventory := folderAfter(t, `add ../library.bib ../data/private.csv paper/paper.tex
		ln -s ../../library.bib paper/refs.bib; ln -s nowhere paper/broken; ln -s .. paper/up; ln -s ../data data; mkfifo pipe`)
	assert.Equal(t, []string{"paper/paper.tex", "paper/refs.bib"}, files)
	for _, line := range []string{"paper/refs.bib (the contents of ../../library.bib)", "paper/broken: a link to nowhere", "paper/up: a link to one of its own parent directories", "data: an untracked link", "pipe: not a regular file"} {
		assert.Contains(t, inventory, "  "+line)
	}
}

func TestALinkDoesNotBringInWhatIsLeftOut(t *testing.T) {
	const mine = `add a.txt customers.csv .env; echo customers.csv > .gitignore
		ln -s a.txt b.txt; ln -s customers.csv data.csv; ln -s .env settings; `
	for _, git := range []string{"", "git init -q"} {
		files, inventory := folderAfter(t, mine+git)
		assert.Equal(t, []string{".gitignore", "a.txt", "b.txt"}, files)
		assert.Contains(t, inventory, "  data.csv: an untracked link to a file that is ignored or hidden")
	}
}

func TestNothingIsPackedIfGitCannotSayWhatItIgnores(t *testing.T) {
	dir := folderMadeBy(t, "add below/customers.csv; echo customers.csv > .gitignore; git init -q; echo damaged > .git/index")
	for _, folder := range []string{dir, filepath.Join(dir, "below")} {
		assert.ErrorContains(t, New(io.Discard, "a").AddFolder(t.Context(), ".", folder), "cannot list the files that Git ignores")
	}
	t.Setenv("PATH", "")
	assert.ErrorContains(t, New(io.Discard, "a").AddFolder(t.Context(), ".", dir), "cannot list the files that Git ignores")
}

func TestGitignoreHoldsWithoutGit(t *testing.T) {
	const mine = `printf '# a.txt\n/paper/*.aux\r\n*.log\n!keep.log\nbuild/\n/mine\ndata/**/raw\n[!a].csv\n' > .gitignore
		add a.txt a.csv b.csv mine x/mine x/build x/y/build/z paper/paper.tex paper/paper.aux paper/old/paper.aux paper/paper.log keep.log
		add data/raw data/a/b/raw/c data/clean x/secret x/y/secret secret; echo secret > x/.gitignore; `
	byGit, _ := folderAfter(t, mine+"git init -q")
	files, _ := folderAfter(t, mine)
	assert.Equal(t, byGit, files)
	assert.Contains(t, files, "paper/paper.tex")
	assert.NotContains(t, files, "paper/paper.aux")
}

func TestATrackedFileIsPackedOrNamed(t *testing.T) {
	files, inventory := folderAfter(t, `add bin/plot.sh site/index.html data.zip report/thesis.tex SHA256SUMS reproduce.sh artifact.md
		add go.mod vendor/modules.txt .repro/note; git init -q; git add .; add bin/built`)
	assert.Equal(t, []string{
		"SHA256SUMS.own", "artifact.md.own", "bin/plot.sh", "data.zip", "go.mod",
		"report.own/thesis.tex", "reproduce.sh.own", "site/index.html",
	}, files)
	for _, line := range []string{"SHA256SUMS is packed as SHA256SUMS.own", "report is packed as", "vendor/: ", ".repro/: ", "bin/: "} {
		assert.Contains(t, inventory, "  "+line)
	}
}

func TestAnArchiveHoldsNoEarlierOne(t *testing.T) {
	const ours = "add ARTIFACT.md SHA256SUMS repro mine.txt; echo ./repro verify > reproduce.sh; "
	for _, git := range []string{"", "git init -q"} {
		files, inventory := folderAfter(t, "add a.txt; mkdir -p old/artifact; cp '"+packed(t)+"' old; (cd old/artifact; "+ours+"); "+git)
		assert.Equal(t, []string{"a.txt"}, files)
		assert.Contains(t, inventory, "Left out:\n  old/artifact/: an unpacked archive\n  old/mine.zip: an archive created by repro pack\n")
	}
	files, _ := folderAfter(t, ours)
	assert.Equal(t, []string{"mine.txt"}, files, "packing within an unpacked archive")
}

func TestFilesHaveADate(t *testing.T) {
	z, err := zip.OpenReader(packed(t))
	require.NoError(t, err)
	defer z.Close()
	assert.WithinDuration(t, time.Now(), z.File[0].Modified, 24*time.Hour)
}

func TestTheScriptChecksSumsWithBusyBox(t *testing.T) {
	busybox, err := exec.LookPath("busybox")
	if err != nil {
		t.Skip("busybox is not installed")
	}
	dir, bin := filepath.Join(t.TempDir(), "here"), t.TempDir()
	require.NoError(t, Extract(packed(t), dir))
	for _, name := range []string{"sha256sum", "dirname", "grep"} {
		require.NoError(t, os.Symlink(busybox, filepath.Join(bin, name)))
	}
	script, err := Guide{}.Reproduce()
	require.NoError(t, err)
	require.NoError(t, os.WriteFile(filepath.Join(dir, "reproduce.sh"), script, 0o644))
	said := func() string {
		shell := exec.Command(busybox, "sh", filepath.Join(dir, "reproduce.sh"))
		shell.Env = []string{"PATH=" + bin}
		out, _ := shell.CombinedOutput() // it ends at step 2, for want of Go
		return string(out)
	}
	assert.Contains(t, said(), "checksums\n2. Building")
	require.NoError(t, os.WriteFile(filepath.Join(dir, "a.txt"), nil, 0o644))
	assert.Contains(t, said(), "a.txt: FAILED")
	assert.NotContains(t, said(), "2. Building")
}
