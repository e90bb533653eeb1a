package cli

import (
	"fmt"
	"io"
	"path"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/documents"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/scorecard"
	"github.com/swimlab/swimlab/internal/lab/why"
	"github.com/swimlab/swimlab/internal/publish/paper"
	"github.com/swimlab/swimlab/internal/text/number"
	"github.com/swimlab/swimlab/internal/text/table"
)

// explainDocuments makes `repro why` accept the name of a document in place of an experiment.
func (s *session) explainDocuments(command *cobra.Command) *cobra.Command {
	command.Use += "|DOCUMENT"
	command.Long += "\n\nFor a document in paper/, such as whitepaper, it prints one line for each experiment that the document selects."
	explainExperiment := command.RunE
	command.RunE = func(cmd *cobra.Command, args []string) error {
		folder, extension := path.Dir(args[0]), path.Ext(args[0])
		if extension == ".yaml" || extension == ".yml" || extension == "" && folder != "." && !strings.HasPrefix(folder, "paper") {
			return explainExperiment(cmd, args) // Only a document needs all definitions to be read.
		}
		j, err := s.loadAll()
		if err != nil {
			return err
		}
		document, err := j.catalog().FindDocument(j.definitions, args[0])
		switch {
		case err != nil:
			return err
		case document == nil:
			return explainExperiment(cmd, args)
		}
		chosen, err := j.catalog().ChooseFor(*document, j.definitions)
		if err != nil {
			return err
		}
		return s.explainDocument(cmd, j.project, document.File, chosen)
	}
	return command
}

// documentExplanation says what would run for a document. Its experiments include their controls.
type documentExplanation struct {
	Document    string            `json:"document"`
	Experiments []why.Explanation `json:"experiments"`
}

func (s *session) explainDocument(cmd *cobra.Command, project *lab.Project, file string, chosen []*define.Definition) error {
	lock, err := project.Lock()
	if err != nil {
		return err
	}
	plans, err := project.LookUpAll(chosen, s.request())
	if err != nil {
		return err
	}
	all, err := run.Each(plans, func(p *run.Plan) (why.Explanation, error) { return why.Explain(project, p, lock) })
	if err != nil {
		return err
	}
	total, err := project.Runner.CountPending(plans...)
	if err != nil {
		return err
	}
	t := table.New("why", "experiment", "cached", "to run", "why")
	t.Columns[3].Prose = true
	for i, d := range chosen {
		if d.Control() != nil {
			continue
		}
		var cells []why.CellExplanation
		var own []*run.Plan
		for k, other := range chosen {
			if k == i || other.ControlOf() == d {
				cells, own = append(cells, all[k].Cells...), append(own, plans[k])
			}
		}
		pending, err := project.Runner.CountPending(own...)
		if err != nil {
			return err
		}
		cached, counted := 0, map[run.Key]int{}
		for _, c := range cells {
			cached, counted[c.Key] = cached+max(c.Cached-counted[c.Key], 0), max(counted[c.Key], c.Cached)
		}
		first := slices.IndexFunc(cells, func(c why.CellExplanation) bool { return c.Pending > 0 || c.Cached == 0 })
		t.Add(d.Address(), cached, pending, cells[max(first, 0)].Reason)
	}
	t.Caption = fmt.Sprintf("%s selects %s: up to %s would run, including controls. For each configuration's reason, run `repro why EXPERIMENT`.",
		file, number.Counted(len(t.Rows), "experiment"), number.Counted(total, "trial"))
	if s.format == "json" {
		return printJSON(cmd.OutOrStdout(), documentExplanation{file, all})
	}
	return s.printWrapped(cmd.OutOrStdout(), t)
}

// manyExperiments is how many of a document's experiments a run describes one by one.
const manyExperiments = 10

func namesDocument(j job, names []string) bool {
	return slices.ContainsFunc(names, func(name string) bool {
		document, _ := j.catalog().FindDocument(j.definitions, name) // Planning has reported any error.
		return document != nil
	})
}

// findOwnDocuments returns the named documents whose generated files are in the project's paper/.
func findOwnDocuments(j job, names []string) (found []*documents.Document) {
	for _, name := range names {
		document, _ := j.catalog().FindDocument(j.definitions, name) // Planning has reported any error.
		if document != nil && document.IsIn(j.project.Root) && !j.project.Borrowed {
			found = append(found, document)
		}
	}
	return found
}

// describePaperChanges names the files that a run changed. The run of a document also says if there are none. It can't say
// that paper/ equals the committed files, because an earlier run may have changed it.
func describePaperChanges(e ending) []string {
	if changes := e.updated.Changed.Describe(); changes != nil || findOwnDocuments(e.job, e.names) == nil {
		return changes
	}
	lacksDataset := func(p *run.Plan) bool {
		return e.project.Swimlab != "" && slices.ContainsFunc(p.Cells, run.Cell.Unavailable)
	}
	const unchanged = "This run changed none of the figures and values in paper/"
	switch {
	case e.updated.Regressed != nil:
		return []string{unchanged + ", because a claim that held before has failed."}
	case !e.request.Publishes():
		return []string{unchanged + ". Only the standard profile updates them, and not with --set, --world, or --no-reference."}
	case !e.updated.Compared || e.updated.Outside != nil || slices.ContainsFunc(run.Experiments(e.plans), lacksDataset):
		return []string{unchanged + "."}
	}
	return []string{unchanged + ", because they already match its results."}
}

// describeUpdatedDocuments says where a run wrote the files that the named documents read. It returns "" if it wrote none.
func describeUpdatedDocuments(j job, names []string) string {
	var places []string
	for _, document := range findOwnDocuments(j, names) {
		places = append(append(places, document.ListDirectories()...), "paper/values.*")
	}
	if places == nil || !j.request.Publishes() {
		return ""
	}
	slices.Sort(places)
	return "Generated files: " + strings.Join(slices.Compact(places), ", ") + ". For the PDF, run `make paper`."
}

// coversScorecard reports whether the plans compute every row of the scorecard, and there is at least one.
func coversScorecard(definitions []*define.Definition, plans []*run.Plan) bool {
	card, _ := scorecard.Of(definitions, nil).Split()
	rows := card.Where(scorecard.Line.IsScored)
	return len(rows) > 0 && !slices.ContainsFunc(rows, func(line scorecard.Line) bool { return !containsAll(addresses(plans), line.Experiments) })
}

// printDocumentSummary ends the run of a long document. Only verbose output counts its claims, because many of them test
// one number against sampling error, and their tally seems to contradict the scorecard.
func (s *session) printDocumentSummary(w io.Writer, e ending) error {
	plans := run.Experiments(e.plans)
	if s.isVerbose() {
		if err := s.printResults(w, e); err != nil || len(scorecard.Scored(run.DefinitionsOf(plans))) == 0 {
			return err // Without a scorecard, the results end with the tally.
		}
		return s.printVerdicts(w, e.claims)
	}
	if !coversScorecard(e.definitions, plans) {
		s.printParagraph(w, "Ran "+number.Counted(len(plans), "experiment")+". To see their results and claims, add --verbose.")
		return nil
	}
	main := scoreDocument(e)
	if !e.printedRows {
		s.printRows(w, main, false)
	}
	var counted, uncounted []string
	for _, p := range main.Papers() {
		if len(p.Lines.Counted()) > 0 {
			counted = append(counted, p.Title)
		}
		if findings := p.UncountedWithoutTallies(); findings != "" {
			uncounted = append(uncounted, findings)
		}
	}
	tally := main.Lead() + " For the misses, run `repro scorecard`."
	if counted != nil && len(counted) < len(main.Papers()) {
		tally = strings.Join(counted, " and ") + ": " + tally
	}
	for _, paragraph := range append([]string{tally}, uncounted...) {
		s.printParagraph(w, paragraph)
	}
	return nil
}

// scoreDocument returns the results that [session.printDocumentSummary] counts.
func scoreDocument(e ending) scorecard.Card {
	main, _ := paper.ScorecardOf(e.project, e.request.Profile, run.DefinitionsOf(run.Experiments(e.plans)), e.claims).Split()
	return main
}

// dropSummarizedClaims returns a run's claims without those that need no note about their controls, because
// [session.printDocumentSummary] already counts their findings as not holding.
func (s *session) dropSummarizedClaims(e ending) []judge.Claim {
	if !e.longDocument || !s.isBrief() || !coversScorecard(e.definitions, run.Experiments(e.plans)) {
		return e.claims
	}
	lines := scoreDocument(e).Where(func(l scorecard.Line) bool { return l.Effect == scorecard.NoEvidence })
	return slices.DeleteFunc(slices.Clone(e.claims), func(c judge.Claim) bool {
		return slices.ContainsFunc(lines, func(l scorecard.Line) bool {
			return slices.ContainsFunc(l.Checks, func(check scorecard.Check) bool { return check.Claim == c.ID })
		})
	})
}
