package judge

import (
	"cmp"
	"slices"

	"github.com/swimlab/swimlab/internal/lab/define"
)

// Outcome is the result of a control, which reruns a claim without the mechanism under test to show that it can
// fail.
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

// Control holds a claim's results in a control's own trials, with the change (Changed) and without it (Intact).
type Control struct {
	ID      string  `json:"id"` // what `repro run` takes: "swim2002/fig4~no-loss"
	Change  string  `json:"change"`
	Outcome Outcome `json:"outcome"`
	Changed Claim   `json:"changed"`
	Intact  Claim   `json:"intact"`
}

// Words returns the outcome for display. Fails reads as "passed", because a control is meant to make its claim fail.
func (o Outcome) Words() string {
	switch o {
	case Fails:
		return "passed"
	case Survives:
		return "failed"
	}
	return string(o)
}

// WeighControls sets the outcome of each of the claim's controls. A failure with the change is inconclusive if the
// claim also fails without it, either in the control's trials or in the full experiment.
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

// Text describes the control's outcome and measurements in one sentence for display.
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
	case c.Changed.Doubt != "":
		text += ": " + c.Changed.Doubt
	default:
		text += ": other seeds could turn the check under this change"
	}
	values := c.bothValues(func(side Claim) string { return cmp.Or(side.Condition(), side.StoredMeasurement()) })
	if values != "" { // a control may run only part of the sweep, so its values can differ from the claim's
		values += ", both in the control's own trials"
	}
	return text + values
}

// String describes the control's outcome in the wording that JSON output uses.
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

// bothValues returns a suffix such as "; 12 with the change, 3 without", or "" if there are no numbers to show.
func (c Control) bothValues(measured func(Claim) string) string {
	changed, intact := measured(c.Changed), measured(c.Intact)
	if _, condition := c.Changed.Measured.(bool); condition || changed == "" {
		return ""
	}
	return "; " + changed + " with the change, " + intact + " without"
}

// Attach adds a control's results to the claims that it tests. judged holds the control's evaluated claims in pairs,
// first with the change and then without it.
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

// cellsOf returns the configurations to evaluate a claim on. That is all of them, except in a control, where it is
// either those with the change or those without it.
func (r *Evidence) cellsOf(spec define.ClaimSpec) []int {
	if spec.Side == "" {
		return r.Plan.All()
	}
	return r.Plan.Match(r.Plan.All(), map[string][]string{define.ControlAxis: {spec.Side}})
}
