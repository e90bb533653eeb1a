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

	"github.com/swimlab/swimlab/internal/publish/draw/table"
	"github.com/swimlab/swimlab/swim/live"
	"github.com/swimlab/swimlab/swim/live/serf"
	"github.com/swimlab/swimlab/swim/live/wire"
)

// joining is how a command becomes a member of somebody's group.
type joining struct {
	family, name, bind, label string
	key, keyringFile          string
	merge                     bool
	forLong                   time.Duration
	ring                      *wire.Keyring
	started                   time.Time
}

func (j *joining) flags(cmd *cobra.Command) {
	cmd.Flags().StringVar(&j.family, "family", "serf", "whose group it is: serf, consul or plain (memberlist alone, as Alertmanager)")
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

// begin starts the member and has it join, and waits for a moment until it is listed. Problems is
// told of what may take a while, or goes wrong.
func (j *joining) begin(ctx context.Context, problems io.Writer, address string) (*live.Member, *live.Subscription, error) {
	transport, err := live.Listen(j.bind)
	if err != nil {
		return nil, nil, failure{err}
	}
	name := j.name
	if name == "" {
		host, _ := os.Hostname()
		name = fmt.Sprintf("repro-%s-%d", cmp.Or(host, "here"), transport.Addr().Port())
	}
	cfg := live.LAN(name)
	cfg.Transport = transport
	cfg.Family, _ = live.ParseFamily(j.family) // checked
	cfg.Keys, cfg.KeyringFile, cfg.Label, cfg.RefuseMerge = j.ring, j.keyringFile, j.label, !j.merge
	j.started = time.Now()
	m, err := live.Start(cfg)
	if err != nil {
		return nil, nil, failure{err}
	}
	events, joining := m.Subscribe(4096), m.Subscribe(4096)
	fmt.Fprintf(problems, "joining by way of %s, within %v\n", address, joinWithin)
	within, cancel := context.WithTimeout(ctx, joinWithin)
	defer cancel()
	if _, err := m.Join(within, address); err != nil {
		_ = m.Shutdown()
		if ctx.Err() != nil {
			return nil, nil, ctx.Err()
		}
		return nil, nil, failure{fmt.Errorf("%w%s", err, j.hint(err))}
	}
	defer joining.Close()
	for soon := time.After(listWithin); ; {
		select {
		case e := <-joining.C:
			switch {
			case e.Kind == live.NameConflict && e.Member == name:
				_ = m.Shutdown()
				return nil, nil, failure{fmt.Errorf("the name %s is that of a member at %v; want another --name", printable(name), e.Addr)}
			case e.Kind == live.Listed:
				return m, events, nil
			}
		case <-soon:
			return m, events, nil
		case <-ctx.Done():
			return m, events, nil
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
	case errors.Is(err, wire.Incompatible):
		return "\nIs the group of another --family? See `repro join --help`."
	case errors.Is(err, syscall.ECONNREFUSED):
		return "\nNobody listens there."
	}
	return fmt.Sprintf("\nIs this the address of its gossip, whose port is usually %d? Has the group a --label?", live.DefaultPort)
}

// join is a member for as long as do takes, whose context ends with --for, and then says
// goodbye, however the command was ended.
func (j *joining) join(cmd *cobra.Command, address string, do func(context.Context, *live.Member, *live.Subscription) error) error {
	m, events, err := j.begin(cmd.Context(), cmd.ErrOrStderr(), address)
	if err != nil {
		return err
	}
	ctx, stop := withEnd(cmd.Context(), j.forLong)
	defer stop()
	err = do(ctx, m, events)
	listed := m.Status().Listed
	ctx, cancel := context.WithTimeout(context.Background(), 5*time.Second)
	defer cancel()
	gone := cmp.Or(m.Leave(ctx), m.Shutdown())
	switch {
	case err != nil:
		return err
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
end of --for, leaves the group as a member does that leaves of its own will. Last comes
who accused whom in that time, and who is likely to blame if that was wrong.

The new member answers probes and gossips updates like any other agent of the cluster.
It acks Serf's queries ("serf reachability") and, where the group encrypts (--key or
--keyring-file), changes its keys with the others ("serf keys").

It says when the others list it and, if they do not, why. If they do not in the end, the
exit status is 1; it takes at least 20 s to notice that they no longer reach it.
Its goodbye also marks a failed member of the same --name as left.`,
		Example: `  repro join 127.0.0.1:7946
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
	overTCP := map[string]bool{}
	for {
		select {
		case <-ctx.Done():
			return
		case e, more := <-events.C:
			if !more {
				return
			}
			w.hear(e)
			text := e.String()
			if e.Kind == live.StreamAcked {
				if overTCP[e.Member] {
					continue
				}
				overTCP[e.Member] = true
				text += " (repeats are counted at the end)"
			}
			if e.Kind == live.OtherGroup && j.merge {
				text += "; the two become one"
			} else if e.Kind == live.OtherGroup {
				text += "; it was refused, or the two would become one (--merge)"
			}
			fmt.Fprintf(out, "%s  %s\n", j.started.Add(e.At).Format("15:04:05.000"), printable(text))
		}
	}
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

// asked is what came of a question.
type asked struct {
	Query   string   `json:"query"`
	Asked   int      `json:"asked"` // members
	Acks    []answer `json:"acks"`
	Answers []answer `json:"answers"`
	Missing []string `json:"missing"` // who was asked and has not acked
}

type answer struct {
	From    string  `json:"from"`
	AfterMs float64 `json:"after_ms"`
	Payload *string `json:"payload,omitempty"`
}

func newQueryCommand(s *session) *cobra.Command {
	var j joining
	var q serf.Question
	var tags []string
	cmd := &cobra.Command{
		Use:   "query HOST:PORT NAME [PAYLOAD]",
		Short: "Send a query to a Serf or Consul cluster, as \"serf query\" does",
		Long: `Join the cluster through one of its members, wait until the others know of it, send the
query, print acks and answers as they arrive, and leave.

Everybody acks at once that the query has arrived, unless --no-ack is given, so that a
query that nobody answers tells who can be reached. Of those alive that were asked and
did not ack, the names come last. --tag takes a regular expression that must have a
match in the tag; several filters must all pass.`,
		Example: `  repro query 127.0.0.1:7946 load
  repro query 127.0.0.1:7946 deploy v2 --tag 'role=^(web|api)$' --timeout 10s
  repro query 127.0.0.1:7946 load --node ada --node bert --relay-factor 2 --format json`,
		Args: wants(2, 3, "the address of one member and the name of a query, such as 127.0.0.1:7946 load, and at most a payload"),
		RunE: func(cmd *cobra.Command, args []string) error {
			q.Name = args[1]
			if len(args) > 2 {
				q.Payload = []byte(args[2])
			}
			var err error
			if q.Tags, err = tagFilters(tags); err != nil {
				return err
			}
			if err := q.Validate(); err != nil {
				return err
			}
			if err := j.check(args[0]); err != nil {
				return err
			}
			if j.family == "plain" || j.family == "alertmanager" || j.family == "memberlist" {
				return fmt.Errorf("--family %s is not valid here: its members know no queries; want serf or consul", j.family)
			}
			out := cmd.OutOrStdout()
			if s.format != "text" {
				out = io.Discard
			}
			var result *asked
			err = j.join(cmd, args[0], func(ctx context.Context, m *live.Member, _ *live.Subscription) (err error) {
				result, err = ask(ctx, out, m, q)
				return err
			})
			if err != nil {
				return err
			}
			return s.printAsked(cmd.OutOrStdout(), result, q.NoAcks)
		},
	}
	j.flags(cmd)
	cmd.Flags().StringArrayVar(&q.Nodes, "node", nil, "ask this member; may be repeated (default: all)")
	cmd.Flags().StringArrayVar(&tags, "tag", nil, "ask those whose tag has a match, as role=^web; may be repeated")
	cmd.Flags().BoolVar(&q.NoAcks, "no-ack", false, "do not have everybody say that the query has arrived")
	cmd.Flags().IntVar(&q.Relays, "relay-factor", 0, "through how many other members each answer comes once more")
	cmd.Flags().DurationVar(&q.Timeout, "timeout", 0, "wait for answers so long (default: Serf's, 3.2s in a group of up to 8, 6.4s up to 98)")
	return s.heeds(cmd, "format")
}

func tagFilters(texts []string) (map[string]string, error) {
	tags := map[string]string{}
	for _, text := range texts {
		tag, expr, ok := strings.Cut(text, "=")
		if _, twice := tags[tag]; !ok || tag == "" || twice {
			return nil, fmt.Errorf("--tag %q is not valid; want tag=expression, such as role=^web, and each tag once", text)
		}
		tags[tag] = expr
	}
	return tags, nil
}

// ask asks once the group has heard of the member, and gives what has come when the
// question's time is over.
func ask(ctx context.Context, out io.Writer, m *live.Member, q serf.Question) (*asked, error) {
	t := time.NewTimer(m.RetransmitTime())
	defer t.Stop()
	select {
	case <-t.C:
	case <-ctx.Done():
		return nil, ctx.Err()
	}
	a := &asked{Query: q.Name, Acks: []answer{}, Answers: []answer{}, Missing: []string{}}
	waits := map[string]bool{}
	for _, p := range m.Members() {
		if p.State.InGroup() && q.Asks(p.Name, p.Tags) {
			a.Asked++
			waits[p.Name] = true
		}
	}
	if a.Asked == 0 {
		return nil, fmt.Errorf("none of %d members has such a name and tags; `repro join` lists what they have", m.GroupSize())
	}
	answers, err := m.Ask(ctx, q)
	if err != nil {
		return nil, failure{err}
	}
	fmt.Fprintf(out, "%s asks %d of %d members\n", printable(m.Name()), a.Asked, m.GroupSize())
	for x := range answers {
		what, text, payload := "answer", "  "+lines(x.Payload), string(x.Payload)
		came := answer{x.From, float64(x.After.Microseconds()) / 1e3, &payload}
		if x.Ack {
			what, text, came.Payload = "ack", "", nil
			delete(waits, x.From)
			a.Acks = append(a.Acks, came)
		} else {
			a.Answers = append(a.Answers, came)
		}
		fmt.Fprintf(out, "%8v  %-6s  %s%s\n", x.After.Round(100*time.Microsecond), what, printable(x.From), text)
	}
	if !q.NoAcks {
		for _, p := range m.Members() {
			if waits[p.Name] {
				a.Missing = append(a.Missing, p.Name)
			}
		}
	}
	return a, nil
}

// lines is what somebody answered, its lines under one another.
func lines(payload []byte) string {
	all := strings.Split(strings.TrimRight(string(payload), "\n"), "\n")
	for i := range all {
		all[i] = printable(all[i])
	}
	return strings.Join(all, "\n                    ")
}

// printAsked prints the summary as text, below the answers that are there already, and all
// of it in other formats.
func (s *session) printAsked(out io.Writer, a *asked, noAcks bool) error {
	if s.format != "text" {
		t := table.New("answers", "member", "what", "after (ms)", "payload")
		for _, x := range a.Acks {
			t.Add(printable(x.From), "ack", table.Fixed(x.AfterMs, 1), "")
		}
		for _, x := range a.Answers {
			t.Add(printable(x.From), "answer", table.Fixed(x.AfterMs, 1), printable(*x.Payload))
		}
		return s.print(out, a, t)
	}
	if !noAcks {
		fmt.Fprintf(out, "%d of %d acked; ", len(a.Acks), a.Asked)
	}
	fmt.Fprintf(out, "%d answered\n", len(a.Answers))
	if len(a.Missing) > 0 {
		fmt.Fprintf(out, "no ack of %s\n", printable(strings.Join(a.Missing, ", ")))
	}
	return nil
}
