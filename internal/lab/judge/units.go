package judge

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"github.com/expr-lang/expr/ast"
)

// Measures have units and numbers in expressions have none, so no unit is ever
// converted here. What can be seen without running is seen: seconds added to
// periods, or a claim in milliseconds of something measured in seconds.

// measuring are units that a number cannot do without; the others count things,
// and things of different kinds may be added and compared.
var measuring = []string{"ns", "us", "ms", "s", "min", "h", "periods", "bytes"}

// unitNames are other spellings of them.
var unitNames = map[string]string{"µs": "us", "second": "s", "seconds": "s", "period": "periods", "protocol period": "periods", "protocol periods": "periods", "byte": "bytes"}

func SameUnit(a, b string) bool {
	plain := func(u string) string {
		u = strings.TrimSpace(u)
		if name, known := unitNames[u]; known {
			return name
		}
		return u
	}
	a, b = plain(a), plain(b)
	return a == b || !slices.Contains(measuring, a) || !slices.Contains(measuring, b)
}

// meter finds the unit of every part of an expression, where it can be told: ""
// stands for any. It implements ast.Visitor.
type meter struct {
	measures map[string]string // units by measure
	of       map[ast.Node]string
	err      error
}

// unitOf returns the unit of what an expression gives, "" where it cannot be told,
// and an error if it mixes units. Whatever else is wrong with it is for [compile].
func UnitOf(source string, measures map[string]string) (string, error) {
	tree, err := parse(source)
	if err != nil {
		return "", nil
	}
	m := &meter{measures: measures, of: map[ast.Node]string{}}
	ast.Walk(&tree.Node, m)
	return m.of[tree.Node], m.err
}

// FactorOf returns the number by which an expression scales a quantity, and that quantity's unit. For example, it
// returns 100 and "s" for mean(removal_s) * 100. The unit is empty for an expression of any other form.
func FactorOf(source string, measures map[string]string) (factor float64, unit string) {
	tree, err := parse(source)
	if err != nil {
		return 0, ""
	}
	m := &meter{measures: measures, of: map[ast.Node]string{}}
	ast.Walk(&tree.Node, m)
	return m.factorOf(tree.Node)
}

func (m *meter) factorOf(node ast.Node) (factor float64, unit string) {
	switch n := node.(type) {
	case *ast.CallNode:
		if len(n.Arguments) > 0 && slices.Contains([]string{"mean", "median", "quantile", "min", "max"}, n.Callee.String()) {
			return m.factorOf(n.Arguments[0])
		}
	case *ast.BinaryNode:
		left, leftErr := strconv.ParseFloat(n.Left.String(), 64)
		right, rightErr := strconv.ParseFloat(n.Right.String(), 64)
		switch {
		case n.Operator == "*" && leftErr == nil:
			return left, m.of[n.Right]
		case n.Operator == "*" && rightErr == nil:
			return right, m.of[n.Left]
		case n.Operator == "/" && rightErr == nil:
			return 1 / right, m.of[n.Left]
		}
	}
	return 0, ""
}

// Visit implements ast.Visitor; it sees the parts of a node before the node.
func (m *meter) Visit(node *ast.Node) {
	switch n := (*node).(type) {
	case *ast.IdentifierNode:
		m.of[n] = m.measures[n.Value]
	case *ast.UnaryNode:
		m.of[n] = m.of[n.Node]
	case *ast.BinaryNode:
		m.of[n] = m.operation(n.Operator, m.of[n.Left], m.of[n.Right])
	case *ast.ConditionalNode:
		m.of[n] = m.operation("?:", m.of[n.Exp1], m.of[n.Exp2])
	case *ast.CallNode:
		called, ok := n.Callee.(*ast.IdentifierNode)
		if !ok || len(n.Arguments) == 0 {
			return
		}
		switch called.Value {
		case "mean", "median", "quantile", "min", "max", "sd", "sum", "where", "baseline", "by", "at", "abs", "ceil", "floor", "round":
			m.of[n] = m.of[n.Arguments[0]]
		}
	}
}

// operation is the unit of two things taken together. A factor may convert, so
// that a product's unit is not known.
func (m *meter) operation(operator, a, b string) string {
	switch operator {
	case "+", "-", "<", "<=", ">", ">=", "==", "!=", "?:":
	default:
		return ""
	}
	if a != "" && b != "" && !mixes(a, b) {
		if a == b && (operator == "+" || operator == "-" || operator == "?:") {
			return a
		}
		return ""
	}
	if a != "" && b != "" && m.err == nil {
		m.err = fmt.Errorf("%s mixes units (%s and %s); convert one side by multiplying it by a factor, such as 1000", operator, unitInWords(a), unitInWords(b))
	}
	if operator == "+" || operator == "-" || operator == "?:" {
		return a + b // the one that is known
	}
	return ""
}

// mixes says that two units of what is measured do not go together.
func mixes(a, b string) bool {
	return a != b && (slices.Contains(measuring, a) || slices.Contains(measuring, b))
}

func unitInWords(unit string) string {
	if unit == "1" {
		return "a unitless number"
	}
	return unit
}
