package publish

import (
	"fmt"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/scorecard"
	"github.com/swimlab/swimlab/internal/text/table"
)

// summary renders the scorecard for the README, in Markdown: an overall
// result for the main papers, and a table row for each published figure or
// table that counts toward it.
func summary(card scorecard.Card) string {
	const rest = "The [full scorecard](paper/claims.md) names the largest misses, gives their possible causes, and has further results that aren't in this table."
	main, _ := card.Split()
	text := table.EscapeMarkdown(main.Lead()) + "\n\n"
	if len(main.Counted()) == 0 {
		return text + SummaryTable(main) + joinSentences(table.EscapeMarkdown(main.Legend()), rest)
	}
	text += overviewKey + "\n\n" + OverviewTable(main) + scorecard.Rule + "\n\n"
	if legend := main.FootnoteLegend(); legend != "" {
		text += table.EscapeMarkdown(legend) + "\n\n"
	}
	for _, p := range main.Papers() {
		if len(p.Lines.Counted()) == 0 && len(p.Scored()) > 0 {
			text += table.EscapeMarkdown(p.ExplainAbsence()) + " "
		}
	}
	return text + rest
}

const overviewKey = "Each result has several published values. The first column shows its headline value, and the second says how many of its values we match."

func escapeCell(text string) string { return strings.ReplaceAll(table.EscapeMarkdown(text), "|", `\|`) }

// OverviewTable is a Markdown table of the figures and tables that count in the total, followed by an empty line. It
// has only two columns so that it fits a phone's screen. Its cells also read well in viewers that drop the line breaks.
func OverviewTable(card scorecard.Card) string {
	var b strings.Builder
	b.WriteString("| Result and headline value | Reproduced |\n|---|---|\n")
	for _, r := range card.Rows() {
		result := escapeCell(r.Title() + ", " + r.Item)
		if r.Topic == "" {
			result = "**" + result + "**"
		} else {
			result = "**" + escapeCell(r.Subject()) + "** (" + result + ")"
		}
		outcome := fmt.Sprintf("**%s**%s (%s)", r.Answer, r.Footnotes, strings.ReplaceAll(r.Matched, " ", "\u00a0"))
		fmt.Fprintf(&b, "| %s <br>%s | %s |\n", result, escapeCell(r.DescribeValues()), outcome)
	}
	return b.String() + "\n"
}

// SummaryTable renders the scorecard as a Markdown table, followed by an
// empty line. Each row gives a published figure or table's headline value,
// our value, and the outcome.
func SummaryTable(card scorecard.Card) string {
	var b strings.Builder
	heads, alignment, library := "Paper | Ours", "--:|--:", card.LibraryName()
	if library != "" {
		heads, alignment = heads+" | "+escapeCell(library), alignment+"|--:"
	}
	fmt.Fprintf(&b, "| Figure or table | Headline value | %s | Outcome |\n|---|---|%s|---|\n", heads, alignment)
	for _, l := range card {
		s := l.Summary
		if l.Against != "" && s.Metric != "" {
			s.Published += " (" + l.Against + ")"
		}
		values := escapeCell(s.Published) + " | " + escapeCell(s.Ours)
		if library != "" {
			values += " | " + escapeCell(l.LibraryCell())
		}
		explanation := l.Explain()
		for _, q := range l.SupportingQuantities() {
			explanation += " " + l.Compare(q)
		}
		fmt.Fprintf(&b, "| %s | %s | %s | **%s.** %s |\n", escapeCell(l.Heading()), escapeCell(s.Metric), values, s.TaggedOutcome(), escapeCell(explanation))
	}
	return b.String() + "\n"
}
