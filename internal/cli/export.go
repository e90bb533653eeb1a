package cli

import (
	"bufio"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/notes"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/publish/export"
	"github.com/swimlab/swimlab/internal/text/number"
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

func newExportCommand(s *session) *cobra.Command {
	var format, dir string
	cmd := &cobra.Command{
		Use:   "export EXPERIMENT...|FILE...",
		Short: "Export raw measurements for Python, R or a spreadsheet",
		Long: `Print the measurements from every trial as CSV or JSON Lines, with one value per row.
Any missing trials are run first. The columns are:

  experiment, version   the experiment definition and its version
  members, config, …    one column for each parameter that the experiment varies; durations are
                        strings such as 128ms, and the column is empty for other experiments
  seed                  the trial number, starting at 1; configurations share their seeds, which
                        allows paired comparisons, unless the definition sets run.seed_by_faults
  measure, unit         the metric and its unit (see "repro measures")
  at                    the x value for a curve, or the node for a metric with one value per node
  value                 the measurement; empty if undefined, such as detection time with no crash
  results               the configuration's cache file in .repro/results; trials that were read
                        from stored results are not in that file
  loss, …               one column for each other parameter that you change with --set; it holds
                        the value that ran, and is empty if the configuration doesn't use it; a
                        configuration that ignores several values appears only once

An event that hadn't come when its trial ended, such as a late detection, has no row. A note on
standard error counts those.

If a curve keeps its last value, as a count of members does after "stop_when: removed", its rows
continue as far as those of the configuration's longest trial, so you can average them by "at".

With --dir, each experiment gets its own file, such as DIR/mypaper/accused.csv, unless some of its
trials were skipped. If you then name no experiment, all are exported, and no dataset is downloaded.

To print trials exactly as they were stored, give the path of a file of stored results
(reference/NAME.jsonl.gz) or a recording (recorded/NAME.WORLD.jsonl). This runs nothing and needs no
definition, so it also works if the file is stale. The column "configuration" then has the stored
label in place of the parameters, "results" has the file's path, and there is no unit.`,
		Example: `  repro export lifeguard2018/interval > trials.csv
  repro export swim2002/fig4 --set network.loss=5%,20% --set measure=false_positives > loss.csv
  repro export swim2002/... --profile smoke --format jsonl > trials.jsonl
  repro export experiments/mypaper/reference/accused.jsonl.gz > stored.csv
  python3 -c 'import pandas; print(pandas.read_csv("trials.csv").groupby(["measure", "config"]).value.describe())'`,
		Args: func(cmd *cobra.Command, args []string) error {
			if dir != "" {
				return checkExportDirectory(dir)
			}
			return wants(1, -1, "one or more experiments, such as swim2002/fig3a or swim2002/...")(cmd, args)
		},
		ValidArgsFunction: s.experimentNames,
		RunE: func(cmd *cobra.Command, args []string) error {
			if format != "csv" && format != "jsonl" {
				return fmt.Errorf("unknown format %q%s; expected csv or jsonl", format, define.DidYouMean(format, []string{"csv", "jsonl"}))
			}
			if slices.ContainsFunc(args, run.NamesStoredFile) {
				return exportStored(cmd, args, format == "jsonl")
			}
			r := s.request()
			r.SkipsPictures = true
			r.KeepsRecordings = true // Only --world can select the recording of a world that isn't the first.
			j, err := s.load(r, args, onlyNamed)
			if err == nil {
				needsData := run.Cell.Unavailable
				if len(args) == 0 {
					needsData = nil
				}
				j, err = s.plan(cmd, s.withProgram(cmd, j), needsData)
			}
			if err != nil {
				return err
			}
			project, plans := j.project, run.Experiments(j.plans)
			if err := checkLockedReferences(project, plans); err != nil {
				return err
			}
			writeNotes(cmd.ErrOrStderr(), run.WarningsOf(plans))
			if _, err := runMissing(cmd, project, plans); err != nil {
				return err
			}
			paceCollector(workingPace)
			results := make([]*run.Results, len(plans))
			for i, p := range plans {
				if results[i], err = project.Runner.Load(p); err != nil {
					return failure{err}
				}
				if err := checkExportedProgram(cmd, results[i]); err != nil {
					return err
				}
				writeNotes(cmd.ErrOrStderr(), notes.Texts(notes.OfTrials(project.Runner, results[i])))
				writeNotes(cmd.ErrOrStderr(), slices.Concat(export.DescribeMissing(results[i]), p.ReplayNotes(), lab.DescribeLastRun(p.Definition.Address(), results[i].MemberCommand)))
				for _, why := range results[i].Absent {
					if why != "" {
						fmt.Fprintf(cmd.ErrOrStderr(), "skipped %s: %s\n", p.Definition.Address(), why)
					}
				}
			}
			if dir != "" {
				return exportToDirectory(cmd.ErrOrStderr(), dir, format, results)
			}
			out := bufio.NewWriter(cmd.OutOrStdout())
			if err := errors.Join(export.Results(out, results, format == "jsonl"), out.Flush()); err != nil {
				return failure{err}
			}
			return nil
		},
	}
	cmd.Flags().StringVar(&format, "format", "csv", "output format: csv or jsonl")
	cmd.Flags().StringVar(&dir, "dir", "", "write a file for each experiment to this new or empty directory")
	cmd.Flags().String(scenario.MemberProgram, "", "export the last run with this --member-program, instead of the program in repro.yaml")
	return s.heeds(cmd, "profile workers set root results world no-reference")
}

// exportStored prints recordings and files of stored results.
func exportStored(cmd *cobra.Command, paths []string, asJSON bool) (err error) {
	for _, flag := range []string{"dir", "set", "world", "profile", "no-reference", scenario.MemberProgram} {
		if cmd.Flags().Changed(flag) {
			return fmt.Errorf("--%s can't change the trials in a file; remove the flag, or name an experiment instead", flag)
		}
	}
	files := make([]run.StoredFile, len(paths))
	for i, path := range paths {
		if !run.NamesStoredFile(path) {
			return fmt.Errorf("%s is not a file of stored results or a recording; export files and experiments separately", path)
		}
		if files[i], err = run.ReadStoredFile(path); err != nil {
			return err
		}
		writeNotes(cmd.ErrOrStderr(), export.DescribeMissingStored(files[i]))
	}
	out := bufio.NewWriter(cmd.OutOrStdout())
	if err := errors.Join(export.Stored(out, files, asJSON), out.Flush()); err != nil {
		return failure{err}
	}
	return nil
}

func newMergeCommand(s *session) *cobra.Command {
	cmd := &cobra.Command{
		Use:   "merge DIR...",
		Short: "Merge results from a run that was split across machines",
		Long: `Copy trials from other results directories into this workspace. Each DIR is the output of
"repro run --part" on another machine: either .repro/results or the directory given to --results.
The merge fails if two directories contain different results for the same trial.

After merging, repeat the "repro run" command without --part to evaluate the claims.`,
		Example: `  repro run lifeguard2018/threshold --profile full --part 2/4 --results part-2    # on each machine
  repro merge part-*                                                              # on this machine
  repro run lifeguard2018/threshold --profile full`,
		Args: wants(1, -1, "one or more results directories, such as part-1 part-2"),
		RunE: func(cmd *cobra.Command, args []string) error {
			if _, err := s.store(); err != nil {
				return err
			}
			for _, dir := range args {
				if info, err := os.Stat(dir); err != nil || !info.IsDir() {
					return fmt.Errorf("%s: not a directory; give a results directory written by `repro run --part`", dir)
				}
			}
			merged, err := run.OpenStore(s.results).Merge(cmd.Context(), args...)
			fmt.Fprintf(cmd.OutOrStdout(), "%s merged into %s, %d already present\n", number.Counted(merged.New, "trial"), filepath.Clean(s.results), merged.Known)
			if merged.Torn > 0 {
				fmt.Fprintf(cmd.OutOrStdout(), "%s incomplete; the affected trials will run again\n", number.Counted(merged.Torn, "line"))
			}
			if err != nil {
				return failure{err}
			}
			return nil
		},
	}
	return s.heeds(cmd, "root results")
}

// checkExportedProgram rejects results of another program than the one that --member-program asks for.
func checkExportedProgram(cmd *cobra.Command, r *run.Results) error {
	asked, _ := cmd.Flags().GetString(scenario.MemberProgram)
	if asked == "" || r.MemberCommand == "" || slices.Equal(strings.Fields(asked), strings.Fields(r.MemberCommand)) {
		return nil
	}
	return fmt.Errorf("the last run of %s used the member program %q; run it with --member-program %q first",
		r.Plan.Definition.Address(), r.MemberCommand, asked)
}
