package cli

import (
	"cmp"
	"context"
	"encoding/base64"
	"errors"
	"fmt"
	"io"
	"net"
	"net/netip"
	"os"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/spf13/cobra"

	"github.com/swimlab/swimlab/internal/text/table"
	"github.com/swimlab/swimlab/swim/live"
	"github.com/swimlab/swimlab/swim/live/serf"
	"github.com/swimlab/swimlab/swim/live/wire"
)

// joining is how a command becomes a member of somebody's group.
type joining struct {
	family, name, bind, label string
	key, keyringFile          string
	preset                    string // empty: lan, or what the group turns out to have
	merge, fullMember         bool
	passEvents                bool
	serversOnly               string // whose group it is, if it admits no others
	forLong                   time.Duration
	ring                      *wire.Keyring
	started                   time.Time
}

func (j *joining) flags(cmd *cobra.Command) {
	cmd.Flags().StringVar(&j.family, "family", "serf", "whose group it is: serf, consul or plain (memberlist alone, as Alertmanager)")
	cmd.Flags().StringVar(&j.preset, "preset", "", "the group's timeouts: lan, wan or local, as Serf's profiles; nomad is wan (default: lan; wan among servers of Nomad or Consul's WAN)")
	cmd.Flags().BoolVar(&j.fullMember, "full-member", false, "spread own suspicions and verdicts, reconnect to failed members and "+
		"pass on events, as an agent does; agents that all restart meanwhile may run old events again; give the right --preset")
	cmd.Flags().BoolVar(&j.passEvents, "pass-events", false, "pass on Serf's user events; agents that all restart meanwhile may run old events again")
	cmd.Flags().StringVar(&j.name, "name", "", "own name, which nobody else in the group may have (default: repro-HOST-PORT)")
	cmd.Flags().StringVar(&j.bind, "bind", "", `own address, "ip:port" (default: that from which the other is reached, and any port)`)
	cmd.Flags().StringVar(&j.label, "label", "", "the group's label, if its members are configured with one")
	cmd.Flags().BoolVar(&j.merge, "merge", false, "let another group whose members come upon this one become one with it")
	cmd.Flags().StringVar(&j.key, "key", "", `the group's key, in base64, as "serf keygen" prints it (or REPRO_KEY)`)
	cmd.Flags().StringVar(&j.keyringFile, "keyring-file", "", "file of the group's keys, as Serf's and Consul's agents keep it; it is written when the group changes them (or REPRO_KEYRING_FILE)")
}

func checkFamily(family string) error {
	if _, err := live.ParseFamily(family); err != nil {
		return fmt.Errorf("--family %q is not valid; want serf, consul or plain", family)
	}
	return nil
}

// profiles are the values of --preset.
var profiles = map[string]func(name string) live.Config{"": live.LAN, "lan": live.LAN, "wan": live.WAN, "nomad": live.WAN, "local": live.Local}

const countsAsInstance = `note: some programs count every member as one of their instances, this one too.
  Alertmanager may wait 15 s longer to notify, and lists it as a failed peer for 6 hours after it has left.
  Olric may take it for its coordinator, and Weaviate for a data node: do not join these.
`

const (
	// joinWithin is how long a group may take to answer.
	joinWithin = 15 * time.Second
	// listWithin is how long it may take, as a rule, until a member shows that it lists the new one.
	listWithin = 3 * time.Second
)

// check refuses what cannot be, before anything is sent, and completes the rest.
func (j *joining) check(address string) error {
	if err := checkFor(j.forLong); err != nil {
		return err
	}
	if err := checkFamily(j.family); err != nil {
		return err
	}
	if profiles[j.preset] == nil {
		return fmt.Errorf("--preset %q is not valid; want lan, wan, nomad or local", j.preset)
	}
	if len(j.name) > live.MaxName {
		return fmt.Errorf("--name: %d bytes are not valid; want at most %d", len(j.name), live.MaxName)
	}
	var err error
	if j.ring, j.keyringFile, err = j.keys(); err != nil {
		return err
	}
	host, port, err := net.SplitHostPort(address)
	if err != nil {
		host, port = address, strconv.Itoa(live.DefaultPort)
	}
	if n, err := strconv.ParseUint(port, 10, 16); err != nil || n == 0 || host == "" {
		return fmt.Errorf("address %q is not valid; want host or host:port, such as 127.0.0.1:7946", address)
	}
	if j.bind == "" {
		// Asking the system for the way sends nothing.
		way, err := net.Dial("udp", net.JoinHostPort(host, port))
		if err != nil {
			return failure{fmt.Errorf("there is no way to %s: %w", address, err)}
		}
		defer way.Close()
		j.bind = netip.AddrPortFrom(way.LocalAddr().(*net.UDPAddr).AddrPort().Addr(), 0).String()
	}
	if _, err := netip.ParseAddrPort(j.bind); err != nil {
		return fmt.Errorf("--bind %q is not valid; want ip:port", j.bind)
	}
	return nil
}

// start starts the member, alone.
func (j *joining) start() (*live.Member, error) {
	transport, err := live.Listen(j.bind)
	if err != nil {
		return nil, err
	}
	name := j.name
	if name == "" {
		host, _ := os.Hostname()
		name = fmt.Sprintf("repro-%s-%d", cmp.Or(host, "here"), transport.Addr().Port())
	}
	cfg := profiles[j.preset](name)
	cfg.Transport, cfg.Visitor, cfg.VisitorPassesEvents = transport, !j.fullMember, j.passEvents
	cfg.Family, _ = live.ParseFamily(j.family) // checked
	cfg.Keys, cfg.KeyringFile, cfg.Label, cfg.RefuseMerge = j.ring, j.keyringFile, j.label, !j.merge
	cfg.Limits.StreamBytes = live.MaxStreamBytes // an application's state may be as large as memberlist allows
	j.started = time.Now()
	return live.Start(cfg)
}

// begin starts the member and has it join, and waits for a moment until it is listed. Problems is
// told of what may take a while, or goes wrong.
func (j *joining) begin(ctx context.Context, problems io.Writer, address string) (*live.Member, *live.Subscription, error) {
	m, err := j.start()
	if err != nil {
		return nil, nil, failure{err}
	}
	events, joining := m.Subscribe(4096), m.Subscribe(4096)
	defer joining.Close()
	within, cancel := context.WithTimeout(ctx, joinWithin)
	defer cancel()
	joined, err := m.Join(within, address)
	if err == nil && joined == 0 {
		_ = m.Shutdown()
		return nil, nil, failure{fmt.Errorf("%s is this command's own address; want a member's, or another --bind", address)}
	}
	if err != nil {
		_ = m.Shutdown()
		if ctx.Err() != nil {
			return nil, nil, ctx.Err()
		}
		return nil, nil, failure{fmt.Errorf("%w%s", err, j.hint(err))}
	}
	if j.serversOnly = serversOnly(m); j.serversOnly != "" {
		if j.preset == "" { // nobody has listed it, so it can begin again
			_ = m.Shutdown()
			j.preset = "wan"
			return j.begin(ctx, problems, address)
		}
		fmt.Fprintf(problems, "%s admits servers only, so they will not list this member. It still probes them, with --preset %s,\nand reads their lists; their gossip does not reach it.\n", j.serversOnly, j.preset)
		return m, events, nil
	}
	if err := awaitListing(ctx, m, joining, address); err != nil {
		_ = m.Shutdown()
		return nil, nil, err
	}
	return m, events, nil
}

// serversOnly names the group if its members' tags show that it admits no others; otherwise it is empty.
func serversOnly(m *live.Member) string {
	for _, p := range m.Members() {
		switch role := p.Tags["role"]; {
		case p.Name == m.Name():
		case role == "nomad":
			return "Nomad's group"
		case role != "consul" || !strings.HasSuffix(p.Name, "."+p.Tags["dc"]) || p.Tags["wan_join_port"] != "":
			return "" // in the WAN a server's name ends with its data centre; only in the LAN it names its WAN port
		}
	}
	if m.GroupSize() == 1 {
		return ""
	}
	return "Consul's WAN group"
}

// awaitListing waits for a moment until somebody shows that it lists the member. It fails if the name is taken.
func awaitListing(ctx context.Context, m *live.Member, events *live.Subscription, address string) error {
	for soon := time.After(listWithin); ; {
		select {
		case e := <-events.C:
			switch {
			case e.Kind == live.NameConflict && e.Member == m.Name():
				return failure{fmt.Errorf("the name %s is that of a member at %v; want another --name", printable(m.Name()), e.Addr)}
			case e.Kind == live.Listed:
				return nil
			}
		case <-soon:
			// The contact's second list tells whether it ignores this member, which would look like a firewall.
			again, cancel := context.WithTimeout(ctx, listWithin)
			_, _ = m.Join(again, address)
			cancel()
			return nil
		case <-ctx.Done():
			return nil
		}
	}
}

// hint is what an operator may have meant who cannot join.
func (j *joining) hint(err error) string {
	switch {
	case errors.Is(err, wire.NotDecrypted) && j.ring == nil:
		return "\nThe group encrypts: give its key by REPRO_KEY, --key or --keyring-file."
	case errors.Is(err, wire.NotDecrypted):
		return "\nThe group has another key, or none."
	case errors.Is(err, wire.WrongLabel):
		return "\nThe group has another label, or none: see --label."
	case errors.Is(err, wire.Incompatible):
		return "\nIs the group of another --family? See `repro join --help`."
	case errors.Is(err, syscall.ECONNREFUSED):
		return fmt.Sprintf("\nNobody listens there. A host alone means port %d; Consul gossips at 8301, Nomad at 4648, Alertmanager at 9094.", live.DefaultPort)
	}
	return fmt.Sprintf("\nIs this the address of its gossip, whose port is usually %d? Has the group a --label?", live.DefaultPort)
}

const replaysEvents = "note: this member passes on user events; if all agents restart without snapshots, they run the recent ones again\n"

// join is a member for as long as do takes, whose context ends with --for, and then says
// goodbye, however the command was ended.
func (j *joining) join(cmd *cobra.Command, address string, do func(context.Context, *live.Member, *live.Subscription) error) error {
	family, _ := live.ParseFamily(j.family)
	if family == live.Plain {
		fmt.Fprint(cmd.ErrOrStderr(), countsAsInstance)
	}
	if family != live.Plain && (j.fullMember || j.passEvents) {
		fmt.Fprint(cmd.ErrOrStderr(), replaysEvents)
	}
	fmt.Fprintf(cmd.ErrOrStderr(), "joining by way of %s, within %v\n", address, joinWithin)
	m, events, err := j.begin(cmd.Context(), cmd.ErrOrStderr(), address)
	if err != nil {
		return err
	}
	ctx, stop := withEnd(cmd.Context(), j.forLong)
	defer stop()
	err = do(ctx, m, events)
	listed := m.Status().Listed
	ctx, cancel := context.WithTimeout(context.Background(), max(5*time.Second, 2*m.RetransmitTime()))
	defer cancel()
	gone := cmp.Or(m.Leave(ctx), m.Shutdown())
	switch {
	case err != nil:
		return err
	case !listed && j.serversOnly != "":
		return failure{fmt.Errorf("%s was not a member: %s admits servers only", printable(m.Name()), j.serversOnly)}
	case !listed:
		return failure{fmt.Errorf("%s was not a member in the end: the others did not list it", printable(m.Name()))}
	case gone != nil:
		return failure{gone}
	}
	return nil
}

// standing says whether the member is one.
func standing(m *live.Member) string {
	if !m.Status().Listed {
		return fmt.Sprintf("%s at %v is not known to be a member yet: nobody has shown that it lists it", printable(m.Name()), m.Addr())
	}
	return fmt.Sprintf("%s is a member at %v, of %d", printable(m.Name()), m.Addr(), m.GroupSize())
}

func newJoinCommand() *cobra.Command {
	var j joining
	cmd := &cobra.Command{
		Use:   "join HOST:PORT",
		Short: "Join a Serf, Consul or memberlist cluster and log its events",
		Long: `Join the group through one of its members, print who is in it, and then what
happens: who joined, left and failed, and who suspected whom, and why. Ctrl-C, or the
end of --for, leaves the group gracefully. A summary then says who accused whom in
that time, and who is likely to blame if the accusations were wrong.

Programs such as Alertmanager, Olric and Weaviate count every member as one of their
instances, this one too; swim/live/OPERATING.md says what follows. Nomad's group and
Consul's WAN admit servers only: there it can probe and read lists, and is no member.

It is an observer: it prints its own suspicions and verdicts, but tells them to nobody and
brings no failed member back, unless --full-member is given. They are only right with the
group's --preset. It prints Serf's user events and passes none on. It answers probes, acks
Serf's queries ("serf reachability") and, where the group encrypts (--key or --keyring-file),
changes its keys with the others ("serf keys").

It says when the others list it and, if they do not, why. If they do not in the end, the
exit status is 1; it takes at least 20 s to notice that they no longer reach it.
When it leaves, that also marks a failed member of the same --name as left.`,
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
				fmt.Fprintln(out, standing(m))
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
				w := newWitness(m)
				j.watch(ctx, out, events, w)
				fmt.Fprintln(out, "leaving")
				return w.report(out)
			})
		},
	}
	j.flags(cmd)
	cmd.Flags().DurationVar(&j.forLong, "for", 0, "leave after so long; 0 stays until Ctrl-C")
	return cmd
}

// watch prints the events, with the time of each. Behind a firewall every probe is answered over TCP
// only, which would hide all else: that is printed once for each member, and counted at the end.
func (j *joining) watch(ctx context.Context, out io.Writer, events *live.Subscription, w *witness) {
	printed := map[string]bool{}
	for {
		select {
		case <-ctx.Done():
			return
		case e, more := <-events.C:
			if !more {
				return
			}
			w.hear(e)
			if text, once := j.describe(e, w.self); text != "" && !printed[text] {
				fmt.Fprintf(out, "%s  %s\n", j.started.Add(e.At).Format("15:04:05.000"), printable(text))
				if once {
					printed[text] = true
				}
			}
		}
	}
}

// describe is the text of an event, empty if it is not to be printed, and whether once is enough.
func (j *joining) describe(e live.Event, self string) (text string, once bool) {
	switch text = e.String(); {
	case e.Kind == live.StreamAcked:
		_, text, _ = strings.Cut(text, " ") // without its time, so that repeats read the same
		return text + " (repeats are counted at the end)", true
	case e.Kind == live.UserMessage && e.Member == "":
		return "the application gossips messages of its own, which are not shown", true
	case (e.Kind == live.Unlisted || e.Kind == live.Unreached) && j.serversOnly != "":
		return "", false
	case (e.Kind == live.Suspected || e.Kind == live.Failed) && printable(e.By) == self && !j.fullMember:
		text += " (not told to the group)"
	case e.Kind == live.OtherGroup && j.merge:
		text += "; the two become one"
	case e.Kind == live.OtherGroup:
		text += "; it was refused, or the two would become one (--merge)"
	}
	return text, false
}

// keys gives the group's keys, nil for none, and the file that they are kept in, if any. They
// come from flags or, so that other users of the machine do not see them, from the
// environment; they are never printed.
func (j *joining) keys() (*wire.Keyring, string, error) {
	key, file := cmp.Or(j.key, os.Getenv("REPRO_KEY")), cmp.Or(j.keyringFile, os.Getenv("REPRO_KEYRING_FILE"))
	switch {
	case key != "" && file != "":
		return nil, "", errors.New("--key and --keyring-file (or REPRO_KEY and REPRO_KEYRING_FILE) are both set; want one of them")
	case key != "":
		ring, err := parseKey(key)
		return ring, "", err
	case file != "":
		ring, err := serf.LoadKeyring(file)
		if err != nil {
			return nil, "", fmt.Errorf("--keyring-file: %w", err)
		}
		return ring, file, nil
	}
	return nil, "", nil
}

func parseKey(text string) (*wire.Keyring, error) {
	const want = "want 16, 24 or 32 bytes in base64, as `serf keygen` prints them"
	key, err := base64.StdEncoding.DecodeString(text)
	if err != nil {
		return nil, fmt.Errorf("--key: %d characters that are not base64; %s", len(text), want)
	}
	ring, err := wire.NewKeyring(key)
	if err != nil {
		return nil, fmt.Errorf("--key: %d characters for %d bytes; %s", len(text), len(key), want)
	}
	return ring, nil
}
