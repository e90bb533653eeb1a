package lab

import (
	"maps"
	"slices"

	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/trial"
)

const trialWarningPrefix = "Warning: in at least one trial"

// WarnOfTrials returns the warnings that only show once trials have run, such as a fault that wasn't injected.
func WarnOfTrials(r *run.Results) []string {
	return slices.Concat(trialWarnings(r), WarnOfUnheardNames(r), explainEmptyMetrics(r))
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
