package cli

import (
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/scorecard"
	"github.com/swimlab/swimlab/internal/text/number"
)

// describeComputedShare says how many of the plans' trials this machine has computed, now or in an earlier run. It gives a
// separate percentage for each original paper, because a pooled one would hide a paper whose trials are mostly read.
func describeComputedShare(plans []*run.Plan) string {
	plans = run.Experiments(plans)
	if o := run.OriginsOf(plans); o.Read+o.NoDataset+o.Recorded == 0 {
		return "This machine computed every trial."
	}
	card, _ := scorecard.Of(run.DefinitionsOf(plans), nil).Split()
	var names []string
	var origins []run.Origins
	others := slices.Clone(plans)
	for _, paper := range card.Papers() {
		isOfPaper := func(p *run.Plan) bool { return len(paper.Lines.OfExperiments(p.Definition.ID)) > 0 }
		own := slices.DeleteFunc(slices.Clone(plans), func(p *run.Plan) bool { return !isOfPaper(p) })
		names, origins = append(names, paper.Title), append(origins, run.OriginsOf(own))
		others = slices.DeleteFunc(others, isOfPaper)
	}
	return describeShares(append(names, "the experiments outside the scorecard"), append(origins, run.OriginsOf(others)))
}

// describeShares gives the percentage of computed trials for each named set of experiments that has trials.
func describeShares(names []string, origins []run.Origins) string {
	var shares []string
	var percentage string
	for i, o := range origins {
		computed, read := o.Computed+o.Recomputed, o.Read+o.NoDataset+o.Recorded
		if computed+read == 0 {
			continue
		}
		percent := 100 * float64(computed) / float64(computed+read)
		if read > 0 {
			percent = min(percent, 99) // Rounding must not claim 100%.
		}
		percentage = number.Rounded(percent, 2) + "%"
		shares = append(shares, percentage+" for "+names[i])
	}
	if len(shares) == 1 {
		return "This machine computed " + percentage + " of the trials, and read the rest from stored results or recordings."
	}
	return "Trials computed on this machine: " + strings.Join(shares, ", ") + ". The rest were read from stored results or recordings."
}
