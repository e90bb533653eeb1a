package judge

import (
	"cmp"
	"maps"
	"math"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/text/number"
)

// A number that depends on missing events lies between two extremes. In one, each statistic has the times that make the
// number lowest, and in the other those that make it highest. Each extreme has a confidence interval of its own, and the
// number's interval takes its lower end from the first and its upper end from the second.

const dependsOnGap = "the outcome depends on what a curve did between two of its points, so read it at a point that " +
	"`repro export` lists, or claim an exact time such as agreement or infection_max"

const dependsOnReturn = "the outcome depends on when a curve returned between two of its points, or on a late departure that may " +
	"be noise, so choose a level beyond the curve's noise, or claim an exact time such as agreement"

// explainUnknown returns the doubt about an outcome that differs between the extremes of the samples that were read. Its
// remedies are those that the configurations with missing events have.
func (e *Evaluation) explainUnknown() string {
	var lacking []int
	isOld, mayStillCome := false, false
	for _, s := range slices.DeleteFunc(slices.Clone(e.reduced), (*sample).isCurve) {
		lacking = append(lacking, slices.DeleteFunc(slices.Clone(s.cells), func(cell int) bool { return s.watchesIn(cell).missingCount == 0 })...)
		isOld = isOld || s.hasWatches(func(w *watches) bool { return w.isOld })
		mayStillCome = mayStillCome || s.hasWatches(func(w *watches) bool { return w.mayStillCome })
	}
	if len(lacking) == 0 && slices.ContainsFunc(e.reduced, func(s *sample) bool { return s.crossing() != nil && s.crossing().isReturn }) {
		return dependsOnReturn
	} else if len(lacking) == 0 {
		return dependsOnGap
	}
	var remedies []string
	r, readings := e.results, e.listCoveredReadings()
	isFraction := slices.ContainsFunc(readings, func(r reading) bool { return r.sample.isTruth() })
	offer := func(remedy string, helps bool) {
		if helps {
			remedies = append(remedies, remedy)
		}
	}
	offer("lengthen the trial (run.duration) if they may still come", mayStillCome)
	offer("take trials from 0.9.0 or earlier again (`repro reference`, or --rerecord)", isOld)
	offer("remove run.stop_when", mayStillCome && slices.ContainsFunc(lacking, func(cell int) bool { return r.Plan.Cells[cell].Setup().StopWhen() != "" }))
	offer("change churn.for or churn.down", slices.ContainsFunc(lacking, func(cell int) bool { return r.Plan.Cells[cell].Setup().HasFault("churn") }))
	offer("restart later (its at, or restart.down)", slices.ContainsFunc(lacking, func(cell int) bool { return r.Plan.Cells[cell].Setup().HasFault("restart") }))
	offer("claim a median", !isFraction && !slices.ContainsFunc(readings, func(r reading) bool { return r.statistic.name == "median" }))
	offer("claim a fraction by a deadline that the trials reach", !isFraction)
	offer("keep the members running for longer", len(remedies) == 0)
	return "the outcome depends on events that never came, so " + strings.Join(remedies, ", or ")
}

// corner gives the side of each statistic, by its [reading.id]; see [reading.toward].
type corner map[string]int

// extremes belong to one number.
type extremes struct {
	least, most *Evaluation // as it was after it had estimated the numbers in that corner
	// between has the values on the way, which can lie beyond both if the expression turns, as abs does.
	between span
	// rises and falls say in which directions an event that may never come moves the number.
	rises, falls bool
}

// findSign returns the [Interval.Sign] of number at, whose interval is all.
func (x *extremes) findSign(at int, all *Interval) string {
	lowest, highest := x.least.last.values[at], x.most.last.values[at]
	turns := x.between.least < lowest && !isSame(x.between.least, lowest) || x.between.most > highest && !isSame(x.between.most, highest)
	switch {
	case !all.IsMissing || turns || x.rises == x.falls:
		return ""
	case x.rises && math.IsInf(all.High, 1):
		return "≥ "
	case x.falls && math.IsInf(all.Low, -1):
		return "≤ "
	}
	return ""
}

// far stands for infinity in the range of an unknown.
const far = 1e9

// unknown is the range of a statistic that depends on missing events.
type unknown struct {
	id string
	span
	isQuantile bool
	hasPlace   bool // see [reading.valueIfProbed]
}

func (u unknown) isEndless() bool { return u.least == -far || u.most == far }

// isUnbounded reports whether one of the unknowns can move a number toward a side without limit. The number is highest in c.
func (c corner) isUnbounded(unknowns []unknown, side int) bool {
	return slices.ContainsFunc(unknowns, func(u unknown) bool {
		return u.most == far && c[u.id] == side || u.least == -far && c[u.id] == -side
	})
}

// listUnknowns returns the statistics of evaluate that depend on missing events. Their ranges are finite.
func (e *Evaluation) listUnknowns(evaluate func() ([]float64, error)) (all []unknown) {
	before := *e
	defer func() { *e = before }()
	e.corner = corner{}
	for _, r := range e.listReadings(evaluate) {
		if r.unfilled == nil {
			continue
		}
		least, err := r.value()
		most, _ := r.toward(1).value()
		if r.place != "" {
			least, most = 0, 1 // see [reading.valueIfProbed]
		}
		if err == nil {
			all = append(all, unknown{r.id(), span{max(min(least, most), -far), min(max(least, most), far)}, r.statistic.isQuantile, r.place != ""})
		}
	}
	return all
}

// probe evaluates the numbers for each of the values that list gives one unknown. The other unknowns are all at their least,
// then all at their most, and, if one can have either sign, all as near 0 as they can be. visit gets the results of each series.
func (e *Evaluation) probe(evaluate func() ([]float64, error), unknowns []unknown, list func(span) []float64, visit func(id string, series [][]float64)) {
	defer func(before corner) { e.corner = before }(e.corner)
	e.corner = corner{}
	targets := []float64{math.Inf(-1), math.Inf(1)}
	if slices.ContainsFunc(unknowns, func(u unknown) bool { return u.least < 0 && u.most > 0 }) {
		targets = append(targets, 0)
	}
	for _, target := range targets {
		for _, varied := range unknowns {
			values := map[string]float64{}
			for _, u := range unknowns {
				values[u.id] = min(max(target, u.least), u.most)
			}
			var series [][]float64
			for _, values[varied.id] = range list(varied.span) {
				series = append(series, e.evaluateWith(evaluate, func(r reading) (float64, error) {
					if value, isUnknown := values[r.id()]; isUnknown {
						return r.valueIfProbed(value)
					}
					return r.value()
				}))
			}
			visit(varied.id, series)
		}
	}
}

// findCorners returns the corner in which each of n numbers is highest, or nil if it depends on no unknown. A number
// reverses if the way in which one unknown moves it depends on the others, as with the largest minus the smallest, or if
// it moves only between an unknown's ends, as the absolute value of a slope does.
func (e *Evaluation) findCorners(evaluate func() ([]float64, error), unknowns []unknown, n int) (corners []corner, reverses []bool) {
	corners, reverses = make([]corner, n), make([]bool, n)
	unknowns = slices.Clone(unknowns)
	for i, u := range unknowns {
		if u.hasPlace {
			unknowns[i].most += 0.001
		}
	}
	endsFirst := func(s span) []float64 { // A median may be the same at both ends, and still differ in the resamples.
		values := []float64{s.least, max(s.most, s.least+float64(0.001*(1+math.Abs(s.least)))), (s.least + s.most) / 2}
		if e.turns {
			values = append(values, s.listProbes()...)
		}
		return values
	}
	e.probe(evaluate, unknowns, endsFirst, func(id string, series [][]float64) {
		isExact := slices.ContainsFunc(unknowns, func(u unknown) bool { return u.id == id && u.isConstant() })
		for i := range min(n, len(series[0]), len(series[1])) {
			differs := func(values []float64) bool {
				return i < len(values) && cmp.Compare(values[i], series[0][i]) != 0 && !isSame(values[i], series[0][i])
			}
			side := cmp.Compare(series[1][i], series[0][i])
			if side == 0 && !slices.ContainsFunc(series[2:], differs) {
				continue
			}
			if corners[i] == nil {
				corners[i] = corner{}
			}
			if side == 0 || side == -corners[i][id] && differs(series[1]) && !isExact {
				reverses[i] = true
			} else if corners[i][id] == 0 {
				corners[i][id] = side
			}
		}
	})
	return corners, reverses
}

// mergeCorners lets the numbers whose corners don't conflict share one, so that a list needs only two more bootstraps.
// It returns the index of each number's corner, or -1.
func mergeCorners(corners []corner) (merged []corner, places []int) {
	for _, own := range corners {
		at := slices.IndexFunc(merged, func(other corner) bool {
			return !slices.ContainsFunc(slices.Collect(maps.Keys(own)), func(id string) bool { return other[id] == -own[id] })
		})
		switch {
		case own == nil:
			at = -1
		case at < 0:
			at, merged = len(merged), append(merged, maps.Clone(own))
		default:
			maps.Copy(merged[at], own)
		}
		places = append(places, at)
	}
	return merged, places
}

// findExtremes returns the extremes of each number that the evaluation has just estimated, or nil if it has none.
func (e *Evaluation) findExtremes(x *Expression, evaluate func() ([]float64, error)) []*extremes {
	n := len(e.last.values)
	found := make([]*extremes, n)
	if !slices.ContainsFunc(e.last.readings, func(r reading) bool { return r.sample.hasUnknown() }) {
		return found
	}
	unknowns := e.listUnknowns(evaluate)
	corners, reverses := e.findCorners(evaluate, unknowns, n)
	merged, places := mergeCorners(corners)
	var estimated []extremes
	for _, highest := range merged {
		lowest := corner{}
		for _, u := range unknowns {
			highest[u.id] = cmp.Or(highest[u.id], 1)
			lowest[u.id] = -highest[u.id]
		}
		estimated = append(estimated, extremes{least: e.estimateIn(lowest, -1, x, evaluate), most: e.estimateIn(highest, 1, x, evaluate)})
	}
	turns := newRanges(n)
	if e.turns || e.selected || slices.Contains(reverses, true) {
		turns = e.findTurns(evaluate, unknowns, n)
	}
	turns.include("", e.probePoles(evaluate, unknowns))
	for i, between := range turns {
		if at := places[i]; at >= 0 {
			rises, falls := corners[i].isUnbounded(unknowns, 1), corners[i].isUnbounded(unknowns, -1)
			found[i] = &extremes{estimated[at].least, estimated[at].most, between, rises || reverses[i], falls || reverses[i]}
		}
	}
	return found
}

// estimateIn returns what the evaluation would be after it had estimated the numbers in a corner. A number that is
// undefined there, as ∞ − ∞ is, has no end on the corner's side.
func (e *Evaluation) estimateIn(c corner, side int, x *Expression, evaluate func() ([]float64, error)) *Evaluation {
	before := *e
	defer func() { *e = before }()
	e.corner, e.fewestRuns, e.reduced = c, 0, slices.Clone(e.reduced)
	first, _ := e.evaluateFirst(evaluate)
	values := slices.Repeat([]float64{math.Inf(side)}, len(before.last.values))
	for i, v := range first[:min(len(first), len(values))] {
		if !math.IsNaN(v) {
			values[i] = v
		}
	}
	e.edge = e.edge || before.edge
	e.findIntervals(x, values, evaluate)
	return new(*e)
}

// within calls do while the evaluation is as it was in an extreme, and returns what it has become.
func (e *Evaluation) within(extreme *Evaluation, do func()) (after Evaluation) {
	before := *e
	defer func() { after, *e = *e, before }()
	*e = *extreme
	do()
	return after
}

// weighBetween is [question.weighValue] for a number between two extremes. The lower one decides on the statement's lower
// bound, and the higher one on its upper bound. Either refutes the statement if it lies beyond the opposite bound.
func (q question) weighBetween(ends *extremes) statement {
	weigh := func(extreme *Evaluation) (s statement, all span, after Evaluation) {
		after = q.within(extreme, func() {
			own := q
			own.s.value = q.last.values[q.at] + q.offset
			s = own.weighValue()
		})
		low, high := Estimate{Value: s.value, Interval: s.sure}.Ends()
		possible := extreme.last.possible // ∞/∞ stands at infinity, even if the number is a fraction.
		s.value = min(max(s.value, possible.least+q.offset), possible.most+q.offset)
		return s, span{min(low, s.value), max(high, s.value)}, after // A range of runs may exclude its number.
	}
	least, below, afterLeast := weigh(ends.least)
	most, above, afterMost := weigh(ends.most)
	s := q.s
	s.value = min(max(s.value, min(least.value, ends.between.least+q.offset)), max(most.value, ends.between.most+q.offset))
	s.sure = &Interval{Low: min(below.least, ends.between.least+q.offset, s.value), High: max(above.most, ends.between.most+q.offset, s.value)}
	decisive, after := most, afterMost
	if s.sure.Low > s.high || s.sure.High >= s.low && !math.IsInf(s.low, -1) && (least.doubt != "" || math.IsInf(s.high, 1)) {
		decisive, after = least, afterLeast
	}
	s.doubt, s.caveat = decisive.doubt, decisive.caveat
	_, verdict := s.judge()
	_, ofLeast := least.judge()
	_, ofMost := most.judge()
	if verdict == NotReproduced {
		q.hasCounterexample, q.failsWithoutRange = q.hasCounterexample || after.hasCounterexample, q.failsWithoutRange || after.failsWithoutRange
	} else if ofLeast != Undecided || ofMost != Undecided || math.IsInf(s.sure.High-s.sure.Low, 0) {
		s.caveat = caveat{cause: q.explainUnknown()}
	}
	if s.allows(s.value) != s.allows(q.s.value) {
		s.words += ", because the events that never came make it " + map[bool]string{true: "at least ", false: "at most "}[s.value > q.s.value] +
			number.Measured(s.value, q.claim.Digits)
	}
	return s
}
