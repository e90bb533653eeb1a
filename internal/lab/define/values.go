package define

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"go.yaml.in/yaml/v3"
)

// ValueSpec is a number for the paper's prose: the result of an expression, or a parameter of the setup.
type ValueSpec struct {
	ID        string `key:"id"`
	Value     string `key:"value"`
	Parameter string `key:"parameter"` // a path such as system.members, or the name of an axis
	Unit      string `key:"unit"`
	Digits    *int   `key:"digits"`
}

// Claim is the value as a claim that claims nothing.
func (v ValueSpec) Claim() ClaimSpec {
	return ClaimSpec{ID: v.ID, Measured: v.Value, Unit: v.Unit, Digits: v.Digits}
}

func (c *Checker) values() {
	for i, v := range c.Values {
		key := fmt.Sprintf("values.%d.", i)
		c.id(c.ids, key+"id", v.ID)
		c.digits(key+"digits", v.Digits)
		c.Want((v.Value == "") != (v.Parameter == ""), key+"value", "set exactly one of `value`, an expression, and `parameter`, a path such as system.members")
		c.Want(v.Parameter == "" || v.Unit == "" && v.Digits == nil, key+"parameter", "a parameter is printed with its own unit and digits; remove `unit` and `digits`")
	}
}

// MaxExpression is the longest expression, in bytes. The parser's stack grows with it.
const MaxExpression = 4 << 10

// ParameterFunction is what value("id") becomes if that entry is a parameter.
const ParameterFunction = "parameter"

// valueCall matches value("id"). Its other alternatives skip filters and quoted texts.
var valueCall = regexp.MustCompile(`\bvalue\(\s*["']?([^()"']*?)["']?\s*\)|\{[^{}]*\}|"[^"]*"|'[^']*'`)

// expandValues replaces each value("id") in an expression with that value's expression, so that nothing else has to know
// of it. For a parameter, that is a call such as parameter("system.members"). It runs before inheritance, because an
// extension inherits the figures and tables, but not the values.
func (d *document) expandValues() error {
	sources := map[string]string{}
	for _, entry := range itemsOf(valueAt(d.root, "values")) {
		if id, value := valueAt(entry, "id"), valueAt(entry, "value"); id != nil && value != nil {
			sources[id.Value] = strings.TrimSpace(value.Value)
		} else if parameter := valueAt(entry, "parameter"); id != nil && parameter != nil {
			sources[id.Value] = fmt.Sprintf("%s(%q)", ParameterFunction, parameter.Value)
		}
	}
	for _, section := range []string{"values", "claims", "tables", "figures"} {
		for _, n := range listExpressions(valueAt(d.root, section), false) {
			expanded, err := expandValueCalls(n.Value, sources, nil)
			if err != nil {
				return &FileError{File: d.file, Line: n.Line, Err: err}
			}
			n.Value = expanded
		}
	}
	return nil
}

// listExpressions returns the scalars below a node that can hold an expression. isExpression says whether its own key can.
func listExpressions(n *yaml.Node, isExpression bool) (found []*yaml.Node) {
	switch {
	case n == nil:
	case n.Kind == yaml.SequenceNode:
		for _, item := range n.Content {
			found = append(found, listExpressions(item, isExpression)...)
		}
	case n.Kind == yaml.MappingNode:
		for key, value := range pairs(n) {
			found = append(found, listExpressions(value, slices.Contains([]string{"value", "measured", "expect", "x", "y"}, key))...)
		}
	case isExpression && strings.Contains(n.Value, "value("):
		found = append(found, n)
	}
	return found
}

// expandValueCalls expands one expression. within has the IDs of the values that it is a part of.
func expandValueCalls(source string, sources map[string]string, within []string) (_ string, err error) {
	expanded := valueCall.ReplaceAllStringFunc(source, func(match string) (part string) {
		if err != nil || !strings.HasPrefix(match, "value(") {
			return match
		}
		switch id := valueCall.FindStringSubmatch(match)[1]; {
		case sources[id] == "":
			err = fmt.Errorf("%s: no entry under this file's `values` has the id %q%s; name an entry, or write out the number or expression",
				match, id, DidYouMean(id, slices.Sorted(maps.Keys(sources))))
		case slices.Contains(within, id):
			err = fmt.Errorf("%s refers to itself (%s); write out one of these expressions", match, strings.Join(slices.Concat(within, []string{id}), " → "))
		default:
			part, err = expandValueCalls(sources[id], sources, slices.Concat(within, []string{id}))
		}
		if match == strings.TrimSpace(source) {
			return part
		}
		return "(" + part + ")"
	})
	if err == nil && len(expanded) > MaxExpression {
		err = fmt.Errorf("with its values written out, the expression has more than %d bytes; simplify it", MaxExpression)
	}
	return expanded, err
}
