package scorecard

import (
	"cmp"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/text/number"
	"github.com/swimlab/swimlab/internal/text/provenance"
)

// The values of summary.outcome in JSON. People read an [Answer] instead.
const (
	outcomeReproduced   = "Reproduced"
	outcomePartly       = "Partly reproduced"
	outcomeNot          = "Not reproduced"
	outcomeQualitative  = "Reproduced qualitatively" // only if there are no values to compare
	outcomeInconclusive = "Inconclusive"
	outcomeNotRun       = "Not run"
	outcomeNotScored    = "Not scored"
)

// The tags that qualify an outcome.
const (
	tagCalibrated = "calibrated"
	tagUnchecked  = "unchecked"
)

var outcomeOfGrade = map[string]string{Wholly: outcomeReproduced, InPart: outcomePartly, NotAtAll: outcomeNot}

// Summary holds the outcome and the headline value of one published figure or table, formatted so that the terminal, the
// report, the README and the paper can't disagree. They show [Line.BothAnswers] and [Line.Explain] in place of Outcome
// and Explanation.
type Summary struct {
	Outcome string   `json:"outcome"`
	Tags    []string `json:"tags"`
	// Metric names the headline value. It is empty if the figure has none.
	Metric      string `json:"metric"`
	Published   string `json:"published"`
	Ours        string `json:"ours"`
	Library     string `json:"library,omitempty"` // see [Library]
	Explanation string `json:"explanation"`
}

// formatTags returns a suffix such as " (calibrated)", or "" if there are no tags.
func (s Summary) formatTags() string {
	if len(s.Tags) == 0 {
		return ""
	}
	return " (" + strings.Join(s.Tags, ", ") + ")"
}

// TightenPercent turns "5 %", the form in the lockfile and in JSON, into "5%".
func TightenPercent(text string) string { return spacedPercent.ReplaceAllString(text, "$1%") }

var spacedPercent = regexp.MustCompile(`(\d) %`)

func (l Line) summarize() Summary {
	s := Summary{Tags: []string{}}
	s.Outcome, s.Explanation = l.decideOutcome()
	if headline, found := l.headline(); found {
		s.Metric, s.Published, s.Ours = headline.Label(), TightenPercent(headline.PublishedText()), TightenPercent(headline.OursText())
		s.Library = headline.LibraryText()
		s.Explanation = joined(s.Explanation, l.describeDoubt(), l.describeOtherValues(headline))
	}
	s.Explanation = joined(s.Explanation, l.cause)
	if l.Calibrated() {
		s.Tags = append(s.Tags, tagCalibrated)
	}
	if l.unchecked {
		s.Tags = append(s.Tags, tagUnchecked)
	}
	return s
}

// Explain gives the reasons for [Line.BothAnswers], with the largest miss named.
func (l Line) Explain() string {
	remarks := l.explainInParts()
	headline, _ := l.headline()
	if worst, found := l.findLargestMiss(); found && worst == headline && l.Bands.Compared > 1 && l.describeMissedHeadline() == "" {
		remarks = slices.Insert(remarks, 1, "The "+headline.role()+" is the largest miss"+describeGap(worst)+".")
	}
	return joined(remarks...)
}

// ClosingNote is the definition's note, unless [Line.Explain] already has it. It may report a miss that no answer shows.
func (l Line) ClosingNote() string {
	if l.Effect == NotScored {
		return ""
	}
	return l.Note
}

// explainInParts returns the remarks that [Line.Explain] and [Line.ExplainBesideGrids] share. The first gives the reason for the outcome.
func (l Line) explainInParts() []string {
	_, finding := l.decideOutcome()
	if l.Reproduced != "" {
		finding = joined(upperFirst(l.describeMatches())+" within 25%"+l.Summary.formatTags()+".", l.describeMissedHeadline())
	}
	sentences := []string{finding, l.describeDoubt(), l.describeFailuresElsewhere()}
	headline, _ := l.headline()
	worst, _ := l.findLargestMiss()
	for _, q := range l.Quantities {
		if q.Headline && q != headline && q != worst {
			sentences = append(sentences, l.Compare(q))
		}
	}
	if worst != headline {
		sentences = append(sentences, l.LargestMiss())
	}
	return slices.DeleteFunc(append(sentences, l.cause, l.explainLibraryGap()), func(text string) bool { return text == "" })
}

// ExplainBesideGrids returns the reason for the outcome, the headline value, and the other remarks of [Line.Explain] except the cause.
// Of the scored values that [Line.Grids] shows, it repeats only the marked headline and the largest miss. It adds the checks
// of the finding that don't pass, or all of them if they alone decide the outcome.
func (l Line) ExplainBesideGrids() []string {
	l.cause = ""
	remarks := l.explainInParts()
	var evidence []string
	for _, q := range l.SupportingQuantities() {
		evidence = append(evidence, l.Compare(q))
	}
	for _, c := range l.Checks {
		if c.Verdict != judge.Reproduced || len(l.Values) == 0 {
			evidence = append(evidence, TightenPercent(c.Text()))
		}
	}
	remarks = slices.Insert(remarks, 1, evidence...)
	headline, found := l.headline()
	if !found {
		return remarks
	}
	remarks = slices.Insert(remarks, 1, l.Compare(headline))
	if headline.Headline && l.Reproduced != "" {
		remarks[1] = "Headline value: " + remarks[1]
	}
	if worst, _ := l.findLargestMiss(); worst == headline {
		remarks[1] += " " + l.LargestMiss()
	}
	for _, q := range l.Quantities {
		if l.Reproduced != "" && slices.ContainsFunc(l.cells, q.isIn) {
			remarks = slices.DeleteFunc(remarks, func(remark string) bool { return remark == l.Compare(q) })
		}
	}
	return remarks
}

// SupportingQuantities returns the quantities that aren't headline values, if the line has no grid to show its numbers.
func (l Line) SupportingQuantities() []Quantity {
	headline, _ := l.headline()
	return slices.DeleteFunc(slices.Clone(l.Quantities), func(q Quantity) bool { return len(l.cells) > 0 || q.Headline || q == headline })
}

// SharedExplanation is what [Line.ExplainBriefly] leaves out. A page that lists several results says it once.
const SharedExplanation = "If a result says only whether its finding holds, we used a different dataset than the paper, or have no exact published values to compare."

// ExplainBriefly is [Line.Explain] without what [SharedExplanation] covers.
func (l Line) ExplainBriefly() string {
	if outcome, finding := l.decideOutcome(); outcome == outcomeQualitative {
		return strings.TrimSpace(strings.TrimPrefix(l.Explain(), finding))
	}
	return l.Explain()
}

// UsesOtherData reports whether the result comes from a different dataset than the paper's.
func (l Line) UsesOtherData() bool { return l.Setup == otherData }

func (l Line) describeDoubt() string {
	if headline, _ := l.headline(); l.Reproduced == "" && l.doubt == "" && headline.inconclusive && headline.Ratio != nil {
		return "The comparison of these two values is inconclusive."
	}
	return ""
}

func (l Line) headline() (q Quantity, found bool) {
	if len(l.Quantities) == 0 {
		return q, false
	}
	return l.Quantities[max(slices.IndexFunc(l.Quantities, func(q Quantity) bool { return q.Headline }), 0)], true
}

// effects gives each result of the qualitative checks a clause, and the outcome that it has without values to compare.
var effects = map[string]struct{ clause, outcome string }{
	Holds:       {"We see the same trend", outcomeQualitative},
	PartlyHolds: {"We see only part of this trend", outcomePartly},
	DoesNotHold: {"We don't see this trend", outcomeNot},
	Undecided:   {"Our trials neither confirm nor refute this trend", outcomeInconclusive},
	NoEvidence:  {"This trend also appears in a control run without the mechanism", outcomeInconclusive},
}

func (l Line) describeMatches() string {
	b := l.ShownBands()
	return fmt.Sprintf("we match %d of %s", b.Within25, number.Counted(b.Compared, "value"))
}

func (l Line) decideOutcome() (outcome, explanation string) {
	effect, checked := effects[l.Effect]
	if checked && l.Setup == otherData {
		effect.clause += " on a different dataset"
	}
	// after puts the effect, if it was checked, in front of a clause.
	after := func(conjunction, clause string) string {
		if !checked {
			return upperFirst(clause) + "."
		}
		return effect.clause + ", " + conjunction + " " + clause + "."
	}
	count := l.describeMatches()
	switch {
	case l.Effect == NotScored:
		return outcomeNotScored, l.Note
	case l.Reproduced != "":
		conjunction := "and"
		if (l.Effect == Holds) != (l.gradeNumbers() == Wholly) {
			conjunction = "but"
		}
		return outcomeOfGrade[l.Reproduced], joined(after(conjunction, count+" within 25%"), l.describeMissedHeadline())
	case l.isIncomplete():
		return outcomeNotRun, "Trials or a dataset are missing."
	case l.Setting && l.Bands.Compared == 0:
		return outcomeNotScored, "This is a setting, not a result. " + after("and", "we have no values to compare")
	case l.Setting:
		return outcomeNotScored, "This is a setting, not a result. " + after("and", count+" within 25%")
	case l.Repeats != "":
		return outcomeNotScored, after("but", "this follow-up doesn't change the answers for "+l.Repeats)
	case l.Against != "":
		return outcomeNotScored, after("and", fmt.Sprintf("%s from %s within 25%% (%d within 10%%)", count, l.Against, l.Bands.Within10)) +
			" These aren't published values."
	case l.doubt != "":
		outcome = outcomeInconclusive
		if l.Effect == DoesNotHold {
			outcome = outcomeNot
		}
		return outcome, after("and", "we can't score the comparison, because "+l.doubt)
	}
	outcome = cmp.Or(effect.outcome, outcomeInconclusive)
	if checked && l.UsesOtherData() {
		return outcome, effect.clause + ", whose values we don't compare with the paper's."
	}
	return outcome, after("and", "we have no exact published values to compare")
}

// describeOtherValues keeps one headline value from hiding the rest. It gives any further headline values, and the
// largest gap if that is more than a factor of two.
func (l Line) describeOtherValues(headline Quantity) string {
	var sentences []string
	largest := max(headline.gap(), 2)
	for _, q := range l.Quantities {
		if q.Headline && q != headline {
			sentences, largest = append(sentences, l.compareWithPublished(q)), max(largest, q.gap())
		}
	}
	worst := ""
	for _, q := range l.Quantities {
		if q.gap() > largest && l.Reproduced != "" {
			largest, worst = q.gap(), l.compareWithPublished(q)
		}
	}
	for _, v := range l.Values {
		if q := v.quantity(); q.gap() > 1.001*largest && l.Reproduced != "" { // The margin keeps a named quantity from losing to itself.
			largest, worst = q.gap(), "The furthest value is "+Difference(*q.Ratio)+" than the paper's."
			if *q.Ratio <= 0 {
				worst = l.Compare(q)
			}
		}
	}
	return joined(append(sentences, worst)...)
}

// describeCause only states a cause if the experiment that tests it shows its effect.
func (c Card) describeCause(l Line) string {
	if outcome, _ := l.decideOutcome(); outcome != outcomePartly && outcome != outcomeNot {
		return ""
	}
	for _, q := range l.Quantities {
		cause := strings.TrimSuffix(provenance.OneLine(q.Cause), ".")
		if cause == "" || !l.isExplainedBy(q) {
			continue
		}
		tests := c.OfExperiments(q.testedBy).Where(func(test Line) bool { return test.Paper == l.Paper && test.Item != l.Item })
		if len(tests) == 0 || slices.ContainsFunc(tests, func(test Line) bool { return test.Effect != Holds }) {
			return "Cause unknown (unconfirmed guess" + l.nameExplainedValue(q) + ": " + cause + ")."
		}
		evidence := q.testedBy
		if slices.ContainsFunc(tests, Line.Calibrated) {
			evidence += ", " + tagCalibrated
		}
		return "Possible cause" + l.nameExplainedValue(q) + ": " + cause + " (tested in " + evidence + ")."
	}
	return "Cause unknown."
}

// nameExplainedValue says which value a cause is for, if that isn't the largest miss. A cause is printed right after the
// largest miss, so readers would otherwise take it for an explanation of that one.
func (l Line) nameExplainedValue(q Quantity) string {
	if worst, found := l.findLargestMiss(); !found || worst == q || !q.missed {
		return ""
	}
	if headline, _ := l.headline(); q == headline {
		return " for the " + q.role()
	}
	return ` for "` + q.Name + `"`
}

// isExplainedBy reports whether a quantity's cause is about what went wrong in this run. An author writes a cause for one
// miss. If that value now matches, or if the finding itself fails for a reason that the author never saw, the cause
// would be a false explanation.
func (l Line) isExplainedBy(q Quantity) bool {
	isFailed := func(c Check) bool { return c.Verdict == judge.NotReproduced }
	if slices.ContainsFunc(l.Checks, isFailed) {
		return slices.ContainsFunc(l.Checks, func(c Check) bool { return isFailed(c) && c.Claim == q.Claim })
	}
	return q.missed || q.Published == ""
}

// Compare puts one of the line's quantities into a sentence: "Members left: paper 12, ours 17."
// The library's value follows, if it has one.
func (l Line) Compare(q Quantity) string {
	if q.Library == "" {
		return l.compareWithPublished(q)
	}
	return fmt.Sprintf("%s, %s %s.", strings.TrimSuffix(l.compareWithPublished(q), "."), l.Library.Name, q.QualifiedLibraryText())
}

func (l Line) compareWithPublished(q Quantity) string {
	if q.Published == "" {
		return TightenPercent(q.Label() + ": " + q.OursText() + ".")
	}
	return TightenPercent(fmt.Sprintf("%s: %s %s, ours %s.", q.Label(), l.Theirs(), q.PublishedText(), q.OursText()))
}

// HeadlineText is [Line.Compare] for the headline value. It is empty if there is none.
func (l Line) HeadlineText() string {
	if q, found := l.headline(); found {
		return l.Compare(q)
	}
	return ""
}

// Caveats is [Line.DescribeBasis] followed by the definition's note.
func (l Line) Caveats() string { return joined(l.DescribeBasis(), l.Note) }

// QualifyValues returns the remarks that a reader needs before relying on the line's values.
func (l Line) QualifyValues() []string {
	var calibrated, note string
	if l.Calibrated() {
		calibrated = CalibratedLegend
	}
	if !l.notesOnlyMethods() {
		note = l.ClosingNote()
	}
	caveats := []string{calibrated, joined(Card{l}.LibraryLegend(), l.Library.Note), joined(l.DescribeBasis(), note)}
	return slices.DeleteFunc(caveats, func(text string) bool { return text == "" })
}

// DescribeMethods returns what [Line.ExplainBesideGrids] and [Line.QualifyValues] leave out, including the possible cause of a miss.
func (l Line) DescribeMethods() string {
	note := ""
	if l.notesOnlyMethods() {
		note = l.Note
	}
	return joined(l.cause, note, l.describeLibraryPrecision(l.Library.Name+"'s"))
}

// notesOnlyMethods reports whether the line's note can wait for a reader who wants details. That is so for the rows of our own
// overview, whose misses are all scored. Any other note may be the only mention of a miss, or say that a match means little.
func (l Line) notesOnlyMethods() bool { return l.Reproduced != "" && IsMain(l.Paper) }

// DescribeBasis says how the experiment differs from the paper's, and how we know what the paper reports.
func (l Line) DescribeBasis() string {
	if l.Against != "" {
		return ""
	}
	setup := map[string]string{"changed": "Our setup differs from the paper's."}[l.Setup]
	return joined(setup, map[string]string{
		"remembered":  "We haven't verified what the paper says.",
		"second-hand": "We know the paper's result only from notes or a translation.",
		"digitised":   "We read the published values from a plot.",
		"derived":     "We derived the published values from the paper's data.",
	}[l.Source])
}

// Counted returns the figures and tables that were compared numerically, which are those in the total.
func (c Card) Counted() Card { return c.Where(func(l Line) bool { return l.Reproduced != "" }) }

// CalibratedLegend explains the tag "calibrated".
const CalibratedLegend = "Calibrated: we fitted the simulator to the paper's results, so a match isn't independent confirmation."

// Legend explains the tags that the card's outcomes have, and the library's values.
func (c Card) Legend() string {
	return joined(c.explainTags(func(string) string { return "" }), c.LibraryLegend())
}

// explainTags puts the mark of each tag in front of its explanation.
func (c Card) explainTags(mark func(tag string) string) string {
	var calibrated, unchecked string
	for _, l := range c {
		if l.Calibrated() {
			calibrated = joined(mark(tagCalibrated), CalibratedLegend)
		}
		if l.unchecked {
			unchecked = joined(mark(tagUnchecked), "Unchecked: the answers use stored results, and the code has changed since their last full check.")
		}
	}
	return joined(calibrated, unchecked)
}
