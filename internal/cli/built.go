package cli

import (
	"cmp"
	"maps"
	"path"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/workspace"
)

// computingCommands end with [session.warnOfOldBuild], even if they fail, because the old code may be the reason.
var computingCommands = []string{"all", "run", "verify", "export", "trace", "reference"}

// findEditSinceBuild names a file of the user's program, or a Go file of swimlab, that no longer is as this program
// was built from it. It is empty if there is none.
func (s *session) findEditSinceBuild() string {
	swimlab := s.swimlab()
	if s.program != nil && s.workspace.Kind == workspace.Own { // elsewhere the root holds swimlab's Go files
		if name := s.program.FindEdit(s.root); name != "" {
			return name
		}
		swimlab = cmp.Or(s.workspace.FindCopy(), swimlab)
	}
	for _, folder := range slices.Sorted(maps.Keys(s.code.Trees)) {
		if name := workspace.FindEditedCode(s.code.Trees[folder], path.Join(swimlab, folder)); name != "" {
			return path.Join(folder, name)
		}
	}
	return ""
}

// warnOfOldBuild has a line if [session.findEditSinceBuild] finds a file.
func (s *session) warnOfOldBuild() []string {
	if name := s.findEditSinceBuild(); name != "" {
		return []string{name + " has changed since this program was built, so these results come from the old code. Rebuild the program."}
	}
	return nil
}

// nameCommand is how advice names this program.
func (s *session) nameCommand() string {
	if s.program == nil {
		return "repro"
	}
	return strings.TrimSuffix("go run ./"+s.program.Folder, "/.")
}
