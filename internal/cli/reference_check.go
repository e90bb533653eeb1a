package cli

import (
	"errors"
	"fmt"
	"slices"

	"github.com/spf13/cobra"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/notes"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/text/number"
)

// readTree reads the state of the working tree, and warns if it can renew nothing. commit, unless empty, is the user's
// word for what this program was built from.
func (s *session) readTree(cmd *cobra.Command, commit string) run.Tree {
	tree := run.ReadTree(s.root)
	if commit != "" {
		tree.Commit = run.ShortenCommit(commit)
	} else if name := s.findEditSinceBuild(); tree.Edited == "" && name != "" {
		tree.Edited = "the " + name + " that this program was built from"
	}
	if tree.Edited != "" {
		writeNotes(cmd.ErrOrStderr(), []string{fmt.Sprintf("%s was not updated, because %s differs from the committed version. "+
			"Commit, rebuild, and run `repro reference --check`, which reuses the cached trials.", run.CodeFile, tree.Edited)})
	}
	return tree
}

// checkStored is `repro reference --check`. It goes file by file, so that an interruption keeps what is done
// and one stale file hides no other.
func (s *session) checkStored(cmd *cobra.Command, names, long []string) error {
	project, checks, err := s.planChecks(cmd, names, long)
	if err != nil {
		return err
	}
	tree := s.readTree(cmd, "")
	if err := project.Runner.ListCommitted(cmd.Context()); err != nil {
		return failure{err}
	}
	var problems []error
	for i, c := range checks {
		_, err := runMissing(cmd, project, []*run.Plan{c.Plan})
		if cmd.Context().Err() != nil {
			return failure{errors.Join(append(problems, cmd.Context().Err())...)}
		}
		if err == nil {
			err = project.Runner.NoteRecheck(cmd.Context(), c, tree)
		}
		found := fmt.Sprintf("%d of %s compared, no differences", c.Trials, number.Counted(c.File.CountTrials(), "trial"))
		if err != nil {
			found, problems = "FAILED", append(problems, err)
		}
		fmt.Fprintf(cmd.OutOrStdout(), "[%d/%d] %s: %s\n", i+1, len(checks), c.File.Path, found)
	}
	if problems == nil && tree.Edited != "" {
		problems = append(problems, fmt.Errorf("all trials match, but %s was not updated because %s differs from the committed version; commit, rebuild and check again",
			run.CodeFile, tree.Edited))
	}
	if problems != nil {
		return failure{errors.Join(problems...)}
	}
	return nil
}

// planChecks plans a check for each file of stored results of the named experiments. Those of long come last.
func (s *session) planChecks(cmd *cobra.Command, names, long []string) (*lab.Project, []*run.Recheck, error) {
	if !s.request().Publishes() {
		return nil, nil, fmt.Errorf("stored results require the standard profile, but the profile is set to %s; check REPRO_PROFILE and repro.yaml", s.profile)
	}
	j, err := s.loadAndPlan(cmd, s.request(), names, allVersions, everyCell)
	if err != nil {
		return nil, nil, err
	}
	project, plans, isLong := j.project, j.plans, map[string]bool{}
	for _, name := range long {
		meant, err := j.catalog().ChooseExperiments(j.definitions, []string{name})
		if err != nil {
			return nil, nil, fmt.Errorf("--long: %w", err)
		}
		for _, d := range meant {
			isLong[d.Address()] = isLong[d.Address()] || !slices.Contains(meant, d.ControlOf())
		}
	}
	byLength := map[bool][]*run.Recheck{}
	for _, p := range plans {
		c, err := project.Runner.PlanRecheck(p, isLong[p.Definition.Address()])
		if err != nil {
			return nil, nil, err
		}
		if c != nil && project.Owns(p.Definition) {
			byLength[c.Long] = append(byLength[c.Long], c)
		}
	}
	if len(byLength) == 0 {
		return nil, nil, errors.New("this directory has no stored results for these experiments; run the command in the checkout or workspace that contains them")
	}
	writeNotes(cmd.ErrOrStderr(), notes.WarnOfHiddenData(project.Runner, plans...))
	return project, slices.Concat(byLength[false], byLength[true]), nil
}
