package public

import (
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"

	"github.com/swimlab/swimlab/internal/lab/course"
	"github.com/swimlab/swimlab/internal/lab/documents"
	"github.com/swimlab/swimlab/internal/lab/lockfile"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/workspace"
	"github.com/swimlab/swimlab/internal/publish/paper"
)

var (
	// goSource are patterns for a file's name, in any directory.
	goSource = []string{"*.go", "go.mod", "go.sum", "go.work", "go.work.sum"}
	// ofExperiments are patterns for the paths of definitions, and of the results that repro saves for them.
	ofExperiments = []string{
		"experiments/*/*.yaml", "experiments/*/superseded/*.yaml",
		"experiments/*/recorded/*.*.jsonl", "experiments/*/reference/*.jsonl.gz", lockfile.Path, run.CodeFile,
	}
)

// recognizer gives the status of a file that the workspace's repository doesn't track. isForeign says that it couldn't,
// because the file is behind a link or in a separate clone.
type recognizer func(name string, isForeign bool) Status

// newRecognizer returns the recognizer for the files in dir.
func newRecognizer(dir string) recognizer {
	ofSwimlab := workspace.ReadFileList(os.DirFS(dir))
	delivered := readChecksummed(dir, workspace.OriginalSums)
	if documents.IsUnpackedArchive(os.DirFS(dir), ".") {
		delivered = readChecksummed(dir, "SHA256SUMS")
	}
	var ofInit []string
	if ofSwimlab == nil { // In swimlab's source, a paper/paper.tex would be the user's own draft.
		ofInit = slices.Concat(workspace.ListInitFiles(), course.ListFilesIn(dir))
	}
	generated := sync.OnceValue(func() []string { return paper.ListGenerated(dir) })
	inCopy := sync.OnceValue(func() recognizer { return newRecognizer(filepath.Join(dir, workspace.SourceFolder)) })
	hasCopy := exists(dir, path.Join(workspace.SourceFolder, "go.mod"))
	return func(name string, isForeign bool) Status {
		within, isOfCopy := strings.CutPrefix(name, workspace.SourceFolder+"/")
		switch {
		case delivered[name], ofSwimlab[name]:
			return Tracked
		case isOfCopy && hasCopy:
			return inCopy()(within, isForeign)
		case slices.Contains(ofInit, name) && !isForeign:
			return Known
		case IsHidden(name):
			return Hidden
		case ofSwimlab.Has(name):
			return Tracked
		case matchesAny(ofExperiments, name), topOf(name) == "paper" && slices.Contains(generated(), name):
			return Known
		case isForeign:
			return Foreign
		case matchesAny(goSource, path.Base(name)):
			return Known
		}
		return Stray
	}
}

// readChecksummed returns the names in a file of checksums, along with that file's own. It returns nil if there is none.
func readChecksummed(dir, file string) map[string]bool {
	text, err := run.ReadText(filepath.Join(dir, file))
	if err != nil {
		return nil
	}
	names := map[string]bool{file: true}
	for line := range strings.Lines(string(text)) {
		if _, name, _ := strings.Cut(strings.TrimSuffix(line, "\n"), "  "); fs.ValidPath(name) {
			names[name] = true
		}
	}
	return names
}

func matchesAny(patterns []string, name string) bool {
	return slices.ContainsFunc(patterns, func(pattern string) bool {
		matches, _ := path.Match(pattern, name) // The patterns are valid.
		return matches
	})
}
