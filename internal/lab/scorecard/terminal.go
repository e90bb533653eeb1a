package scorecard

import (
	"fmt"
	"slices"
	"strings"
	"unicode/utf8"

	"github.com/swimlab/swimlab/internal/text/table"
)

func length(s string) int { return utf8.RuneCountInString(s) }

// indent wraps a text to a width, with a prefix in front of its first line and as many spaces in front of the others.
func indent(prefix, text string, width int) string {
	if text == "" {
		return ""
	}
	wrapped := table.WrapWords(text, max(width-length(prefix), 20))
	return prefix + strings.ReplaceAll(wrapped, "\n", "\n"+strings.Repeat(" ", length(prefix))) + "\n"
}

// Text is the line's summary for a terminal of the given width.
func (l Line) Text(width int) string {
	text := indent("", l.Heading(), width) + indent("  ", l.HeadlineText(), width)
	for _, q := range l.SupportingQuantities() {
		text += indent("  ", l.Compare(q), width)
	}
	return text + indent("  ", joined(l.BothAnswers(), l.Explain(), l.ClosingNote()), width)
}

// Brief is the overview for a terminal of the given width. Each finding has its two answers to its right, and its
// headline value below it, followed by its main miss if withMisses is set.
func (c Card) Brief(width int, withMisses bool) string {
	const holds, match = "Holds?", "Numbers match?"
	holdsWidth, nameWidth := length(holds), 0
	name := func(l Line) string { return strings.TrimSuffix(l.Item+": "+l.Statement(), ": ") }
	for _, l := range c.Counted() {
		holdsWidth, nameWidth = max(holdsWidth, length(l.FindingHolds().Word)), max(nameWidth, length(name(l)), length(l.Title()))
	}
	answersWidth := len(columnGap) + holdsWidth + len(columnGap) + length(match)
	nameWidth = max(min(nameWidth, width-answersWidth), 1)

	var b strings.Builder
	write := func(name, first, second string) {
		top, rest, _ := strings.Cut(table.WrapWords(name, nameWidth)+"\n", "\n")
		fmt.Fprintf(&b, "%-*s%s%-*s%s%s\n%s", nameWidth, top, columnGap, holdsWidth, first, columnGap, second, rest)
	}
	for _, p := range c.Overview() {
		write(p.Title, holds, match)
		b.WriteString(strings.Repeat("─", nameWidth+answersWidth) + "\n")
		for _, l := range p.Lines {
			write(name(l), l.FindingHolds().Word, joined(l.NumbersMatch().Word, l.Footnotes()))
			b.WriteString(indent("    ", l.HeadlineText(), width))
			if withMisses {
				b.WriteString(indent("    ", l.labelMainMiss(), width))
			}
		}
		b.WriteString("\n")
	}
	return b.String()
}

// ListUncounted names the paper's results that aren't in the total, by outcome. It leaves out those without an experiment.
func (p Paper) ListUncounted() string {
	return joined(p.listUncountedByOutcome(), p.Lines.DescribeFailuresElsewhere(), p.CompareLaterPapers())
}

func (p Paper) listUncountedByOutcome() string {
	var outcomes, sentences []string
	items := map[string][]string{}
	for _, l := range p.Scored().Where(func(l Line) bool { return l.Reproduced == "" }) {
		outcome, item := l.SoleAnswer().Label(), l.Item
		if items[outcome] == nil {
			outcomes = append(outcomes, outcome)
		}
		if effect, checked := effects[l.Effect]; checked && l.Effect != Holds && l.Summary.Outcome == outcomeNotScored {
			item += " (" + strings.ToLower(effect.clause) + ")"
		}
		items[outcome] = append(items[outcome], item)
	}
	for _, outcome := range outcomes {
		sentences = append(sentences, outcome+": "+strings.Join(items[outcome], ", ")+".")
	}
	if sentences == nil {
		return ""
	}
	heading := p.Title + " results that aren't in the total"
	if slices.ContainsFunc(p.Lines, func(l Line) bool { return l.Setup == otherData }) {
		heading += " (we used different data than the paper)"
	}
	return heading + ". " + joined(sentences...)
}
