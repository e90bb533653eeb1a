package notes

import (
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/run"
)

// This file lists every check of one experiment. A new one goes into the first list whose arguments are enough for it,
// and returns a [Note] for each thing that it finds. Notes about a whole run are in summary.go and origin.go. Mistakes in
// a definition are errors or warnings of package sweep, or for its figures, of package figures.

// planChecks need no trials. They run on each call, so they must be fast.
var planChecks = []func(*run.Runner, *run.Plan) []Note{
	describeLeftOut,
	describeUnknownCode,
	describeLastingSplit,
	OfReadings,
	describeSkippedControls,
	describeSkippedWork,
	describeOwnCode,
	describeInstantDelivery,
}

// trialChecks find trials that may not measure what was meant. `repro export` and experiments.Run print these too.
var trialChecks = []func(*run.Runner, *run.Results) []Note{
	warnOfSettings,
	warnOfDatasets,
	describeTimeouts,
	warnOfTrials,
	warnOfUnheardNames,
	explainEmptyMetrics,
	warnOfUncountedTargets,
}

// statisticChecks say what the statistics of the trials leave out or combine.
var statisticChecks = []func(*judge.Evidence, []judge.Claim) []Note{
	describeEstimatedPairs,
	describeGaps,
	describeUntouched,
	reviewCurves,
	warnOfPooling,
	describeIdleAxes,
}

// OfPlan returns the notes that follow from an experiment's setup.
func OfPlan(runner *run.Runner, p *run.Plan) (notes []Note) {
	for _, check := range planChecks {
		notes = append(notes, check(runner, p)...)
	}
	return adaptToReader(p, notes)
}

// OfTrials returns the notes for someone who reads the trials themselves.
func OfTrials(runner *run.Runner, r *run.Results) (notes []Note) {
	for _, check := range trialChecks {
		notes = append(notes, check(runner, r)...)
	}
	return notes
}

// OfResults returns the notes that follow from an experiment's trials and claims.
func OfResults(runner *run.Runner, evidence *judge.Evidence, claims []judge.Claim) (notes []Note) {
	for _, check := range statisticChecks {
		notes = append(notes, check(evidence, claims)...)
	}
	return adaptToReader(evidence.Plan, append(notes, OfTrials(runner, evidence.Results)...))
}

func adaptToReader(p *run.Plan, notes []Note) []Note {
	for i := range notes {
		if isUnchangedBuiltIn(p) {
			notes[i].Advice = ""
		}
	}
	return notes
}

func isUnchangedBuiltIn(p *run.Plan) bool { return p.IsBuiltIn && !p.Overridden }
