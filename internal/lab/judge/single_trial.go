package judge

import (
	"slices"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/trial"
)

// doubtSingleTrial makes a claim inconclusive if its outcome rests on one seed.
//
// Elsewhere, a value without a confidence interval is one on which all seeds agree, so it decides its claim. One trial
// also gives no interval, but only because nothing is known about the other seeds. The keys scatter and resample supply
// that knowledge. A required claim is exempt because it tests this very trial: a finding of the bug search replays one
// seed, and must fail for as long as that seed breaks a rule.
func (r *Evidence) doubtSingleTrial(c *Claim) {
	isDecided := c.Verdict == Reproduced || c.Verdict == NotReproduced
	if !isDecided || r.HasIntervals() || c.Spec.Scatter.Given || c.Spec.Required || !r.dependsOnSeed(c.Spec) {
		return
	}
	advice := "set trials to 10 or more"
	if r.Plan.Profile == define.Smoke {
		advice = "use the standard profile"
	} else if r.Plan.Definition.Control() != nil {
		advice = "set the control's trials to 2 or more"
	}
	c.Verdict = Undecided
	c.Reason += "; but that is only one trial, and other seeds could say otherwise, so " + advice
}

// dependsOnSeed reports whether the claim names a metric that another seed could change.
func (r *Evidence) dependsOnSeed(spec define.ClaimSpec) bool {
	d := r.Plan.Definition
	isRandom := func(name string) bool {
		return slices.Contains(d.Measure, name) && slices.ContainsFunc(r.Plan.Cells, func(c run.Cell) bool {
			return c.Measures(name) && !describesDataset(c, name)
		})
	}
	return slices.ContainsFunc([]string{spec.Measured, spec.Expect}, func(source string) bool {
		x, err := Compile(source, d.Names())
		return err == nil && slices.ContainsFunc(x.names, isRandom) // Only an absent expect key fails to compile here.
	})
}

func describesDataset(c run.Cell, metric string) bool {
	if c.World == nil {
		return false
	}
	describes := trial.DescribeMeasure(c.World, c.Spec, metric).DescribesDataset
	return describes != nil && describes(c.Spec)
}
