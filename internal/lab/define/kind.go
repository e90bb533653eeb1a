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
				return fmt.Errorf("%v is not valid in a list; want numbers", item)
			}
			p.Numbers = append(p.Numbers, one.Numbers...)
		}
	case map[string]any:
		p.Of = map[string]Published{}
		for level, item := range v {
			var one Published
			if err := one.UnmarshalKey(item); err != nil || len(one.Numbers) == 0 {
				return fmt.Errorf("%v is not valid at %s; want a number or a list of numbers", item, level)
			}
			p.Of[level] = one
		}
	default:
		return fmt.Errorf("%v is not valid; want a number, a list of numbers or a text", value)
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
	const want = `want a number, a share such as "5%", or for kind range [low, high]`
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
			return fmt.Errorf("%s is not valid; %s, the lower end first", InYAML(v), want)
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
			return "kind", errors.New("repetitions and reading_error belong to kind agrees")
		}
		return "", nil
	}
	switch {
	case c.Tolerance.Given:
		return "tolerance", errors.New("kind agrees takes no tolerance; give reading_error for a value that was digitised or rounded")
	case c.Scatter.Given:
		return "scatter", errors.New("kind agrees measures the scatter; want three trials or more instead")
	case c.Expect != "":
		return "expect", errors.New("kind agrees compares with a published number; want kind relative or absolute for an expression")
	case len(c.Published.Numbers) == 0 || slices.Min(c.Published.Numbers) < 0:
		return "published", errors.New("kind agrees takes a ratio; want a number or a list of numbers, none below 0")
	case c.Known == "remembered":
		return "known", errors.New("a remembered value is not judged against; want another kind, with expect")
	case c.Repetitions < 0 || c.Repetitions > maxRepetitions || c.Repetitions == 0 && c.Known != "analytic":
		return "repetitions", fmt.Errorf("want how often the paper ran each configuration, from 1 to %d; only a value known as analytic needs none", maxRepetitions)
	case c.ReadingError.Range != nil || c.Known == "digitised" && !c.ReadingError.Given:
		return "reading_error", errors.New(`want by how much the value may be misread: a number in its unit, or a share such as "3%"`)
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
			return "tolerance", errors.New(`kind relative wants a share, such as "5%"`)
		}
	case "absolute":
		if !c.Tolerance.Given || c.Tolerance.Relative || c.Tolerance.Range != nil {
			return "tolerance", errors.New("kind absolute wants a number in the unit of the measured value")
		}
	case "range":
		if c.Tolerance.Range == nil {
			return "tolerance", errors.New("kind range wants the two ends, such as [9, 17]")
		}
	case "exact":
		if c.Tolerance.Given {
			return "tolerance", errors.New("kind exact takes no tolerance")
		}
	case "at_most", "at_least":
		if c.Tolerance.Range != nil {
			return "tolerance", fmt.Errorf(`kind %s wants a number or a share such as "5%%", or nothing`, c.Kind)
		}
	case "order":
		if c.Tolerance.Given {
			return "tolerance", errors.New("kind order takes no tolerance; give share for a condition that most seeds must show")
		}
		if c.Share.Given && (!c.Share.Relative || c.Share.Value > 1) {
			return "share", fmt.Errorf(`%s is not valid; want a share of the seeds, such as "90%%"`, c.Share)
		}
	case "trend":
		if c.Trend == "" {
			return "trend", errors.New("missing; want none, rising or falling")
		}
		if (c.Trend == "none") != c.Tolerance.Given {
			return "tolerance", errors.New("kind trend wants the largest slope that counts as none, with trend none alone")
		}
	}
	if c.Scatter.Given && (!c.Scatter.Relative || c.Kind == "order" || c.Kind == "trend") {
		return "scatter", errors.New(`want a share, such as "9%", of a number: kind order and trend have none`)
	}
	if c.Kind != "order" && (c.Order != "" || c.Share.Given) {
		return "kind", errors.New("order and share belong to kind order")
	}
	if c.Kind != "trend" && c.Trend != "" {
		return "kind", errors.New("trend belongs to kind trend")
	}
	needsNumber := !slices.Contains([]string{"order", "trend", "range"}, c.Kind)
	if needsNumber && c.Expect == "" && len(c.Published.Numbers) == 0 {
		if c.Published.Text != "" {
			return "published", fmt.Errorf("%q is a text, and kind %s compares numbers; want a number or a list, or expect with an expression", c.Published.Text, c.Kind)
		}
		return "published", errors.New("missing; want a number or a list, or expect with an expression")
	}
	if c.Published.IsZero() && c.Expect == "" {
		return "published", errors.New("missing; want the published number, list or text")
	}
	if c.Published.IsZero() && c.Known != "analytic" && c.Known != "derived" && c.Known != "expected" {
		return "published", fmt.Errorf("missing; a value known as %s must be given", c.Known)
	}
	if c.Known == "remembered" && needsNumber && c.Expect == "" {
		return "expect", errors.New("missing; a remembered value is not judged against, so say what is expected")
	}
	return "", nil
}
