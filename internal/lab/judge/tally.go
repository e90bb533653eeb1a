package judge

import (
	"math"
	"slices"
	"strings"

	"github.com/expr-lang/expr/ast"
)

// A claim of none or all (see rare.go) can also be about a sum or a count. This file has the rules for those.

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

func (q *question) refuteTally() ruling {
	return refuted.when(q.isRefutable && q.x.isTally && q.missesOnlyAllowedEnd(q.spanOf(q.x)))
}

func (q *question) refuteUnequalCounts() ruling {
	return refuted.when(q.isRefutable && q.equatesCounts && q.s.value != 0)
}

// listEndsOfTotal returns the values that a total has without an event, if one event would change the statement's outcome.
// Events are whole, so a bound less than one event away from none makes it a claim of none, as in sum(x) < 1.
func (q *question) listEndsOfTotal() (ends []float64) {
	if !q.isRefutable || !q.x.isTotal {
		return nil
	}
	possible := q.spanOf(q.x)
	least, most := max(possible.least, q.limits.least), min(possible.most, q.limits.most)
	for _, end := range [][2]float64{{least, least + 1}, {most, most - 1}} {
		if none, one := end[0], end[1]; finite(none) == nil && q.s.allows(none) != q.s.allows(one) {
			ends = append(ends, none)
		}
	}
	return ends
}

func (q *question) refuteTotal() ruling {
	isOutside := q.s.value > q.s.high || q.s.value < q.s.low
	return refuted.when(isOutside && q.hasFirmBounds() && slices.ContainsFunc(q.listEndsOfTotal(), func(none float64) bool {
		events := math.Abs(q.s.value - none)
		return q.s.allows(none) && events == math.Floor(events)
	}))
}

func (q *question) trustTotalOfNone() ruling {
	return certain.when(slices.Contains(q.listEndsOfTotal(), q.s.value))
}

// equatesCounts reports whether a comparison is count(a) == count(b), which one event refutes.
func equatesCounts(operator string, left, right ast.Node) bool {
	isCount := func(node ast.Node) bool {
		call, isCall := node.(*ast.CallNode)
		return isCall && (call.Callee.String() == "count" || call.Callee.String() == "trials")
	}
	return operator == "==" && isCount(left) && isCount(right)
}
