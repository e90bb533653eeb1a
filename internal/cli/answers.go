package cli

import (
	"fmt"
	"io"
	"slices"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/scorecard"
	"github.com/swimlab/swimlab/internal/publish"
)

// printResults prints what a run found: the lines of the scorecard that its experiments add to,
// and the claims of the other experiments.
func (s *session) printResults(w io.Writer, e ending) error {
	var scored, others []*run.Plan
	for _, p := range run.Experiments(e.plans) {
		if len(scorecard.Scored([]*define.Definition{p.Definition})) > 0 {
			scored = append(scored, p)
		} else {
			others = append(others, p)
		}
	}
	switch {
	case s.format == "json" || len(scored) == 0 || e.request.Changed():
		return s.printRun(w, e.evaluate, run.Experiments(e.plans), e.claims)
	case e.all && s.isVerbose(): // The scorecard's overview has no tables or claims.
		if err := s.printRun(w, e.evaluate, run.Experiments(e.plans), e.claims); err != nil {
			return err
		}
		fallthrough
	case e.all || e.longDocument || e.asked != nil: // The user named none of the others.
		return s.printScored(w, run.Experiments(e.plans), e)
	}
	if err := s.printScored(w, scored, e); err != nil {
		return err
	}
	return s.printUnscored(w, e.evaluate, others, e.claims)
}

// printScored prints the lines of the scorecard that some experiments add to.
func (s *session) printScored(w io.Writer, plans []*run.Plan, e ending) error {
	ids, scored := addresses(plans), scorecard.Scored(run.DefinitionsOf(plans))
	card, err := scoreAll(e.job, append(scored, scorecard.Related(scored, e.definitions)...))
	if !e.all {
		card = card.OfExperiments(ids...).Where(func(line scorecard.Line) bool {
			return e.asked == nil || slices.ContainsFunc(e.asked, func(r define.PublishedResult) bool {
				return r.Paper == line.Paper && r.Item == line.Item || r.Name() == line.RunName()
			})
		})
	}
	switch {
	case err != nil:
		return err
	case len(card) == 0:
		return s.printRun(w, e.evaluate, plans, claimsOf(plans, e.claims))
	case e.printedRows:
		main, _ := card.Split()
		for _, p := range main.Papers() {
			s.printBlock(w, p.BriefUncounted())
		}
		s.printParagraph(w, main.Lead())
		return nil
	case e.all:
		main, _ := card.Split()
		s.printOverview(w, main)
		return nil
	}
	if !s.isBrief() && e.asked == nil {
		if err := s.printEvidence(w, e.evaluate, plans, card); err != nil {
			return err
		}
	}
	s.printBlock(w, publish.OriginOfOtherParts(card))
	for _, line := range card {
		if !containsAll(ids, line.Experiments) {
			s.printBlock(w, fmt.Sprintf("%s combines %d experiments. To run them all, use `%s`.", line.Item, len(line.Experiments), line.Command))
		}
	}
	if e.asked != nil {
		for _, line := range card {
			if err := s.printPublished(w, line); err != nil {
				return err
			}
		}
		if s.isVerbose() {
			return s.printEvidence(w, e.evaluate, plans, card)
		}
		return nil
	}
	s.printSummaries(w, card)
	if slices.ContainsFunc(card, scorecard.Line.Calibrated) {
		s.printBlock(w, scorecard.CalibratedLegend)
	}
	s.printBlock(w, card.LibraryLegend())
	return nil
}

// printEvidence prints the experiments' tables, the published numbers unless these tables have them,
// and the set-up of a single experiment.
func (s *session) printEvidence(w io.Writer, evaluate evaluator, plans []*run.Plan, card scorecard.Card) error {
	if err := s.printTables(w, evaluate, plans); err != nil {
		return err
	}
	hasPublished := slices.ContainsFunc(plans, func(p *run.Plan) bool {
		return slices.ContainsFunc(p.Definition.Tables, define.TableSpec.HasPublished)
	})
	for _, line := range card {
		s.printParagraph(w, line.Item+" in detail:")
		s.printChecks(w, line)
		if !hasPublished && len(line.Values) > 0 {
			if err := s.printWrapped(w, line.ValuesTable()); err != nil {
				return err
			}
		}
	}
	if len(plans) > 1 {
		return nil
	}
	return s.printWrapped(w, publish.Setup(plans[0]))
}

func containsAll(all, wanted []string) bool {
	return !slices.ContainsFunc(wanted, func(one string) bool { return !slices.Contains(all, one) })
}
