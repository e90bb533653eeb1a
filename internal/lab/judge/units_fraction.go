package judge

import (
	"slices"
	"strconv"
	"strings"

	"github.com/expr-lang/expr/ast"
)

// IsFraction reports whether an expression gives a plain fraction or ratio, which it must multiply by 100 to give a
// percentage. It returns false if that can't be told, as for any expression with a constant factor.
// units has the metrics' units, and axes names the axes whose values are fractions.
func IsFraction(source string, units map[string]string, axes []string) bool {
	tree, err := parse(source)
	return err == nil && fractionFinder{units, axes}.isFraction(tree.Node)
}

// IsSum reports whether an expression needs parentheses before it can be multiplied.
func IsSum(source string) bool {
	tree, err := parse(source)
	if err != nil {
		return true
	}
	binary, isBinary := tree.Node.(*ast.BinaryNode)
	_, isChoice := tree.Node.(*ast.ConditionalNode)
	return isChoice || isBinary && binary.Operator != "*" && binary.Operator != "/"
}

type fractionFinder struct {
	units map[string]string
	axes  []string
}

// scaleKeepers are the functions whose result is on the scale of their first argument.
var scaleKeepers = strings.Fields("mean median quantile min max sd where baseline by at abs")

func (f fractionFinder) isFraction(node ast.Node) bool {
	switch n := node.(type) {
	case *ast.IdentifierNode:
		return f.units[n.Value] == "1" || slices.Contains(f.axes, n.Value)
	case *ast.UnaryNode:
		return n.Operator == "-" && f.isFraction(n.Node)
	case *ast.ConditionalNode:
		return f.areFractions(n.Exp1, n.Exp2)
	case *ast.BinaryNode:
		switch n.Operator {
		case "+", "-":
			return f.areFractions(n.Left, n.Right)
		case "*":
			return f.isFraction(n.Left) && f.isFraction(n.Right)
		case "/":
			return f.isUnscaled(n.Left) && f.isUnscaled(n.Right)
		}
	case *ast.CallNode:
		switch name := n.Callee.String(); {
		case slices.Contains([]string{"fraction", "within"}, name):
			return true
		case slices.Contains(scaleKeepers, name) && len(n.Arguments) > 0:
			return f.isFraction(n.Arguments[0]) || name == "mean" && isComparison(n.Arguments[0])
		}
	}
	return false
}

// areFractions reports whether one term is a fraction, and the other is a fraction or a constant of at most 1.
func (f fractionFinder) areFractions(a, b ast.Node) bool {
	fits := func(term ast.Node) bool {
		constant, isConstant := constantOf(term)
		return isConstant && constant <= 1 || f.isFraction(term)
	}
	return (f.isFraction(a) || f.isFraction(b)) && fits(a) && fits(b)
}

// isUnscaled reports whether a quantity has no constant factor, and isn't in percent by itself.
func (f fractionFinder) isUnscaled(node ast.Node) bool {
	switch n := node.(type) {
	case *ast.IdentifierNode:
		return !strings.Contains(f.units[n.Value], "%") && !strings.Contains(f.units[n.Value], "percent")
	case *ast.BinaryNode:
		_, isLeftConstant := constantOf(n.Left)
		_, isRightConstant := constantOf(n.Right)
		if n.Operator == "+" || n.Operator == "-" {
			return f.isUnscaled(n.Left) && (isRightConstant || f.isUnscaled(n.Right)) || isLeftConstant && f.isUnscaled(n.Right)
		}
		return isComparison(n) || f.isUnscaled(n.Left) && f.isUnscaled(n.Right)
	case *ast.CallNode:
		name := n.Callee.String()
		keepsScale := name == "sum" || slices.Contains(scaleKeepers, name)
		return name == "count" || name == "trials" || f.isFraction(n) || keepsScale && len(n.Arguments) > 0 && f.isUnscaled(n.Arguments[0])
	}
	return false
}

func constantOf(node ast.Node) (value float64, isConstant bool) {
	value, err := strconv.ParseFloat(node.String(), 64)
	return value, err == nil
}

func isComparison(node ast.Node) bool {
	binary, isBinary := node.(*ast.BinaryNode)
	return isBinary && slices.Contains(strings.Fields("< <= > >= == !="), binary.Operator)
}
