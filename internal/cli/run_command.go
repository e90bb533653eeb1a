package cli

import (
	"cmp"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"slices"
	"syscall"
	"time"

	"github.com/spf13/cobra"

	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/publish"
	"github.com/swimlab/swimlab/internal/publish/figures"
	"github.com/swimlab/swimlab/internal/text/number"
)

const runFlags = "profile workers set format root results report no-reference verbose"

const acceptUsage = "record new experiments, stored results and versions of extended experiments in the lockfile, and update paper/ even if a claim is no longer reproduced"

func newAllCommand(s *session) *cobra.Command {
	var accept bool
	cmd := &cobra.Command{
		Use:   "all",
		Short: "Run every experiment and write the report",
		Long: `Run the missing trials of every experiment, evaluate the claims, and write the report.
The published figures and tables run first, and their scorecard is printed as soon as they are done.
Nothing is downloaded. Trials that need a missing dataset are read from stored results.

With the standard profile and without --set, this command also updates the generated files in
paper/ and the results block in README.md. In a swimlab checkout, these cover the experiments
in the lockfile, paper/repro.lock. To add others, use --accept. If a swimlab upgrade changes
numbers in paper/, the output ends with a list of them.

If a claim that the lockfile records as reproduced is now not reproduced, the exit status is 1
and paper/ is left unchanged. To record the new outcome, use --accept. A run that can't update
paper/, as with --no-reference, only prints the change.`,
		Example: `  repro all
  repro all --profile smoke
  repro all --workers 4`,
		Args: wants(0, 0, "no arguments (use `repro run` to select experiments)"),
		RunE: func(cmd *cobra.Command, _ []string) error {
			r := s.request()
			r.Accepts = accept
			return s.run(cmd, r, nil, work{began: time.Now()})
		},
	}
	cmd.Flags().BoolVar(&accept, "accept", false, acceptUsage)
	addProgramFlag(cmd)
	return s.heeds(cmd, runFlags)
}

func newRunCommand(s *session) *cobra.Command {
	var accept, rerecord bool
	var part string
	cmd := &cobra.Command{
		Use:   "run EXPERIMENT|RESULT|DOCUMENT|FILE.yaml...",
		Short: "Run experiments, a published result, or all that a paper uses",
		Long: `Run the missing trials of the named experiments, print the result, and write their pages
of the report. To also see every table, value, check and trial count, add --verbose. A name can be:

  swim2002/fig3a         an experiment, or with @1, its version 1
  swim2002/...           all experiments in a directory
  lifeguard2018/table4   a published figure or table
  paper, whitepaper      a document in paper/: the experiments that it shows or cites, and in a
                         workspace, all of your own; to build the PDF afterward, run "make paper"

With the standard profile and without --set or --world, this command also updates the
experiments' files in paper/. In a workspace, that includes a new experiment. In a clone of
swimlab, a new one needs --accept the first time.

A world is the backend that runs a trial: the simulator, unmodified memberlist, or real
processes. Only the simulator is deterministic, so the other worlds' results come from recordings
in experiments/<paper>/recorded. --world runs the configurations that a recording lacks. With
--profile smoke or --no-reference, it also runs those that are recorded, and prints both results
side by side. To replace a recording, use --rerecord.

If an experiment definition has the key "recompute", repro reads stored results (see "repro
reference"), reruns a sample of the trials, and fails if any differ. After a code change, the
sample covers every scenario. To compute all trials instead, use --no-reference.

To split the work across machines with --part, see docs/run-large-experiments.md.`,
		Example: `  repro run lifeguard2018/table4
  repro run paper
  repro run swim2002/fig3a --set members=8,16 --set trials=20
  repro run swim2002/fig3a --set members=64 --set dataset=wondernetwork242
  repro run lifeguard2018/threshold --profile full --part 2/4
  repro run lifeguard2018/authors --world memberlist-2017 --profile smoke --report .repro/spot-check
  repro run agreement/detection --world memberlist --set members=64 --set trials=3`,
		Args:              wants(1, -1, "the experiments to run, such as swim2002/fig3a or swim2002/... (see `repro list`)"),
		ValidArgsFunction: s.experimentNames,
		RunE: func(cmd *cobra.Command, args []string) (err error) {
			if slices.ContainsFunc(args, s.namesStage) {
				return s.runStages(cmd, args)
			}
			r := s.request()
			r.Accepts = accept
			if r.Share, err = run.ParseShare(part, os.Getenv); err != nil {
				return err
			}
			if doubt := run.Doubt(part, os.Getenv); doubt != "" {
				writeNotes(cmd.ErrOrStderr(), []string{doubt})
			}
			switch {
			case r.Share.Of > 0:
				return s.runPart(cmd, r, args)
			case rerecord:
				return s.recordAnew(cmd, r, args)
			}
			return s.run(cmd, r, args, work{began: time.Now()})
		},
	}
	cmd.Flags().StringVar(&part, "part", "", "run one part of the trials, such as 2/4; \"array\" divides all trials among the tasks of the current Slurm job array")
	cmd.Flags().BoolVar(&rerecord, "rerecord", false, "take new measurements of real code and replace the recordings")
	cmd.Flags().BoolVar(&accept, "accept", false, acceptUsage)
	cmd.MarkFlagsMutuallyExclusive("part", "rerecord")
	addProgramFlag(cmd)
	return s.heeds(cmd, runFlags+" world")
}

// runPart runs this machine's part of the trials.
func (s *session) runPart(cmd *cobra.Command, r run.Request, names []string) error {
	r.Accepts = false // A part writes no lockfile.
	j, err := s.loadAndPlan(cmd, r, names, onlyNamed, run.Cell.Unavailable)
	if err != nil {
		return err
	}
	if err := cmp.Or(refuseProgram(j.plans, "--part"), publish.CheckFileNames(j.chosen...)); err != nil {
		return err
	}
	if err := prepare(cmd, j); err != nil {
		return err
	}
	ran, err := runMissing(cmd, j.project, j.plans)
	if err != nil {
		return err
	}
	fmt.Fprintf(cmd.OutOrStdout(), "part %d of %d: %s run into %s\n", r.Share.Number, r.Share.Of, number.Counted(ran, "trial"), s.results)
	return nil
}

// recordAnew is `repro run --rerecord`. It replaces the recordings, and then runs as usual; see [run.Request.Rerecord].
func (s *session) recordAnew(cmd *cobra.Command, r run.Request, names []string) error {
	recording := r
	recording.Rerecord, recording.Accepts, r.HasRecorded = true, false, true
	j, err := s.loadAndPlan(cmd, recording, names, onlyNamed, run.Cell.IsRecorded)
	if err != nil {
		return err
	}
	runner := j.project.Runner
	for _, d := range j.chosen {
		if !j.project.Owns(d) && !d.Loose() {
			return fmt.Errorf("%s is built in, so you can replace its recording only in a swimlab checkout; to measure it without recording, use --world with --no-reference", d.Address())
		}
	}
	if err := cmp.Or(runner.Recordable(j.plans), checkPageNames(j)); err != nil {
		return err
	}
	if _, err := figures.Prepare(j.project, j.plans); err != nil { // the run that follows prints its notes
		return err
	}
	// A closed pipe must not kill the command, or the next one would take it for interrupted and measure nothing.
	closedPipe := make(chan os.Signal, 1)
	signal.Notify(closedPipe, syscall.SIGPIPE)
	defer signal.Stop(closedPipe)
	writeNotes(cmd.ErrOrStderr(), runner.ResumeNotes(j.plans))
	done := work{began: time.Now()}
	if done.ran, err = watch(cmd, runner, j.plans, func(progress run.Progress) error {
		return runner.Record(cmd.Context(), j.plans, s.findEditSinceBuild() != "", progress)
	}); err != nil {
		return err
	}
	if err = s.run(cmd, r, names, done); err != nil && cmd.Context().Err() != nil {
		return err // Resuming must not measure again.
	}
	for _, file := range runner.RecordingFiles(j.plans) {
		fmt.Fprintln(cmd.ErrOrStderr(), "Recording:", file)
	}
	return errors.Join(err, runner.EndRecording(j.plans))
}
