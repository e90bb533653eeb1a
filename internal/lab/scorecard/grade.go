package scorecard

import "slices"

// These grades say whether a figure or table is reproduced. They appear in JSON output.
const (
	Wholly   = "yes"
	InPart   = "in part"
	NotAtAll = "no"
)

// These are the values of Line.LimitedBy.
const (
	byFinding  = "finding"
	byHeadline = "headline"
)

// Rule describes [Line.grade].
const Rule = "A value matches if ours is within 25% of the paper's. " +
	"A result is reproduced if its finding holds, and its headline value and at least 90% of its values match. " +
	"It is not reproduced if its finding fails or no value matches, and is otherwise partly reproduced."

// StoredRule is [Rule] as scorecard.json words it.
const StoredRule = "A figure or table reproduces if its finding holds and we match its headline value and at least 90 % of its numbers within 25 %, " +
	"and does not if its finding fails or we match none."

// IsScored reports whether the line has published values to grade, even if its trials haven't run.
func (l Line) IsScored() bool { return len(l.Values) > 0 && l.Against == "" && !l.Setting }

// grade applies [Rule]. If the numbers alone would earn a better grade, limitedBy says what lowered it.
// A line has no grade until its numbers, its finding and its headline value have all been measured.
func (l Line) grade() (grade, limitedBy string) {
	switch numbers := l.gradeNumbers(); {
	case numbers == "" || l.isIncomplete():
		return "", ""
	case numbers != NotAtAll && l.Effect == DoesNotHold:
		return NotAtAll, byFinding
	case numbers == Wholly && l.Effect != Holds && l.Effect != NotChecked:
		return InPart, byFinding
	case numbers == Wholly && slices.ContainsFunc(l.Quantities, Quantity.isMissedHeadline):
		return InPart, byHeadline
	default:
		return numbers, ""
	}
}

func (l Line) gradeNumbers() string {
	switch b := l.Bands; {
	case b.Compared == 0 || l.Against != "" || l.Setting:
		return ""
	case 10*b.Within25 >= 9*b.Compared:
		return Wholly
	case b.Within25 == 0:
		return NotAtAll
	}
	return InPart
}

// isIncomplete reports whether a claim that the outcome depends on hasn't run.
func (l Line) isIncomplete() bool {
	return l.Effect == NotRun || l.Numbers == NotRun ||
		l.IsScored() && slices.ContainsFunc(l.Quantities, func(q Quantity) bool { return q.Headline && q.notRun })
}

// Shortfall says why the outcome is worse than the count of matching values suggests. It is empty if it isn't.
func (l Line) Shortfall() string {
	switch l.LimitedBy {
	case byFinding:
		return effects[l.Effect].clause + "."
	case byHeadline:
		missed := l.Quantities[slices.IndexFunc(l.Quantities, Quantity.isMissedHeadline)]
		if missed.Ratio == nil {
			return "We miss the headline value."
		}
		return "We miss the headline value (" + TightenPercent(missed.Difference()) + ")."
	}
	return ""
}
