package judge

import (
	"math"
	"slices"
)

// A claim about a list has no measured value if one of its numbers has none, as when the trials of one configuration end
// before the event. This file keeps the other numbers, so that the scorecard counts only the missing ones as misses.

// compareAroundGaps gives a claim without a measured value a comparison for each number of its list, if some have a value.
func (r *Evidence) compareAroundGaps(c *Claim, measured *Expression) {
	e := r.Evaluate(r.cellsOf(c.Spec), nil)
	e.keepsGaps = true
	ours, _ := e.numbers(measured) // A gap is an error, but leaves the other numbers.
	isGap := func(v float64) bool { return finite(v) != nil }
	observed, published := len(slices.DeleteFunc(slices.Clone(ours.values), isGap)), list{values: c.Spec.Published.Numbers}
	countsMatch := len(published.values) <= 1 || len(published.values) == len(ours.values)
	if observed == 0 || observed == len(ours.values) || !countsMatch {
		return
	}
	for i, v := range ours.values {
		one := Comparison{Verdict: NotReproduced, Missing: isGap(v)}
		if i < len(ours.labels) {
			one.Label = ours.labels[i]
		}
		if len(published.values) > 0 {
			one.Published = published.atOrLast(i)
		}
		if !one.Missing {
			one.Measured, one.Verdict = v, Undecided
			if one.Published > 0 {
				one.Ratio = []float64{v / one.Published}
			}
		}
		c.Comparisons = append(c.Comparisons, one)
	}
}

// MarkMissing restores [Comparison.Missing] for a claim without a measured value that was read from a lockfile. Older
// releases reject a lockfile with unknown keys, so there a gap is a failed comparison with 0 and no ratio.
func MarkMissing(comparisons []Comparison) {
	for i, one := range comparisons {
		comparisons[i].Missing = one.Verdict == NotReproduced && one.Measured == 0 && one.Ratio == nil
	}
}

// ValuesAroundGaps returns the list of a claim that lacks only some of its numbers, with NaN for those. It returns nil
// for any other claim.
func (c Claim) ValuesAroundGaps() (values []float64) {
	if !slices.ContainsFunc(c.Comparisons, func(one Comparison) bool { return one.Missing }) {
		return nil
	}
	for _, one := range c.Comparisons {
		if one.Missing {
			one.Measured = math.NaN()
		}
		values = append(values, one.Measured)
	}
	return values
}
