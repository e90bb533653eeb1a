package lab

import (
	"maps"
	"slices"

	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/added"
	"github.com/swimlab/swimlab/internal/worlds/coordinates"
)

const trialWarningPrefix = "Warning: in at least one trial"

// WarnOfTrials returns the warnings that the trials may not measure what was meant, as when a fault wasn't injected.
// Add any such warning here, so that run, export, and experiments.Run all print it.
func WarnOfTrials(r *run.Results) []string {
	return slices.Concat(warnOfSettings(r.Plan), datasetWarnings(r), trialWarnings(r), WarnOfUnheardNames(r), explainEmptyMetrics(r))
}

// warnOfSettings returns the warnings about the settings of all configurations, each once.
func warnOfSettings(p *run.Plan) (warnings []string) {
	for _, c := range p.Cells {
		for _, warning := range append(coordinates.Warnings(c.Spec), added.DetectorWarning(c.Spec)) {
			if warning != "" && !slices.Contains(warnings, "Warning: "+warning) {
				warnings = append(warnings, "Warning: "+warning)
			}
		}
	}
	return warnings
}

// trialWarnings returns the warnings of all trials, each once. In a sweep, it names the first configuration that has each.
func trialWarnings(r *run.Results) (warnings []string) {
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
		warnings = append(warnings, trialWarningPrefix+place+", "+warning)
	}
	return warnings
}

// WarnOfTrial returns the warnings of one trial.
func WarnOfTrial(seen trial.Observations) (warnings []string) {
	for _, warning := range seen.Warnings {
		warnings = append(warnings, trialWarningPrefix+", "+warning)
	}
	return warnings
}
