package judge

import (
	"math"
	"slices"
	"strings"

	"github.com/expr-lang/expr/ast"

	"github.com/swimlab/swimlab/internal/trial/portable"
)

// isQuotient reports whether a compiled expression is a ratio of two statistics, apart from constants, or a list of such
// ratios, or their extreme. The finite ends of its [span] are then the values that it has if one side is 0.
func isQuotient(node ast.Node) bool {
	if array, isArray := node.(*ast.ArrayNode); isArray {
		return !slices.ContainsFunc(array.Nodes, func(item ast.Node) bool { return !isQuotient(item) })
	}
	call, isCall := node.(*ast.CallNode)
	if !isCall {
		return false
	}
	switch name, args := strings.TrimPrefix(call.Callee.String(), callPrefix), call.Arguments; name {
	case "operate":
		operator := args[0].(*ast.StringNode).Value
		if isObserved(args[1]) && isObserved(args[2]) {
			return operator == "/" && !strings.Contains(node.String(), callPrefix+"abs(")
		}
		return strings.Contains("+-*/", operator) && (isQuotient(args[1]) || isQuotient(args[2]))
	case "min", "max":
		return len(args) == 1 && isQuotient(args[0])
	}
	return false
}

// toLog returns the logarithm of the ratio behind a value of a quotient with this span. fromLog is its inverse.
func (s span) toLog(v float64) (l float64) {
	if !math.IsInf(s.least, 0) {
		l += portable.Log(max(v-s.least, 0))
	}
	if !math.IsInf(s.most, 0) {
		l -= portable.Log(max(s.most-v, 0))
	}
	return l
}

func (s span) fromLog(l float64) float64 {
	switch {
	case math.IsInf(s.most, 0):
		return s.least + portable.Exp(l)
	case math.IsInf(s.least, 0):
		return s.most - portable.Exp(-l)
	}
	return s.least + (s.most-s.least)/(1+portable.Exp(-l))
}

// studentOfRatio is [student] on the logarithmic scale, so that a ratio and its inverse agree. Each end takes its standard
// error from the resamples on its own side. Those at an end of the span have no logarithm, and are added to d.
func studentOfRatio(value float64, drawn []float64, d *dropped, seeds int, possible span) *Interval {
	center, squares := possible.toLog(value), [2]float64{}
	for _, v := range drawn {
		switch l := possible.toLog(v); {
		case math.IsInf(l, 1):
			d.above++
		case math.IsInf(l, -1):
			d.below++
		default:
			squares[int(truth(l > center))] += float64((l - center) * (l - center))
		}
	}
	reach := func(side int) float64 {
		return float64(criticalT(seeds) * math.Sqrt(2*squares[side]/float64(d.resamples-d.lacking)*float64(seeds)/float64(seeds-1)))
	}
	const rounding = 1e-9
	if reach(0)+reach(1) < rounding {
		return nil
	}
	return &Interval{Low: min(possible.fromLog(center-reach(0)), value), High: max(possible.fromLog(center+reach(1)), value)}
}
