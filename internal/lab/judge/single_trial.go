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
	isResampled := r.HasIntervals() && len(r.Plan.Definition.Resample) > 0
	if !isDecided || c.Spec.Scatter.Given || c.Spec.Required || isResampled || r.HasIntervals() && c.Low != nil {
		return
	}
	metrics := r.listRandomMetrics(c.Spec)
	if metrics == nil || r.HasIntervals() && r.countSeedsWithValues(metrics) != 1 {
		return
	}
	advice := "set trials to 10 or more"
	if r.HasIntervals() {
		advice = "raise trials, or change the setup so that more trials have a value"
	} else if r.Plan.Profile == define.Smoke {
		advice = "use the standard profile"
	} else if r.Plan.Definition.Control() != nil {
		advice = "set the control's trials to 2 or more"
	}
	c.Verdict = Undecided
	c.Reason += onlyOneTrial + advice
}

const onlyOneTrial = "; but that is only one trial, and other seeds could say otherwise, so "

// countSeedsWithValues counts the seeds that gave any of the metrics a value, in any configuration.
func (r *Evidence) countSeedsWithValues(metrics []string) int {
	seeds := map[int]bool{}
	for _, trials := range r.Trials {
		for seed, seen := range trials {
			if slices.ContainsFunc(metrics, func(name string) bool { return len(seen.Samples[name]) > 0 }) {
				seeds[seed] = true
			}
		}
	}
	return len(seeds)
}

// listRandomMetrics returns the claim's metrics that another seed could change.
func (r *Evidence) listRandomMetrics(spec define.ClaimSpec) (metrics []string) {
	d := r.Plan.Definition
	isRandom := func(name string) bool {
		return slices.Contains(d.Measure, name) && slices.ContainsFunc(r.Plan.Cells, func(c run.Cell) bool {
			return c.Measures(name) && !describesDataset(c, name)
		})
	}
	for _, source := range []string{spec.Measured, spec.Expect} {
		if x, err := Compile(source, d.Names()); err == nil { // Only an absent expect key fails to compile here.
			for _, name := range x.names {
				if isRandom(name) {
					metrics = append(metrics, name)
				}
			}
		}
	}
	return metrics
}

func describesDataset(c run.Cell, metric string) bool {
	if c.World == nil {
		return false
	}
	describes := trial.DescribeMeasure(c.World, c.Spec, metric).DescribesDataset
	return describes != nil && describes(c.Spec)
}
