package judge

import (
	"cmp"
	"math"
	"slices"
)

// dropped counts the resamples of one number that have no finite value.
type dropped struct {
	above, below int // +Inf and -Inf
	undefined    int // 0/0
	lacking      int // a statistic had no values
	resamples    int // including those that weren't dropped
}

// countDropped returns a version of evaluate that updates n.dropped.
func (n *estimated) countDropped() func() ([]float64, error) {
	return func() ([]float64, error) {
		values, err := n.evaluate()
		for i := range n.dropped {
			d := &n.dropped[i]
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
			case err != nil: // Another number of the list is undefined, so this one is left out too.
				d.lacking++
			}
		}
		return values, err
	}
}

func (d dropped) areMostLacking() bool { return 2*d.lacking > d.resamples }

// reach returns the interval without an end on each side to which more than so many resamples ran off.
func (d dropped) reach(interval *Interval, value, tail float64) *Interval {
	var ends []float64
	for side, count := range map[int]int{1: d.above, -1: d.below} {
		if float64(count+d.undefined) > tail {
			ends = append(ends, math.Inf(side))
		}
	}
	return widenTo(interval, value, ends)
}

// resample returns the bootstrap's intervals, or the range of the runs, for the numbers of e.last.
func (e *Evaluation) resample(x *Expression, values []float64, evaluate func() ([]float64, error)) []*Interval {
	seeds, found, counted := e.results.Plan.Trials, make([]*Interval, len(values)), e.last.countDropped()
	if e.results.ResamplesGrid() {
		return e.intervalsOverGrid(values, counted)
	}
	rounds := min(max(resampleBudget/max(e.cost, 1), leastResamples), mostResamples)
	if e.edge {
		for i, runs := range e.eachAlone(seeds, len(values), counted) {
			d := e.last.dropped[i]
			if x.drift == downward { // A run without a value takes nothing from the earliest event.
				d.above = 0
			} else if x.drift == upward {
				d.below = 0
			}
			runs = slices.Concat(runs, slices.Repeat([]float64{math.Inf(1)}, d.above), slices.Repeat([]float64{math.Inf(-1)}, d.below))
			e.fewestRuns = min(cmp.Or(e.fewestRuns, seeds), max(len(runs), 1))
			if len(runs) > 0 && slices.Min(runs) < slices.Max(runs) && !isSame(slices.Min(runs), slices.Max(runs)) {
				found[i] = &Interval{Low: slices.Min(runs), High: slices.Max(runs), Runs: len(runs)}
			}
		}
		return found
	}
	behind := e.countSeedsBehind(evaluate)
	for i, drawn := range e.under(resamplesOf(seeds, rounds), len(values), counted) {
		if found[i] = e.last.summarize(i, drawn, behind[i]); e.selected && found[i] != nil && finite(values[i]) == nil && len(drawn) > 0 {
			found[i].allowForSelection(values[i], drawn)
		}
	}
	return found
}

// summarize returns the confidence interval of a number, given its finite resamples and how many seeds are behind it.
func (n *estimated) summarize(at int, drawn []float64, seeds int) (found *Interval) {
	value, d := n.values[at], n.dropped[at]
	tail := float64(d.resamples-d.lacking) * (1 - Confidence) / 2
	switch {
	case d.areMostLacking():
		return nil
	case math.IsInf(value, 0) || n.isRatio && math.IsInf(n.possible.toLog(value), 0): // It has no scale, so take the percentile.
		slices.Sort(drawn)
		skipped := int(tail) - d.above - d.undefined
		if value >= n.possible.most || math.IsInf(value, 1) {
			skipped = int(tail) - d.below - d.undefined
		} else {
			slices.Reverse(drawn)
		}
		if skipped < len(drawn) && skipped >= 0 {
			found = widenTo(nil, value, drawn[skipped:skipped+1])
		}
	case n.isRatio:
		found = studentOfRatio(value, drawn, &d, seeds, n.possible)
	default:
		found = student(value, drawn, seeds)
	}
	if n.eval.claim.Required { // It tests these very trials.
		return found
	}
	return d.reach(found, value, tail)
}

// doubtLacking rejects a number that has no interval because most resamples have no value.
func (q *question) doubtLacking() ruling {
	return doubt("too few trials have a value for a confidence interval, so " + needsValues).when(!q.edge && q.last.dropped[q.at].areMostLacking())
}
