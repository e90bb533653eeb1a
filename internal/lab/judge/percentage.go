package judge

import (
	"regexp"
	"strconv"
	"strings"

	"github.com/expr-lang/expr/ast"

	"github.com/swimlab/swimlab/internal/lab/define"
)

// percentageForm matches a percentage and the character after it. Its other alternatives skip filters, quoted texts
// and names. A % that an operand follows is the remainder operator, as in 7%2 or 7% -2.
var percentageForm = regexp.MustCompile(`\{[^{}]*\}|"[^"]*"|'[^']*'|[A-Za-z_]\w*|([\d.]+%)(\s*(?:$|[)\],*/^<>=!?:&|]|[-+]\s|(?:and|or)\b))`)

// tightSum matches a sum or difference of percentages without spaces, as in 5%+3%. Its other alternatives are as above.
var tightSum = regexp.MustCompile(`\{[^{}]*\}|"[^"]*"|'[^']*'|[\d.]+%(?:\s*[-+][\d.]+%)+`)

// expandPercentages replaces each percentage outside a filter with its fraction: x > 5% becomes x > 0.05.
func expandPercentages(source string) string {
	source = tightSum.ReplaceAllStringFunc(source, func(match string) string {
		if !strings.HasSuffix(match, "%") {
			return match
		}
		return strings.NewReplacer("+", "+ ", "-", "- ").Replace(match) // The space keeps the % before it from being a remainder.
	})
	return percentageForm.ReplaceAllStringFunc(source, func(match string) string {
		parts := percentageForm.FindStringSubmatch(match)
		if fraction, isPercentage := define.ParsePercentage(parts[1]); isPercentage {
			return strconv.FormatFloat(fraction, 'f', -1, 64) + match[len(parts[1]):]
		}
		return match
	})
}

// readPercentage converts a quoted percentage to its fraction, so that loss == "10%" holds where the axis is 10%.
func readPercentage(operand any) any {
	if text, isText := operand.(string); isText {
		if fraction, isPercentage := define.ParsePercentage(text); isPercentage {
			return fraction
		}
	}
	return operand
}

// addFractions adds the fraction of each quoted percentage to a list, so that loss in ["10%"] holds where the axis is 10%.
func addFractions(node ast.Node) {
	if items, isList := node.(*ast.ArrayNode); isList {
		for _, item := range items.Nodes {
			if text, isText := item.(*ast.StringNode); isText {
				if fraction, isPercentage := define.ParsePercentage(text.Value); isPercentage {
					items.Nodes = append(items.Nodes, &ast.FloatNode{Value: fraction})
				}
			}
		}
	}
}
