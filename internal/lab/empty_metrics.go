package lab

import (
	"fmt"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/trial"
)

// explainEmptyMetrics returns a note for each metric of which no trial has a value.
func explainEmptyMetrics(r *run.Results) (notes []string) {
	for _, metric := range r.Plan.Definition.Measure {
		var measured []run.Cell
		isEmpty, traits := true, r.Plan.TraitsOf(metric)
		for i, trials := range r.Trials {
			if len(trials) > 0 && r.Plan.Cells[i].Measures(metric) && isEmpty {
				measured = append(measured, r.Plan.Cells[i])
				isEmpty = !slices.ContainsFunc(trials, func(seen trial.Observations) bool {
					hasOwnNote := seen.Omitted[metric] > 0 || seen.WaitsOf(metric, traits, r.Plan.Cells[i].Spec).CountMissing() > 0
					return hasOwnNote || len(seen.Samples[metric])+len(seen.Series[metric].X)+len(seen.Maps[metric]) > 0
				})
			}
		}
		if isEmpty && measured != nil {
			notes = append(notes, fmt.Sprintf("%s has no value in any trial. %s", metric, describeNeeds(metric, measured)))
		}
	}
	return notes
}

// describeNeeds names the prerequisites that all the cells lack. If it knows none, it quotes the metric's description.
func describeNeeds(metric string, cells []run.Cell) string {
	described := trial.DescribeMeasure(cells[0].World, cells[0].Spec, metric)
	var lacking []string
	for _, needed := range described.Requires {
		if !slices.ContainsFunc(cells, func(c run.Cell) bool { return needed.IsMet(c.Spec) }) {
			lacking = append(lacking, needed.Text)
		}
	}
	if lacking != nil {
		return "It needs " + strings.Join(lacking, ", and ") + "."
	}
	if described.Doc != "" {
		return "Check the setup against its description: " + described.Doc
	}
	return "Check that the setup causes what it measures."
}
