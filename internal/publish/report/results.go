package report

import (
	"cmp"
	"path"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/scorecard"
	"github.com/swimlab/swimlab/internal/publish/draw/figure"
	"github.com/swimlab/swimlab/internal/text/table"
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
	Link, Image string
	// Labels say where the result comes from, if it wasn't simulated on this machine with the paper's data.
	Labels []string

	committedPlot []byte
}

// resultAnchor is the HTML id of a result in the index and on its experiment's page: "swim2002-Figure-4".
func resultAnchor(l scorecard.Line) string {
	return l.Paper + "-" + strings.Join(strings.Fields(strings.NewReplacer("(", "", ")", "").Replace(l.Item)), "-")
}

// isTable reports whether the paper presents the result as a table, and we have its values.
func isTable(l scorecard.Line) bool {
	return strings.HasPrefix(define.ShortName(l.Item), "table") && l.Grids() != nil
}

// isCrowded reports whether a grid has too many numbers in a row to put the paper's and ours side by side.
func isCrowded(g scorecard.Grid) bool {
	const mostColumns = 6
	return len(g.Columns) > mostColumns
}

// resultSection is a heading in the index, with its results.
type resultSection struct {
	Title     string
	Results   []result
	Omissions []string
}

// ResultsOf arranges a card by paper. A paper that has scored results shows only those, and its other results go into a
// last section, together with every paper's follow-ups.
func (s Site) ResultsOf(card scorecard.Card) (sections []resultSection) {
	rest := resultSection{Title: "Follow-ups and results that aren't scored"}
	for _, p := range card.MainFirst().Papers() {
		section := resultSection{Title: p.Title, Omissions: p.Omissions()}
		for _, line := range p.Scored() {
			isFinding := line.Repeats == "" && line.Against == "" && line.Numbers != scorecard.NotRun
			if line.Reproduced != "" || isFinding && len(p.Lines.Counted()) == 0 || !scorecard.IsMain(p.Name) || len(card.Counted()) == 0 {
				section.Results = append(section.Results, s.resultOf(line))
			} else {
				rest.Results = append(rest.Results, s.resultOf(line))
			}
		}
		sections = append(sections, section)
	}
	return slices.DeleteFunc(append(sections, rest), func(s resultSection) bool { return s.Results == nil && s.Omissions == nil })
}

func (s Site) resultOf(line scorecard.Line) result {
	r, source := result{Line: line}, ""
	for _, p := range s.Pages {
		if !slices.Contains(line.Experiments, p.ID) || r.Image != "" {
			continue
		}
		plot, drawn := p.Plots[line.Item], ""
		if p.Changed == "" && p.Link() != "" { // A page from a run with --set doesn't show this result.
			r.Link, drawn = cmp.Or(r.Link, p.Link()+"#"+resultAnchor(line)), FindPlot(strings.Fields(p.mark.Figures), plot.Prefix)
		}
		switch source = p.DataSource; {
		case isTable(line):
		case drawn != "":
			r.Image = p.ID + "/" + drawn + ".svg"
		case plot.Committed != nil:
			r.Image, r.committedPlot = "assets/"+plot.Prefix+".svg", plot.Committed
		}
	}
	if source != "" {
		r.Labels = append(r.Labels, "from "+source)
	}
	if line.UsesOtherData() {
		r.Labels = append(r.Labels, "different dataset")
	}
	if committed, _ := (scorecard.Card{line}).ExperimentsByOrigin(); len(committed) > 0 {
		r.Labels = append(r.Labels, "committed result")
	} else if r.committedPlot != nil {
		r.Labels = append(r.Labels, "committed plot")
	}
	return r
}

// answer is a published result on its experiment's page.
type answer struct {
	scorecard.Line
	Figure *figureView // nil if the page has no plot of it
	// Tables have our data for a published table.
	Tables []table.Table
	// Missing stands where its plot or tables would. CommittedPlot is the URL of the plot from paper/figures that is shown meanwhile.
	Missing       []Missing
	CommittedPlot string
}

// figureView is a figure with the path of its files, without an extension.
type figureView struct {
	figure.Figure
	Path string
}

// placeFigures puts each published result's plot and tables into its answer, and returns the figures that remain.
func (p Page) placeFigures() (answers []answer, others []figureView) {
	names := p.figureNames()
	for _, f := range p.Figures {
		others = append(others, figureView{f, path.Base(p.ID) + "/" + path.Base(f.ID)})
	}
	for _, line := range p.Answers {
		a, name := answer{Line: line, Tables: p.findTables(line)}, FindPlot(names, p.Plots[line.Item].Prefix)
		if at := slices.IndexFunc(others, func(f figureView) bool { return path.Base(f.ID) == name }); at >= 0 {
			a.Figure = new(others[at])
			others = slices.Delete(others, at, at+1)
		}
		answers = append(answers, a)
	}
	return answers, others
}

func (p Page) figureNames() (names []string) {
	for _, f := range p.Figures {
		names = append(names, path.Base(f.ID))
	}
	return names
}

// findTables returns the page's tables that have our data for a published table.
func (p Page) findTables(line scorecard.Line) []table.Table {
	return slices.DeleteFunc(slices.Clone(p.Tables), func(t table.Table) bool { return !isTableOf(line, path.Base(t.ID)) })
}

// isTableOf reports whether a table is named after a published table, as table5 and table5-full are after Table V.
func isTableOf(line scorecard.Line, name string) bool {
	return isTable(line) && slices.Contains(strings.Split(name, "-"), define.ShortName(line.Item))
}
