package lab

import (
	"slices"

	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/trial"
)

// WarnOfTrials returns the warnings that only show once trials have run, such as a fault that wasn't injected.
func WarnOfTrials(r *run.Results) []string {
	return slices.Concat(trialWarnings(r), WarnOfUnheardNames(r), explainEmptyMetrics(r))
}

// trialWarnings returns the warnings of all trials, each once.
func trialWarnings(r *run.Results) (warnings []string) {
	for _, trials := range r.Trials {
		for _, seen := range trials {
			warnings = append(warnings, WarnOfTrial(seen)...)
		}
	}
	slices.Sort(warnings)
	return slices.Compact(warnings)
}

// WarnOfTrial returns the warnings of one trial.
func WarnOfTrial(seen trial.Observations) (warnings []string) {
	for _, warning := range seen.Warnings {
		warnings = append(warnings, "Warning: in at least one trial, "+warning)
	}
	return warnings
}
