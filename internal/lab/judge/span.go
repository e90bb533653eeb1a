package judge

import (
	"math"
	"slices"
	"strings"

	"github.com/expr-lang/expr/ast"
)

// span is the range of values that an expression can take. Confidence intervals are clipped to it, so that a fraction
// doesn't exceed 1, and one time isn't more than 100% below another.
type span struct{ least, most float64 }

var (
	anyNumber   = span{math.Inf(-1), math.Inf(1)}
	notNegative = span{0, math.Inf(1)}
	aShare      = span{0, 1}
)

// spanFinder finds the spans of a compiled expression's nodes.
type spanFinder struct {
	observed span              // the range of the metrics and axes
	found    map[ast.Node]span // Without it, each nested ratio would double the work.
}

// findSpan returns the range of values that a compiled expression can take if its metrics and axes lie within observed,
// such as [0, 100] for 100 * fraction(x).
func findSpan(node ast.Node, observed span) span {
	return spanFinder{observed, map[ast.Node]span{}}.spanOf(node)
}

func (f spanFinder) spanOf(node ast.Node) span {
	if _, known := f.found[node]; !known {
		f.found[node] = f.spanOfNew(node)
	}
	return f.found[node]
}

func (f spanFinder) spanOfNew(node ast.Node) span {
	switch n := node.(type) {
	case *ast.IntegerNode:
		return span{float64(n.Value), float64(n.Value)}
	case *ast.FloatNode:
		return span{n.Value, n.Value}
	case *ast.IdentifierNode:
		return f.observed
	case *ast.UnaryNode: // the operators "+" and "not"
		return f.spanOf(n.Node)
	case *ast.ArrayNode:
		return f.signOf(n.Nodes...)
	case *ast.ConditionalNode:
		return f.signOf(n.Exp1, n.Exp2)
	case *ast.BinaryNode: // a range such as 0..5, or a logical operator
		return f.signOf(n.Left, n.Right)
	case *ast.CallNode:
		return f.spanOfCall(strings.TrimPrefix(n.Callee.String(), callPrefix), n.Arguments)
	}
	return anyNumber
}

// spanOfCall returns the range of values that a function call in an
// expression can return, such as [0, 1] for fraction. Arithmetic operators
// are compiled to calls of "operate".
func (f spanFinder) spanOfCall(function string, args []ast.Node) span {
	if len(args) == 0 {
		return anyNumber
	}
	switch function {
	case "operate":
		operator, right := args[0].(*ast.StringNode).Value, f.spanOf(args[2])
		all := f.spanOf(args[1]).combined(operator, right)
		if operator == "-" && isLargestAndSmallest(args[1], args[2]) {
			return notNegative
		}
		if operator == "/" && !right.isConstant() {
			ratio := f.spanOfRatio(args[1], args[2])
			return span{max(all.least, ratio.least), min(all.most, ratio.most)}
		}
		return all
	case "fraction":
		return aShare
	case "count", "trials", "sd", "within":
		return notNegative
	case "abs":
		return notNegative
	case "round", "floor", "ceil":
		exact := f.spanOf(args[0])
		return span{math.Floor(exact.least), math.Ceil(exact.most)}
	case "mean", "median", "quantile", "min", "max":
		if isCondition(args[0]) && function == "mean" {
			return aShare
		} else if isStatistic(args[0]) && (len(args) == 1 || function == "quantile") {
			return f.spanOf(args[0])
		} else if function == "min" || function == "max" {
			return f.spanOfExtreme(function, args)
		}
		fallthrough
	case "sum", "where", "baseline", "by", "at":
		// Only the sign is safe here. A negative observation shows in the values of x, but not in those of x + 5.
		return f.signOf(args[0])
	case "log", "log2", "log10":
		return anyNumber
	}
	if f.signOf(args...) == notNegative {
		return notNegative
	}
	return anyNumber
}

// spanOfExtreme returns the span of min or max, which ends at a constant among their arguments, as in min(mean(x), 17).
func (f spanFinder) spanOfExtreme(function string, args []ast.Node) span {
	all := f.signOf(args...)
	for _, arg := range args {
		if limit := f.spanOf(arg); limit.isConstant() && function == "min" {
			all.most = min(all.most, limit.most)
		} else if limit.isConstant() {
			all.least = max(all.least, limit.least)
		}
	}
	return all
}

// isLargestAndSmallest reports whether two expressions are max(x) and min(x) of the same x.
func isLargestAndSmallest(first, second ast.Node) bool {
	_, isCall := first.(*ast.CallNode)
	values, isLargest := strings.CutPrefix(first.String(), callPrefix+"max(")
	return isCall && isLargest && second.String() == callPrefix+"min("+values
}

// isStatistic reports whether an expression uses its metrics only through statistics, as mean(a) / mean(b) - 1 does.
func isStatistic(node ast.Node) bool {
	switch n := node.(type) {
	case *ast.IntegerNode, *ast.FloatNode:
		return true
	case *ast.CallNode:
		switch strings.TrimPrefix(n.Callee.String(), callPrefix) {
		case "operate":
			return isStatistic(n.Arguments[1]) && isStatistic(n.Arguments[2])
		case "mean", "median", "quantile", "sum", "min", "max", "count", "fraction":
			return true
		}
	}
	return false
}

// signOf returns [0, ∞) if none of the nodes can be negative, (−∞, 0] if none can be positive, and any number
// otherwise.
func (f spanFinder) signOf(nodes ...ast.Node) (all span) {
	for _, node := range nodes {
		all = all.joined(f.spanOf(node))
	}
	return all.times(notNegative)
}

// joined returns the smallest range that contains both s and t.
func (s span) joined(t span) span { return span{min(s.least, t.least), max(s.most, t.most)} }

// keepEnd returns the span with only the given end, and without a limit on the other side.
func (s span) keepEnd(end float64) span {
	switch end {
	case s.least:
		return span{end, anyNumber.most}
	case s.most:
		return span{anyNumber.least, end}
	}
	return anyNumber
}

func (s span) isConstant() bool { return s.least == s.most }

// combined returns the span of "s operator t".
func (s span) combined(operator string, t span) span {
	switch {
	case s.isConstant() && t.isConstant():
		value := operators[operator](s.least, t.least)
		if finite(value) != nil {
			return anyNumber
		}
		return span{value, value}
	case (operator == "**" || operator == "^") && t.isConstant() && math.Mod(t.least, 2) == 0:
		return notNegative
	case operator == "-":
		return s.combined("+", t.times(span{-1, -1}))
	case operator == "+":
		return span{s.least + t.least, s.most + t.most}
	case operator == "*":
		return s.times(t)
	case operator == "/" && t.isConstant() && t.least != 0:
		return s.times(span{1 / t.least, 1 / t.least})
	case operator == "/":
		return s.times(t).times(notNegative)
	case s.least >= 0 || strings.ContainsAny(operator, "<=>"): // a power, a remainder or a comparison
		return notNegative
	}
	return anyNumber
}

// times returns the range of a × b, for any a in s and b in t.
func (s span) times(t span) span {
	product := span{math.Inf(1), math.Inf(-1)}
	for _, a := range []float64{s.least, s.most} {
		for _, b := range []float64{t.least, t.most} {
			end := 0.0
			if a != 0 && b != 0 { // 0 times infinity is 0 here
				end = float64(a * b)
			}
			product = product.joined(span{end, end})
		}
	}
	return product
}

// cut clips a confidence interval, which may be nil, to the span. It leaves an observed range of runs (Runs > 0)
// unchanged.
func (s span) cut(i *Interval) {
	if i != nil && i.Runs == 0 {
		i.Low, i.High = max(i.Low, s.least), min(i.High, s.most)
	}
}

// isMedian reports whether a compiled expression is the median of a metric, a list of such medians, or their extreme. It may
// be shifted or scaled, as in 1000 * median(x).
func isMedian(node ast.Node) bool {
	if array, isArray := node.(*ast.ArrayNode); isArray {
		return !slices.ContainsFunc(array.Nodes, func(item ast.Node) bool { return !isMedian(item) })
	}
	call, isCall := node.(*ast.CallNode)
	if !isCall {
		return false
	}
	switch args := call.Arguments; strings.TrimPrefix(call.Callee.String(), callPrefix) {
	case "median":
		return len(args) == 1 && !hasStatistic(args[0])
	case "min", "max":
		return !slices.ContainsFunc(args, func(arg ast.Node) bool { return !isMedian(arg) })
	case "quantile":
		return len(args) == 2 && !hasStatistic(args[0]) && findSpan(args[1], anyNumber) == span{0.5, 0.5}
	case "operate":
		operator := args[0].(*ast.StringNode).Value
		return strings.Contains("+-*/", operator) && !hasStatistic(args[2]) && isMedian(args[1]) ||
			strings.Contains("+-*", operator) && !hasStatistic(args[1]) && isMedian(args[2])
	}
	return false
}

// hasStatistic reports whether an expression calls a function whose result can differ between resamples.
func hasStatistic(node ast.Node) bool { return ast.Find(node, takesStatistic) != nil }

// takesStatistic reports whether a node is the call of a statistic.
func takesStatistic(node ast.Node) bool {
	call, isCall := node.(*ast.CallNode)
	if !isCall {
		return false
	}
	name := strings.TrimPrefix(call.Callee.String(), callPrefix)
	return statistics[name].of != nil || name == "slope"
}

// clipMedians keeps the intervals of an expression that [isMedian] within the measurements. If these form two clumps, the
// resampled median jumps between them, and Student's interval reaches far beyond both.
func (e *Evaluation) clipMedians(evaluate func() ([]float64, error), intervals []*Interval) {
	ends := make([][]float64, len(intervals))
	for _, q := range []float64{0, 1} {
		e.medianAs = &q
		collect(ends, evaluate)
	}
	e.medianAs = nil
	for i, both := range ends {
		if len(both) == 2 {
			span{slices.Min(both), slices.Max(both)}.cut(intervals[i])
		}
	}
}
