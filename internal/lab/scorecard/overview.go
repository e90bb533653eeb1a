package scorecard

import (
	"cmp"
	"fmt"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/swimlab/swimlab/internal/text/number"
)

// The marks that stand for an outcome's tags in a table.
var tagMarks = map[string]string{tagCalibrated: "†", tagUnchecked: "‡"}

// Row is a figure or table in the overview, which is the table that the terminal, the README and the report open
// with. A row is named by its topic rather than by the paper's finding, because "Suspicion keeps a cluster together:
// not reproduced" would read as if suspicion didn't work.
type Row struct {
	Line
	// Answer says whether the result is reproduced: "Yes", "Partly" or "No".
	Answer string
	// Footnotes are the marks that [Card.FootnoteLegend] explains, such as "†".
	Footnotes string
	// Matched counts the values within 25% of the paper's: "30 of 33".
	Matched string
}

// Rows returns a row for each figure or table that counts in the total.
func (c Card) Rows() (rows []Row) {
	for _, l := range c.Counted() {
		row := Row{
			Line:    l,
			Answer:  map[string]string{Wholly: "Yes", InPart: "Partly", NotAtAll: "No"}[l.Reproduced],
			Matched: l.Bands.Matched(),
		}
		for _, tag := range l.Summary.Tags {
			row.Footnotes += tagMarks[tag]
		}
		rows = append(rows, row)
	}
	return rows
}

// Name is the item with its topic: "Figure 4: packet loss".
func (r Row) Name() string { return strings.TrimSuffix(r.Item+": "+r.Topic, ": ") }

// DescribeValues gives the row's headline values in sentences, for a table that has no columns for them.
func (r Row) DescribeValues() string {
	if r.Library.CannotTest != "" {
		return joined(r.HeadlineText(), r.Shortfall(), "We can't test it on "+r.Library.Name+".")
	}
	return joined(r.HeadlineText(), r.Shortfall(), r.explainLibraryGap())
}

// Subject is the line's topic as a heading, or its finding if it has no topic.
func (l Line) Subject() string {
	if l.Topic == "" {
		return l.Shows
	}
	first, size := utf8.DecodeRuneInString(l.Topic)
	return string(unicode.ToUpper(first)) + l.Topic[size:]
}

// Matched counts the values within 25% of the published ones: "30 of 33".
func (b Bands) Matched() string { return fmt.Sprint(b.Within25, " of ", b.Compared) }

// Lead introduces the overview. It says how many rows have the paper's effect, and then counts their outcomes.
func (c Card) Lead() string {
	if len(c.Counted()) == 0 {
		return c.Total()
	}
	return joined(c.Counted().describeDirections(), c.Total())
}

// describeDirections counts the lines whose effect holds, and names the others. It is empty if no effect was checked.
func (c Card) describeDirections() string {
	if len(c.Where(func(l Line) bool { return l.Effect != NotChecked })) == 0 {
		return ""
	}
	var exceptions []string
	for _, l := range c.Where(func(l Line) bool { return l.Effect != Holds }) {
		exceptions = append(exceptions, l.Title()+", "+l.Item+": "+cmp.Or(effects[l.Effect].clause, "We haven't checked the trend")+".")
	}
	const direction = "effect that we measure has the same direction as the paper's."
	switch {
	case exceptions != nil:
		return fmt.Sprintf("In %d of %s, the %s %s", len(c)-len(exceptions), number.Counted(len(c), "result"), direction, joined(exceptions...))
	case len(c) == 1:
		return "The " + direction
	}
	return fmt.Sprintf("In all %d results, the %s", len(c), direction)
}

// FootnoteLegend explains the footnote marks and the library's values in the card's rows. It is empty if they have none.
func (c Card) FootnoteLegend() string {
	return joined(c.Counted().explainTags(func(tag string) string { return tagMarks[tag] }), c.Counted().LibraryLegend())
}

// ExplainAbsence says why a paper has no row in the overview, and what became of its findings.
func (p Paper) ExplainAbsence() string {
	text := p.Title + " isn't in the table, because we haven't compared any of its published values."
	if len(p.Lines.Where(func(l Line) bool { return l.Setup == otherData })) > 0 {
		text += " We tested its findings on different data."
	}
	return joined(text, p.Findings())
}

// BriefUncounted is the short form of [Paper.ListUncounted]. It counts the findings of a paper that has no row in the overview.
// Of any other paper, it only lists the results whose trend is in doubt.
func (p Paper) BriefUncounted() string {
	checked := p.Scored().Where(func(l Line) bool { return l.Effect != NotChecked && l.Effect != NotRun })
	if len(p.Lines.Counted()) == 0 && len(checked) > 0 {
		return p.Title + " has no numerical comparison. " + checked.outcomes()
	}
	p.Lines = checked.Where(func(l Line) bool { return l.Effect != Holds })
	return p.ListUncounted()
}
