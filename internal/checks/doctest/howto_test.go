package doctest

import (
	"path"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// TestManualCommandsWork runs the marked code blocks of RFC.md and each page in docs/, in a new workspace per page.
// The marker goes on the line above an unindented block:
//
//	<!-- test -->            run the lines that start with "$ ", and check the output below each
//	<!-- test: fails -->     the same, but the commands must exit with an error
//	<!-- test: file NAME --> write the block to the file NAME
//
// See findMissingLine for how output is compared. A page must also quote every warning that a command prints.
// Mark only commands that are quick and work offline.
func TestManualCommandsWork(t *testing.T) {
	shell := newWalk(t)
	shell.installRepro()
	tested := 0
	for _, page := range pages(t) {
		if path.Dir(page) != "docs" && page != design || slices.Contains(tutorials, page) {
			continue
		}
		text := read(t, page)
		blocks := slices.DeleteFunc(blocksOf(text), func(b block) bool { return b.marker == "" })
		assert.Equal(t, strings.Count(text, "<!-- test"), len(blocks), "%s: each test marker must be directly above an unindented code block", page)
		if len(blocks) == 0 {
			continue
		}
		tested++
		t.Run(path.Base(page), func(t *testing.T) {
			w := *shell
			w.T, w.dir, w.env = t, t.TempDir(), slices.Concat(shell.env, []string{"REPRO_OFFLINE=1"})
			w.wantsSoundResults = page == design
			w.command("repro init mypaper", 0)
			w.enter("mypaper")
			for _, b := range blocks {
				if name, isFile := strings.CutPrefix(b.marker, "test: file "); isFile {
					w.writeFile(name, b)
					continue
				}
				require.Contains(t, []string{"test", "test: fails"}, b.marker, "line %d: unknown marker", b.line-1)
				if strings.Contains(b.lines[0], "datasets fetch") {
					w.runOnSharedDatasets(b)
					continue
				}
				w.run(b)
			}
		})
	}
	assert.Positive(t, tested)
}

// findMissingLine returns the first quoted line that the output lacks, or "" if all appear in order.
// Quotes are excerpts, so other text may come between lines. Within a line, "..." matches any text.
func findMissingLine(output string, quoted []string) string {
	for _, line := range quoted {
		for part := range strings.SplitSeq(line, "...") {
			var found bool
			if _, output, found = strings.Cut(output, strings.TrimSpace(part)); !found {
				return line
			}
		}
	}
	return ""
}

func TestMisquotedOutputIsReported(t *testing.T) {
	const output = "6 trials run in 2s\nmean: 1.5\n"
	assert.Empty(t, findMissingLine(output, []string{"6 trials ... 2s", "...", "mean: 1.5"}))
	assert.Equal(t, "mean: 1.6", findMissingLine(output, []string{"...", "mean: 1.6"}))
	assert.Equal(t, "6 trials ... 3s", findMissingLine(output, []string{"6 trials ... 3s"}))
	assert.Equal(t, "6 trials", findMissingLine(output, []string{"mean: 1.5", "6 trials"}), "out of order")
}

func TestManualIndexListsEveryPage(t *testing.T) {
	index := read(t, "docs/README.md")
	for _, page := range pages(t) {
		if name, inManual := strings.CutPrefix(page, "docs/"); inManual && name != "README.md" {
			assert.Contains(t, index, "]("+name+")")
		}
	}
}
