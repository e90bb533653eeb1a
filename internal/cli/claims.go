package cli

import (
	"fmt"
	"io"
	"path"
	"slices"
	"strings"

	"github.com/jedib0t/go-pretty/v6/text"
	"github.com/spf13/cobra"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/scorecard"
	"github.com/swimlab/swimlab/internal/publish"
	"github.com/swimlab/swimlab/internal/publish/atlas"
	"github.com/swimlab/swimlab/internal/text/number"
	"github.com/swimlab/swimlab/internal/text/table"
)

func newClaimsCommand(s *session) *cobra.Command {
	var verdict string
	cmd := &cobra.Command{
		Use:   "claims [EXPERIMENT[.CLAIM]...]",
		Short: "Judge claims from cached results",
		Long: `Judge the claims of all experiments, or of those named, from the cached results
of the profile. No trial runs. If some trials of a claim are missing, you see the outcome
that paper/repro.lock records; if the lock has none, the claim is not run.

Without arguments, each claim takes one line. For named experiments you also see what
each claim states, and the reason for its outcome. A claim's name after a dot shows that
claim alone, for each of its cases.

The exit status is 1 when a claim that paper/repro.lock records as reproduced no
longer is. The lock records the standard profile, so the outcomes of other profiles are not
compared with it.`,
		Example: `  repro claims
  repro claims --verdict not_reproduced
  repro claims witness/held-out.hundredth
  repro claims swim2002/fig3a --format json`,
		ValidArgsFunction: s.experimentNames,
		RunE: func(cmd *cobra.Command, args []string) error {
			if verdict != "" && !slices.Contains(judge.Verdicts, judge.Verdict(verdict)) {
				var known []string
				for _, v := range judge.Verdicts {
					known = append(known, string(v))
				}
				return fmt.Errorf("--verdict %q is not known%s; want one of %s", verdict, define.DidYouMean(verdict, known), strings.Join(known, ", "))
			}
			discover := (*lab.Lab).Discover
			if len(args) == 0 {
				discover = (*lab.Lab).DiscoverCurrent
			}
			l, definitions, err := s.openWith(discover)
			if err != nil {
				return err
			}
			choice, err := chooseClaims(l, definitions, args)
			if err != nil {
				return err
			}
			claims, err := l.Claims(choice.definitions)
			if err != nil {
				return err
			}
			claims = choice.filter(claims)
			lock, err := l.Lock()
			if err != nil {
				return err
			}
			lost, since := regression(publish.Regressed(l, lock, claims)), publish.Since(l, lock, claims)
			claims = slices.DeleteFunc(claims, func(c judge.Claim) bool { return verdict != "" && c.Verdict != judge.Verdict(verdict) })
			if err := s.printClaims(cmd.OutOrStdout(), claims, len(args) > 0); err != nil {
				return err
			}
			writeNotes(cmd.ErrOrStderr(), since)
			return lost
		},
	}
	cmd.Flags().StringVar(&verdict, "verdict", "", "show only claims with this outcome, such as not_reproduced")
	return s.heeds(cmd, "profile set format root results")
}

// screenful is how many claims of several experiments are listed; more are counted.
const screenful = 50

// printRun prints the results. Of one experiment that is its tables and what became of each claim. Of
// one paper's it is a line for each claim, and of more how many claims have which verdict.
func (s *session) printRun(w io.Writer, l *lab.Lab, plans []*run.Plan, claims []judge.Claim) error {
	if s.format == "json" {
		return s.printClaims(w, claims, true)
	}
	for _, p := range plans {
		if len(plans) == 1 || len(p.Definition.Claims) == 0 && len(claims) <= screenful {
			if err := s.printTables(w, l, p); err != nil {
				return err
			}
		}
	}
	if len(plans) > 1 || s.format != "text" {
		return s.printVerdicts(w, claims)
	}
	if plans[0].Overridden {
		o, err := s.evaluate(plans[0])
		if err != nil {
			return err
		}
		for _, m := range publish.PlainFigures(o.Figures) {
			if m.Map == nil {
				continue
			}
			for _, panel := range m.Map.Panels {
				fmt.Fprintf(w, "%s\n%s\n", strings.TrimSpace(m.Title+" "+panel.Title), atlas.Text(panel.Places, columns(w)))
			}
		}
		all := len(claims)
		claims = slices.DeleteFunc(slices.Clone(claims), func(c judge.Claim) bool {
			return c.Verdict == judge.NotRunVerdict && strings.HasPrefix(c.Reason, "this call,")
		})
		if all > len(claims) {
			fmt.Fprintf(w, "%s not judged: --set or --world leaves out what they are about\n", number.Counted(all-len(claims), "claim"))
		}
	}
	if len(claims) == 0 {
		return nil
	}
	return s.printClaims(w, claims, true)
}

func (s *session) printTables(w io.Writer, _ *lab.Lab, p *run.Plan) error {
	o, err := s.evaluate(p)
	if err != nil {
		return err
	}
	tables, err := o.TablesAndMeans()
	if err != nil {
		return err
	}
	for _, t := range publish.PlainTables(tables) {
		shown, err := t.TextIn(columns(w))
		if s.format == "markdown" {
			shown, err = t.Markdown()
		}
		if err != nil {
			return err
		}
		fmt.Fprintln(w, shown)
	}
	return nil
}

// printVerdicts lists the claims of one paper, if they are few, and counts all.
func (s *session) printVerdicts(w io.Writer, claims []judge.Claim) error {
	if len(claims) == 0 {
		return nil
	}
	if s.format != "text" {
		return s.printClaims(w, claims, true)
	}
	if len(claims) <= screenful && path.Dir(claims[0].ID) == path.Dir(claims[len(claims)-1].ID) {
		t := table.New("claims", "outcome", "claim", "where", "published", "measured")
		for _, c := range claims {
			published, measured := c.Texts()
			t.Add(scorecard.OutcomeOf(c), path.Base(c.ID), c.Spec.Location, published, measured)
		}
		if err := printTable(w, t, s.format); err != nil {
			return err
		}
	}
	if err := printTable(w, publish.Counts(claims), s.format); err != nil {
		return err
	}
	fmt.Fprintln(w, "`repro claims` lists them, `repro claims EXPERIMENT` says why")
	return nil
}

// printClaims prints claims in a line each, or with all that is said of them.
func (s *session) printClaims(w io.Writer, claims []judge.Claim, whole bool) error {
	if s.format != "text" {
		return s.print(w, append([]judge.Claim{}, claims...), publish.ClaimsTable(claims))
	}
	t := table.New("claims", "outcome", "claim", "published", "measured")
	locked := 0
	var rows [][]any
	for _, c := range claims {
		if c.IsCommitted() {
			locked++
		}
		published, measured := c.Texts()
		t.Add(scorecard.OutcomeOf(c), c.ID, published, measured)
		lines := []string{c.ID, c.Statement}
		if c.Expected() && published != "" {
			lines = append(lines, "expected "+judge.Short(c.Published, c.Spec))
		} else if published != "" {
			lines = append(lines, "published "+published)
		}
		switch {
		case c.Verdict != judge.Reproduced || c.Comparisons != nil: // the reason has the numbers
			lines = append(lines, c.Explanation())
		case c.Condition() != "":
			lines = append(lines, measured)
		case c.Allowed() != "":
			lines = append(lines, "measured "+measured+"; this claim allows "+c.Allowed())
		default:
			lines = append(lines, "measured "+measured)
		}
		for _, control := range c.Controls {
			lines = append(lines, control.Text())
		}
		rows = append(rows, []any{scorecard.OutcomeOf(c), strings.Join(lines, "\n")})
	}
	shown, err := t.TextIn(terminalWidth(w))
	if whole {
		shown = table.Stacked([]string{"outcome", "claim"}, rows, columns(w))
	}
	if err != nil {
		return err
	}
	if isTerminal(w) {
		shown = verdictColors.Replace(shown)
	}
	fmt.Fprintf(w, "%s%s: %s\n", shown, number.Counted(len(claims), "claim"), judge.CountText(claims))
	if locked > 0 {
		fmt.Fprintf(w, "%d of them from the committed results in paper/repro.lock, and not computed here; `repro run` runs those\n", locked)
	}
	return nil
}

var verdictColors = strings.NewReplacer(
	"│ reproduced ", "│ "+text.FgGreen.Sprint("reproduced")+" ",
	"│ not reproduced ", "│ "+text.FgRed.Sprint("not reproduced")+" ",
	"│ inconclusive ", "│ "+text.FgYellow.Sprint("inconclusive")+" ",
	"│ not run ", "│ "+text.FgYellow.Sprint("not run")+" ",
)
