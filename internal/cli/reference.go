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
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/publish"
	"github.com/swimlab/swimlab/internal/text/number"
)

func newReferenceCommand(s *session) *cobra.Command {
	var commit string
	var check bool
	var long []string
	cmd := &cobra.Command{
		Use:   "reference [EXPERIMENT...]",
		Short: "Compute all trials of experiments and write them as stored results",
		Long: `Compute every trial of the experiments that the cache lacks, and write them all to
experiments/<paper>/reference/, with definition, commit and seeds. Commit these files. Later runs
recompute what the definition's key "recompute" says, require the same results, and read the rest.

Without arguments, or with folders, it takes every experiment that has that key and has a trial
which is not stored yet.
An interrupted run goes on where it stopped. To spread it over machines, first run
"repro run EXPERIMENT --no-reference --part 2/4" on each.

--check writes no results. It computes every stored trial that this code has not yet put into the
cache, and requires the same results. paper/repro.code then says that this code has computed
the file in full, unless the working tree has uncommitted changes.`,
		Example: `  repro reference lifeguard2018/interval
  repro reference vivaldi2004/...
  repro reference --check witness/...`,
		ValidArgsFunction: s.experimentNames,
		RunE: func(cmd *cobra.Command, names []string) (err error) {
			if check {
				return s.checkStored(cmd, names, long)
			}
			if long != nil {
				return errors.New("--long chooses what is checked only in part; want --check with it")
			}
			if !slices.ContainsFunc(names, isOneExperiment) {
				if names, err = s.lackingReference(names); err != nil {
					return err
				}
				if len(names) == 0 {
					fmt.Fprintln(cmd.OutOrStdout(), "every experiment with the key recompute has its stored results; name one to write them again")
					return nil
				}
			}
			s.noReference = true
			l, _, plans, err := s.plannedToRun(cmd, names, everyCell)
			if err != nil {
				return err
			}
			err = refuseProgram(plans, "`repro reference`")
			for _, p := range plans {
				if d := p.Definition; !l.Owns(d) {
					return fmt.Errorf("%s is not a definition of this folder, and its stored results stand beside it; want the checkout or workspace that has it", d.Address())
				}
				err = errors.Join(err, l.Referable(p))
			}
			if err != nil {
				return err
			}
			tree := s.readTree(cmd, commit)
			commit = cmp.Or(commit, tree.MarkIfEdited(run.Commit(s.root)))
			writeNotes(cmd.ErrOrStderr(), l.WarnOfHiddenData(plans...))
			for _, p := range plans { // one after another, so that an interruption leaves whole references
				if err := writeReference(cmd, l, p, commit, tree); err != nil {
					return err
				}
			}
			return nil
		},
	}
	cmd.Flags().StringVar(&commit, "commit", "", "the commit that this program was built from (default: the repository's)")
	cmd.Flags().BoolVar(&check, "check", false, "compare all stored trials with what this code computes, and write none")
	cmd.Flags().StringSliceVar(&long, "long", nil, "with --check: experiments of which only a twentieth is compared")
	cmd.MarkFlagsMutuallyExclusive("check", "commit")
	return s.heeds(cmd, "workers root results")
}

func isOneExperiment(name string) bool { return !strings.HasSuffix(name, "...") }

func writeReference(cmd *cobra.Command, l *lab.Lab, p *run.Plan, commit string, tree run.Tree) error {
	if p = p.ForReference(); len(p.Cells) == 0 { // a control that needs no recorded dataset
		return nil
	}
	if _, err := watched(cmd, l, []*run.Plan{p}, l.Run); err != nil {
		return err
	}
	written, err := l.WriteReference(commit, p)
	if err == nil {
		err = l.NoteComputed(cmd.Context(), p, written.SHA256, tree)
	}
	if err != nil {
		return failure{err}
	}
	did := "written; `repro all --accept` takes it into " + lockfile.Path
	if written.Unchanged {
		did = "unchanged"
	}
	fmt.Fprintf(cmd.OutOrStdout(), "%s: %s in %d kB, %s\n", written.Path, number.Counted(written.Trials, "trial"), (written.Bytes+999)/1000, did)
	return nil
}

// lackingReference names the experiments of some folders, or of all, of which a trial should be in
// a reference and is not.
func (s *session) lackingReference(folders []string) ([]string, error) {
	_, _, plans, err := s.planned(folders, (*lab.Lab).Lookup)
	if err != nil {
		return nil, err
	}
	return publish.LackingReference(plans), nil
}

// notRecomputed says how to get the datasets for whose lack trials were read.
func notRecomputed(plans []*run.Plan) (notes []string) {
	for _, p := range plans {
		if note := p.NotRecomputed(); note != "" && !slices.Contains(notes, note) {
			notes = append(notes, note)
		}
	}
	return notes
}

// checkLockedReferences refuses bases and references that are not what the lock records.
func checkLockedReferences(l *lab.Lab, plans []*run.Plan) error {
	lock, err := l.Lock()
	if err != nil {
		return err
	}
	if err := cmp.Or(l.CheckBases(lock, plans), lock.CheckReferences(plans)); err != nil {
		return failure{err}
	}
	return nil
}
