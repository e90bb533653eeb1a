package paper

import (
	"fmt"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/scorecard"
	"github.com/swimlab/swimlab/internal/text/provenance"
	"github.com/swimlab/swimlab/internal/text/table"
)

// summary renders the tally of the main papers for the README, in Markdown. If no result counts in the tally, it lists them all.
func summary(card scorecard.Card) string {
	const rest = "The [full scorecard](paper/claims.md) has the largest misses."
	main, _ := card.Split()
	tally := provenance.JoinSentences("**"+table.EscapeMarkdown(main.CountAnswers())+"**", main.Disclosure())
	if len(main.Counted()) == 0 {
		return tally + "\n\n" + SummaryTable(main) + provenance.JoinSentences(table.EscapeMarkdown(main.Legend()), rest)
	}
	return provenance.JoinSentences(tally, rest)
}

// overviewMarkdown renders the table at the top of paper/claims.md, with its legend and the findings that it has no row for.
// It is empty if no result counts in the tally.
func overviewMarkdown(card scorecard.Card) string {
	if len(card.Counted()) == 0 {
		return ""
	}
	const key = "A finding holds if our runs show the same effect, even if weaker or stronger. " +
		"Each row shows one headline value, and the last column adds a value that we miss."
	text := OverviewTable(card) + provenance.JoinSentences(key, scorecard.MatchRule, table.EscapeMarkdown(card.FootnoteLegend())) + "\n\n"
	for _, p := range card.Papers() {
		if findings := p.UncountedWithoutTallies(); findings != "" {
			text += table.EscapeMarkdown(findings) + "\n\n"
		}
	}
	return text
}

func escapeCell(text string) string { return strings.ReplaceAll(table.EscapeMarkdown(text), "|", `\|`) }

// nameFinding returns a table cell with a finding, and the figure or table that shows it.
func nameFinding(l scorecard.Line) string {
	source := escapeCell(l.Title() + " " + l.Item)
	if l.Statement() == "" {
		return source
	}
	return "**" + escapeCell(l.Statement()) + "** (" + source + ")"
}

// OverviewTable is a Markdown table of the figures and tables that count in the total, followed by an empty line.
func OverviewTable(card scorecard.Card) string {
	var b strings.Builder
	heads, alignment, library := "Paper | Ours", "--:|--:", card.Counted().LibraryName()
	if library != "" {
		heads, alignment = heads+" | "+escapeCell(library), alignment+"|--:"
	}
	fmt.Fprintf(&b, "| Finding and headline value | Holds? | %s | Numbers match? |\n|---|---|%s|---|\n", heads, alignment)
	for _, p := range card.Overview() {
		for _, l := range p.Lines {
			values := escapeCell(l.Summary.Published) + " | " + escapeCell(l.Summary.Ours)
			if library != "" {
				values += " | " + escapeCell(l.LibraryCell())
			}
			match := "**" + l.NumbersMatch().Word + "**" + l.Footnotes()
			if miss := l.MainMiss(); miss != "" {
				match += " <br>" + escapeCell(miss)
			}
			fmt.Fprintf(&b, "| %s <br>%s | **%s** | %s | %s |\n", nameFinding(l), escapeCell(l.Summary.Metric), l.FindingHolds().Word, values, match)
		}
	}
	return b.String() + "\n"
}

// SummaryTable renders the scorecard as a Markdown table, followed by an
// empty line. Each row gives a published figure or table's headline value,
// our value, and the answers.
func SummaryTable(card scorecard.Card) string {
	var b strings.Builder
	heads, alignment, library := "Paper | Ours", "--:|--:", card.LibraryName()
	if library != "" {
		heads, alignment = heads+" | "+escapeCell(library), alignment+"|--:"
	}
	fmt.Fprintf(&b, "| Figure or table | Headline value | %s | Result |\n|---|---|%s|---|\n", heads, alignment)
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
		explanation = strings.TrimSpace(explanation + " " + l.ClosingNote())
		fmt.Fprintf(&b, "| %s | %s | %s | **%s** %s |\n", escapeCell(l.Heading()), escapeCell(s.Metric), values, l.BothAnswers(), escapeCell(explanation))
	}
	return b.String() + "\n"
}
