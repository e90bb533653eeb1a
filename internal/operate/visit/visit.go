// Package visit makes a command a member of somebody's running group: it joins, hears who accuses whom, records round trips and leaves.
package visit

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

	"github.com/swimlab/swimlab/internal/text/table"
	"github.com/swimlab/swimlab/swim/live"
	"github.com/swimlab/swimlab/swim/live/serf"
	"github.com/swimlab/swimlab/swim/live/wire"
)

// Visit is how a command becomes a member. Its exported fields are the command's flags, and errors call them so.
type Visit struct {
	Family, Name, Bind, Label     string
	Key, KeyringFile              string
	Preset                        string // empty: lan, or what the group turns out to have
	Merge, FullMember, PassEvents bool
	For                           time.Duration

	serversOnly string // whose group it is, if it admits no others
	ring        *wire.Keyring
	started     time.Time
}

// Failure is an error of the network or the group, and no mistake in the flags.
type Failure struct{ error }

func (f Failure) Unwrap() error { return f.error }

// CheckFamily refuses an unknown value of --family.
func CheckFamily(family string) error {
	if _, err := live.ParseFamily(family); err != nil {
		return fmt.Errorf("--family %q is not valid; expected serf, consul or plain", family)
	}
	return nil
}

// profiles are the values of --preset.
var profiles = map[string]func(name string) live.Config{"": live.LAN, "lan": live.LAN, "wan": live.WAN, "nomad": live.WAN, "local": live.Local}

// JoinWithin is how long a group may take to answer.
const JoinWithin = 15 * time.Second

// ListWithin is how long it may take, as a rule, until a member shows that it lists the new one. Tests raise it, so that
// a busy machine can't fail them.
var ListWithin = 3 * time.Second

// Check refuses what cannot be, before anything is sent, and completes the rest.
func (j *Visit) Check(address string) error {
	if err := CheckFamily(j.Family); err != nil {
		return err
	}
	if profiles[j.Preset] == nil {
		return fmt.Errorf("--preset %q is not valid; expected lan, wan, nomad or local", j.Preset)
	}
	if len(j.Name) > live.MaxName {
		return fmt.Errorf("--name is too long (%d bytes); use at most %d", len(j.Name), live.MaxName)
	}
	var err error
	if j.ring, err = j.keys(); err != nil {
		return err
	}
	host, port, err := net.SplitHostPort(address)
	if err != nil {
		host, port = address, strconv.Itoa(live.DefaultPort)
	}
	if n, err := strconv.ParseUint(port, 10, 16); err != nil || n == 0 || host == "" {
		return fmt.Errorf("address %q is not valid; expected host or host:port, such as 127.0.0.1:7946", address)
	}
	if j.Bind == "" {
		// Asking the system for the way sends nothing.
		way, err := net.Dial("udp", net.JoinHostPort(host, port))
		if err != nil {
			return Failure{fmt.Errorf("can't reach %s: %w", address, err)}
		}
		defer way.Close()
		j.Bind = netip.AddrPortFrom(way.LocalAddr().(*net.UDPAddr).AddrPort().Addr(), 0).String()
	}
	if _, err := netip.ParseAddrPort(j.Bind); err != nil {
		return fmt.Errorf("--bind %q is not valid; expected ip:port", j.Bind)
	}
	return nil
}

// start starts the member, alone.
func (j *Visit) start() (*live.Member, error) {
	transport, err := live.Listen(j.Bind)
	if err != nil {
		return nil, err
	}
	name := j.Name
	if name == "" {
		host, _ := os.Hostname()
		name = fmt.Sprintf("repro-%s-%d", cmp.Or(host, "here"), transport.Addr().Port())
	}
	cfg := profiles[j.Preset](name)
	cfg.Transport, cfg.Visitor, cfg.VisitorPassesEvents = transport, !j.FullMember, j.PassEvents
	cfg.Family, _ = live.ParseFamily(j.Family) // checked
	cfg.Keys, cfg.Label, cfg.RefuseMerge = j.ring, j.Label, !j.Merge
	cfg.Limits.StreamBytes = live.MaxStreamBytes // an application's state may be as large as memberlist allows
	j.started = time.Now()
	return live.Start(cfg)
}

// Begin starts the member and has it join, and waits for a moment until it is listed. Problems is
// told of what may take a while, or goes wrong.
func (j *Visit) Begin(ctx context.Context, problems io.Writer, address string) (*live.Member, *live.Subscription, error) {
	m, err := j.start()
	if err != nil {
		return nil, nil, Failure{err}
	}
	events, joining := m.Subscribe(4096), m.Subscribe(4096)
	defer joining.Close()
	within, cancel := context.WithTimeout(ctx, JoinWithin)
	defer cancel()
	joined, err := m.Join(within, address)
	if err == nil && joined == 0 {
		_ = m.Shutdown()
		return nil, nil, Failure{fmt.Errorf("%s is this command's own address; pass the address of a cluster member, or change --bind", address)}
	}
	if err != nil {
		_ = m.Shutdown()
		if ctx.Err() != nil {
			return nil, nil, ctx.Err()
		}
		return nil, nil, Failure{fmt.Errorf("%w%s", err, j.hint(err))}
	}
	if j.serversOnly = serversOnly(m); j.serversOnly != "" {
		if j.Preset == "" { // nobody has listed it, so it can begin again
			_ = m.Shutdown()
			j.Preset = "wan"
			return j.Begin(ctx, problems, address)
		}
		fmt.Fprintf(problems, "%s admits servers only, so they will not list this member. It still probes them, with --preset %s,\nand reads their lists; their gossip does not reach it.\n", j.serversOnly, j.Preset)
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
	for soon := time.After(ListWithin); ; {
		select {
		case e := <-events.C:
			switch {
			case e.Kind == live.NameConflict && e.Member == m.Name():
				return Failure{fmt.Errorf("the name %s is already used by the member at %v; choose another --name", table.Printable(m.Name()), e.Addr)}
			case e.Kind == live.Listed:
				return nil
			}
		case <-soon:
			// The contact's second list tells whether it ignores this member, which would look like a firewall.
			again, cancel := context.WithTimeout(ctx, JoinWithin)
			_, _ = m.Join(again, address)
			cancel()
			return nil
		case <-ctx.Done():
			return nil
		}
	}
}

// hint is what an operator may have meant who cannot join.
func (j *Visit) hint(err error) string {
	switch {
	case errors.Is(err, wire.NotDecrypted) && j.ring == nil:
		return "\nThe cluster uses encryption. Provide its key with REPRO_KEY, --key or --keyring-file."
	case errors.Is(err, wire.NotDecrypted):
		return "\nThe cluster uses a different encryption key, or no encryption."
	case errors.Is(err, wire.WrongLabel):
		return "\nThe cluster uses a different label, or no label. Check --label."
	case errors.Is(err, wire.Incompatible):
		return "\nCheck that --family matches the cluster's software. See `repro join --help`."
	case errors.Is(err, syscall.ECONNREFUSED):
		return fmt.Sprintf("\nNothing is listening at that address. The default port is %d, but Consul gossips on 8301, Nomad on 4648, and Alertmanager on 9094.", live.DefaultPort)
	}
	return fmt.Sprintf("\nCheck that this is the gossip port (usually %d), and whether the cluster requires a --label.", live.DefaultPort)
}

// End says goodbye and shuts the member down. It fails if the others did not list the member in the end.
func (j *Visit) End(m *live.Member) error {
	listed := m.Status().Listed
	ctx, cancel := context.WithTimeout(context.Background(), max(5*time.Second, 2*m.RetransmitTime()))
	defer cancel()
	gone := cmp.Or(m.Leave(ctx), m.Shutdown())
	switch {
	case !listed && j.serversOnly != "":
		return Failure{fmt.Errorf("%s was not accepted as a member: %s admits servers only", table.Printable(m.Name()), j.serversOnly)}
	case !listed:
		return Failure{fmt.Errorf("%s was not in the other members' membership lists when the command ended", table.Printable(m.Name()))}
	case gone != nil:
		return Failure{gone}
	}
	return nil
}

// Standing says whether the member is one.
func Standing(m *live.Member) string {
	if !m.Status().Listed {
		return fmt.Sprintf("%s at %v is not confirmed as a member yet: no other member is known to list it", table.Printable(m.Name()), m.Addr())
	}
	return fmt.Sprintf("%s is a member at %v, of %d", table.Printable(m.Name()), m.Addr(), m.GroupSize())
}

// keys gives the group's keys, nil for none. They come from flags or, so that other users of the
// machine do not see them, from the environment; they are never printed. A keyring file belongs
// to an agent, so it is only read.
func (j *Visit) keys() (*wire.Keyring, error) {
	key, file := cmp.Or(j.Key, os.Getenv("REPRO_KEY")), cmp.Or(j.KeyringFile, os.Getenv("REPRO_KEYRING_FILE"))
	switch {
	case key != "" && file != "":
		return nil, errors.New("--key and --keyring-file (or REPRO_KEY and REPRO_KEYRING_FILE) are both set; use only one of them")
	case key != "":
		return parseKey(key)
	case file != "":
		ring, err := serf.LoadKeyring(file)
		if err != nil {
			return nil, fmt.Errorf("--keyring-file: %w", err)
		}
		return ring, nil
	}
	return nil, nil
}

func parseKey(text string) (*wire.Keyring, error) {
	const want = "expected 16, 24 or 32 bytes in base64, such as the output of `serf keygen`"
	key, err := base64.StdEncoding.DecodeString(text)
	if err != nil {
		return nil, fmt.Errorf("--key: the value (%d characters) is not valid base64; %s", len(text), want)
	}
	ring, err := wire.NewKeyring(key)
	if err != nil {
		return nil, fmt.Errorf("--key: %d characters decode to %d bytes; %s", len(text), len(key), want)
	}
	return ring, nil
}
