package define

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strconv"
	"strings"
)

// Published is what the literature gives: a number, a list or a text.
type Published struct {
	Numbers []float64
	List    bool // was written as a list, even of one
	Text    string
	Of      map[string]Published // by level, of a claim with Each
}

// UnmarshalKey implements trial.Unmarshaler.
func (p *Published) UnmarshalKey(value any) error {
	switch v := value.(type) {
	case int:
		p.Numbers = []float64{float64(v)}
	case float64:
		p.Numbers = []float64{v}
	case string:
		p.Text = v
	case []any:
		p.List = true
		for _, item := range v {
			var one Published
			if err := one.UnmarshalKey(item); err != nil || one.Text != "" || one.List {
				return fmt.Errorf("%v is not valid in a list; expected numbers", item)
			}
			p.Numbers = append(p.Numbers, one.Numbers...)
		}
	case map[string]any:
		p.Of = map[string]Published{}
		for level, item := range v {
			var one Published
			if err := one.UnmarshalKey(item); err != nil || len(one.Numbers) == 0 {
				return fmt.Errorf("%v is not valid at %s; expected a number or a list of numbers", item, level)
			}
			p.Of[level] = one
		}
	default:
		return fmt.Errorf("%v is not valid; expected a number, a list of numbers or a string", value)
	}
	return nil
}

// IsZero says that nothing was given.
func (p Published) IsZero() bool { return p.Numbers == nil && p.Text == "" }

// JSON is the value as claims print it: number, list, text or nil.
func (p Published) JSON() any {
	switch {
	case p.Text != "":
		return p.Text
	case p.List:
		return p.Numbers
	case len(p.Numbers) == 1:
		return p.Numbers[0]
	}
	return nil
}

// Tolerance is how far measured may lie from expected: "5%" of it, or a number
// in its unit, or for kind range the two ends.
type Tolerance struct {
	Given    bool
	Relative bool
	Value    float64 // 0.05 for "5%"
	Range    []float64
}

// UnmarshalKey implements trial.Unmarshaler.
func (t *Tolerance) UnmarshalKey(value any) error {
	const want = `expected a number, a percentage such as "5%", or [low, high] for kind range`
	t.Given = true
	switch v := value.(type) {
	case int:
		t.Value = float64(v)
	case float64:
		t.Value = v
	case string:
		digits, percent := strings.CutSuffix(strings.TrimSpace(v), "%")
		number, err := strconv.ParseFloat(strings.TrimSpace(digits), 64)
		if err != nil || !percent || math.IsNaN(number) || math.IsInf(number, 0) {
			return fmt.Errorf("%q is not valid; %s", v, want)
		}
		t.Relative, t.Value = true, number/100
	case []any:
		var ends Published
		if err := ends.UnmarshalKey(v); err != nil || len(ends.Numbers) != 2 || ends.Numbers[0] > ends.Numbers[1] {
			return fmt.Errorf("%s is not valid; %s, with the lower bound first", InYAML(v), want)
		}
		t.Range = ends.Numbers
	default:
		return fmt.Errorf("%v is not valid; %s", value, want)
	}
	if t.Value < 0 {
		return fmt.Errorf("%v is negative; %s", value, want)
	}
	return nil
}

// String is the tolerance as people write it: "5%", "0.2", "[9, 17]".
func (t Tolerance) String() string {
	number := func(v float64) string { return strconv.FormatFloat(v, 'g', -1, 64) }
	switch {
	case t.Range != nil:
		return "[" + number(t.Range[0]) + ", " + number(t.Range[1]) + "]"
	case t.Relative:
		return strconv.FormatFloat(math.Round(t.Value*1e8)/1e6, 'g', -1, 64) + "%"
	case t.Given:
		return number(t.Value)
	}
	return ""
}

// width is the tolerance around an expected value, in its unit.
func (t Tolerance) Width(expected float64) float64 {
	if t.Relative {
		return t.Value * math.Abs(expected)
	}
	return t.Value
}

// Agrees is the kind of claim that the one rule for agreement judges; see RFC-11.
const Agrees = "agrees"

// maxRepetitions bounds the work of simulating a paper.
const maxRepetitions = 10_000

// checkAgrees is [ClaimSpec.CheckKind] for what belongs to the rule for agreement.
func (c ClaimSpec) checkAgrees() (key string, err error) {
	if c.Kind != Agrees {
		if c.Repetitions != 0 || c.ReadingError.Given {
			return "kind", errors.New("repetitions and reading_error require `kind: agrees`; remove them, or change the kind")
		}
		return "", nil
	}
	switch {
	case c.Tolerance.Given:
		return "tolerance", errors.New("not allowed with `kind: agrees`; use reading_error if the published value was rounded or read from a plot")
	case c.Scatter.Given:
		return "scatter", errors.New("not allowed with `kind: agrees`, which estimates the variation from the trials; remove scatter, and run at least three trials")
	case c.Expect != "":
		return "expect", errors.New("not allowed with `kind: agrees`, which compares with a published number; " +
			"use kind relative or absolute to compare with an expression")
	case len(c.Published.Numbers) == 0 || slices.Min(c.Published.Numbers) < 0:
		return "published", errors.New("`kind: agrees` compares by ratio; expected a non-negative number or a list of them")
	case c.Known == "remembered":
		return "known", errors.New("`kind: agrees` cannot compare with a value quoted from memory; use a different kind, and set expect")
	case c.Repetitions < 0 || c.Repetitions > maxRepetitions || c.Repetitions == 0 && c.Known != "analytic":
		return "repetitions", fmt.Errorf("missing or out of range; give the number of times that the paper ran each configuration, "+
			"from 1 to %d (optional with `known: analytic`)", maxRepetitions)
	case c.ReadingError.Range != nil || c.Known == "digitised" && !c.ReadingError.Given:
		return "reading_error", errors.New(`missing or not valid; give the uncertainty of the published value as a number in the same unit, or a percentage such as "3%"`)
	}
	return "", nil
}

// CheckKind says which of a claim's keys does not fit its kind.
func (c ClaimSpec) CheckKind() (key string, err error) {
	if key, err := c.checkAgrees(); err != nil {
		return key, err
	}
	switch c.Kind {
	case "relative":
		if !c.Tolerance.Relative {
			return "tolerance", errors.New("`kind: relative` requires a percentage, such as \"5%\"")
		}
	case "absolute":
		if !c.Tolerance.Given || c.Tolerance.Relative || c.Tolerance.Range != nil {
			return "tolerance", errors.New("`kind: absolute` requires a number in the unit of the measured value")
		}
	case "range":
		if c.Tolerance.Range == nil {
			return "tolerance", errors.New("`kind: range` requires a lower and an upper bound, such as [9, 17]")
		}
	case "exact":
		if c.Tolerance.Given {
			return "tolerance", errors.New("`kind: exact` takes no tolerance; remove the key")
		}
	case "at_most", "at_least":
		if c.Tolerance.Range != nil {
			return "tolerance", fmt.Errorf("`kind: %s` does not accept a range; use a number or a percentage such as \"5%%\", or remove the key", c.Kind)
		}
	case "order":
		if c.Tolerance.Given {
			return "tolerance", errors.New("`kind: order` takes no tolerance; use `share` to set the percentage of trials that must meet the condition")
		}
		if c.Share.Given && (!c.Share.Relative || c.Share.Value > 1) {
			return "share", fmt.Errorf(`%s is not valid; expected a percentage of the trials, such as "90%%"`, c.Share)
		}
	case "trend":
		if c.Trend == "" {
			return "trend", errors.New("missing; expected none, rising or falling")
		}
		if (c.Trend == "none") != c.Tolerance.Given {
			return "tolerance", errors.New("required with `trend: none`, where it is the largest slope that counts as flat; remove it for other trends")
		}
	}
	if c.Scatter.Given && (!c.Scatter.Relative || c.Kind == "order" || c.Kind == "trend") {
		return "scatter", errors.New("must be a percentage, such as \"9%\", and is not allowed with `kind: order` or `kind: trend`")
	}
	if c.Kind == "order" && c.Expect != "" && c.IsHypothesis() {
		return "kind", errors.New("missing; say how `measured` is compared with `expect`, as in `kind: at_most`, or write one condition in `measured`")
	}
	if c.Kind != "order" && (c.Order != "" || c.Share.Given) {
		return "kind", errors.New("the order and share keys require `kind: order`; remove them, or change the kind")
	}
	if c.Kind != "trend" && c.Trend != "" {
		return "kind", errors.New("the trend key requires `kind: trend`; remove it, or change the kind")
	}
	needsNumber := !slices.Contains([]string{"order", "trend", "range"}, c.Kind)
	if needsNumber && c.Expect == "" && len(c.Published.Numbers) == 0 {
		if c.Published.Text != "" {
			return "published", fmt.Errorf("%q is a string, but `kind: %s` compares numbers; give a number or a list, or set `expect` to an expression", c.Published.Text, c.Kind)
		}
		return "published", errors.New("missing; give a number or a list, or set `expect` to an expression")
	}
	if c.Published.IsZero() && c.Expect == "" && !c.IsHypothesis() {
		return "published", errors.New("missing; expected the published number, list or text")
	}
	if c.Published.IsZero() && c.Known != "analytic" && c.Known != "derived" && c.Known != "expected" {
		return "published", fmt.Errorf("missing; a claim with `known: %s` must give the published value", c.Known)
	}
	if c.Known == "remembered" && needsNumber && c.Expect == "" {
		return "expect", errors.New("missing; a value quoted from memory (`known: remembered`) is not used to evaluate the claim, so give the expected value here")
	}
	return "", nil
}
