package define

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
)

// ComparisonSpec is the `comparison` section of a benchmark suite. It says which variants are candidates ("ideas"), and which
// are the settings of a baseline ("rival"), across scenarios ("families"). With the keys of [ByFamily], it also scores them.
type ComparisonSpec struct {
	Variants string `key:"variants" need:"the axis that has the ideas and the rival's settings"`
	Families string `key:"families" need:"the axis of the circumstances to summarise"`
	// Rival names the variants that are settings of the baseline, starting with its default. Every other variant is a
	// candidate.
	Rival []string `key:"rival" need:"the variants that are the rival's settings, the default first"`
	// Margin is how much worse than the baseline's default a candidate may be before it is disqualified (vetoed).
	Margin float64 `key:"margin"`
	// SimulationOnly lists the paths of the keys to remove when --world selects another world.
	SimulationOnly []string `key:"simulation_only"`

	ByFamily `key:",squash"` // Lockfiles hash this nesting.
}

// ByFamily compares coordinate methods with the baseline's default, separately in each scenario.
type ByFamily struct {
	// Error is the metric to minimize. A candidate is disqualified if its error exceeds 1 + Margin times the default's in a
	// scenario without malicious nodes.
	Error string `key:"error"`
	// Also lists further criteria on which a candidate can win or lose. They never disqualify it.
	Also []Criterion `key:"also"`
	// A ratio within Tie of 1 is neither a gain nor a loss, however narrow its interval is.
	Tie float64 `key:"tie"`
	// Fixed lists the paths of the keys that define the benchmark's task. A candidate that sets one isn't evaluated.
	Fixed []string `key:"fixed"`
	// Caption says in words what the rows of the summary measure.
	Caption string `key:"caption"`
}

// Criterion is the mean of one metric in one scenario. Lower is better.
type Criterion struct {
	Label   string `key:"label" need:"a name for the row of the summary"`
	Unit    string `key:"unit"`
	Measure string `key:"measure" need:"a measure that an idea should lower"`
	Family  string `key:"family" need:"the family in which it is compared"`
}

// Scores reports whether there is a comparison, and it scores the candidates.
func (s *ComparisonSpec) Scores() bool { return s != nil && s.Error != "" }

// SummaryName is the name of a comparison's first table, and of its figure.
const SummaryName = "summary"

// NameTableByFamily returns the name of the table that breaks a metric down by scenario.
func NameTableByFamily(measure string) string {
	return strings.ReplaceAll(measure, "_", "-") + "-by-family"
}

// TableNames are the names of the comparison's tables. One that scores nothing has none.
func (s *ComparisonSpec) TableNames() []string {
	if !s.Scores() {
		return nil
	}
	return []string{SummaryName, NameTableByFamily(s.Error)}
}

// checkComparison validates the `comparison` section, which tells a benchmark
// suite how to score variants against a baseline.
func (c *Checker) checkComparison() {
	s := c.Comparison
	if s == nil {
		return
	}
	const taken = "the name %s is reserved in comparisons; choose a different name"
	for i, t := range c.Tables {
		c.Want(!slices.Contains(s.TableNames(), t.Name), fmt.Sprintf("tables.%d.name", i), taken, t.Name)
	}
	for i, f := range c.Figures {
		c.Want(f.Name != SummaryName || !s.Scores(), fmt.Sprintf("figures.%d.name", i), taken, f.Name)
	}
	if slices.Contains(c.doc.inherited, "comparison") || c.base == nil && c.Extends != "" {
		return // an extension may drop what its base compares, and the run then says why it has no summary
	}
	c.axis("comparison.variants", s.Variants)
	c.axis("comparison.families", s.Families)
	c.Want(s.Families != s.Variants, "comparison.families", "%s is already used for comparison.variants; choose a different axis", s.Families)
	c.checkMargin("comparison.margin", s.Margin)
	c.Want(len(s.Rival) > 1, "comparison.rival", "too few baseline settings; list the default setting first, and then at least one other")
	for _, name := range s.Rival {
		c.filter("comparison.rival", map[string]any{s.Variants: name})
	}
	for i, path := range s.Fixed {
		section, _, _ := strings.Cut(path, ".")
		c.Want(slices.Contains([]string{"system", "network", "faults", "run"}, section), fmt.Sprintf("comparison.fixed.%d", i),
			"%q is not valid; expected a path that begins with system, network, faults or run", path)
	}
	if !s.Scores() {
		c.Want(s.Margin == 0 && reflect.ValueOf(s.ByFamily).IsZero(), "comparison.error", "missing; name the metric on which to score the variants")
		return
	}
	c.checkCompared("comparison.error", s.Error)
	c.checkMargin("comparison.tie", s.Tie)
	for i, criterion := range s.Also {
		key := fmt.Sprintf("comparison.also.%d", i)
		c.checkCompared(key+".measure", criterion.Measure)
		c.filter(key+".family", map[string]any{s.Families: criterion.Family})
	}
}

func (c *Checker) checkMargin(key string, margin float64) {
	c.Want(margin >= 0 && margin < 1, key, "%v is not valid; expected a fraction that is at least 0 and less than 1, such as 0.01", margin)
}

// checkCompared reports an error at key if the comparison uses a metric that
// isn't listed under `measure`.
func (c *Checker) checkCompared(key, measure string) {
	c.Want(slices.Contains(c.Measure, measure), key, "%s is not in the definition's measure list%s; expected one of %s",
		measure, meant{measure, c.Measure}, strings.Join(c.Measure, ", "))
}
