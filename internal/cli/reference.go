package cli

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/lockfile"
	"github.com/swimlab/swimlab/internal/lab/notes"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/text/number"
)

func newReferenceCommand(s *session) *cobra.Command {
	var commit string
	var check bool
	var long []string
	cmd := &cobra.Command{
		Use:   "reference [EXPERIMENT...]",
		Short: "Create or check the stored results of slow experiments",
		Long: `Run all uncached trials of the experiments, and save the results in experiments/<paper>/reference/
along with the definition, commit and seeds. Commit these stored results to make later runs faster.
A later run recomputes only the sample selected by the definition's "recompute" key, checks that it
matches, and reads the remaining trials from the stored results. The trials of a control (a
variation that should make a claim fail) go in EXPERIMENT~CONTROL.jsonl.gz.

A run reuses a stored trial that has the same parameters, seed and metrics, even if another
experiment stored it, provided that both have a "recompute" key. These rules also apply:
  - The standard profile reads stored results, and the full profile doesn't. The smoke profile
    reads them only if the definition extends another, so that it computes just your variants.
  - If a trial uses your own Go code, its stored result is ignored after you edit that code.
    The experiment's claims show as "not run" until you rerun it.
  - If you haven't downloaded a trial's dataset, the stored result is used without a check. If
    there is no stored result either, the experiment's files in paper/ stay unchanged.
  - If swimlab's code has changed since the last full check, the sample has at least one trial
    for each value of each swept parameter or, if the experiment sweeps scenarios, each scenario.
    In a workspace, it also has the trials that waited longest for an event that never came.

If you give no arguments, or only directories, the command selects every experiment that has a
"recompute" key and incomplete stored results. If it is interrupted, run it again to resume.
To split the work across machines, first run "repro run EXPERIMENT --no-reference --part 2/4"
with a different part on each machine, and combine the parts with "repro merge".

With --check, the command compares every stored trial with the result from the current code,
reusing cached trials. It doesn't change the stored results. A successful check is recorded in
paper/repro.code, unless the working tree has uncommitted changes.`,
		Example: `  repro reference lifeguard2018/interval
  repro reference vivaldi2004/...
  repro reference --check witness/...`,
		ValidArgsFunction: s.experimentNames,
		RunE: func(cmd *cobra.Command, names []string) (err error) {
			if check {
				return s.checkStored(cmd, names, long)
			}
			if long != nil {
				return errors.New("--long requires --check")
			}
			if !slices.ContainsFunc(names, isOneExperiment) {
				if names, err = s.lackingReference(names); err != nil {
					return err
				}
				if len(names) == 0 {
					fmt.Fprintln(cmd.OutOrStdout(), "all experiments with a recompute key already have stored results; to rewrite them, name the experiment")
					return nil
				}
			}
			r := s.request()
			r.NoReference = true
			j, err := s.loadAndPlan(cmd, r, names, onlyNamed, everyCell)
			if err != nil {
				return err
			}
			project, plans := j.project, j.plans
			err = refuseProgram(plans, "`repro reference`")
			for _, p := range plans {
				if d := p.Definition; !project.Owns(d) {
					return fmt.Errorf("%s is not defined in this workspace; to store its results, run this command in the checkout or workspace that defines it", d.Address())
				}
				err = errors.Join(err, project.Runner.Referable(p))
			}
			if err != nil {
				return err
			}
			tree := s.readTree(cmd, commit)
			commit = cmp.Or(commit, tree.MarkIfEdited(run.Commit(s.root)))
			writeNotes(cmd.ErrOrStderr(), notes.WarnOfHiddenData(project.Runner, plans...))
			for _, p := range plans { // one after another, so that an interruption leaves whole references
				if err := writeReference(cmd, project, p, commit, tree); err != nil {
					return err
				}
			}
			return nil
		},
	}
	cmd.Flags().StringVar(&commit, "commit", "", "commit that this program was built from (default: the repository's current commit)")
	cmd.Flags().BoolVar(&check, "check", false, "compare all stored trials with results from the current code, without rewriting them")
	cmd.Flags().StringSliceVar(&long, "long", nil, "with --check, compare only 5% of the trials of these experiments")
	cmd.MarkFlagsMutuallyExclusive("check", "commit")
	return s.heeds(cmd, "workers root results")
}

func isOneExperiment(name string) bool { return !strings.HasSuffix(name, "...") }

func writeReference(cmd *cobra.Command, project *lab.Project, p *run.Plan, commit string, tree run.Tree) error {
	if p = p.ForReference(); len(p.Cells) == 0 { // a control that needs no recorded dataset
		return nil
	}
	if _, err := runMissing(cmd, project, []*run.Plan{p}); err != nil {
		return err
	}
	written, err := project.Runner.WriteReference(commit, p)
	if err == nil {
		err = project.Runner.NoteComputed(cmd.Context(), p, written.SHA256, tree)
	}
	if err != nil {
		return failure{err}
	}
	did := "written; run `repro all --accept` to record it in " + lockfile.Path
	if written.Unchanged {
		did = "unchanged"
	}
	fmt.Fprintf(cmd.OutOrStdout(), "%s: %s in %d kB, %s\n", written.Path, number.Counted(written.Trials, "trial"), (written.Bytes+999)/1000, did)
	return nil
}

// lackingReference names the experiments of some folders, or of all, of which a trial should be in
// a reference and is not.
func (s *session) lackingReference(folders []string) ([]string, error) {
	j, err := s.load(s.request(), folders, allVersions)
	if err != nil {
		return nil, err
	}
	plans, err := j.project.LookUpAll(j.chosen, j.request)
	if err != nil {
		return nil, err
	}
	return notes.LackingReference(plans), nil
}

// notRecomputed says how to get the datasets for whose lack trials were read.
func notRecomputed(plans []*run.Plan) (lines []string) {
	for _, p := range plans {
		if note := p.NotRecomputed(); note != "" && !slices.Contains(lines, note) {
			lines = append(lines, note)
		}
	}
	return lines
}

// checkLockedReferences refuses bases and references that are not what the lock records.
func checkLockedReferences(project *lab.Project, plans []*run.Plan) error {
	lock, err := project.LockOf(run.DefinitionsOf(plans)...)
	if err != nil {
		return err
	}
	if err := cmp.Or(project.CheckBases(lock, plans), lock.CheckReferences(plans, project.Version)); err != nil {
		return failure{err}
	}
	return nil
}
