package cli

import (
	"context"
	"fmt"
	"path/filepath"
	"time"

	"github.com/spf13/cobra"

	"github.com/swimlab/swimlab/internal/lab/datafile"
	"github.com/swimlab/swimlab/internal/operate/visit"
	"github.com/swimlab/swimlab/swim/live"
)

func newCaptureCommand() *cobra.Command {
	var j joining
	var out, license string
	cmd := &cobra.Command{
		Use:   "capture HOST:PORT",
		Short: "Record a cluster's round-trip times and events as a dataset",
		Long: `Join a running cluster, as "repro join" does, and record round-trip times (RTTs), network
coordinates and events in the --out directory. The dataset is named after that directory.

  raw/matrix         median RTTs in µs from this member to the others; the remaining rows
                     are 0 (not measured), because members don't share their measurements
  rtts.jsonl         every RTT sample
  coordinates.jsonl  every member's coordinate, every ten seconds (Serf and Consul only)
  events.jsonl       membership events, with their sources and causes
  members.json       the members, in the same order as the matrix
  nodes.csv          the members' names; you can also refer to a node by its number, from 0
  dataset.yaml, SHA256SUMS, RECORDING.md   metadata and checksums

A second dataset, whose name ends in -estimated, contains RTTs for all pairs of members.
These are estimates from the final Vivaldi coordinates, not measurements.

The directory is written atomically when the capture ends. Press Ctrl-C to stop early and save
the data so far. The command then prints a summary of which members suspected which.`,
		Example: `  repro capture 127.0.0.1:7946 --for 10m --out recordings/office
  REPRO_DATASETS=recordings repro datasets show office office-estimated
  REPRO_DATASETS=recordings repro run vivaldi2004/dimensions --profile smoke --set network.dataset=office-estimated --set system.neighbours=3`,
		Args: wants(1, 1, "the address of one member, such as 127.0.0.1:7946"),
		RunE: func(cmd *cobra.Command, args []string) error {
			if out == "" {
				return fmt.Errorf("--out is required; give the directory to write the dataset to")
			}
			if err := j.check(args[0]); err != nil {
				return err
			}
			if j.For == 0 {
				return fmt.Errorf("--for 0 is not valid; give a duration to record for, such as 10m")
			}
			place, err := filepath.Abs(out)
			if err != nil {
				return err
			}
			r := visit.NewRecording(place, args[0], license, j.Visit)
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
	cmd.Flags().DurationVar(&j.For, "for", 10*time.Minute, "how long to record before leaving the cluster")
	cmd.Flags().StringVar(&out, "out", "", "directory to write the dataset to (required)")
	datafile.AddLicenseFlag(cmd.Flags(), &license, "not stated")
	return cmd
}
