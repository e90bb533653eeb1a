// Package scorecard compares our results with each published figure or table. Each gets a [Line], which says whether
// the paper's qualitative finding (its "effect") holds, and how closely the numbers match (RFC-11). Lines are
// computed from the claims listed in definitions' scorecard sections, without reading any trials.
package scorecard

import (
	"cmp"
	"math"
	"slices"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/text/provenance"
)

// These are the values of Line.Effect, which appear in JSON. Text output uses an [Answer] instead.
const (
	Holds       = "holds"
	PartlyHolds = "partly holds"
	DoesNotHold = "does not hold"
	Undecided   = "undecided"
	NoEvidence  = "no evidence" // a claim holds even under its control
	NotChecked  = "not checked"
)

// These are the values of Line.Numbers.
const (
	Agree         = "agree"
	PartlyAgree   = "partly agree"
	Differ        = "differ"
	NotComparable = "not comparable"
)

// These values can appear in both Line.Effect and Line.Numbers.
const (
	NotRun    = "not run"
	NotScored = "not scored" // the line's note says why
	none      = "none"
)

// Line is the scorecard's entry for one published figure or table.
type Line struct {
	Paper   string `json:"paper"`
	Item    string `json:"item"`
	Shows   string `json:"shows,omitempty"`
	Topic   string `json:"topic,omitempty"`
	Effect  string `json:"effect"`
	Numbers string `json:"numbers"`
	Setup   string `json:"setup"`
	Control string `json:"control"` // a judge.Outcome, or "none"
	Source  string `json:"source"`  // how the published values are known
	Note    string `json:"note,omitempty"`
	// Command computes the line again, from Experiments.
	Command     string   `json:"command,omitempty"`
	Experiments []string `json:"experiments,omitempty"`
	Checks      []Check  `json:"checks,omitempty"`
	Values      []Value  `json:"values,omitempty"`
	// Quantities begin with the one that the paper stresses.
	Quantities []Quantity `json:"quantities,omitempty"`
	Bands      Bands      `json:"bands,omitzero"`
	// Against is the origin of the line's numbers if the paper did not publish them.
	Against string `json:"against,omitempty"`
	// Repeats is the item whose experiment the line repeats by other means. Such a line counts in no total.
	Repeats string `json:"repeats,omitempty"`
	// Reproduced is [Wholly], [InPart] or [NotAtAll]; empty if the line counts in no total of figures.
	Reproduced string `json:"reproduced,omitempty"`
	// LimitedBy is "finding" or "headline" if that makes Reproduced worse than the numbers alone would.
	LimitedBy string  `json:"limited_by,omitempty"`
	Library   Library `json:"library,omitzero"`
	// Setting marks a figure that plots a configured value. It is in no total.
	Setting bool    `json:"setting,omitempty"`
	Summary Summary `json:"summary"`

	resultKey     string // see [define.LineSpec.ResultKey]
	unchecked     bool   // see [judge.Claim.Unchecked]
	cells         []cell // see [Line.Grids]
	cause         string // see [Card.describeCause]
	later         string // see [Card.describeLaterPapers]
	doubt         string // the first [judge.Claim.Doubt] of the scored and headline values
	parts         Card   // see [Line.Parts]
	elsewhere     []otherDataCheck
	findingSource string // how the finding is known, which may differ from its numbers
	// committed lists the experiments whose results came from the lockfile, and judged those evaluated from trials.
	committed, judged []string
}

// Check is a claim that tests a line's qualitative finding.
type Check struct {
	Claim     string        `json:"claim"`
	Statement string        `json:"statement"`
	Measured  string        `json:"measured"`
	Verdict   judge.Verdict `json:"verdict"`
	Controls  []string      `json:"controls"` // the outcome of each control
	// ControlTexts holds the same outcomes, worded for display.
	ControlTexts []string `json:"control_texts,omitempty"`

	condition string
	doubt     string // see [judge.Claim.Doubt]
	order     string // the published text that says what each measured number is, such as "3D < 2D"
}

// Value is a published number beside ours.
type Value struct {
	Claim     string `json:"claim"`
	Statement string `json:"statement"`
	Unit      string `json:"unit,omitempty"`
	judge.Comparison

	undefined bool // the trials ran, but gave no value, as when an event never happened
}

// Card is a scorecard, with its lines in display order.
type Card []Line

// part is what one definition adds to a line.
type part struct {
	define.LineSpec
	experiment      string
	effect, numbers []judge.Claim
	quantities      []Quantity
	cells           []cell
	elsewhere       []otherDataCheck
}

func (p part) claims() []judge.Claim { return slices.Concat(p.effect, p.numbers) }

func (p part) ran() bool { return judge.Count(p.claims())[judge.NotRunVerdict] < len(p.claims()) }

func (p part) hasFailedFinding() bool { return effectOf(p.effect) == DoesNotHold }

func (p part) onOtherData() bool { return p.Setup == "other_data" }

// Of builds the scorecard that the definitions declare. Any claim that is missing from claims is shown as not run.
func Of(definitions []*define.Definition, claims []judge.Claim) Card {
	judged := map[string]judge.Claim{}
	for _, c := range claims {
		judged[c.ID] = c
	}
	type key struct{ paper, item string }
	parts, shows := map[key][]part{}, map[key]string{}
	scored := Scored(definitions) // Sorted, so that a line's headline doesn't depend on which experiment was run.
	slices.SortStableFunc(scored, func(a, b *define.Definition) int { return cmp.Compare(a.ID, b.ID) })
	for _, d := range scored {
		named := func(ids []string) (found []judge.Claim) {
			for _, spec := range d.ClaimsNamed(ids) {
				c := judge.ClaimOf(d, spec)
				c.Verdict = judge.NotRunVerdict
				if known, is := judged[c.ID]; is {
					c = known
				}
				found = append(found, c)
			}
			return found
		}
		for _, spec := range d.Scorecard {
			k := key{d.Source.Paper, spec.Item}
			library := findCounterparts(d, spec.Library, judged)
			p := part{LineSpec: spec, experiment: d.ID, effect: named(spec.Effect), numbers: named(d.ScoredClaims(spec))}
			p.cells = layOut(spec.Table, p.numbers, named, library)
			for _, q := range spec.Quantities {
				for _, c := range named([]string{q.Claim}) {
					p.quantities = append(p.quantities, quantityOf(q, c, spec.Against != "", library))
				}
			}
			for _, also := range spec.AlsoOn {
				for _, c := range named([]string{also.Claim}) {
					p.elsewhere = append(p.elsewhere, otherDataCheck{provenance.OneLine(also.Data), c.Verdict})
				}
			}
			parts[k], shows[k] = append(parts[k], p), cmp.Or(shows[k], provenance.OneLine(spec.Shows))
		}
	}
	card := Card{}
	for k, its := range parts {
		line := lineOf(k.paper, k.item, nearest(its))
		line.Shows = cmp.Or(line.Shows, shows[k]) // The definition that states the finding may not be among the nearest.
		card = append(card, line)
	}
	slices.SortFunc(card, func(a, b Line) int { return cmp.Or(comparePapers(a.Paper, b.Paper), compareItems(a, b)) })
	for i, l := range card {
		card[i].cause, card[i].later = card.describeCause(l), card.describeLaterPapers(l.Paper)
		card[i].Summary = card[i].summarize()
	}
	return card
}

// Scored returns the definitions that have a scorecard section and aren't superseded.
func Scored(definitions []*define.Definition) []*define.Definition {
	return slices.DeleteFunc(slices.Clone(definitions), func(d *define.Definition) bool { return d.Superseded() || len(d.Scorecard) == 0 })
}

// Related returns the other definitions that the summaries of some experiments depend on: those that contribute to the
// same figure or table, those that test a cause, and those of [laterPapers].
func Related(experiments, definitions []*define.Definition) []*define.Definition {
	type figure struct{ paper, item string }
	shared, tests := map[figure]bool{}, map[string]bool{}
	var later []string
	for _, d := range Scored(experiments) {
		later = append(later, laterPapers[d.Source.Paper]...)
		for _, line := range d.Scorecard {
			shared[figure{d.Source.Paper, line.Item}] = true
		}
	}
	contributes := map[string]bool{}
	for _, d := range Scored(slices.Concat(experiments, definitions)) {
		for _, line := range d.Scorecard {
			if shared[figure{d.Source.Paper, line.Item}] {
				contributes[d.ID] = true
				for _, q := range line.Quantities {
					tests[q.TestedBy] = true
				}
			}
		}
	}
	return slices.DeleteFunc(Scored(definitions), func(d *define.Definition) bool {
		given := slices.ContainsFunc(experiments, func(e *define.Definition) bool { return e.Address() == d.Address() })
		return given || !contributes[d.ID] && !tests[d.ID] && !slices.Contains(later, d.Source.Paper)
	})
}

// nearest chooses between a line's experiments on the paper's own dataset and those on substitute data. It keeps the
// former if any has run, and the latter otherwise.
func nearest(parts []part) []part {
	if !slices.ContainsFunc(parts, part.onOtherData) {
		return parts
	}
	own := slices.ContainsFunc(parts, func(p part) bool { return !p.onOtherData() && p.ran() })
	return slices.DeleteFunc(parts, func(p part) bool { return p.onOtherData() == own })
}

// setups gives the display text for each value of the setup key, starting with the closest to the paper's setup.
var setups = []struct{ key, words string }{{"same", "the paper's"}, {"changed", "changed"}, {"fitted", fitted}, {"other_data", otherData}}

const (
	fitted    = "fitted"
	otherData = "other data"
)

func lineOf(paper, item string, parts []part) Line {
	line := Line{Paper: paper, Item: item, Effect: NotScored, Numbers: NotScored, Setup: none, Control: none, Source: none}
	var effect, numbers []judge.Claim
	for _, p := range parts {
		line.Shows = cmp.Or(line.Shows, provenance.OneLine(p.Shows))
		line.resultKey = cmp.Or(line.resultKey, p.ResultKey())
		line.Note = provenance.OneLine(line.Note + " " + p.Note + " " + p.Missing)
		if p.Missing == "" {
			line.Experiments = append(line.Experiments, p.experiment)
			line.Command = cmp.Or(line.Command, "repro run") + " " + p.experiment
		}
		if slices.ContainsFunc(p.claims(), judge.Claim.IsCommitted) {
			line.committed = append(line.committed, p.experiment)
		} else if p.ran() {
			line.judged = append(line.judged, p.experiment)
		}
		effect, numbers = append(effect, p.effect...), append(numbers, p.numbers...)
		line.Quantities, line.Against = append(line.Quantities, p.quantities...), cmp.Or(line.Against, provenance.OneLine(p.Against))
		line.Repeats, line.cells = cmp.Or(line.Repeats, p.Repeats), append(line.cells, p.cells...)
		line.elsewhere = append(line.elsewhere, p.elsewhere...)
		line.Setting, line.unchecked = line.Setting || p.Setting, line.unchecked || judge.AnyUnchecked(p.claims())
	}
	if line.Experiments == nil {
		return line
	}
	for _, s := range setups {
		if slices.ContainsFunc(parts, func(p part) bool { return p.Setup == s.key }) {
			line.Setup = s.words
		}
	}
	for _, c := range effect {
		line.Checks = append(line.Checks, checkOf(c))
	}
	for _, c := range numbers {
		line.Values, line.doubt = append(line.Values, valuesOf(c)...), cmp.Or(line.doubt, c.Doubt)
	}
	for _, q := range line.Quantities {
		if q.Headline && line.IsScored() {
			line.doubt = cmp.Or(line.doubt, q.doubt)
		}
	}
	if line.Quantities == nil && len(line.Values) > 0 {
		line.Quantities = []Quantity{line.Values[0].quantity()}
	}
	line.Bands = bandsOf(line.Values)
	line.Control, line.findingSource = controlOf(effect), sourceOf(effect)
	line.Source = line.findingSource
	if len(numbers) > 0 {
		line.Source = sourceOf(numbers)
	}
	line.Effect, line.Numbers = effectOf(effect), numbersOf(line.Values)
	if line.Effect == PartlyHolds && line.IsScored() && slices.ContainsFunc(parts, part.hasFailedFinding) {
		line.Effect = DoesNotHold // Another definition's finding for the same item can't make up for it.
	}
	if line.Control == string(judge.Survives) && line.Effect != DoesNotHold {
		line.Effect = NoEvidence
	}
	line.Topic, line.Library = joinTopics(parts), joinLibraries(parts)
	line.Reproduced, line.LimitedBy = line.grade()
	line.parts = line.splitByTopic(parts)
	return line
}

func checkOf(c judge.Claim) Check {
	check := Check{Claim: c.ID, Statement: c.Statement, Measured: c.StoredMeasurement(), Verdict: c.Verdict, Controls: []string{}, condition: c.Condition()}
	check.doubt = c.Doubt
	if text, isText := c.Published.(string); isText && c.Kind == "order" {
		check.order = text
	}
	for _, control := range c.Controls {
		check.Controls, check.ControlTexts = append(check.Controls, control.String()), append(check.ControlTexts, control.Text())
	}
	return check
}

// valuesOf lists a claim's published numbers.
func valuesOf(c judge.Claim) []Value {
	comparisons, aroundGaps := c.Comparisons, c.ValuesAroundGaps()
	isPaired := c.Kind == define.Agrees || len(comparisons) == len(c.Spec.Published.Numbers) // as in [compare]
	if comparisons == nil || aroundGaps != nil && !isPaired {
		comparisons, aroundGaps = compare(c), nil
	}
	values := make([]Value, len(comparisons))
	for i, one := range comparisons {
		undefined := c.Comparisons == nil && c.Measured == nil && c.Verdict != judge.NotRunVerdict
		if aroundGaps != nil {
			undefined, one.Verdict = math.IsNaN(aroundGaps[i]), judge.Undecided
		}
		if math.IsInf(one.Measured, 0) { // A ratio whose denominator is 0 matches no published number.
			undefined, one.Measured, one.Ratio = true, 0, nil
		}
		values[i] = Value{c.ID, c.Statement, c.Spec.Unit, one, undefined}
	}
	return values
}

// compare pairs published and measured values for a claim that has no Comparisons, because it hasn't run, has no
// measurement, or isn't an "agrees" claim. Each pair's outcome is undecided or not run.
func compare(c judge.Claim) (comparisons []judge.Comparison) {
	ours := numbersIn(c.Measured)
	for i, published := range c.Spec.Published.Numbers {
		one := judge.Comparison{Published: published, Verdict: judge.Undecided}
		if c.Verdict == judge.NotRunVerdict {
			one.Verdict = c.Verdict
		}
		if c.Kind != define.Agrees && len(ours) == len(c.Spec.Published.Numbers) {
			if one.Measured = ours[i]; published > 0 {
				one.Ratio = []float64{ours[i] / published}
			}
		}
		comparisons = append(comparisons, one)
	}
	return comparisons
}

func effectOf(checks []judge.Claim) string {
	switch n := judge.Count(checks); {
	case len(checks) == 0:
		return NotChecked
	case n[judge.NotRunVerdict] > 0:
		return NotRun
	case n[judge.Reproduced] == len(checks):
		return Holds
	case n[judge.NotReproduced] == 0:
		return Undecided
	case n[judge.Reproduced] == 0:
		return DoesNotHold
	}
	return PartlyHolds
}

func countValues(values []Value) map[judge.Verdict]int {
	n := map[judge.Verdict]int{}
	for _, v := range values {
		n[v.Verdict]++
	}
	return n
}

func numbersOf(values []Value) string {
	n := countValues(values)
	switch agree, differ := n[judge.Reproduced], n[judge.NotReproduced]; {
	case n[judge.NotRunVerdict] > 0:
		return NotRun
	case agree+differ == 0:
		return NotComparable
	case differ == 0 && 2*agree > len(values):
		return Agree
	case 3*agree < agree+differ:
		return Differ
	}
	return PartlyAgree
}

// controlOf combines the outcomes of a line's controls. The result is judge.Fails, the desired outcome, only if
// every check fails under one of its controls and holds under none.
func controlOf(checks []judge.Claim) string {
	if len(checks) == 0 {
		return none
	}
	outcome := judge.Fails
	for _, c := range checks {
		has := func(o judge.Outcome) bool {
			return slices.ContainsFunc(c.Controls, func(k judge.Control) bool { return k.Outcome == o })
		}
		switch {
		case has(judge.Survives):
			return string(judge.Survives)
		case has(judge.Fails):
		case has(judge.Inconclusive):
			outcome = judge.Inconclusive
		default:
			outcome = judge.ControlNotRun
		}
	}
	return string(outcome)
}

// sourceOf returns the least reliable source of the claims' published values, such as "digitised" rather than
// "read".
func sourceOf(claims []judge.Claim) string {
	for _, known := range []string{"remembered", "second-hand", "digitised", "derived", "read", "analytic"} {
		if slices.ContainsFunc(claims, func(c judge.Claim) bool { return c.Known == known }) {
			return known
		}
	}
	return "expected"
}

// Where keeps the lines for which a condition holds.
func (c Card) Where(wanted func(Line) bool) Card {
	return slices.DeleteFunc(slices.Clone(c), func(l Line) bool { return !wanted(l) })
}

// OfExperiments keeps the lines that one of the experiments adds to.
func (c Card) OfExperiments(ids ...string) Card {
	return c.Where(func(l Line) bool {
		return slices.ContainsFunc(ids, func(id string) bool { return slices.Contains(l.Experiments, id) })
	})
}

// ExperimentsByOrigin separates the experiments with any result from the lockfile from those evaluated entirely from
// trials.
func (c Card) ExperimentsByOrigin() (committed, judged []string) {
	for _, l := range c {
		committed, judged = append(committed, l.committed...), append(judged, l.judged...)
	}
	judged = slices.DeleteFunc(judged, func(id string) bool { return slices.Contains(committed, id) })
	slices.Sort(committed)
	slices.Sort(judged)
	return slices.Compact(committed), slices.Compact(judged)
}
