package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"os"
	"os/signal"
	"syscall"

	"github.com/spf13/cobra"

	"github.com/swimlab/swimlab/internal/operate/visit"
	"github.com/swimlab/swimlab/internal/text/table"
	"github.com/swimlab/swimlab/swim/live"
)

// joining has the flags by which a command becomes a member of somebody's group.
type joining struct{ visit.Visit }

func (j *joining) check(address string) error {
	if err := checkFor(j.For); err != nil {
		return err
	}
	return asFailure(j.Check(address))
}

func (j *joining) flags(cmd *cobra.Command) {
	cmd.Flags().StringVar(&j.Family, "family", "serf", "type of cluster: serf, consul or plain (memberlist only, such as Alertmanager)")
	cmd.Flags().StringVar(&j.Preset, "preset", "", "the cluster's timing profile: lan, wan, local or nomad (default: lan, or wan for Nomad servers and Consul's WAN pool)")
	cmd.Flags().BoolVar(&j.FullMember, "full-member", false, "act like a regular agent: gossip suspicions and failures, "+
		"reconnect to dead members and forward events (see --pass-events); requires the correct --preset")
	cmd.Flags().BoolVar(&j.PassEvents, "pass-events", false, "forward Serf user events; if all other agents restart, they may run old events again")
	cmd.Flags().StringVar(&j.Name, "name", "", "name of this member, which must be unique in the cluster (default: repro-HOST-PORT)")
	cmd.Flags().StringVar(&j.Bind, "bind", "", "local IP:PORT to listen on (default: the interface that reaches the cluster, and a free port)")
	cmd.Flags().StringVar(&j.Label, "label", "", "the cluster's memberlist label, if it uses one")
	cmd.Flags().BoolVar(&j.Merge, "merge", false, "if a second cluster contacts this member, let the two clusters merge into one")
	cmd.Flags().StringVar(&j.Key, "key", "", `gossip encryption key in base64, as printed by "serf keygen" (or set REPRO_KEY)`)
	cmd.Flags().StringVar(&j.KeyringFile, "keyring-file", "",
		"Serf or Consul keyring file, which is only read (or set REPRO_KEYRING_FILE)")
}

const replaysEvents = "note: this member forwards user events; if all agents restart without snapshots, they run recent events again\n"

const countsAsInstance = `note: some programs treat every member as one of their instances, including this member.
  Alertmanager may delay notifications by 15 s, and lists this member as a failed peer for 6 hours after it leaves.
  Do not join Olric or Weaviate: they may use this member as a coordinator or data node.
`

// join is a member for as long as do takes, whose context ends with --for, and then says
// goodbye, however the command was ended.
func (j *joining) join(cmd *cobra.Command, address string, do func(context.Context, *live.Member, *live.Subscription) error) error {
	family, _ := live.ParseFamily(j.Family)
	if family == live.Plain {
		fmt.Fprint(cmd.ErrOrStderr(), countsAsInstance)
	}
	if family != live.Plain && (j.FullMember || j.PassEvents) {
		fmt.Fprint(cmd.ErrOrStderr(), replaysEvents)
	}
	fmt.Fprintf(cmd.ErrOrStderr(), "joining through %s (timeout: %v)\n", address, visit.JoinWithin)
	m, events, err := j.Begin(cmd.Context(), cmd.ErrOrStderr(), address)
	if err != nil {
		return asFailure(err)
	}
	ctx, stop := withEnd(cmd.Context(), j.For)
	defer stop()
	// A closed pipe must not kill the process before it has left, or the cluster would see a crash. Ctrl-C also ends `| tee`.
	closedPipe := make(chan os.Signal, 1)
	signal.Notify(closedPipe, syscall.SIGPIPE)
	defer signal.Stop(closedPipe)
	if out, isChecked := cmd.OutOrStdout().(*checkedWriter); isChecked {
		out.onFailure = stop
	}
	err = do(ctx, m, events)
	return cmp.Or(err, asFailure(j.End(m)))
}

// asFailure tells what went wrong in a visit from a mistake in its flags.
func asFailure(err error) error {
	if _, is := errors.AsType[visit.Failure](err); is {
		return failure{err}
	}
	return err
}

func newJoinCommand() *cobra.Command {
	var j joining
	cmd := &cobra.Command{
		Use:   "join HOST:PORT",
		Short: "Join a Serf, Consul or memberlist cluster and log its events",
		Long: `Join a cluster through the member at HOST:PORT, print the membership list, and then log joins,
leaves, failures and suspicions as they happen. When you press Ctrl-C or --for expires, repro
leaves gracefully. It then summarizes the suspicions and the likely cause of any false ones.
The port defaults to 7946.

By default, repro is an observer. It prints its own suspicions and failure detections, but doesn't
gossip them, reconnect to dead members or forward Serf user events. It does answer probes,
acknowledge Serf queries, and take part in key rotation. Set --preset to match the cluster's
timing profile, or the suspicions that repro prints will be unreliable.

In clusters of up to 128 members, an observer announces its join and leave directly to each member.
It also has these side effects:
  - It performs indirect probes for others, so it can keep a member alive that nobody else can
    reach.
  - A push/pull sync with it repairs nothing, which slows recovery in a cluster of one or two
    members.
  - If it loses contact with the cluster, a member that joins through it is isolated until contact
    returns. Don't use it as a join address.
  - Gossip about user events that is sent to it goes no further. In a small cluster, part of a burst
    of events can then wait for a push/pull sync, or be lost if the sender stops first.
    --pass-events avoids nearly all such losses, but restarted agents may then get old events.
  - It counts toward the cluster size but never confirms a suspicion. With exactly three other
    members, this raises the suspicion timeout from 4 s to 11 s.

With --full-member, repro acts like a regular member, and can get healthy members declared dead.

Before you join a production cluster (see also docs/troubleshoot-a-cluster.md):
  - Alertmanager, Olric and Weaviate treat every member, including repro, as one of their instances.
  - Nomad and Consul's WAN pool admit only servers. There, repro can probe members and read
    membership lists, but doesn't become a member.
  - repro doesn't run swimlab's protocol extensions. If the cluster uses the Patience extension,
    repro reports stalled members as dead. Don't use --full-member, which would gossip that.
  - If --name matches a dead member, that member is marked as "left" when repro leaves.

repro reports whether the other members have accepted it, and if not, why. It exits with status 1
if it isn't in their membership lists at the end. Noticing that they can no longer reach it takes
at least 20 seconds.`,
		Example: `  repro join 127.0.0.1:7946
  repro join 127.0.0.1:7946 --preset wan
  repro join 127.0.0.1:9094 --family plain --for 1m
  REPRO_KEY="$(cat office.key)" repro join 127.0.0.1:7946`,
		Args: wants(1, 1, "the address of one member, such as 127.0.0.1:7946"),
		RunE: func(cmd *cobra.Command, args []string) error {
			if err := j.check(args[0]); err != nil {
				return err
			}
			return j.join(cmd, args[0], func(ctx context.Context, m *live.Member, events *live.Subscription) error {
				out := cmd.OutOrStdout()
				listed := m.Status().Listed
				fmt.Fprintln(out, visit.Standing(m))
				t := table.New("members", "member", "address", "status", "incarnation", "tags")
				for _, p := range m.Members() {
					status := p.Status()
					if p.Name == m.Name() && !listed {
						status = "not listed"
					}
					t.Add(printable(p.Name), p.Addr, status, int(p.Incarnation), tagsOf(p.Tags))
				}
				if err := printTable(out, t, "text"); err != nil {
					return err
				}
				w := visit.NewWitness(m)
				j.Watch(ctx, out, events, w)
				fmt.Fprintln(out, "leaving")
				return w.Report(out, columns(out))
			})
		},
	}
	j.flags(cmd)
	cmd.Flags().DurationVar(&j.For, "for", 0, "how long to stay in the cluster (default: until Ctrl-C)")
	return cmd
}
