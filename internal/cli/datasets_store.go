package cli

import (
	"path/filepath"
	"strings"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/datafile"
	"github.com/swimlab/swimlab/internal/lab/workspace"
	"github.com/swimlab/swimlab/internal/publish/public"
)

// store has the datasets, including those that definitions read from the workspace's files.
func (s *session) store() (*datasets.Store, error) {
	store, err := s.workspace.OpenDatasets()
	if err != nil || s.cmd == nil {
		return store, err
	}
	if s.workspace.Kind == workspace.Own && s.home == "" {
		_ = s.unpack() // Only a definition that extends a built-in one needs it, and says so.
	}
	c := datafile.Config{Dir: s.workspace.Dir, Swimlab: s.home, Code: s.carried}
	c.IsExpected = func(file string) bool {
		// Without a repository, Git prints nothing. For a file that no rule matches, it prints an empty rule.
		rules, _ := public.RunGit(s.cmd.Context(), c.Dir, "check-ignore", "--verbose", "--non-matching", "--", file, file+"/")
		return strings.Count(string(rules), "::\t") == 2
	}
	for _, name := range s.cmd.Flags().Args() {
		if ext := strings.ToLower(filepath.Ext(name)); ext != ".yaml" && ext != ".yml" {
			continue
		}
		if d, _ := lab.ReadStandalone(name, s.root, s.home); d != nil { // The catalog reports its mistakes.
			c.Others = append(c.Others, d)
		}
	}
	if s.workspace.Kind != workspace.Plain && (s.cmd.Name() == "pack" || s.cmd.Name() == "site") {
		c.IsPrivate = public.ListOrGuess(s.cmd.Context(), c.Dir).Lacks
	}
	return datafile.Attach(s.cmd.Context(), store, c), nil
}
