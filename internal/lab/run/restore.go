package run

import (
	"context"
	"regexp"
	"slices"
)

// This file finds the keys that undo a correction, by running the trials with them.

// CorrectionAdvice says where to look for the cause if no key restores a number.
const CorrectionAdvice = `If you have upgraded swimlab, look for the cause under "Corrected results" in CHANGELOG.md.`

// adviseUndoing undoes corrections, from the newest to the oldest, until the configurations give the old results. It returns
// the lines to add to the definition, as in "`await_fallback: false` under `system`", or "" if none do.
func adviseUndoing(since []correction, cells []Cell, givesOld func([]Cell) bool) string {
	var keys []string
	cells = slices.Clone(cells)
	for i, fix := range slices.Backward(since) {
		for k, c := range cells {
			if c.repeatable() && fix.appliesTo(c) {
				cells[k] = c.WithSpec(withKey(c.Spec, fix.key, false))
				keys = slices.Compact(append(keys, fix.key))
			}
		}
		endsRelease := i == 0 || since[i-1].until != fix.until
		if endsRelease && keys != nil && givesOld(cells) {
			return describeUndoing(keys, cells)
		}
	}
	return ""
}

var pseudoVersionTime = regexp.MustCompile(`\b\d{14}\b`)

// AdviseRestoring returns a sentence with the keys that make a plan give the results that the given version of swimlab
// computed, or "" if there are none. isOld says whether results are those.
func (l *Runner) AdviseRestoring(ctx context.Context, now *Results, version string, isOld func(*Results) bool) string {
	since := slices.DeleteFunc(slices.Clone(corrections), func(c correction) bool { return pseudoVersionTime.FindString(version) > c.until })
	lines := adviseUndoing(since, now.Plan.Cells, func(cells []Cell) bool {
		old, err := l.rerunWith(ctx, now, cells)
		return err == nil && isOld(old)
	})
	if lines == "" {
		return ""
	}
	return "With " + lines + " in its definition, " + now.Plan.Definition.Address() + " gives the lockfile's results again."
}

// rerunWith returns results in which each repeatable configuration has other parameters.
func (l *Runner) rerunWith(ctx context.Context, now *Results, cells []Cell) (*Results, error) {
	p := *now.Plan
	p.Cells = slices.Clone(cells)
	for i, c := range p.Cells {
		if !c.repeatable() {
			continue
		}
		c.reference, c.outdated, c.Source = nil, nil, Computed
		if err := l.findSource(&p, &c); err != nil {
			return nil, err
		}
		c.Key = c.KeyWithCode(c.Code)
		p.Cells[i] = c
	}
	p.Request.SkipsPictures = true
	if err := l.Run(ctx, []*Plan{&p}, unheard{}); err != nil {
		return nil, err
	}
	return l.Load(&p)
}

// explainMismatch says what to do about a trial that differs from its stored result.
func (c Cell) explainMismatch(ctx context.Context, number int) string {
	since := slices.DeleteFunc(slices.Clone(corrections), func(fix correction) bool { return fix.after < c.reference.file.Corrections })
	lines := adviseUndoing(since, []Cell{c}, func(old []Cell) bool {
		seen, err := runTrial(ctx, c.World, old[0].trial(number))
		matches, _ := c.matchesStored(number, seen)
		return err == nil && matches
	})
	if lines == "" {
		return CorrectionAdvice
	}
	return "With " + lines + " in the definition, this trial gives the stored result again."
}

// checkModels refuses to ignore a definition's stored results because a default has changed since they were written.
func checkModels(plans []*Plan) error {
	for _, p := range plans {
		for _, c := range p.Cells {
			if c.outdated == nil || c.reference != nil {
				continue
			}
			_, settings := c.withOldModel(p.Cells)
			return &StaleError{
				Experiment: p.Definition.Address(), Cell: p.Name(c), File: c.outdated, runArgs: p.asked(),
				correction: "To keep the stored results, add " + settings + " to the definition.",
			}
		}
	}
	return nil
}
