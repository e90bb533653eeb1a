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

// folderAfter packs the folder that a shell script makes. [Check] would reject the strays.
func folderAfter(t *testing.T, script string) (files, strays []string, inventory string) {
	t.Helper()
	w, dir := New(io.Discard, "a"), folderMadeBy(t, script)
	w.results = filepath.Join(dir, "my-results")
	require.NoError(t, w.AddFolder(t.Context(), ".", dir))
	c, err := chooseFiles(t.Context(), dir, w.results)
	require.NoError(t, err)
	return slices.Sorted(maps.Keys(w.had)), c.strays, strings.Join(w.Inventory(), "\n") + "\n"
}

func TestOnlyTrackedAndKnownFilesArePacked(t *testing.T) {
	const mine = "add main.go paper/paper.tex paper/refs.bib paper/cover.tex paper/cover.pdf paper/reviews.pdf office.key; "
	files, strays, _ := folderAfter(t, mine)
	assert.Equal(t, []string{"main.go", "paper/paper.tex"}, files)
	assert.Equal(t, []string{"office.key", "paper/cover.pdf", "paper/cover.tex", "paper/refs.bib", "paper/reviews.pdf"}, strays)
	files, strays, _ = folderAfter(t, mine+"git init -q; git add paper/refs.bib paper/cover.tex")
	assert.Equal(t, []string{"main.go", "paper/cover.pdf", "paper/cover.tex", "paper/paper.tex", "paper/refs.bib"}, files)
	assert.Equal(t, []string{"office.key", "paper/reviews.pdf"}, strays)
}

func TestUntrackedHiddenFilesAndOutputAreLeftOutAndNamed(t *testing.T) {
	const mine = `: > .gitignore; add .env paper/.env .aws/credentials paper/paper.tex paper/paper.tex~ report/index.html
		add my-results/ab/ab.jsonl html/.swimlab-files html/index.html out/www/.swimlab-site out/www/CNAME; `
	for name, script := range map[string]string{"without Git": mine, "with Git": mine + "git init -q"} {
		files, strays, inventory := folderAfter(t, script)
		assert.Equal(t, []string{".gitignore", "paper/paper.tex"}, files, name)
		assert.Empty(t, strays, name)
		assert.Contains(t, inventory, "Packed:\n  .gitignore\n  paper/paper.tex\nLeft out:\n  .aws/: hidden", name)
		assert.Contains(t, inventory, "  paper/.env: hidden or a backup, and not tracked by Git\n", name)
	}
	files, _, inventory := folderAfter(t, mine+"add paper/.latexmkrc; git init -q; git add paper/.latexmkrc")
	assert.Contains(t, files, "paper/.latexmkrc")
	assert.Contains(t, inventory, "  paper/ (1 other file)\n  paper/paper.tex\n")
}

func TestACheckoutGivesItsOwnFilesAndNewExperiments(t *testing.T) {
	const list = "internal/carried/files.txt"
	const checkout = `add cmd/repro/main.go README.md experiments/.keep/a ` + list + `
		printf '%s\n' experiments/.keep/a README.md cmd/repro/ ` + list + ` > ` + list + `; `
	const added = "add paper/paper.tex datasets/customer-hosts.csv experiments/mine/new.yaml swim/testdata/a.txt"
	for _, git := range []string{"", "git init -q; git add .; "} {
		files, strays, _ := folderAfter(t, checkout+git+added)
		assert.Equal(t, []string{"README.md", "cmd/repro/main.go", "experiments/.keep/a", "experiments/mine/new.yaml", list}, files)
		assert.Equal(t, []string{"datasets/customer-hosts.csv", "paper/paper.tex"}, strays)
	}
}

func TestAPaperThatIsACloneOrALinkGivesOnlyGeneratedFiles(t *testing.T) {
	const paper = "add README.md paper/paper.tex paper/repro.lock paper/reviews.txt; "
	const clone = paper + "git -C paper init -q; git -C paper add .; "
	const link = "mv paper ../elsewhere; ln -s ../elsewhere paper; "
	const ignore = "git init -q; echo paper > .git/info/exclude"
	for name, script := range map[string]string{
		"a clone":                    clone,
		"a clone in a clone":         clone + "git init -q",
		"an ignored clone":           clone + ignore,
		"a link":                     paper + link,
		"a link in a repository":     paper + link + "git init -q",
		"an ignored link to a clone": clone + link + ignore,
		"a tracked link to a clone":  clone + link + "git init -q; git add .",
	} {
		files, strays, inventory := folderAfter(t, script)
		assert.Equal(t, []string{"README.md", "paper/repro.lock"}, files, name)
		assert.Empty(t, strays, name)
		assert.Contains(t, inventory, "Left out:\n  paper/paper.tex, paper/reviews.txt: not in the workspace's own repository; ", name)
	}
}

func TestAPaperThatIsASubmoduleIsPacked(t *testing.T) {
	files, strays, _ := folderAfter(t, `add paper/refs.bib; git -C paper init -q; git -C paper add .
		git -C paper -c user.name=a -c user.email=a@example.org commit -qm a; git init -q; git add .; add paper/paper.tex paper/reviews.txt`)
	assert.Equal(t, []string{"paper/paper.tex", "paper/refs.bib"}, files)
	assert.Equal(t, []string{"paper/reviews.txt"}, strays)
}

func TestIgnoredFilesInAnOrdinaryPaperDirectoryStayPrivate(t *testing.T) {
	for _, ignored := range []string{"/paper/", "paper.tex"} {
		for _, git := range []string{"", "git init -q"} {
			files, strays, _ := folderAfter(t, "add paper/paper.tex; echo "+ignored+" > .gitignore; "+git)
			assert.Equal(t, []string{".gitignore"}, files, ignored, git)
			assert.Empty(t, strays)
		}
	}
}

func TestAnIgnoredLockfileIsNamed(t *testing.T) {
	const paper = "add README.md paper/repro.lock; "
	_, _, inventory := folderAfter(t, paper+"echo /paper/ > .gitignore")
	assert.Contains(t, inventory, "  paper/repro.lock: ignored by Git")
	_, _, inventory = folderAfter(t, paper)
	assert.NotContains(t, inventory, "ignored by Git")
}

func TestDatasetsInTheWorkspaceAreNotPackedAsOrdinaryFiles(t *testing.T) {
	for _, git := range []string{"", "git init -q; git add ."} {
		files, strays, inventory := folderAfter(t, "add README.md imported/offices/dataset.yaml imported/offices/raw/matrix; "+git)
		assert.Equal(t, []string{"README.md"}, files)
		assert.Empty(t, strays)
		assert.Contains(t, inventory, "  imported/: datasets; ")
	}
	files, _, _ := folderAfter(t, "add imported/notes.txt; git init -q; git add .")
	assert.Equal(t, []string{"imported/notes.txt"}, files)
}

func TestADatasetIsPackedWithoutTheUsersUntrackedFiles(t *testing.T) {
	w := New(io.Discard, "a")
	dir := folderMadeBy(t, "add dataset.yaml raw/matrix raw/matrix~ events.jsonl LICENSE hosts.csv; git init -q; git add LICENSE")
	require.NoError(t, w.addDataset(t.Context(), dir, "d", dir))
	assert.Equal(t, []string{"d/LICENSE", "d/dataset.yaml", "d/events.jsonl", "d/raw/matrix"}, slices.Sorted(maps.Keys(w.had)))
	assert.Equal(t, notTracked, w.left["d/hosts.csv"])
}

func TestADatasetInAnotherRepositoryGivesOnlyItsDataAndLicense(t *testing.T) {
	dir := folderMadeBy(t, "add dataset.yaml LICENSE LICENSES/MIT.txt MIT-LICENSE license.txt licensees.csv notes.txt office/NOTICE-to-staff.txt; git init -q; git add .")
	needed := []string{"d/LICENSE", "d/LICENSES/MIT.txt", "d/MIT-LICENSE", "d/dataset.yaml", "d/license.txt"}
	for root, want := range map[string][]string{
		dir:         append([]string{"d/licensees.csv", "d/notes.txt", "d/office/NOTICE-to-staff.txt"}, needed...),
		t.TempDir(): needed,
	} {
		w := New(io.Discard, "a")
		require.NoError(t, w.addDataset(t.Context(), root, "d", dir))
		assert.ElementsMatch(t, want, slices.Collect(maps.Keys(w.had)))
		assert.Equal(t, root != dir, w.left["d/notes.txt"] != "")
	}
}

func TestTrackedLinksAreReplacedByTheirFilesOrNamed(t *testing.T) {
	files, strays, inventory := folderAfter(t, `add ../library.bib paper/paper.tex; mkfifo ../pipe
		ln -s ../../library.bib paper/refs.bib; ln -s nowhere paper/broken; ln -s .. paper/up; ln -s ../pipe pipe; git init -q; git add .`)
	assert.Equal(t, []string{"paper/paper.tex", "paper/refs.bib"}, files)
	assert.Empty(t, strays)
	for _, line := range []string{"paper/refs.bib (the contents of ../../library.bib)", "paper/broken: a link to nowhere", "paper/up: not a regular", "pipe: not a regular"} {
		assert.Contains(t, inventory, "  "+line)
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

func TestATrackedFileIsPackedOrNamed(t *testing.T) {
	files, strays, inventory := folderAfter(t, `add bin/plot.sh site/index.html data.zip report/thesis.tex SHA256SUMS reproduce.sh artifact.md
		add go.mod vendor/modules.txt .repro/note; git init -q; git add .; add bin/built`)
	assert.Equal(t, []string{
		"SHA256SUMS.own", "artifact.md.own", "bin/plot.sh", "data.zip", "go.mod",
		"report.own/thesis.tex", "reproduce.sh.own", "site/index.html",
	}, files)
	assert.Empty(t, strays)
	for _, line := range []string{"SHA256SUMS is packed as SHA256SUMS.own", "report is packed as", "vendor/: ", ".repro/: ", "bin/: "} {
		assert.Contains(t, inventory, "  "+line)
	}
}

func TestAnArchiveHoldsNoEarlierOne(t *testing.T) {
	const ours = "add ARTIFACT.md repro mine.txt; echo '0  mine.txt' > SHA256SUMS; echo ./repro verify > reproduce.sh; "
	for _, git := range []string{"", "git init -q"} {
		files, strays, inventory := folderAfter(t, "add a.go; mkdir -p old/artifact; cp '"+packed(t)+"' old; (cd old/artifact; "+ours+"); "+git)
		assert.Equal(t, []string{"a.go"}, files)
		assert.Empty(t, strays)
		assert.Contains(t, inventory, "Left out:\n  old/artifact/: an unpacked archive\n  old/mine.zip: an archive created by repro pack\n")
	}
	files, strays, _ := folderAfter(t, ours+"add review.txt")
	assert.Equal(t, []string{"mine.txt"}, files, "packing within an unpacked archive")
	assert.Equal(t, []string{"review.txt"}, strays)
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
