package judge

import "math"

// A confidence interval is made of the resamples that have a finite value. If a ratio's denominator is 0 in most trials,
// those that remain can agree perfectly: one event against none always gives 0. This file accounts for the others.

// dropped counts the resamples of one number that its confidence interval leaves out.
type dropped struct {
	above, below int // +Inf and -Inf
	undefined    int // 0/0
	lacking      int // a statistic had no values
	resamples    int // including those that weren't dropped
}

// countDropped returns a version of evaluate that updates e.dropped, which has an entry for each of n numbers.
func (e *Evaluation) countDropped(n int, evaluate func() ([]float64, error)) func() ([]float64, error) {
	e.dropped = make([]dropped, n)
	return func() ([]float64, error) {
		values, err := evaluate()
		for i := range e.dropped {
			d := &e.dropped[i]
			d.resamples++
			switch {
			case i >= len(values):
				d.lacking++
			case math.IsInf(values[i], 1):
				d.above++
			case math.IsInf(values[i], -1):
				d.below++
			case math.IsNaN(values[i]):
				d.undefined++
			case err != nil: // Another number of the list isn't finite, so this one is left out too.
				d.lacking++
			}
		}
		return values, err
	}
}

// doubtDropped rejects a statement that the resamples which its interval leaves out could overturn.
func (q *question) doubtDropped() ruling {
	if q.at >= len(q.dropped) {
		return ruling{}
	}
	s, d := q.s, q.dropped[q.at]
	reachesUp, reachesDown := d.above > 0, d.below > 0 // A range of runs covers every run that has a value.
	if !q.edge {
		tail := float64(d.resamples) * (1 - Confidence) / 2
		reachesUp, reachesDown = float64(d.above+d.undefined) > tail, float64(d.below+d.undefined) > tail
	}
	couldBreak := s.allows(s.value) && (reachesUp && !math.IsInf(s.high, 1) || reachesDown && !math.IsInf(s.low, -1))
	couldHold := reachesUp && s.value < s.low || reachesDown && s.value > s.high
	if couldBreak || couldHold {
		return doubt(hasRareDivisor)
	}
	areMostDropped := !q.edge && finite(q.last.values[q.at]) == nil && 2*(d.above+d.below+d.undefined+d.lacking) > d.resamples
	return doubt("too few trials have a value for a confidence interval, so " + needsValues).when(areMostDropped)
}
