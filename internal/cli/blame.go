package cli

import (
	"fmt"
	"io"
	"os"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/swimlab/swimlab/internal/operate/blame"
	"github.com/swimlab/swimlab/swim/live"
)

func newBlameCommand(s *session) *cobra.Command {
	var name, member string
	cmd := &cobra.Command{
		Use:   "blame LOG...",
		Short: "Name the slow host, from the logs of Consul, Nomad, Serf or Alertmanager",
		Long: `Read agents' logs, count who accused whom of having failed, and how often wrongly, and
name the member that most wrong accusations have in common. Members that were restarted or
moved are told apart from it. One log gives an answer; those of several members give a
better one. Docker Swarm, Loki, Mimir, MetalLB and whatever else is built on memberlist
log the same lines.

Logs may be of any version, in text or JSON, gzipped, and with whatever syslog, journald,
docker or kubectl put before the lines; - reads standard input. Whose log it is is told by
its lines or else by the file's name. Lines of several members in one file need host names
before them, as journalctl prints them. Times without a zone are taken for UTC.

swim/live/LOGS.md explains each log line.`,
		Example: `  repro blame consul.log
  repro blame agents/*.log --member web-7
  journalctl -u consul | repro blame - --name web-7`,
		Args: wants(1, -1, "at least one agent's log, or - for standard input"),
		RunE: func(cmd *cobra.Command, args []string) error {
			if name != "" && len(args) > 1 {
				return fmt.Errorf("--name %s is for one log, and here are %d; name the files after their members instead", name, len(args))
			}
			logs := blame.Logs{Name: name}
			for _, file := range args {
				if err := readLog(&logs, cmd.InOrStdin(), file); err != nil {
					return err
				}
			}
			r, err := logs.Report(member)
			if err != nil {
				return fmt.Errorf("%s: %w", strings.Join(args, ", "), err)
			}
			return s.printBlame(cmd.OutOrStdout(), r)
		},
	}
	cmd.Flags().StringVar(&name, "name", "", "whose log it is, if neither its lines nor the file's name tell")
	cmd.Flags().StringVar(&member, "member", "", "tell of an accusation by or of this member (default: the likely culprit)")
	return s.heeds(cmd, "format")
}

func readLog(logs *blame.Logs, in io.Reader, file string) error {
	name := ""
	if file != "-" {
		f, err := os.Open(file)
		if err != nil {
			return err
		}
		defer f.Close()
		in, name = f, file
	}
	if err := logs.Read(name, in); err != nil {
		return fmt.Errorf("%s: %w", file, err)
	}
	return nil
}

// printBlame writes who is to blame: all of it as text or JSON, the table alone as Markdown.
func (s *session) printBlame(w io.Writer, r blame.Report) error {
	if s.format == "text" {
		return r.Write(w, columns(w))
	}
	return s.print(w, r, r.Table())
}

// witness remembers what a live member hears of accusations: its own, and by gossip
// everybody's.
type witness struct {
	self    string
	events  []blame.Event
	foreign string // a member of another group that has made contact
}

// mostHeard is how many events a witness remembers; then it forgets the older half.
const mostHeard = 1 << 20

func newWitness(m *live.Member) *witness {
	w := &witness{self: printable(m.Name())}
	for _, p := range m.Members() {
		w.add(blame.Returned, p.Name, "")
	}
	return w
}

func (w *witness) add(kind blame.Kind, about, by string) {
	if len(w.events) == mostHeard {
		w.events = append([]blame.Event(nil), w.events[mostHeard/2:]...)
	}
	w.events = append(w.events, blame.Event{At: time.Now(), Kind: kind, Observer: w.self, Subject: printable(about), Source: printable(by)})
}

func (w *witness) hear(e live.Event) {
	switch e.Kind {
	case live.ProbeFailed:
		w.add(blame.Accused, e.Member, w.self)
	case live.Suspected, live.Confirmed:
		if e.By != "" && e.By != w.self { // its own began with a failed probe
			w.add(blame.Accused, e.Member, e.By)
		}
	case live.OtherGroup:
		w.foreign = printable(fmt.Sprintf("%s at %v", e.Member, e.Addr))
	case live.Cleared:
		w.add(blame.Cleared, e.Member, "")
	case live.Failed:
		w.add(blame.Failed, e.Member, e.By)
	case live.Joined:
		w.add(blame.Returned, e.Member, "")
	case live.Left:
		w.add(blame.Left, e.Member, "")
	case live.Refuted:
		w.add(blame.Refuted, w.self, e.By)
	case live.StreamAcked:
		w.add(blame.OnlyStreams, e.Member, "")
	case live.NameConflict:
		w.add(blame.Started, e.Member, "")
		w.events[len(w.events)-1].Words = blame.TurnedUp + e.Addr.String()
		w.add(blame.Claimed, e.Member, "")
	}
}

// report writes who is to blame for what was heard.
func (w *witness) report(out io.Writer) error {
	r := blame.Judge(w.events, "")
	if w.foreign != "" {
		r.Notes = append(r.Notes, "Another group, with "+w.foreign+", made contact. It probably still lists a failed member at this address: force-leave that one there, or give each group a label.")
	}
	return r.Write(out, columns(out))
}
