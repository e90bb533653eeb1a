package serve

import (
	"io/fs"
	"os"
	"testing"
	"testing/fstest"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// makeFiles returns a new directory with files, given as pairs of a name and a text.
func makeFiles(t *testing.T, pairs ...string) string {
	t.Helper()
	dir, files := t.TempDir(), fstest.MapFS{}
	for i := 0; i < len(pairs); i += 2 {
		files[pairs[i]] = &fstest.MapFile{Data: []byte(pairs[i+1])}
	}
	require.NoError(t, os.CopyFS(dir, files))
	return dir
}

func listFiles(dir string) []string {
	names, _ := fs.Glob(os.DirFS(dir), "*")
	return names
}

func TestSecondExportRemovesOnlyItsOwnPages(t *testing.T) {
	site, root := makeFiles(t, "CNAME", "", ".git/HEAD", "", "docs-mine.html", "mine"), t.TempDir()
	require.NoError(t, Replaceable(site))
	require.NoError(t, installSite(makeFiles(t, "index.html", "", "docs-draft.html", "", "paper-draft.pdf", ""), site, root))
	require.NoError(t, Replaceable(site))
	require.NoError(t, installSite(makeFiles(t, "index.html", "new"), site, root))
	want := []string{".git", siteList, "CNAME", "docs-mine.html", "index.html"}
	assert.Equal(t, want, listFiles(site))

	assert.ErrorContains(t, installSite(makeFiles(t, "docs-mine.html", ""), site, root), "docs-mine.html exists, and repro site did not write it")
	assert.Equal(t, want, listFiles(site))
}

func TestPagesOfASiteWithoutAListAreRecognized(t *testing.T) {
	const page = "<main class=\"home document\">\n<p class=\"source\">paper/reviews.md</p>\n"
	site := makeFiles(t, "data.js", "globalThis.swimlab = {}", "index.html", "", "paper-reviews.html", page, "paper-draft.pdf", "draft",
		"404.html", page, "docs-mine.html", "mine", "paper-mine.pdf", "mine")
	require.NoError(t, Replaceable(site))
	require.NoError(t, installSite(makeFiles(t, "data.js", "", "index.html", ""), site, makeFiles(t, "paper/draft.pdf", "draft")))
	assert.Equal(t, []string{siteList, "404.html", "data.js", "docs-mine.html", "index.html", "paper-mine.pdf"}, listFiles(site))
}
