package archive

import (
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/documents"
	"github.com/swimlab/swimlab/internal/lab/workspace"
	"github.com/swimlab/swimlab/internal/publish/report"
)

// The names at the top of an archive that pack or its script writes.
const (
	guideFile   = "ARTIFACT.md"
	scriptFile  = "reproduce.sh"
	sumsFile    = "SHA256SUMS"
	diffFile    = "swimlab.diff"
	reportDir   = "report"
	programFile = "repro"
)

// isReserved reports whether the archive needs a top-level name for its own files. It ignores case, as the file systems of
// macOS and Windows do.
func isReserved(top string) bool {
	reserved := []string{guideFile, scriptFile, sumsFile, diffFile, reportDir, programFile}
	return slices.ContainsFunc(reserved, func(name string) bool { return strings.EqualFold(name, top) })
}

// isUnpacked says whether a folder is an archive that has been unpacked.
func isUnpacked(dir string) bool { return documents.IsUnpackedArchive(os.DirFS(dir), ".") }

const cachedResults = "the cache; results of the packed experiments are included separately"

// whyGenerated returns the reason to leave out a top-level file or directory of dir as generated output, or "" if it should
// be packed.
func whyGenerated(dir, top string, tracked bool) string {
	switch {
	case top == ".repro":
		return cachedResults
	case top == workspace.DatasetFolder && workspace.Workspace{Dir: dir}.HasDatasets():
		return "datasets; those that the packed experiments use are included separately, if they have a license"
	case top == "vendor" && exists(dir, "go.mod"),
		top == reportDir && report.IsIn(filepath.Join(dir, top)),
		isReserved(top) && isUnpacked(dir):
		return "regenerated for this archive"
	case tracked:
	case slices.Contains([]string{reportDir, "site", "bin"}, top), path.Ext(top) == ".zip",
		top == programFile && !isFolder(filepath.Join(dir, top)):
		return "usually generated, so only files tracked by Git are packed"
	}
	return ""
}

func isFolder(file string) bool {
	info, err := os.Stat(file)
	return err == nil && info.IsDir()
}

// avoidReserved gives another name to a user's file or folder whose name the archive needs.
func (w *Writer) avoidReserved(name string) string {
	top := topOf(name)
	if !isReserved(top) {
		return name
	}
	w.renamed[top] = top + ".own"
	return w.renamed[top] + strings.TrimPrefix(name, top)
}
