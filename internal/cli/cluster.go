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
		Long: `Start members on 127.0.0.1, a process each, that join one another and run the
protocol in real time over UDP and TCP. On a terminal a table stays up to date, members
that are not well first; elsewhere a line a second tells how the group is, and the table
comes at the end. The first
member's address is printed: others, such as "serf agent -join" or "repro join", can
join the group.

A member's status is what most members believe of it. Its health is Lifeguard's local
health score: 0 is healthy, and a new member starts above that until its probes are
acked. Suspicions and false positives are those that the member has seen, whoever began
them. A false positive is a member that was listed as failed and came back, so one
frozen process raises the count at everybody else. Its own incarnation rises, because it
refutes. To freeze a member, give its PID to "kill -STOP", and later to "kill -CONT".

The processes end with this command, however that ends.`,
		Example: `  repro cluster --members 64
  repro cluster --members 8 --for 10s`,
		Args: wants(0, 0, "no arguments"),
		RunE: func(cmd *cobra.Command, _ []string) error {
			if members < 1 || members > maxCluster {
				return fmt.Errorf("--members %d is not valid; want 1 to %d: each is a process", members, maxCluster)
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
	cmd.Flags().IntVar(&members, "members", 8, "how many members")
	cmd.Flags().StringVar(&family, "family", "serf", "whose protocol they speak: serf, consul or plain")
	cmd.Flags().DurationVar(&forLong, "for", 0, "end after so long; 0 runs until Ctrl-C")
	return cmd
}

func checkFor(d time.Duration) error {
	if d < 0 {
		return fmt.Errorf("--for %v is not valid; want a time such as 10s, or 0 for no end", d)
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
		Short:  "Be a member of a loopback cluster, as told on standard input",
		Hidden: true,
		Args:   cobra.NoArgs,
		RunE: func(cmd *cobra.Command, _ []string) error {
			signal.Ignore(os.Interrupt) // it is the parent's to end its members
			return loopback.Serve(cmd.InOrStdin(), cmd.OutOrStdout())
		},
	}
}
