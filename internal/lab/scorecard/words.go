package scorecard

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/text/number"
	"github.com/swimlab/swimlab/internal/text/table"
)

// Key explains the detailed scorecard.
const Key = "Each finding also has a control, which is a run without the mechanism. The control passes if the effect disappears."

// KeyOfValues explains [Line.ValuesTable].
const KeyOfValues = "A difference is within sampling error if the 95% confidence interval (CI) of ours ÷ published is narrow and contains 1. " +
	"It is beyond sampling error if even the 99% CI excludes 1, however small the difference is. Otherwise the test is inconclusive."

// Paper is the lines of one paper.
type Paper struct {
	Name, Title string
	Lines       Card
	// Against names the source of the numbers if it isn't the paper. Only [Card.Sections] sets it.
	Against string
}

// Papers groups the lines by paper.
func (c Card) Papers() []Paper { return c.cut(func(Line) string { return "" }) }

// Sections groups the lines by paper, with a separate group for each other source of numbers.
func (c Card) Sections() []Paper { return c.cut(func(l Line) string { return l.Against }) }

func (c Card) cut(against func(Line) string) []Paper {
	var all []Paper
	for _, l := range c {
		if last := len(all) - 1; last < 0 || all[last].Name != l.Paper || all[last].Against != against(l) {
			all = append(all, Paper{Name: l.Paper, Title: Title(l.Paper), Against: against(l)})
		}
		all[len(all)-1].Lines = append(all[len(all)-1].Lines, l)
	}
	return all
}

// Heading names a section.
func (p Paper) Heading() string {
	if p.Against != "" {
		return p.Title + " against " + p.Against
	}
	return p.Title
}

// Theirs is the head of the column with the numbers that ours are compared with.
func (l Line) Theirs() string {
	if l.Against != "" {
		return "theirs"
	}
	return "paper"
}

// Scored are the lines that have a result, or will have one once they have run.
func (p Paper) Scored() Card {
	return p.Lines.Where(func(l Line) bool { return l.Effect != NotScored })
}

// Omissions returns notes that explain why figures or tables have no result.
func (p Paper) Omissions() (notes []string) {
	for _, l := range p.Lines {
		if l.Effect == NotScored || l.Effect == NotRun && l.Note != "" {
			notes = append(notes, l.Item+", "+l.Effect+": "+l.Note)
		}
	}
	return notes
}

// Caveats returns what the summaries of the results leave out: each control that didn't pass.
func (p Paper) Caveats() (notes []string) {
	for _, l := range p.Scored() {
		if doubt := l.describeDoubtfulControl(); doubt != "" {
			notes = append(notes, l.Item+": "+doubt+".")
		}
	}
	return notes
}

// describeDoubtfulControl returns words such as "control inconclusive", or "" if the control passed or none was due.
func (l Line) describeDoubtfulControl() string {
	if len(l.Checks) == 0 || l.Effect == NotRun || l.Control == string(judge.Fails) {
		return ""
	}
	return "control " + judge.Outcome(l.Control).Words()
}

const reproduced = "reproduced qualitatively"

// EffectWords is the outcome of the line's qualitative checks alone, as JSON words it.
func (l Line) EffectWords() string {
	return cmp.Or(map[string]string{
		Holds: reproduced, PartlyHolds: "partly reproduced", DoesNotHold: "not reproduced", Undecided: "inconclusive", NoEvidence: "inconclusive",
	}[l.Effect], l.Effect)
}

// Calibrated says whether the line's model was chosen with the published values in view.
func (l Line) Calibrated() bool { return l.Setup == fitted }

// Marks returns the caveats to show next to a line, such as "calibrated" or "control failed".
func (l Line) Marks() (marks []string) {
	if l.Effect != Holds && l.Effect != NotChecked {
		marks = append(marks, l.EffectWords())
	}
	if doubt := l.describeDoubtfulControl(); doubt != "" {
		marks = append(marks, doubt)
	}
	if l.Calibrated() {
		marks = append(marks, "calibrated")
	}
	if l.Setting {
		marks = append(marks, "a setting, so not counted")
	}
	if l.Setup == otherData {
		marks = append(marks, otherData)
	}
	if l.Repeats != "" {
		marks = append(marks, "repeats "+l.Repeats+", so not counted again")
	}
	if l.Bands.Zeros > 0 {
		marks = append(marks, "not counted: "+number.Counted(l.Bands.Zeros, "number")+" published as 0")
	}
	return marks
}

// Title returns the display name of the line's paper.
func (l Line) Title() string { return Title(l.Paper) }

// RunName is the argument of `repro run` that computes the line: its published name, or else its experiments.
func (l Line) RunName() string {
	if l.resultKey == "" {
		return strings.Join(l.Experiments, " ")
	}
	return define.PublishedResult{Paper: l.Paper, Key: l.resultKey}.Name()
}

// Heading names the line and what it shows.
func (l Line) Heading() string {
	return strings.TrimSuffix(l.Title()+", "+l.Item+": "+l.Shows, ": ")
}

// Text is the check with its verdict and what it measured, in sentences.
func (c Check) Text() string {
	text := "Check, " + c.Verdict.Words() + ": " + c.Statement + "."
	if measured := cmp.Or(c.condition, c.Measured); measured != "" {
		text += " Result: " + measured + "."
	}
	if c.order != "" {
		text += " Expected: " + c.order + "."
	}
	if c.doubt != "" {
		text += " " + upperFirst(c.doubt) + "."
	}
	return text
}

func samplingError(verdict judge.Verdict) string {
	return cmp.Or(map[judge.Verdict]string{judge.Reproduced: "within", judge.NotReproduced: "beyond"}[verdict], verdict.Words())
}

// SamplingError is RFC-11's verdict on the difference: "within", "beyond" or "inconclusive".
func (v Value) SamplingError() string { return samplingError(v.Verdict) }

// OutcomeOf formats a claim's outcome, such as "5 % lower, within sampling error". The size of a difference comes
// first, because a precise result can be beyond sampling error and yet only 1% off.
func OutcomeOf(c judge.Claim) string {
	if c.Unchecked {
		c.Unchecked = false
		return OutcomeOf(c) + " (" + tagUnchecked + ")"
	}
	if len(c.Comparisons) == 0 || c.ValuesAroundGaps() != nil {
		return c.OutcomeWords()
	}
	test := samplingError(c.Verdict)
	if c.Verdict != judge.Undecided {
		test += " sampling error"
	}
	b := bandsOf(valuesOf(c))
	switch {
	case !slices.ContainsFunc(valuesOf(c), func(v Value) bool { return !v.bothZero() }):
		return "both are 0, " + test
	case b.Compared == 0:
		return test
	case len(c.Comparisons) == 1:
		return Difference(c.Comparisons[0].Ratio[0]) + ", " + test
	case c.Verdict == judge.NotReproduced:
		test = fmt.Sprint(countValues(valuesOf(c))[c.Verdict], " ", test)
	}
	return fmt.Sprintf("%d of %d within 10 %%, %s", b.Within10, b.Compared, test)
}

// Name returns the claim's statement, followed by any label, such as "members=8".
func (v Value) Name() string {
	if v.Label == "" {
		return v.Statement
	}
	return v.Statement + ": " + v.Label
}

// Texts are the published number and ours, which is empty if we have none.
func (v Value) Texts() (published, measured string) {
	if v.isMeasured() {
		measured = number.Measured(v.Measured, nil)
	}
	return number.Measured(v.Published, nil), measured
}

// ValuesTable has each published number of the line beside ours. Numbers of one quantity share its name.
func (l Line) ValuesTable() table.Table {
	t := table.New("numbers", "quantity", "case", l.Theirs(), "ours", "ours ÷ "+l.Theirs()+" [95% CI]", "sampling error")
	t.Columns[0].Prose, t.Columns[2].Align, t.Columns[3].Align = true, table.Right, table.Right
	previous := ""
	for _, v := range l.Values {
		quantity, which := v.quantityAndCase()
		if quantity == previous {
			quantity = ""
		} else {
			previous = quantity
		}
		ratio, test := v.RatioText(), v.SamplingError()
		if v.bothZero() {
			ratio, test = "both are 0", "no test"
		} else if v.Published == 0 && v.isMeasured() {
			ratio = "no ratio to 0"
		}
		published, measured := v.Texts()
		t.Add(quantity, which, published, measured, ratio, test)
	}
	if l.Against != "" && l.Numbers == NotComparable { // there is no test of sampling error to show
		t.Columns[4].Name, t.Columns = "ours ÷ theirs", t.Columns[:5]
		for i := range t.Rows {
			t.Rows[i] = t.Rows[i][:5]
		}
	}
	return t
}

// quantityAndCase splits a value's name into two table columns. The case is the value's label, or else a short
// prefix of its statement: "SWIM: first detection" gives "first detection" and "SWIM".
func (v Value) quantityAndCase() (quantity, which string) {
	const longestCase = 20
	quantity, which = v.Statement, v.Label
	if before, after, found := strings.Cut(quantity, ": "); found && which == "" && length(before) <= longestCase {
		quantity, which = after, before
	}
	return quantity, which
}

// bothZero says that nothing happened in the paper or in our trials, so there is no difference to test.
func (v Value) bothZero() bool {
	return v.Published == 0 && v.Measured == 0 && v.Verdict == judge.Undecided && !v.undefined
}

// withVerb is "1 is" or "2 are".
func withVerb(n int) string {
	if n == 1 {
		return "1 is"
	}
	return fmt.Sprint(n, " are")
}

func listed(parts []string) string {
	if last := len(parts) - 1; last > 0 {
		return strings.Join(parts[:last], ", ") + " and " + parts[last]
	}
	return strings.Join(parts, "")
}

func upperFirst(text string) string {
	if text == "" {
		return ""
	}
	first, size := utf8.DecodeRuneInString(text)
	return string(unicode.ToUpper(first)) + text[size:]
}

// joined puts a space between those texts that are not empty.
func joined(texts ...string) string {
	return strings.Join(slices.DeleteFunc(texts, func(text string) bool { return text == "" }), " ")
}
