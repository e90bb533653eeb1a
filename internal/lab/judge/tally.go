package judge

import (
	"math"
	"slices"
	"strings"

	"github.com/expr-lang/expr/ast"
)

// This file recognizes the forms of expression in which a claim can be one of none or all. rare.go has the rule for those.

// isTally reports whether a compiled expression only adds up and scales observations. If such an expression isn't at an end
// of its [span], one of the trials had an event that keeps it from there. That isn't so for a median, or after rounding.
func isTally(node ast.Node) bool {
	call, isCall := node.(*ast.CallNode)
	if !isCall || !hasStatistic(node) {
		return !hasStatistic(node)
	}
	switch name, args := strings.TrimPrefix(call.Callee.String(), callPrefix), call.Arguments; name {
	case "operate":
		return slices.Contains([]string{"+", "-", "*", "/"}, args[0].(*ast.StringNode).Value) && isTally(args[1]) && isTally(args[2])
	case "sum", "mean", "count", "fraction", "trials":
		return len(args) == 1 && isTally(args[0])
	case "min", "max": // of a list of tallies
		return len(args) == 1 && hasStatistic(args[0]) && isTally(args[0])
	}
	return false
}

// isTotal reports whether a compiled expression only adds and subtracts sums, counts, maxima, and constants. It then
// changes by 1 for each event.
func isTotal(node ast.Node) bool {
	call, isCall := node.(*ast.CallNode)
	if !isCall || !hasStatistic(node) {
		return !hasStatistic(node)
	}
	switch name, args := strings.TrimPrefix(call.Callee.String(), callPrefix), call.Arguments; name {
	case "operate":
		return strings.Contains("+-", args[0].(*ast.StringNode).Value) && isTotal(args[1]) && isTotal(args[2])
	case "sum", "count", "max", "trials":
		isScaled := func(n ast.Node) bool {
			inner, isInnerCall := n.(*ast.CallNode)
			return isInnerCall && inner.Callee.String() == "operate"
		}
		return len(args) == 1 && !hasStatistic(args[0]) && (isCondition(args[0]) || ast.Find(args[0], isScaled) == nil)
	}
	return false
}

// weighTotal settles a statement about an expression that [isTotal], which is the number at an index in the last
// expression that got intervals. Events are whole, so a bound less than one event away from none makes it a claim of none,
// as in sum(x) < 1. And totals that aren't 0 have seen events, so they need no allowance for unseen ones.
func (e *Evaluation) weighTotal(s *statement, possible span, at int) {
	isZero := func(r reading) bool { value, _ := r.value(); return value == 0 }
	if s.doubt == couldBeUnseen && !slices.ContainsFunc(e.last.readings, isZero) {
		s.doubt = ""
	}
	limits, _ := e.last.limitsOf(*s, at)
	least, most := max(possible.least, limits.least), min(possible.most, limits.most)
	for _, end := range [][2]float64{{least, least + 1}, {most, most - 1}} {
		none, one := end[0], end[1]
		switch events := math.Abs(s.value - none); {
		case s.allows(none) == s.allows(one) || finite(none) != nil:
		case events == 0:
			if s.sure, s.trialsNeeded = nil, 0; s.doubt == couldBeUnseen {
				s.doubt = ""
			}
		case s.allows(none) && events == math.Floor(events):
			e.refuteByEvent(s, span{s.high, s.low}) // Its bounds allow nothing but none.
		}
	}
}

// equatesCounts reports whether a comparison is count(a) == count(b), which one event refutes.
func equatesCounts(operator string, left, right ast.Node) bool {
	isCount := func(node ast.Node) bool {
		call, isCall := node.(*ast.CallNode)
		return isCall && (call.Callee.String() == "count" || call.Callee.String() == "trials")
	}
	return operator == "==" && isCount(left) && isCount(right)
}
