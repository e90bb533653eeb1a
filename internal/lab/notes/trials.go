package notes

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/added"
	"github.com/swimlab/swimlab/internal/worlds/coordinates"
)

// warnOfSettings returns the warnings about the settings of all configurations, each once.
func warnOfSettings(_ *run.Runner, r *run.Results) []Note {
	var facts []string
	for _, c := range r.Plan.Cells {
		for _, fact := range append(coordinates.Warnings(c.Spec), added.DetectorWarning(c.Spec)) {
			if !slices.Contains(facts, fact) {
				facts = append(facts, fact)
			}
		}
	}
	return at(Warning, facts...)
}

// quoteTrial makes a note of one of [trial.Observations.Warnings].
func quoteTrial(place, warning string) Note {
	fact, advice, _ := strings.Cut(warning, "\n")
	return Note{Level: Warning, Fact: "in at least one trial" + place + ", " + fact, Advice: advice}
}

// warnOfTrials returns the warnings of all trials, each once. In a sweep, it names the first configuration that has each.
func warnOfTrials(_ *run.Runner, r *run.Results) (notes []Note) {
	firstCell := map[string]int{}
	for cell, trials := range slices.Backward(r.Trials) {
		for _, seen := range trials {
			for _, warning := range seen.Warnings {
				firstCell[warning] = cell
			}
		}
	}
	for _, warning := range slices.Sorted(maps.Keys(firstCell)) {
		place := ""
		if len(r.Trials) > 1 {
			place = " (first with " + r.Plan.Name(r.Plan.Cells[firstCell[warning]]) + ")"
		}
		notes = append(notes, quoteTrial(place, warning))
	}
	return notes
}

// OfTrial returns the warnings of one trial.
func OfTrial(seen trial.Observations) (notes []Note) {
	for _, warning := range seen.Warnings {
		notes = append(notes, quoteTrial("", warning))
	}
	return notes
}

// warnOfUnheardNames returns a warning for each name that a metric's OnEmit listens for but no trial emitted. This
// is often a typo, but it isn't an error, because the event may just be rare.
func warnOfUnheardNames(_ *run.Runner, r *run.Results) (notes []Note) {
	var names trial.EmissionNames
	for i, trials := range r.Trials {
		if r.Plan.Cells[i].Source == run.Referenced {
			return nil // stored results don't record what was emitted
		}
		for _, seen := range trials {
			names.Merge(seen.Emissions)
		}
	}
	emitted := "nothing"
	if len(names.Emitted) > 0 {
		emitted = `"` + strings.Join(names.Emitted, `", "`) + `"`
	}
	for _, name := range names.Awaited {
		if !slices.Contains(names.Emitted, name) {
			fact := fmt.Sprintf("a metric's OnEmit listens for %q, which was not emitted in any trial. Check the spelling. The layers emitted %s.", name, emitted)
			notes = append(notes, Note{Level: Warning, Fact: fact})
		}
	}
	return notes
}

// explainEmptyMetrics returns a note for each metric of which no trial has a value.
func explainEmptyMetrics(_ *run.Runner, r *run.Results) (notes []Note) {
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
			notes = append(notes, Note{Fact: metric + " has no value in any trial. " + describeNeeds(metric, measured)})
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
