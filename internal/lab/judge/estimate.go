package judge

import (
	"cmp"
	"math"
	"slices"
)

// Estimate is a measured value with its interval.
type Estimate struct {
	Value    float64
	Interval *Interval // nil when there is none
	label    string    // "members=8" where there are several
}

// Ends returns the bounds of the confidence interval, or the value twice if there is no interval.
func (e Estimate) Ends() (low, high float64) {
	if e.Interval == nil {
		return e.Value, e.Value
	}
	return e.Interval.Low, e.Interval.High
}

// estimated is what the evaluation found out about its last numbers.
type estimated struct {
	eval     *Evaluation
	evaluate func() ([]float64, error)
	values   []float64
	readings []reading
	possible span // of all values
	isRange  bool // The sampled intervals are ranges of runs.
	isRatio  bool // They are on the logarithmic scale.

	// These have an entry for each value.
	sampled  []*Interval // the error that the trials themselves show
	limits   []span      // see [estimated.applyBinomial]
	dropped  []dropped
	extremes []*extremes

	allowances []allowance
}

// estimates evaluates an expression and its intervals.
func (e *Evaluation) estimates(x *Expression) ([]Estimate, error) {
	all, err := e.numbers(x)
	if err != nil {
		return nil, err
	}
	found, err := e.estimate(x, func() ([]float64, error) {
		l, err := e.numbers(x)
		return l.values, err
	})
	for i := range min(len(found), len(all.labels)) {
		found[i].label = all.labels[i]
	}
	return found, err
}

// estimate is the source of every interval. It takes the error that the trials show, widens it for the events that they may
// have missed (unseen.go), and takes the outer ends over the two extremes of the events that never came (extremes.go).
// x says what is known about the form of the numbers that evaluate gives.
func (e *Evaluation) estimate(x *Expression, evaluate func() ([]float64, error)) ([]Estimate, error) {
	values, err := e.evaluateFirst(evaluate)
	if err != nil {
		return nil, err
	}
	runsBefore := e.fewestRuns
	e.findIntervals(x, values, evaluate)
	n := e.last
	n.extremes = e.findExtremes(x, evaluate)
	found := make([]Estimate, len(values))
	for i, value := range values {
		found[i] = Estimate{Value: value, Interval: n.findPrinted(i)}
		if ends := n.extremes[i]; ends != nil {
			if e.fewestRuns = runsBefore; e.unobserved == nil { // A run in which the event never came counts too.
				e.fewestRuns = cmp.Or(min(runsBefore, ends.least.fewestRuns), runsBefore, ends.least.fewestRuns)
			}
			found[i].Interval = n.joinExtremes(i)
		}
	}
	return found, nil
}

// evaluateFirst evaluates numbers, and notes afresh what that meets.
func (e *Evaluation) evaluateFirst(evaluate func() ([]float64, error)) ([]float64, error) {
	e.cost, e.edge, e.signed, e.selected, e.turns, e.mayHavePole = 0, false, false, false, false, false
	return evaluate()
}

// findIntervals sets e.last, apart from its extremes.
func (e *Evaluation) findIntervals(x *Expression, values []float64, evaluate func() ([]float64, error)) {
	n := &estimated{
		eval: e, evaluate: evaluate, values: values, possible: e.spanOf(x), sampled: make([]*Interval, len(values)),
		limits: slices.Repeat([]span{anyNumber}, len(values)), dropped: make([]dropped, len(values)),
	}
	if e.last = n; !e.results.MadeUp {
		n.readings = e.listReadings(evaluate)
	}
	if !e.results.HasIntervals() {
		return
	}
	n.isRange = e.edge && !e.results.ResamplesGrid()
	n.isRatio = x.isQuotient && n.possible != anyNumber && !n.possible.isConstant()
	n.sampled = e.resample(x, values, evaluate)
	n.applyBinomial(n.sampled)
	if x.isMedian {
		e.clipMedians(evaluate, n.sampled)
	}
	for _, interval := range n.sampled {
		n.possible.cut(interval)
	}
	n.allowances = n.listAllowances(x)
}

// findPrinted returns a number's interval with all allowances. A range of runs gets none, and a number without any error of
// its own has no interval if they leave every value possible. A range that excludes its number isn't printed, because single
// runs then measure something else, as with max(x) / mean(x).
func (n *estimated) findPrinted(at int) *Interval {
	if runs, value := n.sampled[at], n.values[at]; n.isRange {
		if runs != nil && (value < runs.Low && !isSame(value, runs.Low) || value > runs.High && !isSame(value, runs.High)) {
			return nil
		}
		return runs
	}
	wide := n.widen(at, n.allowances)
	if n.sampled[at] == nil && wide != nil && (span{wide.Low, wide.High}) == n.possible && math.IsInf(wide.High-wide.Low, 0) {
		return nil
	}
	return wide
}

// widen returns a number's sampled interval with some allowances.
func (n *estimated) widen(at int, allowances []allowance) *Interval {
	var others []float64
	for _, a := range allowances {
		others = append(others, a.valueOf(n, at))
	}
	wide := widenTo(n.sampled[at], n.values[at], others)
	n.possible.cut(wide)
	return wide
}

// joinExtremes returns the interval of a number that depends on missing events. It includes the value of those that came.
func (n *estimated) joinExtremes(at int) *Interval {
	if !n.eval.results.HasIntervals() {
		return nil
	}
	ends := n.extremes[at]
	own := func(in *estimated) Estimate { return Estimate{Value: in.values[at], Interval: in.findPrinted(at)} }
	low, _ := own(ends.least.last).Ends()
	_, high := own(ends.most.last).Ends()
	all := widenTo(nil, n.values[at], []float64{min(low, ends.between.least), max(high, ends.between.most)})
	if n.possible.cut(all); all != nil {
		if all.IsMissing = slices.ContainsFunc(n.readings, func(r reading) bool { return r.sample.lacksEvents() }); n.isRange {
			all.Runs = n.eval.results.Plan.Trials
			for _, runs := range []*Interval{ends.least.last.sampled[at], ends.most.last.sampled[at]} {
				all.Runs = min(all.Runs, cmp.Or(runs, all).Runs)
			}
		}
		all.Sign = ends.findSign(at, all)
	}
	return all
}

// widenTo returns interval widened to include others. A nil interval starts at value, and a result of zero width is
// nil.
func widenTo(interval *Interval, value float64, others []float64) *Interval {
	wide := Interval{Low: value, High: value}
	if interval != nil {
		wide = *interval
	}
	for _, other := range others {
		wide.Low, wide.High = min(wide.Low, other), max(wide.High, other)
	}
	if wide.Low == wide.High {
		return nil
	}
	return &wide
}
