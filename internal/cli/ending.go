package cli

import (
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/spf13/cobra"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/notes"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/publish"
	"github.com/swimlab/swimlab/internal/publish/figures"
	"github.com/swimlab/swimlab/internal/publish/paper"
	"github.com/swimlab/swimlab/internal/text/number"
	"github.com/swimlab/swimlab/internal/text/provenance"
)

// ending is what a run has to tell.
type ending struct {
	job
	names        []string                 // the arguments
	all          bool                     // there were none
	asked        []define.PublishedResult // see [findAsked]
	longDocument bool                     // a named document has too many experiments to describe one by one
	evaluate     evaluator

	work
	results lab.Results
	claims  []judge.Claim // of the results
	updated paper.Updated
	leftOut []string // of the report
}

// evaluator draws a plan's figures and tables; see [figures.Evaluator].
type evaluator = func(*run.Plan) (*figures.Outcome, error)

// newEnding returns what is known of a run's output before any trial.
func (s *session) newEnding(j job, names []string) ending {
	e, shown, evaluate := ending{job: j, names: names, all: len(names) == 0}, run.Experiments(j.plans), figures.Evaluator(j.project)
	e.evaluate = func(p *run.Plan) (*figures.Outcome, error) {
		paceCollector(workingPace)
		return evaluate(p)
	}
	if s.format != "json" && !j.request.Changed() {
		e.asked = findAsked(names, shown)
	}
	e.longDocument = s.format == "text" && !j.request.Changed() && len(shown) > manyExperiments && namesDocument(j, names)
	return e
}

// printPapers prints the scorecard's table, if it has rows, and reports whether it did. With writesPages, the user can
// also read the papers' results in the report while the other experiments run.
func (s *session) printPapers(cmd *cobra.Command, e ending, papers []*run.Plan, writesPages bool, done work) (printed bool, err error) {
	if s.format == "json" && !writesPages {
		return false, nil
	}
	results, err := e.project.Evaluate(papers)
	if err != nil {
		return false, err
	}
	card := paper.ScorecardOf(e.project, e.request.Profile, run.DefinitionsOf(papers), results.Claims())
	if printed = s.format != "json" && len(card.Counted()) > 0; printed {
		s.printRows(cmd.OutOrStdout(), card, e.all)
	}
	if !writesPages {
		return printed, nil
	}
	took := time.Since(done.began)
	if _, err := s.reportOf(e).Write(papers, results.Claims()); err != nil {
		return printed, failure{err}
	}
	writeNotes(cmd.ErrOrStderr(), []string{
		fmt.Sprintf("The published results took %s. You can already read them in %s", roughly(took), s.reportFile("index.html")),
		"Running the other experiments. If you interrupt them, run the same command to resume.",
	})
	return printed, nil
}

// chooseNotes returns the notes that go with a run's answer, without those that the answer repeats.
func (s *session) chooseNotes(e ending, answer string) []string {
	own, answer := e.results.NotesByPlan(), provenance.OneLine(answer)
	for p := range own {
		own[p] = slices.DeleteFunc(own[p], func(n notes.Note) bool {
			return strings.Contains(answer, n.String()) || s.isBrief() && !n.AffectsAnswer(p)
		})
	}
	chosen := notes.Summarize(e.project.Runner, e.plans, s.dropSummarizedClaims(e), own)
	if (e.papersFirst || e.longDocument) && !s.isVerbose() {
		chosen = notes.Condense(chosen)
	}
	texts := notes.Texts(chosen)
	for _, p := range run.Experiments(e.plans) {
		if notice := figures.WarnOfInherited(p); notice != "" && !strings.Contains(answer, notice) && !slices.Contains(texts, notice) {
			texts = append(texts, notice)
		}
	}
	return append(texts, notes.OfStoredResults(e.project.Runner, e.plans)...)
}

// printEnding prints the notes on a run, then its answer, and last the one path to open.
func (s *session) printEnding(cmd *cobra.Command, e ending) error {
	shown := run.Experiments(e.plans)
	printAnswer := func(w io.Writer) error { return s.printResults(w, e) }
	if e.longDocument {
		printAnswer = func(w io.Writer) error { return s.printDocumentSummary(w, e) }
	}
	check, err := s.compareWithRecordings(e)
	if err != nil {
		return failure{err}
	}
	isSpotCheck := len(check) > 0 && e.request.Profile == define.Smoke && s.format != "json" && !s.isVerbose()
	if isSpotCheck { // A few trials say nothing about the experiment's tables and claims.
		printAnswer = func(io.Writer) error { return nil }
	}
	var preview strings.Builder
	if s.format == "text" && !e.papersFirst {
		if err := printAnswer(&preview); err != nil {
			return err
		}
	}
	writeNotes(cmd.ErrOrStderr(), slices.Concat(s.describeWork(e), e.updated.Since, s.chooseNotes(e, preview.String())))
	if s.format == "json" && !e.request.Changed() && len(findAsked(e.names, shown)) > 0 {
		writeNotes(cmd.ErrOrStderr(), []string{"This JSON lists the experiment's claims. For the published result, " +
			"with its values and those of the authors' library, use `repro scorecard --format json`."})
	}
	if !e.request.Profile.Binding() && !isSpotCheck {
		writeNotes(cmd.ErrOrStderr(), []string{fmt.Sprintf("The %s profile runs too few trials for reliable outcomes. For those, use the standard profile.", e.request.Profile)})
	}
	writeNotes(cmd.ErrOrStderr(), describePaperChanges(e))
	if err := printAnswer(cmd.OutOrStdout()); err != nil {
		return err
	}
	if err := s.printRecordingChecks(cmd, check); err != nil {
		return err
	}
	if e.asked != nil {
		return s.printSources(cmd.ErrOrStderr(), e.asked, e.names, e.plans)
	}
	if e.longDocument {
		writeNotes(cmd.ErrOrStderr(), []string{describeComputedShare(e.plans)})
	}
	if updated := describeUpdatedDocuments(e.job, e.names); updated != "" && e.updated.Regressed == nil {
		fmt.Fprintln(cmd.ErrOrStderr(), updated)
	}
	page := "index"
	if len(shown) == 1 && !e.all && shown[0].Definition.Control() == nil {
		page = publish.PageID(shown[0].Definition)
	}
	fmt.Fprintln(cmd.ErrOrStderr(), "Report:", s.reportFile(page+".html"))
	return nil
}

// describeWork says what a run computed and wrote.
func (s *session) describeWork(e ending) []string {
	lines := []string{fmt.Sprintf("%s run in %s", number.Counted(e.ran, "trial"), time.Since(e.began).Round(100*time.Millisecond))}
	switch origins := run.OriginsOf(run.Experiments(e.plans)); {
	case s.isVerbose() && origins.Referenced()+origins.Recorded > 0:
		lines = append(lines, notes.OriginOfTrials(e.plans))
	case origins.Read+origins.NoDataset > 0 && e.asked == nil && !e.longDocument:
		lines = append(lines, describeComputedShare(e.plans))
	case e.ran == 0 && origins.Computed+origins.Recomputed > 0:
		lines[0] += " (the results were cached)"
	}
	for _, line := range e.leftOut {
		lines = append(lines, "not in the report: "+line)
	}
	if len(e.updated.Outside) > 0 {
		lines = append(lines, "not in paper/ yet (to add it, use --accept): "+number.InShort(e.updated.Outside))
	}
	return lines
}

func (s *session) reportFile(name string) string {
	report, _ := filepath.Abs(s.report)
	return filepath.Join(report, name)
}
