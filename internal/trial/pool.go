package trial

import (
	"context"
	"fmt"
	"maps"
)

// mostPooled bounds run.pool; a definition that asks for more is surely a slip.
const mostPooled = 1000

// Unpool takes run.pool out of a Spec: how many simulated runs make one trial. All cells of a
// definition have the same number of trials, so this is how a simulation gets more runs than the
// costly world beside it.
func Unpool(spec Spec) (single Spec, runs int, err error) {
	value, given := spec.Run["pool"]
	if !given {
		return spec, 1, nil
	}
	if runs, _ = value.(int); runs < 1 || runs > mostPooled {
		return spec, 0, &KeyError{Key: "run.pool", Got: value, Want: fmt.Sprintf("a whole number of runs from 1 to %d", mostPooled)}
	}
	spec.Run = maps.Clone(spec.Run)
	delete(spec.Run, "pool")
	return spec, runs, nil
}

// RunPool puts the values of a trial's runs together. The first has the trial's own seed, and is
// the one that a trace shows; the others have seeds that no trial has.
func RunPool(ctx context.Context, spec Spec, run func(context.Context, Spec) (Observations, error)) (Observations, error) {
	spec, runs, err := Unpool(spec)
	if err != nil {
		return Observations{}, err
	}
	all, err := run(ctx, spec)
	if runs > 1 && len(all.Series)+len(all.Maps) > 0 {
		return all, &KeyError{Key: "run.pool", Got: runs, Want: "1, because metrics that are curves or maps can't be pooled"}
	}
	for ; runs > 1 && err == nil && all.Unmet == ""; runs-- {
		spec.Seed += 1 << 32
		var seen Observations
		seen, err = run(ctx, spec)
		for name, values := range seen.Samples {
			all.Samples[name] = append(all.Samples[name], values...)
		}
		all.Virtual, all.Events = all.Virtual+seen.Virtual, all.Events+seen.Events
		all.Emissions.Merge(seen.Emissions)
		all.Warnings = append(all.Warnings, seen.Warnings...)
		for name, crashes := range seen.Omitted {
			all.Omit(name, crashes)
		}
		for name, waits := range seen.Waits {
			all.AddWaits(name, waits)
		}
		all.Unmet, all.MostTouched, all.Unmeasured = seen.Unmet, all.MostTouched || seen.MostTouched, max(all.Unmeasured, seen.Unmeasured)
	}
	return all, err
}
