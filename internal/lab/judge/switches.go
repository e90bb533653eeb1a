package judge

import (
	"cmp"
	"slices"

	"github.com/expr-lang/expr/ast"
)

// doubtSwitch rejects a number without an interval if it depends on a condition that other seeds could change.
func (q *question) doubtSwitch() ruling {
	lacksInterval := slices.ContainsFunc(q.parts, func(s statement) bool { return s.sure == nil })
	if !lacksInterval || !q.results.HasIntervals() || !q.isDecidedByIntervals() {
		return ruling{}
	}
	return doubt(cmp.Or(q.findOpenSwitch(q.claim.Measured, false), q.findOpenSwitch(q.claim.Expect, false)))
}

// doubtDistance rejects a range of runs as evidence that a distance such as abs(max(a) - max(b)) is large. Each run has a
// distance, even if the runs disagree about the larger side.
func (q *question) doubtDistance() ruling {
	if q.x == nil || !q.edge || !q.s.allows(q.s.value) {
		return ruling{}
	}
	if possible := q.x.span; finite(possible.least) == nil && possible.least < q.s.low || finite(possible.most) == nil && possible.most > q.s.high {
		return doubt(q.findOpenSwitch(q.x.source, true))
	}
	return ruling{}
}

// findOpenSwitch returns a doubt if other seeds could change a condition that an expression turns into a number, as
// `a < b ? 1 : 0` and within() do. The resamples of such a number can agree although the condition is open.
// With hasAbs, abs() and a power count too, as a switch on their argument's sign.
func (e *Evaluation) findOpenSwitch(source string, hasAbs bool) (doubt string) {
	tree, err := parse(source)
	if err != nil {
		return ""
	}
	ast.Find(tree.Node, func(node ast.Node) bool {
		var condition ast.Node
		switch n := node.(type) {
		case *ast.ConditionalNode:
			condition = n.Cond
		case *ast.BinaryNode:
			if hasAbs && (n.Operator == "**" || n.Operator == "^") {
				condition = join(n.Left, "!=", &ast.IntegerNode{})
			}
		case *ast.CallNode:
			if args := n.Arguments; n.Callee.String() == "within" && len(args) == 3 {
				condition = join(join(args[1], "<=", args[0]), "and", join(args[0], "<=", args[2]))
			} else if hasAbs && n.Callee.String() == "abs" && len(args) == 1 {
				condition = join(args[0], "!=", &ast.IntegerNode{})
			}
		}
		if condition == nil || doubt != "" || !e.measures(condition.String()) {
			return false
		}
		alone := e.results.Evaluate(e.cells, nil)
		alone.skipsEmpty, alone.claim.Side = e.skipsEmpty, e.claim.Side // A control stays exempt from the same rules.
		statements, err := alone.split(condition, false)
		if err == nil && weigh(statements) == Undecided {
			doubt = "other seeds could change whether " + condition.String() + ", so raise trials"
		}
		return false
	})
	return doubt
}
