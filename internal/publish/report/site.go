// Package report writes the laboratory's report: a folder of plain files that
// any browser reads from disk, with no server and no network.
//
//	report/
//	   index.html              each published figure or table, with our plot and its summary
//	   other-works.html        the scorecard of works that are counted apart
//	   all-experiments.html    a card for each experiment
//	   all-claims.html         every claim
//	   swim2002/fig3a.html     one page an experiment: answer, figures, tables, set-up, method, claims
//	   swim2002/fig3a/…        its figures (svg, pdf, csv) and tables (txt, md, csv, html, tex, typ)
//	   style.css  charts.js
//	   assets/echarts.min.js   the chart script, if it was brought
//
// Each page shows its figures as SVG images. Where the chart script loads, from
// the assets folder or from the network, interactive charts take their place;
// where it does not, the images stay and nothing else changes.
//
// A report is built in a hidden subdirectory, and its files are then moved into
// place one by one. Files that repro didn't write are left alone.
package report

import (
	"cmp"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/scorecard"
	"github.com/swimlab/swimlab/internal/publish/draw/figure"
	"github.com/swimlab/swimlab/internal/text/number"
	"github.com/swimlab/swimlab/internal/text/provenance"
	"github.com/swimlab/swimlab/internal/text/table"
)

// Site is the whole report.
type Site struct {
	Title string
	// Intro says in a few paragraphs what the report is and who it is for.
	Intro []string
	// Scorecard opens the overview. Key explains the claims.
	Scorecard scorecard.Card
	Key       string
	// Origin says what was computed on this machine and what was read. It stands on the first screen.
	Origin string
	// Pages are shown in this order, grouped by paper.
	Pages []Page
	// Literature is the whole page with the map of papers; empty if the report has none.
	Literature string
	// PaperPDF and WhitepaperPDF are swimlab's own, or nil. The report has copies, so that the links work wherever it is hosted.
	PaperPDF, WhitepaperPDF []byte
	// LeadPlot is the SVG of Lifeguard's Figure 2, with which the report of swimlab's own results opens. It may be nil.
	LeadPlot []byte
	// Provenance says how the report was made: profile, commit, command.
	Provenance []provenance.Field
	// Pending is saved with the report if some of its pages aren't drawn.
	Pending Pending
	// Profile is the one that new pages are drawn with.
	Profile string

	unlisted map[string]pageMark // pages of earlier runs that stay on disk without a link
}

// Page is one experiment.
type Page struct {
	// ID is the experiment's id and the page's address: "swim2002/fig3a".
	ID    string
	Title string
	// Paper is the heading under which the overview lists the page.
	Paper    string
	Question string
	// Origin says how many of its trials were computed here; it is empty if trials are missing.
	Origin string
	// Answers are the lines of the scorecard that the experiment adds to. They open its page.
	Answers scorecard.Card
	Setup   table.Table // without rows for none
	// Settings are the tables of every setting that ran. The page shows them collapsed.
	Settings []table.Table
	// Method says in paragraphs how the question was answered.
	Method  []string
	Figures []figure.Figure
	// Change is what the reader can try below the first figure; nil for nothing.
	Change *Change
	// Pictures are drawings of single trials.
	Pictures []Picture
	Tables   []table.Table
	// Values are the numbers that the definition names for a paper's text. The page shows them collapsed.
	Values table.Table
	Claims []judge.Claim
	// Warnings are shown before everything else.
	Warnings []string
	// Missing says of each figure and table that is absent or incomplete why it is. Each entry has one name.
	Missing    []Missing
	Provenance []provenance.Field
	// Definition is the experiment's definition file, shown folded.
	Definition string

	// MadeOf changes whenever the page may; it is always drawn if that is empty.
	MadeOf string
	// Readings are the notes on how datasets were read. They are part of what a drawn page is made of.
	Readings string
	// ListOnly puts the experiment into the index without drawing its page. An up-to-date earlier page is still linked.
	ListOnly bool
	// Plots are shown in the index, by scorecard item. DataSource says what ran the trials, unless the simulator did.
	Plots      map[string]Plot
	DataSource string

	// Changed says what the user changed for the call that the page shows:
	// "--set network.dataset=office". Such a page stays as it is when a later report has the
	// experiment only as an Aside, beside those that it is written for.
	Changed string
	Aside   bool

	mark pageMark
	kept bool // the earlier report has the page
}

// Thumbnail is the name of the figure that stands for the page, if it has one.
func (p Page) Thumbnail() string {
	first, _, _ := strings.Cut(p.mark.Figures, " ")
	return first
}

// Link is the page's URL from the report's root. It is empty if the page is missing or stale.
func (p Page) Link() string {
	if p.ListOnly && !p.kept {
		return ""
	}
	return p.ID + ".html"
}

// Picture is a drawing that is no chart, with the same told in words below it.
type Picture struct {
	ID, Title, Caption string
	SVG                []byte
	// Story is lines of text; their indentation counts.
	Story      []string
	Provenance provenance.Record
}

// check reports the first thing that keeps the site from being written.
func (s Site) check() error {
	pages := map[string]bool{}
	for i, p := range s.Pages {
		if err := provenance.CheckID(p.ID); err != nil {
			return fmt.Errorf("report: page %d: %w", i, err)
		}
		first, _, _ := strings.Cut(p.ID, "/")
		if first == "index" || first == "assets" || slices.Contains(overviews, p.ID) {
			return fmt.Errorf("report: page %s: the report keeps the name %q for itself", p.ID, first)
		}
		if pages[p.ID] {
			return fmt.Errorf("report: two pages have the id %s", p.ID)
		}
		pages[p.ID] = true
	}
	return nil
}

// check reports the first thing that keeps the page from being written.
func (p Page) check() error {
	files := map[string]string{}
	for _, id := range p.outputs() {
		name := path.Base(id)
		if other, taken := files[name]; taken {
			return fmt.Errorf("report: page %s: %s and %s would share the files %s.*; choose IDs whose last parts differ", p.ID, other, id, name)
		}
		files[name] = id
	}
	claims := map[string]bool{}
	for _, c := range p.Claims {
		if claims[c.ID] {
			return fmt.Errorf("report: page %s: two claims have the id %s", p.ID, c.ID)
		}
		claims[c.ID] = true
		if !slices.Contains(judge.Verdicts, c.Verdict) {
			return fmt.Errorf("report: page %s: claim %s: verdict %q is not valid; expected one of %v", p.ID, c.ID, c.Verdict, judge.Verdicts)
		}
	}
	return nil
}

func (p Page) outputs() []string {
	var ids []string
	for _, f := range p.Figures {
		ids = append(ids, f.ID)
	}
	for _, d := range p.Pictures {
		ids = append(ids, d.ID)
	}
	for _, t := range p.Tables {
		ids = append(ids, t.ID)
	}
	return ids
}

// tally counts verdicts.
type tally map[string]int // templates find plain strings alone

func (t tally) Total() (n int) {
	for _, some := range t {
		n += some
	}
	return n
}

func count(claims []judge.Claim) tally {
	t := tally{}
	for _, c := range claims {
		t[c.OutcomeWords()]++
	}
	return t
}

// Tally counts the verdicts of the page's claims.
func (p Page) Tally() tally { return count(p.Claims) }

// claimView is a claim in a table of claims: Anchor names its row, Name is what
// the row is called there, Link leads to the page that judges it.
type claimView struct {
	judge.Claim
	Anchor, Name, Link string
}

// Comparison has both values of the claim in a sentence; it is empty unless ours is a number.
func (c claimView) Comparison() string {
	if _, condition := c.Measured.(bool); condition || c.Measured == nil {
		return ""
	}
	published, measured := c.Texts()
	switch {
	case published == "":
		return "Measured: " + measured + "."
	case c.Expected():
		return "Measured: " + measured + ". Expected: " + strings.Replace(published, " (expected)", "", 1) + "."
	}
	return "Measured: " + measured + ". Published: " + published + "."
}

type pageView struct {
	Page
	Site Site
	// Root leads from the page to the report's root, Folder to its own files.
	Root, Folder string
	Claims       []claimView
	Results      []answer
	OtherFigures []figureView
	OtherMissing []Missing
	Script       string
	// Integrity is the checksum of a script from the network.
	Integrity string
}

func (s Site) view(p Page, localScript bool) pageView {
	root := strings.Repeat("../", strings.Count(p.ID, "/"))
	v := pageView{Page: p, Site: s, Root: root, Folder: path.Base(p.ID) + "/", Script: ScriptURL, Integrity: scriptIntegrity}
	v.Results, v.OtherFigures = p.placeFigures()
	v.OtherMissing = p.placeMissing(v.Results)
	if localScript {
		v.Script, v.Integrity = root+"assets/"+ScriptName, ""
	}
	for _, c := range p.Claims {
		v.Claims = append(v.Claims, claimView{c, "claim-" + c.ID, c.ID, "#claim-" + c.ID})
	}
	return v
}

// Locked says whether values on the page are the committed ones, because their trials have not run here.
func (p Page) Locked() bool {
	return slices.ContainsFunc(p.Claims, judge.Claim.IsCommitted)
}

// fewClaims is how many claims can stand for the answer of a page without a line of the scorecard.
const fewClaims = 6

// Findings are the claims that open the page.
func (v pageView) Findings() []claimView {
	if len(v.Answers) > 0 || len(v.Claims) > fewClaims {
		return nil
	}
	return v.Claims
}

// alt is what a figure's image says to those who do not see it.
func alt(f figure.Figure) string {
	return strings.TrimSuffix(asSentence(f.Title)+" "+provenance.OneLine(f.Caption), " ")
}

// asSentence adds a period to a title, unless the title already ends like a sentence.
func asSentence(title string) string {
	if strings.TrimRight(title, ".?!") != title {
		return title
	}
	return title + "."
}

// digits are a number within a text.
var digits = regexp.MustCompile(`-?\d+(\.\d+)?`)

// valueText is a value of a claim as people read it: thousands apart, with a true minus.
func valueText(v any, spec define.ClaimSpec) string {
	text := judge.Short(v, spec)
	if _, list := v.([]float64); !list { // whose commas part its numbers
		text = typeset(text)
	}
	return cmp.Or(text, "–")
}

func typeset(text string) string {
	return digits.ReplaceAllStringFunc(scorecard.TightenPercent(text), func(n string) string { return strings.Replace(number.Grouped(n), "-", "−", 1) })
}
