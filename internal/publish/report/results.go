package report

import (
	"cmp"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/scorecard"
	"github.com/swimlab/swimlab/internal/publish/draw/figure"
)

// Plot is our version of a published figure.
type Plot struct {
	Prefix string // of its file name; see [FindPlot]
	// Committed is the SVG from paper/figures, if there is one. The index shows it until the page has been drawn.
	Committed []byte
}

// FindPlot returns the name that equals prefix, or else its first facet. It returns "" if there is neither.
func FindPlot(names []string, prefix string) string {
	for _, name := range slices.Sorted(slices.Values(names)) {
		if name == prefix || strings.HasPrefix(name, prefix+"-") {
			return name
		}
	}
	return ""
}

// result is one published figure or table in the index.
type result struct {
	scorecard.Line
	Link, Image, Caption string
	Dots                 figure.RatioRow // shown if there is no image

	committedPlot []byte
}

// resultAnchor is the HTML id of a result in the index: "swim2002-Figure-4".
func resultAnchor(l scorecard.Line) string {
	return l.Paper + "-" + strings.Join(strings.Fields(strings.NewReplacer("(", "", ")", "").Replace(l.Item)), "-")
}

// paperResults is one paper's section of the index.
type paperResults struct {
	scorecard.Paper
	Results []result
}

// ResultsOf arranges a card by paper. Figures and tables that count in the total come first.
func (s Site) ResultsOf(card scorecard.Card) (papers []paperResults) {
	for _, p := range card.Papers() {
		section := paperResults{Paper: p}
		for _, line := range append(p.Lines.Counted(), p.Scored().Where(func(l scorecard.Line) bool { return l.Reproduced == "" })...) {
			section.Results = append(section.Results, s.resultOf(line))
		}
		papers = append(papers, section)
	}
	return papers
}

func (s Site) resultOf(line scorecard.Line) result {
	r := result{Line: line, Dots: ratioRowOf(line)}
	for _, p := range s.Pages {
		if !slices.Contains(line.Experiments, p.ID) || r.Image != "" {
			continue
		}
		plot, drawn := p.Plots[line.Item], ""
		if p.Changed == "" { // A page from a run with --set doesn't show this result.
			r.Link, drawn = cmp.Or(r.Link, p.Link()), FindPlot(strings.Fields(p.mark.Figures), plot.Prefix)
		}
		r.Caption = p.DataSource
		if drawn != "" {
			r.Image = p.ID + "/" + drawn + ".svg"
		} else if plot.Committed != nil {
			r.Image, r.committedPlot = "assets/"+plot.Prefix+".svg", plot.Committed
		}
	}
	switch committed, judged := (scorecard.Card{line}).ExperimentsByOrigin(); {
	case len(committed) > 0:
		r.Caption += " Committed result, not computed on this machine."
	case r.committedPlot != nil:
		r.Caption += " The plot is from the committed results."
	case len(judged) == 0:
		r.Caption = ""
	}
	return r
}
