package judge

import (
	"math"

	"github.com/expr-lang/expr/ast"
)

// A quotient is unbounded on both sides if the events that never came can take its divisor through 0, although it is finite
// in both extremes.

// mayHavePole reports whether a node divides by statistics that can have either sign, such as a slope or a difference.
func mayHavePole(node ast.Node) bool {
	call, isCall := node.(*ast.CallNode)
	if !isCall || call.Callee.String() != "operate" || call.Arguments[0].(*ast.StringNode).Value != "/" {
		return false
	}
	divisor := findSpan(call.Arguments[2], notNegative)
	return divisor.least < 0 && divisor.most > 0 && hasStatistic(call.Arguments[2])
}

// probePoles evaluates the numbers with each such quotient at each infinity in turn.
func (e *Evaluation) probePoles(evaluate func() ([]float64, error), unknowns []unknown) (series [][]float64) {
	if !e.mayHavePole {
		return nil
	}
	// Both of these rely on [Evaluation.evaluateWith] to take e.quotient away again.
	listDivisors := func() (all []float64, err error) {
		e.quotient = func(a, b float64) float64 { all = append(all, b); return a / b }
		_, err = evaluate()
		return all, err
	}
	withPole := func(at int, infinity float64) func() ([]float64, error) {
		return func() ([]float64, error) {
			index := -1
			e.quotient = func(a, b float64) float64 {
				if index++; index == at && a != 0 && a != b { // The ends of a normalized difference are always 0 and 1.
					return infinity
				}
				return a / b
			}
			return evaluate()
		}
	}
	count := len(e.evaluateNear(listDivisors, unknowns, -far))
	for at, divisor := range e.probeEnds(listDivisors, unknowns, count, 1) {
		if divisor.least >= 0 || divisor.most <= 0 {
			continue
		}
		for _, infinity := range []float64{math.Inf(-1), math.Inf(1)} {
			series = append(series, e.evaluateNear(withPole(at, infinity), unknowns, -far))
		}
	}
	return series
}
