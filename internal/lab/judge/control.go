package judge

import (
	"cmp"
	"slices"

	"github.com/swimlab/swimlab/internal/lab/define"
)

// Outcome is what a control shows of a claim.
type Outcome string

const (
	// Fails is what a control is for: the claim fails with the change, and not without it.
	Fails Outcome = "fails"
	// Survives says that the claim holds with the change too, and so is no evidence.
	Survives Outcome = "survives"
	// Inconclusive controls leave the claim undecided, or it fails without the change too.
	Inconclusive  Outcome = "inconclusive"
	ControlNotRun Outcome = "not run"
)

// Control is a claim as one of its controls judges it, on the control's trials alone.
type Control struct {
	ID      string  `json:"id"` // what `repro run` takes: "swim2002/fig4~no-loss"
	Change  string  `json:"change"`
	Outcome Outcome `json:"outcome"`
	Changed Claim   `json:"changed"`
	Intact  Claim   `json:"intact"`
}

// Words are the outcome for people. A control has passed when its check fails without the mechanism.
func (o Outcome) Words() string {
	switch o {
	case Fails:
		return "passed"
	case Survives:
		return "failed"
	}
	return string(o)
}

// WeighControls sets the outcome of each control from its two verdicts and the claim's own. A
// claim that fails with the change and without it, on the control's part of the grid or on the
// whole, says nothing about the change.
func (c *Claim) WeighControls() {
	for i := range c.Controls {
		k := &c.Controls[i]
		switch {
		case k.Changed.Verdict == NotRunVerdict || k.Intact.Verdict == NotRunVerdict:
			k.Outcome = ControlNotRun
		case k.Changed.Verdict == Reproduced:
			k.Outcome = Survives
		case k.Changed.Verdict == NotReproduced && k.Intact.Verdict != NotReproduced && c.Verdict != NotReproduced:
			k.Outcome = Fails
		default:
			k.Outcome = Inconclusive
		}
	}
}

// Text says for people what became of the claim under the control.
func (c Control) Text() string {
	text := "Control " + c.Outcome.Words() + " (" + c.Change + ")"
	switch {
	case c.Outcome == ControlNotRun:
		return text
	case c.Outcome == Fails:
		text += ": the check fails with this change, as it must"
	case c.Outcome == Survives:
		text += ": the check passes with this change too, so it is no evidence"
	case c.Changed.Verdict == NotReproduced:
		text += ": the check fails with this change and without it"
	default:
		text += ": other seeds could turn the check under this change"
	}
	values := c.bothValues(func(side Claim) string { return cmp.Or(side.Condition(), side.StoredMeasurement()) })
	if values != "" { // a control may have a part of the grid, where the value differs from the claim's
		values += ", both in the control's own trials"
	}
	return text + values
}

// String is what became of the claim under the control, as JSON has it.
func (c Control) String() string {
	text := "control (" + c.Change + "): "
	switch c.Outcome {
	case Fails:
		return text + "the check fails, as it must" + c.bothValues(Claim.StoredMeasurement)
	case Survives:
		return text + "the check survives, so it is no evidence" + c.bothValues(Claim.StoredMeasurement)
	case Inconclusive:
		return text + "inconclusive; " + c.Changed.Verdict.stored() + " with the change, " + c.Intact.Verdict.stored() + " without"
	}
	return text + "not run"
}

// bothValues ends a sentence with what was measured on the two sides, if these are numbers.
func (c Control) bothValues(measured func(Claim) string) string {
	changed, intact := measured(c.Changed), measured(c.Intact)
	if _, condition := c.Changed.Measured.(bool); condition || changed == "" {
		return ""
	}
	return "; " + changed + " with the change, " + intact + " without"
}

// Attach gives an experiment's claims what one of its controls made of them. judged are the
// claims of the control's definition.
func Attach(claims []Claim, control *define.Definition, judged []Claim) {
	for pair := range slices.Chunk(judged, 2) {
		at := slices.IndexFunc(claims, func(c Claim) bool {
			return c.Experiment == control.ControlOf().Address() && c.Spec.ID == pair[0].Spec.ID
		})
		if at < 0 || len(pair) < 2 {
			continue
		}
		c := Control{ID: control.ID, Change: control.Control().Change, Changed: pair[0], Intact: pair[1]}
		claims[at].Controls = append(claims[at].Controls, c)
		claims[at].WeighControls()
	}
}

// Survivors lists the claims that hold under a control as well.
func Survivors(claims []Claim) []Claim {
	return slices.DeleteFunc(slices.Clone(claims), func(c Claim) bool {
		return !slices.ContainsFunc(c.Controls, func(k Control) bool { return k.Outcome == Survives })
	})
}

// cellsOf are those that a claim is about: all, or one side of a control.
func (r *Evidence) cellsOf(spec define.ClaimSpec) []int {
	if spec.Side == "" {
		return r.Plan.All()
	}
	return r.Plan.Match(r.Plan.All(), map[string][]string{define.ControlAxis: {spec.Side}})
}
