package cli

import (
	"fmt"
	"io"
	"slices"
	"strconv"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/scorecard"
	"github.com/swimlab/swimlab/internal/publish"
	"github.com/swimlab/swimlab/internal/text/number"
	"github.com/swimlab/swimlab/internal/text/provenance"
)

// findAsked returns the published results that a run's arguments name. It returns nil unless every argument names one.
// An ID such as swim2002/fig3a counts as the name of its own figure.
func findAsked(names []string, plans []*run.Plan) (asked []define.PublishedResult) {
	results := define.PublishedResults(run.DefinitionsOf(plans))
	for _, name := range names {
		result, found := define.FindPublished(results, name)
		isOtherExperiment := slices.Contains(addresses(plans), name) && !slices.Contains(result.Experiments, name)
		if !found || len(result.Experiments) == 0 || isOtherExperiment {
			return nil
		}
		asked = append(asked, result)
	}
	return asked
}

// printPublished prints one published result: the outcome with its largest miss and caveats, and then the paper's values next to ours.
func (s *session) printPublished(w io.Writer, line scorecard.Line) error {
	fmt.Fprintln(w)
	s.printParagraph(w, line.Heading())
	remarks := line.ExplainBesideGrids()
	s.printParagraph(w, line.BothAnswers()+" "+remarks[0])
	for _, remark := range slices.Concat(remarks[1:], line.QualifyValues()) {
		s.printItem(w, remark)
	}
	fmt.Fprintln(w)
	if err := s.printGrids(w, line, line.UnsettledLegend()); err != nil {
		return err
	}
	if !s.isBrief() {
		s.printBlock(w, line.DescribeMethods())
	}
	return nil
}

// printGrids prints a result's values in the paper's layout, with their legend, which ends with the text about the library's values.
func (s *session) printGrids(w io.Writer, line scorecard.Line, ofLibrary string) error {
	for _, grid := range line.Grids() {
		if s.format == "text" {
			fmt.Fprintln(w, grid.Text(columns(w)))
		} else if err := s.printWrapped(w, grid.Table()); err != nil {
			return err
		}
	}
	s.printBlock(w, provenance.JoinSentences(scorecard.Card{line}.MissLegend(), line.GridLegend(), ofLibrary))
	return nil
}

// printSources ends a run of published results. It says where their trials came from, and where their plots and pages are.
func (s *session) printSources(w io.Writer, asked []define.PublishedResult, names []string, plans []*run.Plan) error {
	fmt.Fprintln(w, describeOrigins(run.OriginsOf(run.Experiments(plans)), names))
	if slices.ContainsFunc(plans, func(p *run.Plan) bool { return p.Definition.Control() != nil }) {
		fmt.Fprintln(w, "These counts leave out the controls, which are extra trials that test whether a check can fail.")
	}
	if s.isBrief() {
		fmt.Fprintln(w, "For the methods, every check, and any possible causes of a miss, add --verbose.")
	}
	var pages []string
	for _, result := range asked {
		for i, id := range result.Experiments {
			p := plans[slices.Index(addresses(plans), id)]
			page := publish.PageID(p.Definition)
			for _, plot := range publish.PlotsInReport(s.report, p.Definition, result.Item) {
				fmt.Fprintln(w, "Plot:", s.reportFile(page+"/"+plot+".svg"))
			}
			if i == 0 && !slices.Contains(pages, page) { // Each of its pages shows the whole result.
				pages = append(pages, page)
			}
		}
	}
	for _, page := range pages {
		fmt.Fprintln(w, "Report:", s.reportFile(page+".html"))
	}
	return nil
}

// describeOrigins counts the trials behind a result, and gives the command that computes those that were read.
func describeOrigins(o run.Origins, names []string) string {
	count := func(n int) string { return number.Grouped(strconv.Itoa(n)) }
	text := fmt.Sprintf("Trials: %s computed here, %s read", count(o.Computed+o.Recomputed), count(o.Read+o.NoDataset))
	if o.Recorded > 0 {
		text += ", " + count(o.Recorded) + " from recordings"
	}
	if o.Read+o.NoDataset == 0 {
		return text + "."
	}
	return text + ". Compute all: repro run " + strings.Join(names, " ") + " --no-reference"
}
