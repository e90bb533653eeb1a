package cli

import (
	"fmt"

	"github.com/spf13/cobra"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/trial"
)

// traceFormat validates the --format of `repro trace`, and returns it as [trial.TraceOptions] expects it.
func traceFormat(cmd *cobra.Command, format string) (string, error) {
	switch format {
	case "text":
		return "", nil
	case "json", "markdown": // releases have accepted and ignored these
		warnOfFormer(cmd, "--format has no effect on `repro trace` unless it is jsonl or csv")
		return "", nil
	case "jsonl", "csv":
		for _, flag := range []string{"summary", "picture", "search"} {
			if cmd.Flags().Changed(flag) {
				return "", fmt.Errorf("--format %s can't be combined with --%s; remove one of them", format, flag)
			}
		}
		return format, nil
	}
	return "", fmt.Errorf("unknown format %q%s; expected text, jsonl or csv", format, define.DidYouMean(format, []string{"text", "jsonl", "csv"}))
}

// exportEvents streams the rows of one trial to standard output, and names the trial on standard error.
func exportEvents(cmd *cobra.Command, l *lab.Lab, p *run.Plan, options trial.TraceOptions) error {
	cell, spec, err := l.FirstTrial(p, options.Seed)
	if err != nil {
		return err
	}
	if cell != run.OnlyCell {
		options.Configuration = cell
	}
	fmt.Fprintf(cmd.ErrOrStderr(), "%s, %s, seed %d%s\n", p.Definition.Address(), configuration(cell), options.Seed, choice(p))
	if _, runs, _ := trial.Unpool(spec); runs > 1 {
		fmt.Fprintf(cmd.ErrOrStderr(), "This trial's metrics combine %d runs (run.pool). The events are those of the first run.\n", runs)
	}
	_, err = l.Trace(cmd.Context(), p, options.Seed, options, cmd.OutOrStdout())
	return err
}
