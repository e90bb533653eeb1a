package judge

import (
	"math"
	"slices"

	"github.com/expr-lang/expr/ast"
)

// term is a quantity that can't be negative, with the constant that multiplies it.
type term struct {
	quantity string // its source; empty for the number 1
	factor   float64
}

// spanOfRatio returns the range of a ratio whose two sides share quantities, such as [-1, ∞) for (a - b) / b, and [0, 1]
// for a / (a + b). Taking the spans of the two sides separately would lose these bounds, because it forgets that b is the
// same number in both.
//
// If the divisor is a sum of positive terms, the ratio is a weighted mean of the quotients of each quantity's two factors,
// so it lies between the smallest and the largest of them. For any other ratio, the result is [anyNumber].
func (f spanFinder) spanOfRatio(dividend, divisor ast.Node) span {
	above, isSum := f.listTerms(dividend, 1)
	below, isAlsoSum := f.listTerms(divisor, 1)
	if !isSum || !isAlsoSum {
		return anyNumber
	}
	all := span{math.Inf(1), math.Inf(-1)}
	for _, t := range slices.Concat(above, below) {
		factor, weight := sumFactors(above, t.quantity), sumFactors(below, t.quantity)
		if weight < 0 || weight == 0 && factor == 0 {
			return anyNumber
		}
		quotient := factor / weight // It is infinite for a quantity that the divisor lacks.
		all = all.joined(span{quotient, quotient})
	}
	return all
}

func sumFactors(terms []term, quantity string) (sum float64) {
	for _, t := range terms {
		if t.quantity == quantity {
			sum += t.factor
		}
	}
	return sum
}

// listTerms writes factor × node as a sum of terms. It fails if the node has a part whose sign is unknown.
func (f spanFinder) listTerms(node ast.Node, factor float64) (terms []term, ok bool) {
	whole := f.spanOf(node)
	if whole == (span{}) {
		return nil, true
	} else if whole.isConstant() {
		return []term{{"", float64(factor * whole.least)}}, true
	}
	if call, isCall := node.(*ast.CallNode); isCall && call.Callee.String() == "operate" {
		operator, a, b := call.Arguments[0].(*ast.StringNode).Value, call.Arguments[1], call.Arguments[2]
		switch left, right := f.spanOf(a), f.spanOf(b); {
		case operator == "+" || operator == "-":
			first, isSum := f.listTerms(a, factor)
			second, isAlsoSum := f.listTerms(b, operators[operator](0, factor))
			return append(first, second...), isSum && isAlsoSum
		case operator == "*" && left.isConstant():
			return f.listTerms(b, factor*left.least)
		case (operator == "*" || operator == "/") && right.isConstant() && right.least != 0:
			return f.listTerms(a, operators[operator](factor, right.least))
		}
	}
	return []term{{node.String(), factor}}, whole.least >= 0
}
