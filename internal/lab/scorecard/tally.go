package scorecard

import (
	"fmt"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/text/number"
)

// These texts are fields of paper/scorecard.json, which users' papers print. No page of ours does.

// Tally counts a paper's verdicts: "Of 5 results, the effect holds in 5.
// The numbers agree in 1, partly agree in 2 and differ in 2."
func (p Paper) Tally() string {
	scored := p.Lines.Where(func(l Line) bool { return l.Effect != NotScored && l.Against == "" && l.Repeats == "" })
	ran := scored.Where(func(l Line) bool { return l.Effect != NotRun })
	var sentences []string
	if len(ran) > 0 {
		counted := func(of func(Line) string, answers ...string) (parts []string) {
			for pair := range slices.Chunk(answers, 2) {
				if n := len(ran.Where(func(l Line) bool { return of(l) == pair[0] })); n > 0 {
					parts = append(parts, fmt.Sprint(pair[1], " in ", n))
				}
			}
			return parts
		}
		effect := counted(func(l Line) string { return l.Effect }, Holds, Holds, PartlyHolds, PartlyHolds, DoesNotHold, DoesNotHold,
			Undecided, "is undecided", NoEvidence, "has no evidence", NotChecked, "is not checked")
		numbers := counted(func(l Line) string { return l.Numbers }, Agree, Agree, PartlyAgree, PartlyAgree, Differ, Differ,
			NotComparable, "cannot be compared", NotRun, "are not run")
		sentences = append(sentences, fmt.Sprintf("Of %s, the effect %s. The numbers %s.", number.Counted(len(ran), "result"), listed(effect), listed(numbers)))
	}
	if other := withSetup(ran, fitted, "rests on a fitted model", "rest on a fitted model") + withSetup(ran, otherData, "is on other data", "are on other data"); other != "" {
		sentences = append(sentences, strings.TrimSpace(other))
	}
	if waiting := scored.Where(func(l Line) bool { return l.Effect == NotRun }); len(waiting) > 0 {
		var items []string
		for _, l := range waiting {
			items = append(items, l.Item)
		}
		sentences = append(sentences, "Not run: "+strings.Join(items, ", ")+".")
	}
	if len(sentences) == 0 {
		return "Nothing is scored."
	}
	return strings.Join(sentences, " ")
}

// withSetup says how many lines have a set-up; nothing if none has.
func withSetup(lines Card, setup, one, several string) string {
	switch n := len(lines.Where(func(l Line) bool { return l.Setup == setup })); n {
	case 0:
		return ""
	case 1:
		return "One " + one + ". "
	case len(lines):
		return "All " + several + ". "
	default:
		return fmt.Sprintf("Of these results, %d %s. ", n, several)
	}
}

// Counts says how many of the line's numbers agree, differ and are undecided: "23 / 1 / 9".
func (l Line) Counts() string {
	if len(l.Values) == 0 || l.Numbers == NotRun {
		return ""
	}
	n := countValues(l.Values)
	return fmt.Sprintf("%d / %d / %d", n[judge.Reproduced], n[judge.NotReproduced], n[judge.Undecided])
}

// Ratios is the least and the largest ratio of the line's numbers: "0.82 to 1.30".
func (l Line) Ratios() string {
	ratios := l.AllRatios()
	if ratios == nil {
		return ""
	}
	return strings.Join(slices.Compact([]string{judge.RatioText(slices.Min(ratios)), judge.RatioText(slices.Max(ratios))}), " to ")
}
