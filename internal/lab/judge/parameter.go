package judge

import (
	"fmt"
	"strings"

	"github.com/expr-lang/expr/ast"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/sweep"
)

// CiteParameter returns what a paper prints for a parameter of some configurations: a text such as "30 s" or "8, 16, 32".
func CiteParameter(p *run.Plan, cells []int, name string) (string, error) {
	values, err := sweep.ListParameter(p.Axes, ConfigurationsOf(p, cells), name)
	return define.Readable(values), err
}

// ConfigurationsOf returns the configurations of some cells.
func ConfigurationsOf(p *run.Plan, cells []int) []sweep.Configuration {
	all := make([]sweep.Configuration, len(cells))
	for i, cell := range cells {
		all[i] = p.Cells[cell].Configuration
	}
	return all
}

// parameterPrefix starts the name of a parameter in a compiled expression. It has a space, so no metric or axis can have it.
const parameterPrefix = "the parameter "

// nameOfParameter returns the name that replaces a call of [define.ParameterFunction], and nil for any other call.
// The parameter then behaves like an axis.
func nameOfParameter(call *ast.CallNode) *ast.IdentifierNode {
	if call.Callee.String() == define.ParameterFunction && len(call.Arguments) == 1 {
		if path, isText := call.Arguments[0].(*ast.StringNode); isText {
			return &ast.IdentifierNode{Value: parameterPrefix + path.Value}
		}
	}
	return nil
}

// addParameters gives each parameter of an expression its value in the evaluation's configurations, or a list of
// values if they differ.
func (e *Evaluation) addParameters(x *Expression) error {
	p := e.results.Plan
	for _, name := range x.names {
		path, isParameter := strings.CutPrefix(name, parameterPrefix)
		if !isParameter || e.names[name] != nil {
			continue
		}
		if len(e.cells) == 0 || p.Cells[e.cells[0]].Spec.System == nil {
			return NoValue("the setup isn't known yet") // in a [Rehearsal]
		}
		values, err := sweep.ListParameter(p.Axes, ConfigurationsOf(p, e.cells), path)
		if err != nil {
			return err
		}
		var numbers list
		for _, value := range values {
			level := define.LevelOf(path, value)
			number, isNumber := numberOf(level)
			if !isNumber {
				return fmt.Errorf("%s is %s; an expression can only use a number, a duration, or a percentage", name, define.Readable(value))
			}
			numbers.values, numbers.labels = append(numbers.values, number), append(numbers.labels, path+"="+level.Name)
		}
		if e.names[name] = numbers; len(values) == 1 {
			e.names[name] = numbers.values[0]
		}
	}
	return nil
}
