package judge

import (
	"fmt"
	"math"
	"slices"

	"github.com/swimlab/swimlab/internal/trial/portable"
)

// This file says why a statement's interval decides nothing, and about how many trials would.

// caveat explains a statement if it is inconclusive.
type caveat struct {
	cause        string // a [Caveats.Doubt]; empty if other seeds could simply say otherwise
	because      string // completes "other seeds could say otherwise"
	trialsNeeded int    // 0 if that isn't known
}

const (
	couldBeUnseen = "the outcome would differ with up to three more events, which so few trials can miss, so "
	couldBeAny    = "every value of a mean is 0, so nothing bounds the size of an event that the trials missed; claim that there is none, or count the events"
	isOnlyARange  = ", and more trials don't narrow a range, so claim a quantile with three values beyond it (300 values for a 99th percentile)"
)

func (c caveat) adviseTrials() string {
	if c.trialsNeeded == 0 {
		return "add trials"
	}
	return fmt.Sprintf("it needs about %d trials", c.trialsNeeded)
}

// explain returns the caveat of a statement, given its sampled interval and the allowances that apply to it.
func (q *question) explain(s statement, allowances []allowance) (c caveat) {
	_, verdict := s.judge()
	isOverturned := func(a allowance) bool { return s.isOverturnedBy(a.valueOf(q.last, q.at) + q.offset) }
	allowances = slices.DeleteFunc(slices.Clone(allowances), func(a allowance) bool { return !isOverturned(a) })
	if trials := q.results.Plan.Trials; trials < 2 || verdict != Undecided && len(allowances) == 0 {
		return c
	} else if needed := s.countUnanimousTrials(trials); needed > 0 && q.isAtLimit() {
		return caveat{because: fmt.Sprintf(", because each seed counts as one observation, so set trials to %d or more", needed)}
	}
	if slices.ContainsFunc(allowances, func(a allowance) bool { return a.kind == ofAnySize }) {
		return caveat{cause: couldBeAny}
	}
	if q.last.isRange && len(allowances) == 0 {
		return caveat{because: isOnlyARange}
	}
	c.trialsNeeded = q.countTrialsNeeded(s, allowances)
	for _, a := range allowances {
		switch {
		case a.kind == ofBursts && s.value != 0:
			if verdict != Undecided || c.trialsNeeded > q.countTrialsNeeded(s, nil) {
				c.because = ", because these may have missed a burst"
			}
		case verdict != Undecided:
			c.cause = couldBeUnseen + c.adviseTrials()
		}
	}
	return c
}

// countTrialsNeeded returns about how many trials would decide a statement if its value stayed the same, or 0 if no practical
// number would. A sampled interval narrows with the square root of that number, on its own scale.
func (q *question) countTrialsNeeded(s statement, allowances []allowance) int {
	const growth, mostTrials = 1.2, 1e6
	trials := float64(q.results.Plan.Trials)
	low, high := Estimate{Value: s.value, Interval: s.sure}.Ends()
	scale, unscale := func(v float64) float64 { return v }, func(v float64) float64 { return v }
	if q.last.isRatio {
		scale, unscale = q.last.possible.toLog, q.last.possible.fromLog
	}
	// An end that is infinitely far away comes from a side of a ratio that three trials saw at most. That needs about a dozen.
	isOpen := func(end float64) bool { return end != s.value && math.IsInf(scale(end)-scale(s.value), 0) }
	least := trials
	if isOpen(low) && s.isOverturnedBy(low) || isOpen(high) && s.isOverturnedBy(high) {
		least *= 4
	}
	for needed := math.Ceil(trials * growth); needed < mostTrials && !q.last.isRange && !s.isOnBound(s.value); needed = math.Ceil(needed * growth) {
		narrow := func(end float64) float64 {
			if isOpen(end) || end == s.value {
				return s.value
			}
			return unscale(scale(s.value) + (scale(end)-scale(s.value))/math.Sqrt(needed/trials))
		}
		if !s.isOverturnedBy(narrow(low)) && !s.isOverturnedBy(narrow(high)) && !slices.ContainsFunc(allowances, func(a allowance) bool {
			a.values = q.evaluateWith(q.last.evaluate, a.instead(needed/trials))
			return s.isOverturnedBy(a.valueOf(q.last, q.at) + q.offset)
		}) {
			return roundUp(max(needed, least))
		}
	}
	return 0
}

// roundUp keeps two significant digits.
func roundUp(n float64) int {
	unit := 1.0
	for n/unit > 100 {
		unit *= 10
	}
	return int(math.Ceil(n/unit) * unit)
}

// countUnanimousTrials says how many trials a statement needs that holds in all of them, but not in all of its binomial
// interval. It returns 0 for any other statement. The number is exact if the value is linear in the proportion.
func (s statement) countUnanimousTrials(trials int) int {
	holds, verdict := s.judge()
	if !holds || verdict != Undecided || s.sure == nil || s.sure.Runs > 0 {
		return 0
	}
	bound, end := s.low, s.sure.Low
	if s.allows(end) {
		bound, end = s.high, s.sure.High
	}
	allowed := clopperPearson(0, float64(trials)).High * (bound - s.value) / (end - s.value) // the fraction of exceptions
	needed := math.Ceil(portable.Log((1-Confidence)/2) / portable.Log(1-allowed))
	if !(float64(trials) < needed && needed < math.MaxInt32) {
		return 0
	}
	return int(needed)
}
