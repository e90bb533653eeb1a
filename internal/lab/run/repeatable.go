package run

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"sync"

	"golang.org/x/sync/errgroup"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/added"
)

// UsualCauses says why a user's code may give different results for the same seed.
const UsualCauses = "the usual causes are math/rand (use Env.Rand, or the random source passed to your code), time.Now (use Env.Now), " +
	"ranging over a map (sort its keys), goroutines, and variables that members or trials share"

// cellsPerProcess is how many configurations one fresh process checks, unless there are many workers.
// It bounds the trials that wait in memory, and that an interruption loses.
const cellsPerProcess = 64

// keeper stores a finished trial.
type keeper = func(context.Context, job, trial.Observations) error

// heldTrial has run, and is not stored until its configuration has proved repeatable.
type heldTrial struct {
	job
	seen trial.Observations
}

// key returns the cache key of the configuration that the job's trial belongs
// to.
func (j job) key() Key { return j.plan.Cells[j.cell].Key }

// runAndKeep runs jobs, and passes each result to keep. Configurations that simulate a user's code are first checked for
// repeatability.
func (l *Runner) runAndKeep(ctx context.Context, jobs []job, progress Progress, keep keeper) error {
	leading, rest := splitLeadingJobs(jobs)
	for batch := range slices.Chunk(leading, max(cellsPerProcess, 4*l.Workers)) {
		if err := l.checkAndKeep(ctx, batch, progress, keep); err != nil {
			return err
		}
	}
	return l.each(ctx, rest, progress, keep)
}

// splitLeadingJobs separates the jobs for the repeatability check from the rest: the first two of each configuration that
// simulates a user's code. Member programs are exempt, because no other run reuses their trials.
func splitLeadingJobs(jobs []job) (leading [][]job, rest []job) {
	const unchecked = -1
	places := map[Key]int{} // in leading
	for _, j := range jobs {
		at, known := places[j.key()]
		if !known {
			at = unchecked
			if c := j.plan.Cells[j.cell]; c.repeatable() && !c.RunsProgram() && added.CodeOf(c.Spec) != "" {
				at, leading = len(leading), append(leading, nil)
			}
			places[j.key()] = at
		}
		if at != unchecked && len(leading[at]) < 2 {
			leading[at] = append(leading[at], j)
		} else {
			rest = append(rest, j)
		}
	}
	return leading, rest
}

// checkAndKeep runs the leading jobs of some configurations, repeats the last one of each, and keeps all or none.
//
// To expose state that leaks between trials, different trials precede the original and its repetition: the original
// follows another seed of its configuration, and the configurations are repeated in reverse order.
func (l *Runner) checkAndKeep(ctx context.Context, cells [][]job, progress Progress, keep keeper) error {
	var rounds [2][]job
	for _, jobs := range cells {
		for i, j := range jobs {
			rounds[i] = append(rounds[i], j)
		}
	}
	var mu sync.Mutex
	held := map[Key][]heldTrial{}
	hold := func(_ context.Context, j job, seen trial.Observations) error {
		mu.Lock()
		defer mu.Unlock()
		held[j.key()] = append(held[j.key()], heldTrial{j, seen})
		return nil
	}
	failure := l.each(ctx, rounds[0], progress, hold) // trials that finished before a failure are still checked and kept
	if failure == nil {
		failure = l.each(ctx, rounds[1], progress, hold)
	}
	var all, last []heldTrial
	for _, j := range slices.Backward(rounds[0]) {
		if trials := held[j.key()]; len(trials) > 0 {
			all, last = append(all, trials...), append(last, trials[len(trials)-1])
		}
	}
	if err := l.checkRepeatable(ctx, last); err != nil {
		return cmp.Or(failure, err)
	}
	for _, t := range all {
		if err := keep(ctx, t.job, t.seen); err != nil {
			return err
		}
	}
	return failure
}

// checkRepeatable reruns trials, in a fresh process if possible, and returns an error if a result differs.
func (l *Runner) checkRepeatable(ctx context.Context, trials []heldTrial) error {
	jobs, specs, workers := make([]job, len(trials)), make([]trial.Spec, len(trials)), l.Workers
	for i, t := range trials {
		jobs[i], specs[i] = t.job, t.plan.Cells[t.cell].trial(t.number)
		if t.memory > 0 {
			workers = int(min(int64(workers), l.Limits.Memory/t.memory))
		}
	}
	var again []trial.Observations
	if l.RunInFreshProcess != nil && len(trials) > 0 {
		again = l.RunInFreshProcess(ctx, specs, workers)
	}
	if len(again) != len(trials) {
		return l.each(ctx, jobs, unheard{}, func(_ context.Context, j job, seen trial.Observations) error {
			return trials[slices.Index(jobs, j)].compareWith(seen)
		})
	}
	for i, t := range trials {
		if err := t.compareWith(again[i]); err != nil {
			return err
		}
	}
	return nil
}

// compareWith returns an error unless the trial's repetition has observed the same.
func (t heldTrial) compareWith(again trial.Observations) error {
	first, firstErr := json.Marshal(t.seen)
	second, secondErr := json.Marshal(again)
	if err := cmp.Or(firstErr, secondErr); err != nil || bytes.Equal(first, second) {
		return err
	}
	cell, what := t.plan.Cells[t.cell], "produced a different sequence of events"
	isSame := func(name string) bool { return slices.Equal(t.seen.Samples[name], again.Samples[name]) }
	if differing := slices.DeleteFunc(slices.Clone(cell.Spec.Measure), isSame); len(differing) > 0 {
		what = "gave different values of " + strings.Join(differing, ", ")
	}
	err := fmt.Errorf("your code is not repeatable, so its trials were discarded: the same seed %s when it ran again; %s",
		what, UsualCauses)
	return &TrialError{t.plan.Definition.Address(), t.plan.Name(cell), t.number, err}
}

// RunSpecs runs trials that another process has planned; see [Config.RunInFreshProcess].
func (l *Runner) RunSpecs(ctx context.Context, specs []trial.Spec) ([]trial.Observations, error) {
	seen := make([]trial.Observations, len(specs))
	group, ctx := errgroup.WithContext(ctx)
	group.SetLimit(l.Workers)
	for i, spec := range specs {
		group.Go(func() (err error) {
			world := l.worldNamed(spec.World)
			if world == nil {
				return fmt.Errorf("unknown world %q", spec.World)
			}
			seen[i], err = runTrial(ctx, world, spec)
			return err
		})
	}
	return seen, group.Wait()
}
