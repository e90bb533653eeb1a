package scorecard

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
)

// The marks that stand for an outcome's tags in a table.
var tagMarks = map[string]string{tagCalibrated: "†", tagUnchecked: "‡"}

// The overview is the table that the terminal, paper/claims.md, the report and the paper open with. It has a row for each
// figure or table that counts in the total.

// Overview returns the overview's rows by paper, with the main results first.
func (c Card) Overview() []Paper { return c.Counted().MainFirst().Papers() }

// Footnotes are the marks that [Card.FootnoteLegend] explains, such as "†".
func (l Line) Footnotes() (marks string) {
	for _, tag := range l.Summary.Tags {
		marks += tagMarks[tag]
	}
	return marks
}

// Subject is the line's topic as a heading, or its finding if it has no topic.
func (l Line) Subject() string { return cmp.Or(upperFirst(l.Topic), l.Shows) }

// Lead introduces the overview with its two counts: the findings that hold, and the results whose numbers match.
func (c Card) Lead() string { return joined(c.CountAnswers(), c.Disclosure()) }

// CountAnswers is the first sentence of [Card.Lead].
func (c Card) CountAnswers() string {
	rows := c.Counted()
	switch len(rows) {
	case 0:
		return "No figure or table has been compared numerically."
	case 1:
		return rows[0].BothAnswers()
	}
	holding := len(rows.Where(func(l Line) bool { return l.Effect == Holds }))
	checked := len(rows.Where(func(l Line) bool { return l.Effect != NotChecked }))
	matching := len(rows.Where(func(l Line) bool { return l.gradeMatch() == Wholly }))
	findings := fmt.Sprintf("Of the %d findings that we compared, %d %s", len(rows), holding, chooseByCount(holding, "holds", "hold"))
	switch {
	case holding == len(rows):
		findings = fmt.Sprintf("All %d findings that we compared hold", holding)
	case checked == 0:
		findings = fmt.Sprintf("We haven't checked the findings of the %d results", len(rows))
	case checked < len(rows):
		findings += fmt.Sprintf(" (%s not checked)", withVerb(len(rows)-checked))
	}
	var numbers []string
	for _, grade := range []string{Wholly, InPart, NotAtAll} {
		n := len(rows.Where(func(l Line) bool { return l.gradeMatch() == grade }))
		verb := strings.TrimPrefix(numberAnswers[grade].Clause, "the numbers ")
		if n == len(rows) {
			numbers = append(numbers, verb+" for all")
		} else if n > 0 && numbers == nil {
			numbers = append(numbers, fmt.Sprint(verb, " for ", n, " of them"))
		} else if n > 0 {
			numbers = append(numbers, fmt.Sprint(verb, " for ", n))
		}
	}
	if len(numbers) == 3 {
		numbers[1] += ","
	}
	return findings + chooseConjunction(holding == len(rows), matching == len(rows)) + "the numbers " + listed(numbers) + "."
}

// Disclosure says what we chose in hindsight. It is empty for other people's replications, whose history we don't know.
func (c Card) Disclosure() string {
	if !slices.ContainsFunc(c.Counted(), func(l Line) bool { return IsMain(l.Paper) }) {
		return ""
	}
	return "We worded the findings and chose the scoring rule after seeing results."
}

func chooseByCount(n int, one, several string) string {
	if n == 1 {
		return one
	}
	return several
}

// FootnoteLegend explains the footnote marks and the library's column in the overview. It is empty if it has neither.
func (c Card) FootnoteLegend() string {
	library := ""
	if name := c.Counted().LibraryName(); name != "" {
		library = "The values for " + name + " come from the authors' own code, and aren't scored."
	}
	return joined(c.ExplainFootnotes(), library)
}

// ExplainFootnotes explains the marks of [Line.Footnotes] in the overview.
func (c Card) ExplainFootnotes() string {
	return c.Counted().explainTags(func(tag string) string { return tagMarks[tag] })
}

// BriefUncounted is the short form of [Paper.ListUncounted]. It counts the findings of a paper that has no row in the overview.
// Of any other paper, it only lists the results whose trend is in doubt.
func (p Paper) BriefUncounted() string {
	checked := p.checkedFindings()
	if !p.hasOnlyFindings() {
		failures := p.Lines.DescribeFailuresElsewhere()
		p.Lines = checked.Where(func(l Line) bool { return l.Effect != Holds })
		return joined(p.listUncountedByOutcome(), failures)
	}
	return joined(p.countFindings()+".", checked.countFailuresElsewhere(), p.CompareLaterPapers())
}

// UncountedWithoutTallies is [Paper.BriefUncounted] for a summary, which leaves the further tests and the later papers
// to the full scorecard.
func (p Paper) UncountedWithoutTallies() string {
	switch {
	case !p.hasOnlyFindings():
		return p.BriefUncounted()
	case p.checkedFindings().countFailuresElsewhere() != "":
		return p.countFindings() + ", but not in every further test."
	}
	return p.countFindings() + "."
}

func (p Paper) checkedFindings() Card {
	return p.Scored().Where(func(l Line) bool { return l.Effect != NotChecked && l.Effect != NotRun })
}

// hasOnlyFindings reports whether we checked some of the paper's findings, but compared none of its numbers.
func (p Paper) hasOnlyFindings() bool {
	return len(p.Lines.Counted()) == 0 && len(p.checkedFindings()) > 0
}

// countFindings says why no numbers were compared, and how many findings hold. The text has no final period.
func (p Paper) countFindings() string {
	checked := p.checkedFindings()
	holding := len(checked.Where(func(l Line) bool { return l.Effect == Holds }))
	findings := fmt.Sprintf("%d of the %d conclusions that we tested %s", holding, len(checked), chooseByCount(holding, "holds", "hold"))
	if len(checked) == 1 {
		findings = checked[0].FindingHolds().Clause
	} else if holding == len(checked) {
		findings = fmt.Sprintf("all %d conclusions that we tested hold", holding)
	}
	if slices.ContainsFunc(checked, Line.UsesOtherData) {
		return "We lack the " + p.Title + " paper's dataset, so " + p.nameUntested() + ". On the data that we used instead, " + findings
	}
	return "We compared none of " + p.Title + "'s numbers" + chooseConjunction(false, holding > 0) + findings
}
