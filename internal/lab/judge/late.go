package judge

import (
	"math"
	"slices"
)

// A maximum, a quantile, or a fraction of the events that came says little about those that didn't. A claim on one is
// therefore evaluated twice, the second time with each missing event counted as later than all others.

const dependsOnMissing = "the outcome depends on the events that never came, so lengthen the trial (run.duration) if they may still come"

// doubtMissing returns a doubt if the claim's outcome differs once the missing events count as late.
func (e *Evaluation) doubtMissing(c *Claim) string {
	if e.isLate || c.Verdict == Undecided || !e.hasMissingRanks() {
		return ""
	}
	if late, err := e.results.judge(c.Spec, true); err == nil && late.Verdict == c.Verdict {
		return ""
	}
	return dependsOnMissing
}

// hasMissingRanks reports whether a statistic was taken that missing events could move.
func (e *Evaluation) hasMissingRanks() bool {
	for _, r := range e.covered {
		if mayMove := !r.isComplete && (r.isPlainCount() || r.movesIfLate()); !mayMove {
			continue
		}
		if missing, _ := r.sample.countMissing(); missing > 0 {
			return true
		}
	}
	return false
}

// movesIfLate reports whether the statistic could change if missing events count as late. A mean, sum, deviation, or slope
// of waiting times is left as it is, since it would only become infinite.
func (r reading) movesIfLate() bool {
	s := r.sample
	switch name := r.statistic.name; {
	case name == "trials":
		return false
	case r.isPlainCount():
		return r.countsAllEvents()
	case s.isTruth(): // A late event adds nothing to a count of early ones.
		return name != "count" && name != "sum" || s.valueOfLate() == 1 || s.hasCaps()
	case name == "min" && s.valueOfLate() > 0, name == "max" && s.valueOfLate() < 0: // This is the earliest event.
		noneCame, _ := once(s, "none came", func() (bool, error) {
			missing, all := s.countMissing()
			return missing == all, nil
		})
		return noneCame
	default:
		return slices.Contains([]string{"min", "max", "median", "quantile"}, name)
	}
}

// valueOfLate returns what the sample's arithmetic and conditions make of an infinite waiting time.
func (s *sample) valueOfLate() float64 {
	value := math.Inf(1)
	for _, t := range s.steps {
		if t.pointed != nil {
			value = t.pointed(value)
		}
	}
	return value
}

// checkFinite is [finite], except that an infinite number is a result like any other while missing events count as late.
func (e *Evaluation) checkFinite(values ...float64) error {
	if e.isLate && !slices.ContainsFunc(values, math.IsNaN) {
		return nil
	}
	return finite(values...)
}
