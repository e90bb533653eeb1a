package judge

import (
	"errors"
	"fmt"
	"maps"
	"math"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/closedform"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/trial/portable"
)

// function is one of the expression language.
type function struct {
	usage string // "quantile(x, q)"
	// of takes arguments that have been through normal, and returns errMisfit for
	// those of another number or kind than it works on.
	of func(args []any) (any, error)
}

var errMisfit = errors.New("arguments that the function does not work on")

// missingSelectors explains the second argument of the functions that select or group configurations.
var missingSelectors = map[string]string{
	"baseline": "a selector that names the configurations to compare with, as in mean(x) - mean(baseline(x, {axis: value}))",
	"where":    "a selector that names the configurations to keep, as in mean(where(x, {axis: value}))",
	"by":       `the name of an axis, as in mean(by(x, "axis"))`,
	"slope":    `the name of an axis, as in slope(x, "axis")`,
}

// functions by name; docs/experiment-definitions.md explains each to its user.
var functions = map[string]function{}

// FunctionNames lists the functions of expressions.
func FunctionNames() []string { return slices.Sorted(maps.Keys(functions)) }

func init() {
	for usage, of := range map[string]func([]any) (any, error){
		"where(x, {axis: value})":    ofSample(filtered("where", (*run.Plan).Match)),
		"baseline(x, {axis: value})": ofSample(filtered("baseline", counterparts)),
		`by(x, "axis")`:              ofSample(by),
		`slope(x, "axis")`:           ofSample(takeSlope),
		"at(curve, x)":               ofCurve("at", "x", readAt),
		"crossing(curve, y) or crossing(curve, y, after)": ofCurve("crossing", "y", readCrossing),
	} {
		name, _, _ := strings.Cut(usage, "(")
		functions[name] = function{usage, of}
	}
	for name, s := range statistics {
		s.name = name
		functions[name] = function{name + "(" + strings.Join(append([]string{"x"}, s.args...), ", ") + ")", s.call}
	}
	numeric := func(name string, names []string, of func([]float64) float64) {
		usage := name + "(" + strings.Join(names, ", ") + ")"
		functions[name] = function{usage, func(args []any) (any, error) {
			if len(args) != len(names) {
				return nil, fmt.Errorf("%s takes %d arguments: %s", name, len(names), usage)
			}
			return elementwise(name, args, of)
		}}
	}
	for name, f := range map[string]func(float64) float64{
		"exp": portable.Exp, "log": portable.Log, "log2": log2, "log10": log10, "sqrt": math.Sqrt,
		"abs": math.Abs, "ceil": math.Ceil, "floor": math.Floor, "round": math.Round,
	} {
		numeric(name, []string{"x"}, func(a []float64) float64 { return f(a[0]) })
	}
	numeric("within", []string{"x", "low", "high"}, func(a []float64) float64 { return truth(a[1] <= a[0] && a[0] <= a[2]) })
	for _, f := range closedform.Functions {
		numeric(f.Name, f.Args, f.Of)
	}
}

// log2 and log10 are those of package math on amd64, on every processor.
func log2(x float64) float64 {
	fraction, exponent := math.Frexp(x)
	if fraction == 0.5 {
		return float64(exponent - 1)
	}
	return float64(exponent) + float64(portable.Log(fraction)*(1/math.Ln2))
}

func log10(x float64) float64 { return portable.Log(x) * (1 / math.Ln10) }

// call is how expr calls a function.
func (f function) call(params ...any) (any, error) {
	name, _, _ := strings.Cut(f.usage, "(")
	args := make([]any, len(params))
	for i, p := range params {
		var err error
		if args[i], err = normal(p); err != nil {
			return nil, fmt.Errorf("%s: %w", name, err)
		}
	}
	value, err := f.of(args)
	switch {
	case err != errMisfit:
		return value, err
	case len(args) == 0:
		return nil, fmt.Errorf("%s was called without arguments; expected %s", name, f.usage)
	}
	if missing, isKnown := missingSelectors[name]; isKnown && len(args) == 1 {
		if _, isSample := args[0].(*sample); isSample {
			return nil, fmt.Errorf("%s needs %s", name, missing)
		}
	}
	given := make([]string, len(args))
	for i, a := range args {
		given[i] = describe(a)
	}
	return nil, fmt.Errorf("%s does not work on %s; expected %s", name, strings.Join(given, " and "), f.usage)
}

// call takes a sample to a number, groups to a list, and for those statistics that
// have a plain meaning a list or several numbers to a number.
func (s measured) call(args []any) (any, error) {
	if len(args) == 0 {
		return nil, errMisfit
	}
	numbers, areNumbers := numbersOf(args[1:])
	if !areNumbers {
		return nil, errMisfit
	}
	fits := len(numbers) == len(s.args)
	switch x := args[0].(type) {
	case *sample:
		if fits {
			return s.take(x, numbers)
		}
	case groups:
		l := list{labels: x.labels}
		for i, part := range x.parts {
			if !fits {
				return nil, errMisfit
			}
			v, err := s.take(part, numbers)
			if err != nil {
				return nil, fmt.Errorf("at %s: %w", x.labels[i], err)
			}
			l.values = append(l.values, v)
		}
		return l, nil
	case textAxis:
		if fits && s.isCount && s.plain != nil {
			return float64(x.values), nil
		}
	case float64:
		if s.several {
			return s.plain(append(numbers, x)), nil
		}
	case list:
		if fits && s.plain != nil && len(x.values) > 0 {
			return s.plain(x.values), nil
		}
	}
	return nil, errMisfit
}

func numbersOf(args []any) (numbers []float64, ok bool) {
	for _, a := range args {
		n, isNumber := a.(float64)
		if !isNumber {
			return nil, false
		}
		numbers = append(numbers, n)
	}
	return numbers, true
}

// takeSlope is the function slope.
func takeSlope(x *sample, axis string) (float64, error) {
	of := func(s *sample, _ []float64) (float64, error) { return slope(s, axis) }
	return measured{name: "slope over " + axis, of: of, isSlope: true, axis: axis}.take(x, nil)
}

func (s measured) take(x *sample, args []float64) (float64, error) {
	value, err := x.eval.read(reading{sample: x, statistic: s, args: args})
	if x.eval.keepsGaps && errors.As(err, new(NoValue)) {
		return math.NaN(), nil
	}
	return value, err
}

// ofSample makes a function of a measure and one more argument.
func ofSample[T, R any](of func(s *sample, arg T) (R, error)) func([]any) (any, error) {
	return func(args []any) (any, error) {
		if len(args) == 2 {
			s, isSample := args[0].(*sample)
			if arg, fits := args[1].(T); isSample && fits {
				return of(s, arg)
			}
		}
		return nil, errMisfit
	}
}

// filtered keeps the cells that a filter names. where(x, {members: 28}), or with
// several levels {members: [8, 16]}, is x in those of its own cells. baseline(x,
// {config: swim}) is x in the cells that differ from its own in the axes named: in
// the row of another configuration, x under plain SWIM and otherwise the same
// circumstances.
func filtered(name string, cellsOf func(p *run.Plan, own []int, filter map[string][]string) []int) func(*sample, map[string]any) (*sample, error) {
	return func(s *sample, filter map[string]any) (*sample, error) {
		return once(s, fmt.Sprintf("%s %#v", name, filter), func() (*sample, error) {
			plan := s.eval.results.Plan
			wanted, err := plan.Filter(filter)
			if err != nil {
				return nil, err
			}
			cells := cellsOf(plan, s.cells, wanted)
			if len(cells) == 0 {
				return nil, plan.Lacks(wanted)
			}
			return s.in(cells), nil
		})
	}
}

// by cuts a sample up by an axis.
func by(s *sample, axis string) (groups, error) {
	return once(s, "by "+axis, func() (g groups, err error) {
		plan := s.eval.results.Plan
		at, err := plan.Axes.Find(axis)
		if err != nil {
			return g, err
		}
		for _, part := range plan.Split(s.cells, at) {
			g.parts = append(g.parts, s.in(part.Cells))
			g.labels = append(g.labels, axis+"="+part.Name)
		}
		return g, nil
	})
}

// counterparts lists the cells with one of the wanted levels on every axis that
// the filter names, and on all other axes the levels of one of own.
func counterparts(p *run.Plan, own []int, filter map[string][]string) []int {
	circumstances := func(cell int) string {
		var names []string
		for at, axis := range p.Axes {
			if _, free := filter[axis.Name]; !free {
				names = append(names, p.Cells[cell].Levels[at].Name)
			}
		}
		return fmt.Sprintf("%q", names)
	}
	known := map[string]bool{}
	for _, cell := range own {
		known[circumstances(cell)] = true
	}
	return slices.DeleteFunc(p.Match(p.All(), filter), func(cell int) bool { return !known[circumstances(cell)] })
}
