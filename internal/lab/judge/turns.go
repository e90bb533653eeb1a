package judge

import (
	"math"
	"slices"
	"strings"

	"github.com/expr-lang/expr/ast"
)

// An expression that turns, as a distance or a spread does, can be lowest or highest between its extremes. This file finds
// those values by probing.

// turns reports whether a node of a compiled expression can both rise and fall with its argument.
func turns(node ast.Node) bool {
	call, isCall := node.(*ast.CallNode)
	if !isCall {
		_, isSwitch := node.(*ast.ConditionalNode)
		return isSwitch
	}
	name := strings.TrimPrefix(call.Callee.String(), callPrefix)
	if name == "operate" {
		name = call.Arguments[0].(*ast.StringNode).Value
	}
	if name == "*" {
		return sharesStatistic(call.Arguments[1], call.Arguments[2])
	}
	return slices.Contains([]string{"abs", "within", "**", "^", "%"}, name)
}

// sharesStatistic reports whether two compiled expressions may take the same statistic of the same metric.
func sharesStatistic(a, b ast.Node) bool {
	return nil != ast.Find(a, func(first ast.Node) bool {
		return takesStatistic(first) && nil != ast.Find(b, func(second ast.Node) bool {
			return takesStatistic(second) && first.(*ast.CallNode).Callee.String() == second.(*ast.CallNode).Callee.String() &&
				findSubject(first) == findSubject(second)
		})
	})
}

// findSubject returns the first operand of a compiled expression, such as x for mean(where(x, {n: 8})).
func findSubject(node ast.Node) string {
	call, isCall := node.(*ast.CallNode)
	switch {
	case !isCall || len(call.Arguments) == 0:
		return node.String()
	case call.Callee.String() == "operate":
		return findSubject(call.Arguments[1])
	}
	return findSubject(call.Arguments[0])
}

// listProbes returns values from one end of a range to the other. They are densest near the time that was watched, which is
// the range's finite end.
func (s span) listProbes() []float64 {
	const growth = 1.1
	center, steps := s.least, 120
	if s.least == -far && s.most == far {
		center, steps = 0, 240
	} else if s.least == -far {
		center = s.most
	}
	probes := []float64{s.least, center, s.most}
	for i, step := 1, 0.01*max(math.Abs(center), 0.01); i < steps; i, step = i+1, step*growth {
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

// findTurns is [Evaluation.findBetween] for numbers that can lie beyond their corners. The largest of many statistics would
// need too many probes, so it gets only those at which a spread is largest or smallest.
func (e *Evaluation) findTurns(evaluate func() ([]float64, error), unknowns []unknown, n int) ranges {
	const fewUnknowns = 8
	all, ends := newRanges(n), e.probeEnds(evaluate, unknowns, n, 1)
	if e.turns || len(unknowns) <= fewUnknowns {
		all = e.findBetween(evaluate, unknowns, n)
	}
	all.include("", e.probeMeetings(evaluate, unknowns))
	farther := ends
	if slices.ContainsFunc(unknowns, unknown.isEndless) {
		farther = e.probeEnds(evaluate, unknowns, n, 1000)
	}
	for i, near := range ends {
		all[i] = all[i].joined(span{0 - findLimit(-near.least, -farther[i].least), findLimit(near.most, farther[i].most)})
	}
	return all
}

// probeEnds returns the range of each of n numbers while each unknown is at either of its ends. A missing end stands at
// so many times [far], because infinity itself would lose the results that are ∞ − ∞.
func (e *Evaluation) probeEnds(evaluate func() ([]float64, error), unknowns []unknown, n int, times float64) ranges {
	unknowns = slices.Clone(unknowns)
	for i, u := range unknowns {
		if u.least == -far {
			unknowns[i].least *= times
		}
		if u.most == far {
			unknowns[i].most *= times
		}
	}
	all := newRanges(n)
	e.probe(evaluate, unknowns, func(s span) []float64 { return []float64{s.least, s.most} }, all.include)
	return all
}

// findLimit returns where the upper end of a range is heading, given its values with [far] and with a larger stand-in.
func findLimit(near, farther float64) float64 {
	const rounding = 1e-3
	switch {
	case farther-near <= rounding*math.Abs(near) || math.IsInf(near, 0):
		return near
	case near < 0 && farther < 0:
		return 0
	}
	return math.Inf(1)
}

// probeMeetings evaluates the numbers with all unknowns as near as they can be to each statistic in turn. A distance or a
// spread is smallest where its statistics meet.
func (e *Evaluation) probeMeetings(evaluate func() ([]float64, error), unknowns []unknown) (series [][]float64) {
	defer func(before corner) { e.corner = before }(e.corner)
	e.corner = corner{}
	for _, met := range e.listReadings(evaluate) {
		if target, err := met.value(); err == nil {
			series = append(series, e.evaluateNear(evaluate, unknowns, target))
		}
	}
	return series
}

// evaluateNear evaluates the numbers with all unknowns as near as they can be to target.
func (e *Evaluation) evaluateNear(evaluate func() ([]float64, error), unknowns []unknown, target float64) []float64 {
	defer func(before corner) { e.corner = before }(e.corner)
	e.corner = corner{}
	values := map[string]float64{}
	for _, u := range unknowns {
		values[u.id] = min(max(target, u.least), u.most)
	}
	return e.evaluateWith(evaluate, func(r reading) (float64, error) {
		if value, isUnknown := values[r.id()]; isUnknown {
			return r.valueIfProbed(value)
		}
		return r.value()
	})
}
