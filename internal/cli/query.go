package cli

import (
	"cmp"
	"context"
	"fmt"
	"io"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/swimlab/swimlab/internal/text/table"
	"github.com/swimlab/swimlab/swim/live"
	"github.com/swimlab/swimlab/swim/live/serf"
)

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
		Long: `Join a cluster as an observer (see "repro join"), send a query, print the acknowledgments and
responses as they arrive, and then leave.

Unless you pass --no-ack, each member acknowledges the query even if it has no response, so you can
use any query to test reachability. The output ends with the live members that were queried but
didn't acknowledge. If you give several filters, a member must match all of them.`,
		Example: `  repro query 127.0.0.1:7946 load
  repro query 127.0.0.1:7946 deploy v2 --tag 'role=^(web|api)$' --timeout 10s
  repro query 127.0.0.1:7946 load --node ada --node bert --relay-factor 2 --format json`,
		Args: wants(2, 3, "a member's address, a query name and an optional payload, such as 127.0.0.1:7946 load"),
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
			if j.Family == "plain" || j.Family == "alertmanager" || j.Family == "memberlist" {
				return fmt.Errorf("--family %s does not support queries; use serf or consul", j.Family)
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
			if err := cmp.Or(err, cmd.Context().Err()); err != nil { // After Ctrl-C, missing acks may still be on their way.
				return err
			}
			return s.printAsked(cmd.OutOrStdout(), result, q.NoAcks)
		},
	}
	j.flags(cmd)
	cmd.Flags().StringArrayVar(&q.Nodes, "node", nil, "query only this member; can be repeated (default: all members)")
	cmd.Flags().StringArrayVar(&tags, "tag", nil, "query only members whose tag matches a regular expression, such as role=^web; can be repeated")
	cmd.Flags().BoolVar(&q.NoAcks, "no-ack", false, "don't request acknowledgments")
	cmd.Flags().IntVar(&q.Relays, "relay-factor", 0, "number of other members that relay an extra copy of each response")
	cmd.Flags().DurationVar(&q.Timeout, "timeout", 0, "how long to wait for responses (default: 3.2s for up to 8 members, 6.4s for up to 98, as in Serf)")
	return s.heeds(cmd, "format")
}

func tagFilters(texts []string) (map[string]string, error) {
	tags := map[string]string{}
	for _, text := range texts {
		tag, expr, ok := strings.Cut(text, "=")
		if _, twice := tags[tag]; !ok || tag == "" || twice {
			return nil, fmt.Errorf("--tag %q is not valid; use TAG=REGEXP, such as role=^web, and give each tag only once", text)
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
		return nil, fmt.Errorf("none of the %d members matches the --node and --tag filters; run `repro join` to list their names and tags", m.GroupSize())
	}
	answers, err := m.Ask(ctx, q)
	if err != nil {
		return nil, failure{err}
	}
	fmt.Fprintf(out, "%s is querying %d of %d members\n", printable(m.Name()), a.Asked, m.GroupSize())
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
		for _, name := range a.Missing {
			t.Add(printable(name), "no ack", table.Cell{}, "")
		}
		return s.print(out, a, t)
	}
	if !noAcks {
		fmt.Fprintf(out, "%d of %d acked; ", len(a.Acks), a.Asked)
	}
	fmt.Fprintf(out, "%d answered\n", len(a.Answers))
	if len(a.Missing) > 0 {
		fmt.Fprintf(out, "no ack from %s\n", printable(strings.Join(a.Missing, ", ")))
	}
	return nil
}
