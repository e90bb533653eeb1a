package run

import (
	"context"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// This file finds the keys that undo a correction, by running the trials with them.

// CorrectionAdvice says where to look for the cause if no key restores a number.
const CorrectionAdvice = `If you have upgraded swimlab, look for the cause under "Corrected results" in CHANGELOG.md.`

// undo returns a simulated trial with the old model, and whether that can change it.
func (c correction) undo(spec trial.Spec) (trial.Spec, bool) {
	if spec.World != "simulation" || spec.System["protocol"] != "swim" || spec.System[c.key] != nil {
		return spec, false
	}
	if s, err := scenario.Decode(spec); err != nil || !c.affects(s) {
		return spec, false
	}
	spec.System, spec.Decoded = maps.Clone(spec.System), nil
	spec.System[c.key] = false
	return spec, true
}

// adviseUndoing undoes corrections, from the newest to the oldest, until the trials give the old results. It returns the
// lines to add to the definition, as in "`system.await_fallback: false`", or "" if none do.
func adviseUndoing(since []correction, specs []trial.Spec, givesOld func([]trial.Spec) bool) string {
	var lines []string
	specs = slices.Clone(specs)
	for _, c := range slices.Backward(since) {
		isAffected := false
		for i := range specs {
			if old, differs := c.undo(specs[i]); differs {
				specs[i], isAffected = old, true
			}
		}
		if !isAffected {
			continue
		}
		if lines = append(lines, "`system."+c.key+": false`"); givesOld(specs) {
			return strings.Join(lines, " and ")
		}
	}
	return ""
}

var pseudoVersionTime = regexp.MustCompile(`\b\d{14}\b`)

// AdviseRestoring returns a sentence with the keys that make a plan give the results that the given version of swimlab
// computed, or "" if there are none. isOld says whether results are those.
func (l *Runner) AdviseRestoring(ctx context.Context, now *Results, version string, isOld func(*Results) bool) string {
	since := slices.DeleteFunc(slices.Clone(corrections), func(c correction) bool { return pseudoVersionTime.FindString(version) > c.until })
	var specs []trial.Spec
	for _, c := range now.Plan.Cells {
		specs = append(specs, c.Spec)
	}
	lines := adviseUndoing(since, specs, func(specs []trial.Spec) bool {
		old, err := l.rerunWith(ctx, now, specs)
		return err == nil && isOld(old)
	})
	if lines == "" {
		return ""
	}
	return "With " + lines + " in its definition, " + now.Plan.Definition.Address() + " gives the lockfile's results again."
}

// rerunWith returns results in which each repeatable configuration has other parameters.
func (l *Runner) rerunWith(ctx context.Context, now *Results, specs []trial.Spec) (*Results, error) {
	p := *now.Plan
	p.Cells = slices.Clone(p.Cells)
	for i, c := range p.Cells {
		if !c.repeatable() {
			continue
		}
		c.Spec, c.decoded, c.reference, c.Source = specs[i], &trial.Decoded{}, nil, Computed
		if err := l.findSource(&p, &c); err != nil {
			return nil, err
		}
		c.Key = c.KeyWithCode(c.Code)
		p.Cells[i] = c
	}
	quiet := *l
	quiet.SkipsPictures = true
	if err := quiet.Run(ctx, []*Plan{&p}, unheard{}); err != nil {
		return nil, err
	}
	return l.Load(&p)
}

// explainMismatch says what to do about a trial that differs from its stored result.
func (c Cell) explainMismatch(ctx context.Context, number int) string {
	since := slices.DeleteFunc(slices.Clone(corrections), func(fix correction) bool { return fix.after < c.reference.file.Corrections })
	lines := adviseUndoing(since, []trial.Spec{c.trial(number)}, func(specs []trial.Spec) bool {
		seen, err := runTrial(ctx, c.World, specs[0])
		matches, _ := c.matchesStored(number, seen)
		return err == nil && matches
	})
	if lines == "" {
		return CorrectionAdvice
	}
	return "With " + lines + " in the definition, this trial gives the stored result again."
}
