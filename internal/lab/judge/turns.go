package judge

import (
	"math"
	"slices"
)

// An expression that turns, as a distance or a spread does, can be lowest or highest between its extremes. This file finds
// those values by probing.

// listProbes returns values from one end of a range to the other. They are densest near the time that was watched, which is
// the start unless the range has none.
func (s span) listProbes() []float64 {
	const growth, steps = 1.1, 120
	center, scale := s.least, max(math.Abs(s.least), 0.01)
	if s.least == -far {
		center = min(s.most, 0)
		scale = max(math.Abs(center), 1)
	}
	probes := []float64{s.least, center, s.most}
	for i, step := 1, 0.01*scale; i < steps; i, step = i+1, step*growth {
		probes = append(probes, center-step, center+step)
	}
	return slices.DeleteFunc(probes, func(p float64) bool { return p < s.least || p > s.most })
}

// ranges has the range of each of several numbers. Each is empty at first.
type ranges []span

func newRanges(n int) ranges { return slices.Repeat(ranges{{math.Inf(1), math.Inf(-1)}}, n) }

// include widens the ranges to the results of [Evaluation.probe].
func (all ranges) include(_ string, series [][]float64) {
	for _, values := range series {
		for i, v := range values[:min(len(values), len(all))] {
			if !math.IsNaN(v) {
				all[i] = all[i].joined(span{v, v})
			}
		}
	}
}

// findBetween returns the range of each of n numbers while each unknown goes through its range. It is empty without unknowns.
func (e *Evaluation) findBetween(evaluate func() ([]float64, error), unknowns []unknown, n int) ranges {
	all := newRanges(n)
	e.probe(evaluate, unknowns, span.listProbes, all.include)
	return all
}

// findTurns is [Evaluation.findBetween] for the numbers that can lie beyond their corners, and is empty for the others. The
// largest of many statistics would need too many probes, so it gets only those at which a spread is largest or smallest.
func (e *Evaluation) findTurns(evaluate func() ([]float64, error), unknowns []unknown, n int) ranges {
	const fewUnknowns = 8
	all := newRanges(n)
	switch {
	case !e.turns && !e.selected:
		return all
	case e.turns || len(unknowns) <= fewUnknowns:
		all = e.findBetween(evaluate, unknowns, n)
	default:
		e.probe(evaluate, unknowns, func(s span) []float64 { return []float64{s.least, s.most} }, all.include)
	}
	all.include("", e.probeMeetings(evaluate, unknowns))
	if slices.ContainsFunc(unknowns, unknown.isEndless) {
		for i, s := range all {
			all[i] = span{0 - widenPastFar(-s.least), widenPastFar(s.most)}
		}
	}
	return all
}

// widenPastFar raises the upper end of a range to its limit, if it's about as large as [far] or as small as its inverse.
// Probing with infinity itself would lose the results that are ∞ − ∞.
func widenPastFar(most float64) float64 {
	const nearlyFar = far / 1000
	switch {
	case most > nearlyFar:
		return math.Inf(1)
	case most < 0 && most > -1/nearlyFar:
		return 0
	}
	return most
}

// probeMeetings evaluates the numbers with all unknowns as near as they can be to each statistic in turn. A distance or a
// spread is smallest where its statistics meet.
func (e *Evaluation) probeMeetings(evaluate func() ([]float64, error), unknowns []unknown) (series [][]float64) {
	defer func(before corner) { e.corner = before }(e.corner)
	e.corner = corner{}
	spans := map[string]span{}
	for _, u := range unknowns {
		spans[u.id] = u.span
	}
	for _, met := range e.listReadings(evaluate) {
		target, err := met.value()
		if err != nil {
			continue
		}
		series = append(series, e.evaluateWith(evaluate, func(r reading) (float64, error) {
			if possible, isUnknown := spans[r.id()]; isUnknown {
				return min(max(target, possible.least), possible.most), nil
			}
			return r.value()
		}))
	}
	return series
}
