package cli

import (
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/lockfile"
	"github.com/swimlab/swimlab/internal/lab/scorecard"
	"github.com/swimlab/swimlab/internal/publish"
	"github.com/swimlab/swimlab/internal/publish/paper"
	"github.com/swimlab/swimlab/internal/text/table"
)

func newScorecardCommand(s *session) *cobra.Command {
	return s.heeds(&cobra.Command{
		Use:   "scorecard [PAPER...]",
		Short: "Compare our results with each published figure and table (runs no trials)",
		Long: `Show a table with a row for each published figure or table: whether its finding holds, and
whether our numbers match. Each row also has the paper's headline value next to ours and that of
the authors' library, and the main miss. This command runs no trials. It uses cached results, or
the committed results in paper/repro.lock.

To see all of a paper's results with explanations, including those without published values,
name the paper.
--verbose adds every value, the checks, their controls (variations that should make a check
fail), and the command that recomputes them.

With --format json, each result has its headline value in "summary", and these fields:
  reproduced  Both answers in one: yes if the finding holds and the numbers match, no if the
              finding fails or no value matches, and otherwise in part.
  limited_by  finding or headline, if that makes "reproduced" worse than the count of matches.
  effect      holds, partly holds, or does not hold, if all, some, or none of the claims that
              test the finding pass. It is undecided if some are inconclusive and none fails,
              and no evidence if one also passes without the mechanism.
  numbers     The tests for sampling error, combined:
                agree           No value is beyond sampling error, and over half are within it.
                differ          Under a third of the conclusive values are within it.
                not comparable  All values are inconclusive, or none were published.
                not run         The trials for at least one value are missing.
                partly agree    Any other case.`,
		Example: `  repro scorecard
  repro scorecard lifeguard2018 --verbose
  repro scorecard --format json`,
		RunE: func(cmd *cobra.Command, papers []string) error {
			j, err := s.loadWith(s.request(), lab.Catalog.DiscoverScored)
			if err != nil {
				return err
			}
			card, err := scoreAll(j, j.definitions)
			if err == nil && (len(card) == 0 || len(papers) > 0) {
				card, err = withBuiltIn(j.catalog(), card)
			}
			if err == nil {
				card, err = ofPapers(card, papers)
			}
			if err != nil {
				return err
			}
			if s.format == "json" {
				return printJSON(cmd.OutOrStdout(), card)
			}
			shown, _ := card.Split()
			if len(papers) > 0 {
				shown = card
			}
			out := cmd.OutOrStdout()
			s.printBlock(out, publish.OriginOfCard(j.project, j.request, j.definitions, shown))
			switch {
			case s.isVerbose():
				if err := s.printDetails(out, shown); err != nil {
					return err
				}
				s.printTotal(out, shown)
			case len(papers) > 0:
				s.printSummaries(out, shown)
				s.printTotal(out, shown)
			default:
				s.printOverview(out, shown)
			}
			if len(papers) == 0 {
				s.printParagraph(out, "For one paper's results with explanations and the largest misses, run `repro scorecard PAPER` with one of: "+strings.Join(paperNames(card), ", ")+".")
			}
			return nil
		},
	}, "profile format root results verbose")
}

// scoreAll computes the lines from the cache, and from the lock where the cache has no trials.
func scoreAll(j job, definitions []*define.Definition) (scorecard.Card, error) {
	scored := scorecard.Scored(definitions)
	results, err := j.project.Recall(scored, j.request, lab.TrialsOrLockfile)
	return paper.ScorecardOf(j.project, j.request.Profile, scored, results.Claims()), err
}

// withBuiltIn adds, in a user's workspace, the lines of those of swimlab's papers that it has none of.
func withBuiltIn(c lab.Catalog, card scorecard.Card) (scorecard.Card, error) {
	builtIn, err := c.BuiltIn()
	if err != nil || builtIn == nil {
		return card, err
	}
	lock, err := lockfile.Read(c.Swimlab)
	if err != nil {
		return nil, err
	}
	scored := scorecard.Scored(builtIn)
	return append(card, scorecard.Of(scored, lock.Claims(scored)).Where(func(line scorecard.Line) bool {
		return !slices.ContainsFunc(card, func(own scorecard.Line) bool { return own.Paper == line.Paper })
	})...), nil
}

func ofPapers(card scorecard.Card, papers []string) (scorecard.Card, error) {
	if len(card) == 0 {
		return nil, errors.New("the scorecard is empty; add a scorecard key to an experiment definition (see docs/write-a-replication.md)")
	}
	known := paperNames(card)
	for _, name := range papers {
		if !slices.Contains(known, name) {
			return nil, fmt.Errorf("paper %q isn't in the scorecard%s; use one of %s", name, define.DidYouMean(name, known), strings.Join(known, ", "))
		}
	}
	return card.Where(func(l scorecard.Line) bool { return len(papers) == 0 || slices.Contains(papers, l.Paper) }), nil
}

func paperNames(card scorecard.Card) (names []string) {
	for _, p := range card.Papers() {
		names = append(names, p.Name)
	}
	return names
}

// printOverview prints the total, a table of the results that count in it, and a list of the other results.
func (s *session) printOverview(w io.Writer, card scorecard.Card) {
	if len(card.Counted()) == 0 {
		s.printSummaries(w, card)
		s.printTotal(w, card)
		return
	}
	s.printBlock(w, card.Lead())
	s.printRows(w, card, true)
	for _, p := range card.Papers() {
		s.printBlock(w, p.ListUncounted())
	}
}

// printRows prints the table of the results that count in the total, with its legend.
func (s *session) printRows(w io.Writer, card scorecard.Card, withMisses bool) {
	if s.format == "markdown" {
		fmt.Fprint(w, paper.OverviewTable(card))
	} else {
		fmt.Fprint(w, card.Brief(columns(w), withMisses))
	}
	s.printBlock(w, strings.TrimSpace(scorecard.MatchRule+" "+card.FootnoteLegend()))
}

func (s *session) printSummaries(w io.Writer, card scorecard.Card) {
	if s.format == "markdown" {
		fmt.Fprint(w, paper.SummaryTable(card))
		return
	}
	for _, l := range card {
		fmt.Fprintln(w, l.Text(columns(w)))
	}
}

func (s *session) printTotal(w io.Writer, card scorecard.Card) {
	s.printBlock(w, strings.TrimSpace(scorecard.MatchRule+" "+card.Legend()))
	s.printParagraph(w, card.Lead())
	for _, p := range card.Papers() {
		s.printBlock(w, p.CompareLaterPapers())
	}
}

// printDetails prints each summary with all the checks and values behind it.
func (s *session) printDetails(w io.Writer, card scorecard.Card) error {
	for i, l := range card {
		if s.printSummaries(w, card[i:i+1]); l.Command == "" {
			continue
		}
		if err := s.printGrids(w, l, l.DescribeLibrary()); err != nil {
			return err
		}
		s.printChecks(w, l)
		if len(l.Values) > 0 {
			if err := s.printWrapped(w, l.ValuesTable()); err != nil {
				return err
			}
		}
		fmt.Fprintf(w, "    %s\n\n", l.Command)
	}
	s.printBlock(w, scorecard.Key+" "+scorecard.KeyOfValues)
	return nil
}

func (s *session) printChecks(w io.Writer, l scorecard.Line) {
	for _, q := range l.Quantities {
		s.printItem(w, l.Compare(q))
	}
	for _, c := range l.Checks {
		s.printItem(w, c.Text())
		for _, control := range c.ControlTexts {
			s.printItem(w, control+".")
		}
	}
	s.printBlock(w, l.DescribeBasis())
}

func (s *session) printParagraph(w io.Writer, text string) {
	if s.format == "markdown" {
		fmt.Fprintf(w, "%s\n\n", table.EscapeMarkdownProse(text))
		return
	}
	fmt.Fprintln(w, table.WrapWords(text, columns(w)))
}

// printBlock is a paragraph with an empty line below it.
func (s *session) printBlock(w io.Writer, text string) {
	if text == "" {
		return
	}
	if s.printParagraph(w, text); s.format != "markdown" {
		fmt.Fprintln(w)
	}
}

func (s *session) printItem(w io.Writer, text string) {
	if s.format == "markdown" {
		s.printParagraph(w, "- "+text)
		return
	}
	fmt.Fprintln(w, "- "+strings.ReplaceAll(table.WrapWords(text, columns(w)-2), "\n", "\n  "))
}

// printWrapped prints a table of long texts no wider than a page.
func (s *session) printWrapped(w io.Writer, t table.Table) error {
	shown, err := t.TextIn(columns(w))
	if s.format == "markdown" {
		shown, err = t.Markdown()
	}
	if err == nil {
		_, err = fmt.Fprintln(w, shown)
	}
	return err
}
