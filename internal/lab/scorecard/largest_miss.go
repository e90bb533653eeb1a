package scorecard

import (
	"fmt"
	"math"
	"slices"
	"strings"
)

// findLargestMiss returns the scored value that is furthest from the paper's, unless all values match. If the
// definition lists that value as a quantity, it has the quantity's name and format.
func (l Line) findLargestMiss() (worst Quantity, found bool) {
	largest := 0.0
	for _, c := range l.cells {
		if c.Mark != markMiss {
			continue
		}
		if gap := factor(max(c.value.Ratio[0], 0)); gap > largest {
			largest, worst = gap, Quantity{Name: c.name, Claim: c.value.Claim, Published: c.Published, Ours: c.Ours, Library: strings.TrimSuffix(c.Library, markUnsettled), Ratio: &c.value.Ratio[0]}
			worst.libraryIsUnsettled = strings.HasSuffix(c.Library, markUnsettled)
			if named := slices.IndexFunc(l.Quantities, func(q Quantity) bool { return q.isIn(c) }); named >= 0 {
				worst = l.Quantities[named]
			}
		}
	}
	return worst, largest > 0
}

func (q Quantity) isScoredIn(c cell) bool { return c.scored && q.isIn(c) }

// isIn reports whether a cell shows the quantity.
func (q Quantity) isIn(c cell) bool {
	const rounding = 0.001 // of the numbers in the lockfile
	return q.Claim == c.value.Claim && q.Ratio != nil && len(c.value.Ratio) > 0 &&
		math.Abs(*q.Ratio-c.value.Ratio[0]) <= rounding*math.Abs(*q.Ratio)
}

// describeGap returns " (4× lower)" for a missed value, and nothing if ours is 0.
func describeGap(missed Quantity) string {
	if *missed.Ratio == 0 {
		return ""
	}
	return " (" + TightenPercent(missed.Difference()) + ")"
}

// LargestMiss names the value that is furthest from the paper's, for a place that shows the headline value just before
// it. It is empty if all values match.
func (l Line) LargestMiss() string {
	worst, found := l.findLargestMiss()
	if !found {
		return ""
	}
	gap := describeGap(worst)
	if headline, _ := l.headline(); worst == headline {
		return "This is the largest miss" + gap + "."
	}
	return fmt.Sprintf("Largest miss%s: %s", gap, l.Compare(worst))
}
