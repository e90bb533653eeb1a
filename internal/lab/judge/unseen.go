package judge

import (
	"cmp"
	"fmt"
	"math"
	"slices"
)

// Resampling can't show an event that no trial had. An interval therefore also covers the value that its number would have
// with [unseenEvents] more. This file finds out how large those could be.

// allowance is one statistic's share of the events that the trials may have missed.
type allowance struct {
	kind allowanceKind
	// instead takes statistics with those events, if there were so many times as many trials.
	instead func(times float64) func(reading) (float64, error)
	values  []float64 // of the numbers, with the trials that ran
}

type allowanceKind int

const (
	ofCount   allowanceKind = iota // events of size 1, for a count that saw none
	ofAmount                       // events as large as any that a peer or else a compared configuration had, for another mean of 0
	ofAnySize                      // the same if none of those had one
	ofBursts                       // mistakes that reach every list
)

// valueOf returns a number with the allowance.
func (a allowance) valueOf(n *estimated, at int) float64 {
	if at >= len(a.values) || math.IsNaN(a.values[at]) || isSame(a.values[at], n.values[at]) {
		return n.values[at]
	}
	return a.values[at]
}

// doubtsZeros reports whether the evaluation allows for events that the trials may have missed. A required claim tests
// these very trials, and the keys resample and scatter have their own ways.
func (e *Evaluation) doubtsZeros() bool {
	return !e.claim.Required && e.results.Plan.Trials > 1 && !e.claim.Scatter.Given
}

// listAllowances evaluates the numbers again for each statistic that may have missed events, with those added to it alone.
func (n *estimated) listAllowances(x *Expression) (all []allowance) {
	isZero := func(r reading) bool { value, _ := r.value(); return value == 0 }
	isTotalOfEvents := x.isTotal && !slices.ContainsFunc(n.readings, isZero)
	for _, r := range n.readings {
		if n.eval.claim.Required || r.isDenominator() || r.sample.describesDataset() {
			continue
		}
		for _, a := range r.allowForUnseen(n.readings) {
			if a.kind == ofBursts || n.eval.doubtsZeros() && !isTotalOfEvents {
				a.values = n.eval.evaluateWith(n.evaluate, a.instead(1))
				all = append(all, a)
			}
		}
	}
	return all
}

// allowForUnseen returns a reading's allowances. If all values meet a condition, the unseen event is a value that doesn't,
// and if all of a waiting time's events came, it's one that didn't.
func (r reading) allowForUnseen(others []reading) []allowance {
	replace := func(value func(events float64) float64) []allowance {
		return []allowance{{instead: func(times float64) func(reading) (float64, error) { return r.replaceWith(value(unseenEvents / times)) }}}
	}
	switch value, _ := r.value(); {
	case r.statistic.name == "count" && value == 0:
		return replace(func(events float64) float64 { return events })
	case r.isProportion():
		if p := r.proportion(others); p.isUnanimous() && p.events > 0 {
			return replace(func(events float64) float64 {
				return r.valueAt(p, math.Abs(p.hits-min(float64(events*r.countTwins()), p.events))/p.events)
			})
		}
	case r.statistic.name == "sd" && (value > 0 || r.sample.tallyIn(r.sample.cells...).burst > 1):
		return []allowance{r.addOutliers(value)}
	case !r.isPlainCount() && r.unfilled == nil:
		return r.addEvents(others)
	}
	return nil
}

// addOutliers returns the allowance of a standard deviation, which depends mostly on the rarest values.
func (r reading) addOutliers(deviation float64) allowance {
	s, a := r.sample, allowance{kind: ofAmount}
	all, _ := s.sorted() // The deviation has read the same values.
	own, burst := s.tallyIn(s.cells...), 0.0
	if own.burst > 1 && !s.isTruth() {
		a.kind, burst = ofBursts, s.applyArithmetic(own.burst)-s.applyArithmetic(0)
	}
	a.instead = func(times float64) func(reading) (float64, error) {
		bursts := s.findUnseenTotal(own, s.listPeers(), times, r.countTwins()) / own.burst
		withBursts := math.Sqrt(float64(deviation*deviation) + float64(bursts*burst*burst)/(times*float64(all.Len())))
		return r.replaceWith(max(withBursts, WidenDeviation(deviation, all.value, times)))
	}
	return a
}

// WidenDeviation returns a standard deviation with [unseenEvents] more values, each as far from the mean as the given ones
// are apart, if there were so many times as many of those.
func WidenDeviation(deviation float64, values []float64, times float64) float64 {
	if len(values) == 0 {
		return deviation
	}
	apart := slices.Max(values) - slices.Min(values)
	return math.Sqrt(float64(deviation*deviation) + float64(unseenEvents*apart*apart)/(times*float64(len(values))))
}

// addEvents returns the allowances that raise the values of a metric. others are all of the expression's readings.
func (r reading) addEvents(others []reading) (all []allowance) {
	s := r.sample
	cells := slices.DeleteFunc(slices.Clone(s.cells), func(cell int) bool { return s.tallyIn(cell).values == 0 })
	if len(cells) == 0 {
		return nil
	}
	isLinear := !s.isTruth() && (r.statistic.name == "mean" || r.statistic.name == "sum" || r.statistic.isSlope)
	own, peers := s.tallyIn(cells...), s.listPeers()
	kind, size := ofCount, 1.0
	switch {
	case isLinear && own.burst > 1:
		kind = ofBursts
	case own.largest != 0:
		return nil
	case s.traits().CountsEvents:
	case !isLinear || s.eval.isExempt(controls): // A control must show that a claim holds without its mechanism.
		return nil
	default:
		var compared []int
		for _, other := range others {
			if other.sample.measure == s.measure {
				compared = append(compared, other.sample.cells...)
			}
		}
		if kind, size = ofAmount, cmp.Or(s.tallyIn(slices.Concat(peers...)...).largest, s.tallyIn(compared...).largest); size == 0 {
			kind, size = ofAnySize, anySize
		}
	}
	targets, twins := cells[:1], 1.0
	if isLinear && !r.statistic.isSlope {
		twins = r.countTwins()
	}
	if r.statistic.isSlope { // Events at the two ends of the axis tilt the line in opposite directions.
		targets = []int{cells[0], cells[len(cells)-1]}
	}
	for _, cell := range targets {
		all = append(all, allowance{kind: kind, instead: func(times float64) func(reading) (float64, error) {
			if kind == ofBursts {
				return s.raise(cell, s.findUnseenTotal(own, peers, times, twins)/unseenEvents/times)
			}
			return s.raise(cell, twins*size/times)
		}})
	}
	return all
}

// anySize stands for an infinite value in sums. A statistic that it dominates is infinite.
const anySize = 1e40

// raise returns a way to take statistics with [unseenEvents] events of some size in one configuration, one to a value.
func (s *sample) raise(target int, size float64) func(reading) (float64, error) {
	var places [][2]int // a seed, and the index of one of its values
	for seed, seen := range s.eval.results.Trials[target] {
		for i := range min(len(seen.Samples[s.measure]), unseenEvents-len(places)) {
			places = append(places, [2]int{seed, i})
		}
	}
	raised := step{name: fmt.Sprint("unseen in ", target, " ", size), ofTrial: func(cell, seed int, values []float64) []float64 {
		for k := range unseenEvents {
			if place := places[k%len(places)]; cell == target && place[0] == seed {
				values[place[1]] += size
			}
		}
		return values
	}}
	return func(r reading) (float64, error) {
		if r.sample.measure != s.measure || !slices.Contains(r.sample.cells, target) {
			return r.value()
		}
		value, err := r.valueOf(r.sample.withObserved(raised))
		if math.Abs(value) > math.Sqrt(anySize) {
			value *= math.Inf(1)
		}
		return value, err
	}
}

// counts describe a metric's values in some configurations.
type counts struct {
	values  int
	largest float64 // the one that is farthest from 0
	// burst is how often one mistake can be counted. small is the total of the values that are too low to hold such a
	// burst, and large is that of the others.
	burst, small, large float64
	// clumped is the variance of small. Divided by small, it says how many lists a mistake reaches in those low values.
	clumped float64
}

func (s *sample) tallyIn(cells ...int) (all counts) {
	for _, cell := range cells {
		one, _ := s.eval.results.counts.Get(fmt.Sprint(s.measure, " ", cell), func() (counts, error) { return s.tallyOne(cell), nil })
		all.values, all.burst, all.small, all.large = all.values+one.values, max(all.burst, one.burst), all.small+one.small, all.large+one.large
		if all.clumped += one.clumped; math.Abs(one.largest) > math.Abs(all.largest) {
			all.largest = one.largest
		}
	}
	return all
}

func (s *sample) tallyOne(cell int) counts {
	c, spec := counts{burst: 1}, s.eval.results.Plan.Cells[cell].Spec
	if spreads := s.traits().Spreads; spreads != nil && spreads(spec) {
		c.burst = float64(max(s.eval.results.Plan.Cells[cell].Setup().Members()-1, 1))
	}
	var n, squares float64
	for _, seen := range s.eval.results.Trials[cell] {
		for _, v := range seen.Samples[s.measure] {
			if c.values++; math.Abs(v) > math.Abs(c.largest) {
				c.largest = v
			}
			if v < c.burst/2 {
				c.small, n, squares = c.small+v, n+1, squares+float64(v*v)
			} else {
				c.large += v
			}
		}
	}
	if n > 1 {
		c.clumped = (float64(n*squares) - float64(c.small*c.small)) / (n - 1)
	}
	return c
}

// listPeers returns, for each of the sample's scenarios, all configurations that have it. Peers differ only in their protocol
// and its settings.
func (s *sample) listPeers() (peers [][]int) {
	r := s.eval.results
	scenarios, places := r.scenarios(), map[string]int{}
	for _, cell := range s.cells {
		if _, isKnown := places[scenarios[cell]]; !isKnown {
			places[scenarios[cell]], peers = len(peers), append(peers, nil)
		}
	}
	for cell, scenario := range scenarios {
		if at, isOwn := places[scenario]; isOwn && r.Absent[cell] == "" {
			peers[at] = append(peers[at], cell)
		}
	}
	return peers
}

// countTwins returns how many peers the reading pools in each scenario, on average. They share their seeds, so an event
// that one trial missed may be missing from all of them.
func (r reading) countTwins() float64 {
	return float64(max(len(r.sample.cells), 1)) / float64(max(len(r.sample.listPeers()), 1))
}

// findUnseenTotal returns how much the total of a count that spreads could lack, if there were so many times as many trials
// like these. Its small events, and three more, may spread as far as those of its peers would with three more bursts.
// That assumes that a mistake spreads no more often in a quiet configuration than in a noisy one. A refutation can stop
// a mistake midway, which leaves a small value, so the total may also lack three of the peers' clumps.
func (s *sample) findUnseenTotal(own counts, scenarios [][]int, times, twins float64) float64 {
	var small, large, clumped float64
	for _, peers := range scenarios { // Peers share their seeds, and may be identical, so they don't add up.
		var most counts
		for _, cell := range peers {
			peer := s.tallyIn(cell)
			most.small, most.large, most.clumped = max(most.small, peer.small), max(most.large, peer.large), max(most.clumped, peer.clumped)
		}
		small, large, clumped = small+most.small, large+most.large, clumped+most.clumped
	}
	bursts := float64(unseenEvents * own.burst)
	unseen := float64(unseenEvents * twins) // see [reading.countTwins]
	shared := (float64(times*own.small) + unseen) * (float64(times*large) + bursts) / (float64(times*small) + unseenEvents)
	clump := max(1, clumped/max(small, 1))
	return max(unseen, min(shared+float64(unseen*(clump-1)), bursts*float64(len(s.cells))/float64(len(scenarios))))
}
