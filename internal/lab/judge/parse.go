package judge

import (
	"math"

	"github.com/expr-lang/expr"
	"github.com/expr-lang/expr/ast"
	"github.com/expr-lang/expr/conf"
	"github.com/expr-lang/expr/parser"
)

// grammar is the language's: that of expr with our functions in place of its own.
var grammar = func() *conf.Config {
	c := conf.CreateNew()
	expr.DisableAllBuiltins()(c)
	for _, name := range Syntax {
		expr.Function(name, functions[name].call)(c)
	}
	return c
}()

// parse returns an expression's syntax tree, without compiling it.
func parse(source string) (*parser.Tree, error) {
	tree, err := parser.ParseWithConfig(quoteLevels(source), grammar)
	if err == nil {
		ast.Walk(&tree.Node, wholeLiterals{})
	}
	return tree, err
}

// wholeLiterals turns 9.0 into 9, because terms are compared by their text.
// From 1e6 on, the text of a float has an exponent, which a filter needs to find that value of an axis.
type wholeLiterals struct{}

// Visit implements ast.Visitor.
func (wholeLiterals) Visit(node *ast.Node) {
	if n, is := (*node).(*ast.FloatNode); is && n.Value == math.Trunc(n.Value) && math.Abs(n.Value) < 1e6 {
		ast.Patch(node, &ast.IntegerNode{Value: int(n.Value)})
	}
}
