package judge

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/trial/portable"
)

// list is several numbers; labels, where there are any, say what each is for.
type list struct {
	values []float64
	labels []string
}

// groups is a sample cut up by the levels of an axis, or a curve taken at
// several places. A statistic of it is a list.
type groups struct {
	parts  []*sample
	labels []string
}

// normal turns what the expression engine gives into the types that the
// functions here work with.
func normal(value any) (any, error) {
	switch v := value.(type) {
	case int:
		return float64(v), nil
	case []int: // the range 0..5
		l := list{}
		for _, n := range v {
			l.values = append(l.values, float64(n))
		}
		return l, nil
	case []any:
		l := list{}
		for _, item := range v {
			n, err := normal(item)
			if err != nil {
				return nil, err
			}
			number, ok := n.(float64)
			if !ok {
				return nil, fmt.Errorf("a list contains %s; expected numbers", describe(n))
			}
			l.values = append(l.values, number)
		}
		return l, nil
	}
	return value, nil
}

func describe(value any) string {
	switch v := value.(type) {
	case float64:
		return fmt.Sprint("the number ", v)
	case list:
		return "a list of numbers"
	case *sample:
		return fmt.Sprintf("all values of %s (take mean, median or another statistic)", v.measure)
	case textAxis:
		return fmt.Sprintf("the axis %s, whose values aren't all numbers (write a list of numbers instead, such as [1, 2])", v.name)
	case groups:
		return "values by group (take mean, median or another statistic)"
	case bool:
		return fmt.Sprint(v)
	case string:
		return fmt.Sprintf("the text %q", v)
	case map[string]any:
		return "a selector"
	case nil:
		return "nothing"
	}
	return fmt.Sprintf("a %T", value)
}

func truth(holds bool) float64 {
	if holds {
		return 1
	}
	return 0
}

// operators by their signs; a comparison gives 1 where it holds, and else 0.
var operators = map[string]func(a, b float64) float64{
	"+":  func(a, b float64) float64 { return a + b },
	"-":  func(a, b float64) float64 { return a - b },
	"*":  func(a, b float64) float64 { return a * b },
	"/":  func(a, b float64) float64 { return a / b },
	"%":  math.Mod,
	"**": portable.Pow,
	"^":  portable.Pow,
	"<":  func(a, b float64) float64 { return truth(a < b) },
	"<=": func(a, b float64) float64 { return truth(a <= b) },
	">":  func(a, b float64) float64 { return truth(a > b) },
	">=": func(a, b float64) float64 { return truth(a >= b) },
	"==": func(a, b float64) float64 { return truth(a == b) },
	"!=": func(a, b float64) float64 { return truth(a != b) },
}

// operate is the function behind every operator. A comparison of lists holds when it
// holds for all pairs.
func operate(params ...any) (any, error) {
	operator := params[0].(string)
	a, err := normal(params[1])
	if err != nil {
		return nil, err
	}
	b, err := normal(params[2])
	if err != nil {
		return nil, err
	}
	if x, is := a.(string); is && (operator == "==" || operator == "!=") {
		if y, is := b.(string); is {
			return (x == y) == (operator == "=="), nil
		}
	}
	a, b = readPercentage(a), readPercentage(b)
	if isQuoted := params[4].(bool); !isQuoted { // In x < "3s", x may be in periods or milliseconds.
		a, b = readDuration(a), readDuration(b)
	}
	of, compares := operators[operator], strings.ContainsAny(operator, "<=>!")
	if operator == "/" {
		e := params[3].(*Evaluation)
		if of = e.divide; e.quotient != nil && nameMetric(a) == "" && nameMetric(b) == "" {
			of = e.quotient
		}
	}
	if x, is := a.(float64); is && !compares { // the usual case, thousands of times in a bootstrap
		if y, is := b.(float64); is {
			return of(x, y), nil
		}
	}
	scales := operator == "*" || operator == "/"
	each := func(values any, name string, negates bool, change func(float64) float64) (any, error) {
		one := func(s *sample) (*sample, error) {
			if s.isCurve() {
				return nil, s.usable()
			}
			return s.with(step{name: name, truth: compares, negates: negates, pointed: change}), nil
		}
		if g, is := values.(groups); is {
			return g.each(one)
		}
		return one(values.(*sample))
	}
	switch x := a.(type) {
	case *sample, groups:
		if y, is := b.(float64); is {
			return each(a, fmt.Sprint(operator, y), scales && y < 0, func(v float64) float64 { return of(v, y) })
		}
	case float64:
		switch b.(type) {
		case *sample, groups:
			return each(b, fmt.Sprint(x, operator), scales && x < 0 || operator == "-" && x == 0, func(v float64) float64 { return of(x, v) })
		}
	}
	value, err := elementwise(operator, []any{a, b}, func(pair []float64) float64 {
		if compares && slices.ContainsFunc(pair, math.IsNaN) && !params[3].(*Evaluation).skipsEmpty {
			params[3].(*Evaluation).noteUndefined()
		}
		return of(pair[0], pair[1])
	})
	if err == errMisfit {
		if x, y := nameMetric(a), nameMetric(b); x != "" && y != "" {
			return nil, fmt.Errorf("%s can't pair the individual values of %s with those of %s; take a statistic of each side first, "+
				"as in mean(%[2]s) %[1]s mean(%[4]s), whose confidence interval still pairs the trials by seed", operator, x, y, suggestOperand(x, y))
		}
		return nil, fmt.Errorf("%s does not work on %s and %s", operator, describe(a), describe(b))
	}
	if l, is := value.(list); is && compares {
		return !slices.Contains(l.values, 0), nil
	}
	if compares && err == nil {
		return value == 1.0, nil
	}
	return value, err
}

// nameMetric returns the metric whose individual values an operand holds, or "" if it is something else.
func nameMetric(operand any) string {
	if g, isGroups := operand.(groups); isGroups && len(g.parts) > 0 {
		operand = g.parts[0]
	}
	if s, isSample := operand.(*sample); isSample {
		return s.measure
	}
	return ""
}

// suggestOperand is the right side of an example that combines two metrics. One metric is usually compared with its baseline.
func suggestOperand(left, right string) string {
	if left == right {
		return "baseline(" + right + ", {axis: value})"
	}
	return right
}

// elementwise works on numbers, and on lists number by number.
func elementwise(name string, args []any, of func([]float64) float64) (any, error) {
	result, isList := list{}, false
	for _, a := range args {
		switch v := a.(type) {
		case float64:
		case list:
			if isList && len(result.values) != len(v.values) {
				return nil, fmt.Errorf("%s requires lists of equal length, but got %d and %d values", name, len(result.values), len(v.values))
			}
			isList, result.values = true, make([]float64, len(v.values))
			if result.labels == nil {
				result.labels = v.labels
			}
		default:
			return nil, errMisfit
		}
	}
	point := make([]float64, len(args))
	at := func(i int) float64 {
		for k, a := range args {
			if l, is := a.(list); is {
				point[k] = l.values[i]
			} else {
				point[k] = a.(float64)
			}
		}
		return of(point)
	}
	if !isList {
		return at(0), nil
	}
	for i := range result.values {
		result.values[i] = at(i)
	}
	return result, nil
}

func (g groups) each(change func(*sample) (*sample, error)) (groups, error) {
	changed := groups{labels: g.labels}
	for _, s := range g.parts {
		c, err := change(s)
		if err != nil {
			return groups{}, err
		}
		changed.parts = append(changed.parts, c)
	}
	return changed, nil
}
