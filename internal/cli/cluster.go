package cli

import (
	"context"
	"fmt"
	"os"
	"os/signal"
	"time"

	"github.com/spf13/cobra"

	"github.com/swimlab/swimlab/internal/operate/cluster"
	"github.com/swimlab/swimlab/internal/operate/visit"
	"github.com/swimlab/swimlab/internal/worlds/loopback"
)

// maxCluster bounds the processes that one command starts.
const maxCluster = 512

func newClusterCommand() *cobra.Command {
	var members int
	var family string
	var forLong time.Duration
	cmd := &cobra.Command{
		Use:   "cluster",
		Short: "Run a cluster of real processes on this machine",
		Long: `Start a cluster on 127.0.0.1 with one process per member. The members run the protocol in real
time over UDP and TCP. The command prints the first member's address, so that you can join the
cluster with "repro join --preset local" or "serf agent -profile local -join".

On a terminal, a live table lists the members, with unhealthy ones first. Otherwise, the command
prints a status line every second and the table at the end. The table shows:

  status           the member's state, according to most running members
  health           the local health score (Lifeguard), where 0 is healthy; a new member's
                   score is higher until its probes are acknowledged
  incarnation      a counter that the member increases to refute a suspicion about itself
  suspicions       suspicions that the member has seen, including those raised by others
  false positives  how often the member saw another member declared dead and then return

To cause a false positive, pause a member with "kill -STOP PID", wait until it is declared dead,
and resume it with "kill -CONT PID". All member processes stop when this command exits.`,
		Example: `  repro cluster --members 64
  repro cluster --members 8 --for 10s`,
		Args: wants(0, 0, "no arguments"),
		RunE: func(cmd *cobra.Command, _ []string) error {
			if members < 1 || members > maxCluster {
				return fmt.Errorf("--members %d is out of range; use 1 to %d, because each member is a separate process", members, maxCluster)
			}
			if err := checkFor(forLong); err != nil {
				return err
			}
			if err := visit.CheckFamily(family); err != nil {
				return err
			}
			command, err := loopback.Itself()
			if err != nil {
				return failure{err}
			}
			ctx, stop := withEnd(cmd.Context(), forLong)
			defer stop()
			out := cmd.OutOrStdout()
			screen := cluster.Screen{Writer: out, Terminal: isTerminal(out), Size: func() (int, int) { return terminalSize(out) }}
			if err := cluster.Watch(ctx, screen, members, family, command); err != nil {
				return failure{err}
			}
			return nil
		},
	}
	cmd.Flags().IntVar(&members, "members", 8, "number of members to start")
	cmd.Flags().StringVar(&family, "family", "serf", "protocol variant: serf, consul or plain (memberlist only)")
	cmd.Flags().DurationVar(&forLong, "for", 0, "how long to run (default: until Ctrl-C)")
	return cmd
}

func checkFor(d time.Duration) error {
	if d < 0 {
		return fmt.Errorf("--for %v is not valid; use a duration such as 10s, or 0 to run until Ctrl-C", d)
	}
	return nil
}

// withEnd is ctx that also ends after d, unless that is 0.
func withEnd(ctx context.Context, d time.Duration) (context.Context, context.CancelFunc) {
	if d == 0 {
		return context.WithCancel(ctx)
	}
	return context.WithTimeout(ctx, d)
}

// newMemberCommand makes "repro member", which other commands start: one process of
// a cluster. It ends with its standard input.
func newMemberCommand() *cobra.Command {
	return &cobra.Command{
		Use:    "member",
		Short:  "Run one member of a local cluster, controlled through standard input",
		Hidden: true,
		Args:   cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			signal.Ignore(os.Interrupt) // it is the parent's to end its members
			return loopback.Serve(cmd.InOrStdin(), cmd.OutOrStdout())
		},
	}
}
