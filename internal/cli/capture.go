package cli

import (
	"context"
	"fmt"
	"path/filepath"
	"time"

	"github.com/spf13/cobra"

	"github.com/swimlab/swimlab/internal/operate/visit"
	"github.com/swimlab/swimlab/swim/live"
)

func newCaptureCommand() *cobra.Command {
	var j joining
	var out, licence string
	cmd := &cobra.Command{
		Use:   "capture HOST:PORT",
		Short: "Save a cluster's round trips, coordinates and events as a dataset",
		Long: `Join a running group as "repro join" does, and write what was seen into the folder
--out, whose name becomes the dataset's:

  raw/matrix         round trips in µs: the medians of this member's own probes in its row;
                     nobody else tells of theirs, so the other rows are 0: not measured
  rtts.jsonl         every round trip measured
  coordinates.jsonl  every member's coordinate, every ten seconds (families serf and consul)
  events.jsonl       what happened, by whom, and why
  members.json       the members, in the order of the matrix
  dataset.yaml, SHA256SUMS, RECORDING.md

Beside it, OUT-estimated holds the round trips of all pairs as the last coordinates
estimate them: Vivaldi's opinion and no measurement.

The folder is written at the end, whole or not at all. Ctrl-C ends early and keeps what
there is. Last it prints who accused whom, as "repro join" does.`,
		Example: `  repro capture 127.0.0.1:7946 --for 10m --out recordings/office
  REPRO_DATASETS=recordings repro datasets show office office-estimated
  REPRO_DATASETS=recordings repro run vivaldi2004/dimensions --profile smoke --set network.dataset=office-estimated --set system.neighbours=3`,
		Args: wants(1, 1, "the address of one member, such as 127.0.0.1:7946"),
		RunE: func(cmd *cobra.Command, args []string) error {
			if out == "" {
				return fmt.Errorf("--out is missing; want the folder to write, whose name becomes the dataset's")
			}
			if err := j.check(args[0]); err != nil {
				return err
			}
			if j.For == 0 {
				return fmt.Errorf("--for 0 is not valid; want how long to record, such as 10m")
			}
			place, err := filepath.Abs(out)
			if err != nil {
				return err
			}
			r := visit.NewRecording(place, args[0], licence, j.Visit)
			if err := r.CheckPlace(); err != nil {
				return fmt.Errorf("--out: %w", err)
			}
			return j.join(cmd, args[0], func(ctx context.Context, m *live.Member, events *live.Subscription) error {
				fmt.Fprintf(cmd.ErrOrStderr(), "%s; recording for %v, or until Ctrl-C\n", visit.Standing(m), j.For)
				r.Watch(ctx, m, events)
				written, err := r.Write()
				if err != nil {
					return failure{err}
				}
				for _, dir := range written {
					fmt.Fprintf(cmd.OutOrStdout(), "%s is in %s\n", filepath.Base(dir), dir)
				}
				return r.Witness.Report(cmd.OutOrStdout(), columns(cmd.OutOrStdout()))
			})
		},
	}
	j.flags(cmd)
	cmd.Flags().DurationVar(&j.For, "for", 10*time.Minute, "record so long, and leave")
	cmd.Flags().StringVar(&out, "out", "", "the folder to write")
	cmd.Flags().StringVar(&licence, "licence", "not stated", "the dataset's licence")
	return cmd
}
