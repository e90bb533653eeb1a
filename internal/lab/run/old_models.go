package run

import (
	"bytes"
	"maps"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/run/reference"
	"github.com/swimlab/swimlab/internal/trial"
)

// canonicalBefore returns a trial's canonical parameters as they were written when swimlab had only the first `applied`
// corrections. The old models of the later ones needed no key then. It returns nil if the trial restores none of them.
func canonicalBefore(spec trial.Spec, applied int) (canonical []byte) {
	for i, c := range corrections {
		if i >= applied && c.key != "" && spec.System[c.key] == false {
			spec.System = maps.Clone(spec.System)
			delete(spec.System, c.key)
			canonical, _ = spec.Canonical() // It succeeded with the key.
		}
	}
	return canonical
}

// earlierCanonicals returns [canonicalBefore] for each version with at least `applied` corrections, newest first.
func earlierCanonicals(spec trial.Spec, applied int) (all [][]byte) {
	for n := len(corrections) - 1; n >= max(applied, 0); n-- {
		if canonical := canonicalBefore(spec, n); canonical != nil {
			all = append(all, canonical)
		}
	}
	return slices.CompactFunc(all, bytes.Equal)
}

// correctionsIn returns how many corrections to assume in the code that stored a file. Too low a number would pass off
// the corrected model's trials as the old model's.
//
// Releases up to e9d30750 didn't record the number. A user who adds a restoring key to a definition is telling us that
// its own file predates that correction, and the recomputed sample tests this. Other files get no such benefit.
func (l *Runner) correctionsIn(f *reference.File, isOwn bool) int {
	switch {
	case f.Corrections > 0:
		return f.Corrections
	case isOwn && !f.Foreign && len(l.Overrides) == 0:
		return 0
	case f.Foreign || l.Swimlab == "": // swimlab's own files are kept up to date
		return len(corrections)
	}
	return correctionsInE9d30750()
}

// assumedCorrections is [Runner.correctionsIn] for a recording. await_fallback changes how our real members behave,
// but not memberlist's. The later keys only change the simulator.
func (r *Recording) assumedCorrections(p *Plan) int {
	onlyMemberlist := strings.HasPrefix(r.World, "memberlist") && r.World != "memberlist-mixed"
	if onlyMemberlist || !r.inherited && len(p.Settings) == 0 {
		return 0
	}
	return correctionsInE9d30750()
}

func correctionsInE9d30750() int {
	return slices.IndexFunc(corrections, func(c correction) bool { return c.last == releaseE9d30750 })
}

// EarlierForms returns the results as earlier releases would have identified them, without the keys that restore
// those releases' models. The copies are only good for computing digests.
func (r *Results) EarlierForms() (forms []*Results) {
	for applied, c := range corrections {
		if c.key == "" || !slices.ContainsFunc(r.Plan.Cells, func(cell Cell) bool { return cell.Spec.System[c.key] == false }) {
			continue
		}
		plan := *r.Plan
		plan.Cells = slices.Clone(plan.Cells)
		for i, cell := range plan.Cells {
			if canonical := canonicalBefore(cell.Spec, applied); canonical != nil {
				plan.Cells[i].canonical = canonical
			}
		}
		forms = append(forms, &Results{Plan: &plan, Trials: r.Trials})
	}
	return forms
}
