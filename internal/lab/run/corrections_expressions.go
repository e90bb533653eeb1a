package run

import (
	"regexp"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
)

// nameForm matches the names in an expression. It also matches whole filters, quoted texts and the starts of calls,
// so that their words don't count as names.
var nameForm = regexp.MustCompile(`\{[^{}]*\}|"[^"]*"|'[^']*'|\w+\(?`)

// usesAsList reports whether an expression names an axis with some kind of value where it has no single value.
func usesAsList(p *Plan, isOfKind func(define.Axis, define.Level) bool) bool {
	return slices.ContainsFunc(p.Axes, func(axis define.Axis) bool {
		hasKind := slices.ContainsFunc(axis.Levels, func(level define.Level) bool { return isOfKind(axis, level) })
		namesAxis := func(source string) bool { return slices.Contains(nameForm.FindAllString(source, -1), axis.Name) }
		return hasKind && slices.ContainsFunc(listExpressionsAcross(p.Definition, axis.Name), namesAxis)
	})
}

func usesPercentagesAsList(p *Plan) bool {
	return usesAsList(p, func(axis define.Axis, level define.Level) bool {
		_, isNumber := level.Number()
		_, isQuantity := axis.QuantityOf(level)
		return isQuantity && !isNumber
	})
}

func usesTextsAsList(p *Plan) bool {
	return usesAsList(p, func(_ define.Axis, level define.Level) bool {
		_, isNumber := level.Quantity()
		return !isNumber
	})
}

// noAxis makes [listExpressionsAcross] return every expression.
const noAxis = "*"

// listExpressionsAcross returns a definition's expressions, except those that are evaluated for each value of an axis.
func listExpressionsAcross(d *define.Definition, axis string) (sources []string) {
	for _, claim := range d.Claims {
		sources = append(sources, claim.Measured, claim.Expect)
	}
	for _, value := range d.Values {
		sources = append(sources, value.Value)
	}
	for _, table := range d.Tables {
		for _, column := range table.Columns {
			if !slices.Contains(table.Rows, axis) {
				sources = append(sources, column.Value)
			}
		}
	}
	for _, figure := range d.Figures {
		if figure.Facet == axis {
			continue
		}
		for _, reference := range figure.Reference {
			if reference.For != axis {
				sources = append(sources, reference.Y)
			}
		}
		if figure.X == axis || slices.Contains(figure.Series, axis) {
			continue
		}
		for _, line := range figure.Y {
			sources = append(sources, line.Value)
		}
		if figure.IsTradeOff() {
			sources = append(sources, figure.X)
		}
	}
	return sources
}

// hasClaimOfOneTrial reports whether a claim rests on a single trial, without a key that lets one trial decide it.
func hasClaimOfOneTrial(p *Plan) bool {
	d := p.Definition
	isUnsupported := func(c define.ClaimSpec) bool { return !c.Scatter.Given && !c.Required && c.Kind != define.Agrees }
	hasOneTrial := p.Trials == 1 || slices.ContainsFunc(d.Controls, func(c define.ControlSpec) bool { return c.Trials == 1 })
	return hasOneTrial && len(d.Resample) == 0 && slices.ContainsFunc(d.Claims, isUnsupported)
}

// boundedOperand matches what can give a sum a bound other than 0: a ratio, a fraction, or a number beside the sign.
var boundedOperand = regexp.MustCompile(`/|\bfraction\(|[-+]\s*[\d.]|\b[\d.]+%?\s*[-+]`)

// hasBoundedSum reports whether an expression has a sum or a difference that may be bounded, as a / b - 1 is.
func hasBoundedSum(p *Plan) bool {
	return slices.ContainsFunc(listExpressionsAcross(p.Definition, noAxis), func(source string) bool {
		isSum := strings.ContainsAny(nameForm.ReplaceAllString(source, ""), "+-")
		return isSum && (boundedOperand.MatchString(source) || strings.Contains(source, "abs("))
	})
}

var (
	atCall        = regexp.MustCompile(`\bat\s*\(`)
	countCall     = regexp.MustCompile(`\bcount\s*\(`)
	quantileCall  = regexp.MustCompile(`\b(median|quantile|min|max)\s*\(`)
	branchOrRatio = regexp.MustCompile(`\b(not|or|in|within)\b|[!?/|]`)
	extremeCall   = regexp.MustCompile(`\b(min|max)\s*\(`)
	medianCall    = regexp.MustCompile(`(?s)\bmedian\s*\(|\bquantile\s*\(.*(\.50*|50%)\s*\)`)
)

// balanced matches text whose parentheses are closed, up to three levels deep.
const balanced = `([^()]|\(([^()]|\(([^()]|\([^()]*\))*\))*\))*`

var (
	tallyCall    = regexp.MustCompile(`\b(mean|sum|count|fraction|max|slope)\s*\(`)
	crossingCall = regexp.MustCompile(`\bcrossing\s*\(`)
	rankCall     = regexp.MustCompile(`\b(median|quantile|min|max)\s*\(|[<=>]`)
	// proportionCall also matches the mean of a condition, and a count of one, or one that is set against trials().
	proportionCall = regexp.MustCompile(`(?s)\bfraction\s*\(|\b(mean|count|sum)\s*\((` + balanced + `[<=>]|.*\btrials\s*\()`)
)

func claimsOnWaitingTime(p *Plan) bool {
	return slices.ContainsFunc(p.Definition.Claims, func(c define.ClaimSpec) bool {
		source := c.Measured + " " + c.Expect
		return rankCall.MatchString(source) && (crossingCall.MatchString(source) || namesWaitingTime(p, source))
	})
}

func claimsOnRestartedCrashes(p *Plan) bool {
	return slices.ContainsFunc(p.Cells, Cell.KillsUnderSameName) && claimsOnWaitingTime(p)
}

// claimsOfKind returns a test of whether a plan has a claim of one of these kinds.
func claimsOfKind(kinds ...string) func(*Plan) bool {
	return func(p *Plan) bool {
		return slices.ContainsFunc(p.Definition.Claims, func(c define.ClaimSpec) bool { return slices.Contains(kinds, c.Kind) })
	}
}

// comparesValues reports whether a claim may set one statistic against another.
func comparesValues(p *Plan) bool {
	return claimsOfKind("order", "trend")(p) || slices.ContainsFunc(p.Definition.Claims, func(c define.ClaimSpec) bool {
		return c.Expect != "" || strings.ContainsAny(nameForm.ReplaceAllString(c.Measured, ""), "-/") || strings.Contains(c.Measured, "slope")
	})
}

func namesWaitingTime(p *Plan, source string) bool {
	return slices.ContainsFunc(nameForm.FindAllString(source, -1), func(name string) bool {
		return slices.Contains(p.Definition.Measure, name) && p.TraitsOf(name).IsWaitingTime
	})
}

func takesProportion(p *Plan) bool {
	return slices.ContainsFunc(listExpressionsAcross(p.Definition, noAxis), proportionCall.MatchString) ||
		slices.ContainsFunc(p.Definition.Claims, func(c define.ClaimSpec) bool { return c.Share.Given })
}

func callsAt(p *Plan) bool {
	return slices.ContainsFunc(listExpressionsAcross(p.Definition, noAxis), atCall.MatchString)
}

func takesExtreme(p *Plan) bool {
	return slices.ContainsFunc(listExpressionsAcross(p.Definition, noAxis), extremeCall.MatchString)
}

func takesMedian(p *Plan) bool {
	return slices.ContainsFunc(listExpressionsAcross(p.Definition, noAxis), medianCall.MatchString) ||
		slices.ContainsFunc(p.Definition.Figures, func(f define.FigureSpec) bool { return f.Statistic == "median" })
}

// claimsMatching returns a test of whether one of a plan's claims has an expression of some form.
func claimsMatching(form *regexp.Regexp) func(*Plan) bool {
	return func(p *Plan) bool {
		return slices.ContainsFunc(p.Definition.Claims, func(c define.ClaimSpec) bool { return form.MatchString(c.Measured + " " + c.Expect) })
	}
}
