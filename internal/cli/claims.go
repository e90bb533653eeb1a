package cli

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/jedib0t/go-pretty/v6/text"
	"github.com/spf13/cobra"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/scorecard"
	"github.com/swimlab/swimlab/internal/publish/paper"
	"github.com/swimlab/swimlab/internal/text/number"
	"github.com/swimlab/swimlab/internal/text/table"
)

func newClaimsCommand(s *session) *cobra.Command {
	var verdict string
	cmd := &cobra.Command{
		Use:   "claims [EXPERIMENT[.CLAIM]...]",
		Short: "List each assertion about the results and its outcome (runs no trials)",
		Long: `List the outcome of each claim, which is an assertion about an experiment's results.
This command runs no trials. It uses cached results, or the outcome in paper/repro.lock
if trials are missing. For one answer per published figure, use "repro scorecard".

Without arguments, each claim takes one line. Name an experiment to also see what its claims
state and the reason for each outcome. To see a single claim, add its name after a dot.

With the standard profile, the exit status is 1 if a claim that paper/repro.lock records as
reproduced is now not reproduced.`,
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
				return fmt.Errorf("unknown --verdict %q%s; expected one of %s", verdict, define.DidYouMean(verdict, known), strings.Join(known, ", "))
			}
			discover := lab.Catalog.Discover
			if len(args) == 0 {
				discover = lab.Catalog.DiscoverCurrent
			}
			j, err := s.loadWith(s.request(), discover)
			if err != nil {
				j, err = j.withoutInvalidOthers(args, err)
			}
			if err != nil {
				return err
			}
			choice, err := chooseClaims(j.catalog(), j.definitions, args)
			if err != nil {
				return err
			}
			results, err := j.project.Recall(choice.definitions, j.request, lab.TrialsOrLockfile)
			if err != nil {
				return err
			}
			claims := choice.filter(results.Claims())
			lock, err := j.project.Lock()
			if err != nil {
				return err
			}
			lost, since := regression(paper.Regressed(j.request, lock, claims), claims), paper.Since(j.request, lock, claims)
			claims = slices.DeleteFunc(claims, func(c judge.Claim) bool { return verdict != "" && c.Verdict != judge.Verdict(verdict) })
			if err := s.printClaims(cmd.OutOrStdout(), claims, len(args) > 0); err != nil {
				return err
			}
			writeNotes(cmd.ErrOrStderr(), slices.Concat(since, j.project.WarnOfOwnCode(lock, claims), results.DescribeLastRuns(lock, claims)))
			if s.program != nil {
				writeNotes(cmd.ErrOrStderr(), s.warnOfOldBuild())
			}
			return lost
		},
	}
	cmd.Flags().StringVar(&verdict, "verdict", "", "show only claims with this outcome, such as not_reproduced")
	return s.heeds(cmd, "profile set format root results")
}

// printClaims prints claims in a line each, or with all that is said of them.
func (s *session) printClaims(w io.Writer, claims []judge.Claim, whole bool) error {
	if s.format != "text" {
		return s.print(w, append([]judge.Claim{}, claims...), paper.ClaimsTable(claims))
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
			lines = append(lines, c.Reason)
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
		fmt.Fprintf(w, "%d of them from the committed results in paper/repro.lock. To compute them, use `repro run`.\n", locked)
	}
	return nil
}

var verdictColors = strings.NewReplacer(
	"│ reproduced ", "│ "+text.FgGreen.Sprint("reproduced")+" ",
	"│ not reproduced ", "│ "+text.FgRed.Sprint("not reproduced")+" ",
	"│ supported ", "│ "+text.FgGreen.Sprint("supported")+" ",
	"│ refuted ", "│ "+text.FgRed.Sprint("refuted")+" ",
	"│ passed ", "│ "+text.FgGreen.Sprint("passed")+" ",
	"│ failed ", "│ "+text.FgRed.Sprint("failed")+" ",
	"│ inconclusive ", "│ "+text.FgYellow.Sprint("inconclusive")+" ",
	"│ not run ", "│ "+text.FgYellow.Sprint("not run")+" ",
)
