package judge

import (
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
	// Inconclusive controls leave the claim undecided, or it fails on their part of the grid anyway.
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

// Weigh sets the outcome from the two verdicts.
func (c *Control) Weigh() {
	switch {
	case c.Changed.Verdict == NotRunVerdict || c.Intact.Verdict == NotRunVerdict:
		c.Outcome = ControlNotRun
	case c.Changed.Verdict == Reproduced:
		c.Outcome = Survives
	case c.Changed.Verdict == NotReproduced && c.Intact.Verdict != NotReproduced:
		c.Outcome = Fails
	default:
		c.Outcome = Inconclusive
	}
}

// String says what became of the claim under the control.
func (c Control) String() string {
	_, changed := c.Changed.Texts()
	_, intact := c.Intact.Texts()
	text := "control (" + c.Change + "): "
	switch c.Outcome {
	case Fails:
		text += "the check fails, as it must"
	case Survives:
		text += "the check survives, so it is no evidence"
	case Inconclusive:
		return text + "inconclusive; " + c.Changed.Verdict.Words() + " with the change, " + c.Intact.Verdict.Words() + " without"
	default:
		return text + "not run"
	}
	if _, condition := c.Changed.Measured.(bool); condition || changed == "" {
		return text
	}
	return text + "; " + changed + " with the change, " + intact + " without"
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
		c.Weigh()
		claims[at].Controls = append(claims[at].Controls, c)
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
