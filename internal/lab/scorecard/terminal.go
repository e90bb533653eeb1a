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
	return text + indent("  ", l.Summary.TaggedOutcome()+". "+l.Explain(), width)
}

// Brief is the overview for a terminal of the given width: a table of the figures and tables that count in the total,
// with the name of each headline value and the largest miss below its row.
func (c Card) Brief(width int) string {
	const leastNameWidth, libraryColumn = 20, 2
	heads := []string{"Paper", "Ours", "Within 25%", "Reproduced"}
	library := c.Counted().LibraryName()
	if library != "" {
		heads = slices.Insert(heads, libraryColumn, library)
	}
	cellsOf := func(r Row) []string {
		values := []string{r.Summary.Published, r.Summary.Ours}
		if library != "" {
			values = append(values, r.LibraryCell())
		}
		return append(values, r.Matched, joined(r.Answer, r.Footnotes))
	}
	widths, longestName := make([]int, len(heads)), 0
	for _, r := range c.Rows() {
		longestName = max(longestName, length(r.Name()), length(r.Title()))
		for i, cell := range cellsOf(r) {
			widths[i] = max(widths[i], length(heads[i]), length(cell))
		}
	}
	first := 0 // index of the first column to show
	align := func(cells []string) (text string) {
		last := len(cells) - 1
		for i := first; i < last; i++ {
			text += fmt.Sprintf("  %*s", widths[i], cells[i])
		}
		return text + "  " + cells[last]
	}
	if width-length(align(heads)) < min(longestName, leastNameWidth) {
		first = len(heads) - 2 // The values move to the line below the row.
	}
	nameWidth := max(min(longestName, width-length(align(heads))), 1)

	var b strings.Builder
	write := func(name string, cells []string) {
		top, rest, _ := strings.Cut(table.WrapWords(name, nameWidth)+"\n", "\n")
		fmt.Fprintf(&b, "%-*s%s\n%s", nameWidth, top, align(cells), rest)
	}
	for _, p := range c.Counted().Papers() {
		forPaper := func(cells []string) []string { // The columns stay aligned with those of the other papers.
			if library != "" && p.Lines.LibraryName() == "" {
				return slices.Replace(slices.Clone(cells), libraryColumn, libraryColumn+1, "")
			}
			return cells
		}
		write(p.Title, forPaper(heads))
		b.WriteString(strings.Repeat("─", nameWidth+length(align(heads))) + "\n")
		for _, r := range p.Lines.Rows() {
			write(r.Name(), forPaper(cellsOf(r)))
			if first == 0 {
				b.WriteString(indent("    ", r.Summary.Metric, width) + indent("    ", r.Shortfall(), width))
			} else {
				b.WriteString(indent("    ", r.DescribeValues(), width))
			}
			b.WriteString(indent("    ", r.LargestMiss(), width))
		}
		b.WriteString("\n")
	}
	return b.String()
}

// ListUncounted names the paper's results that aren't in the total, by outcome. It leaves out those without an experiment.
func (p Paper) ListUncounted() string {
	var outcomes, sentences []string
	items := map[string][]string{}
	for _, l := range p.Scored().Where(func(l Line) bool { return l.Reproduced == "" }) {
		outcome, item := l.Summary.TaggedOutcome(), l.Item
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
