package judge

import (
	"math"
	"slices"
)

// This file lets a sample refute a claim about a tail that it's too small to estimate. Thirty values can't show that a
// 99th percentile is below a bound, but if many of them are above the bound, so is the percentile.

// ofTail gives a quantile the direction of its tail, in which a small sample says nothing about it.
func ofTail(q span) drift {
	switch {
	case q.least > 0.5:
		return upward
	case q.most < 0.5:
		return downward
	}
	return eitherWay
}

// refuteByTail applies if a statement fails even with the [sample.boundTail] in place of each quantile. An interval that
// comes from the claim's own scatter still counts.
func (q *question) refuteByTail() ruling {
	if !q.isRefutable || !q.edge || q.x.tail == eitherWay {
		return ruling{}
	}
	q.boundsTails = true
	defer func() { q.boundsTails = false }()
	bound, err := q.numbers(q.x)
	if err != nil { // Too few trials for any bound
		return ruling{}
	}
	s, end := q.s, bound.values[q.at]
	fails := q.x.tail == upward && min(s.value, end) > s.high || q.x.tail == downward && max(s.value, end) < s.low
	return ruling{isCounterexample: true, dropsInterval: q.results.HasIntervals()}.when(fails)
}

// boundTail returns the end of a quantile's confidence interval that is nearer to the median, by the binomial test.
// The test counts trials, because the values of one trial depend on each other. It returns NaN if they are too few.
func (s *sample) boundTail(all sorted, q float64) float64 {
	trials := len(slices.Compact(slices.Sorted(slices.Values(all.seed))))
	if s.eval.results.ResamplesGrid() {
		trials = len(slices.Compact(slices.Sorted(slices.Values(all.trial))))
	}
	surprising := leastSurprising(trials, min(q, 1-q))
	if surprising > trials {
		return math.NaN()
	}
	beyond := (surprising*all.Len() + trials - 1) / trials // the same fraction of the values, rounded up
	if q > 0.5 {
		return all.value[all.Len()-beyond]
	}
	return all.value[beyond-1]
}

// leastSurprising returns how many of n events with probability p make one side of a confidence interval too unlikely.
func leastSurprising(n int, p float64) int {
	exactly := 1.0
	for range n {
		exactly *= 1 - p
	}
	k := 0
	for atLeast := 1.0; k <= n && atLeast > (1-Confidence)/2; k++ {
		atLeast -= exactly
		exactly = float64(exactly * float64(n-k) / float64(k+1) * p / (1 - p))
	}
	return k
}
