package run

import (
	"context"
	"fmt"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/worlds/process"
)

// saturatedPercent is the load of all cores, over a whole trial, from which members wait noticeably for a core.
const saturatedPercent = 90

var saturatedWarning = fmt.Sprintf("the machine's CPUs were at least %d%% busy, which delays real members and can cause false positives. "+
	"Measure again on an idle machine, or with fewer --workers.", saturatedPercent)

var unknownClockWarning = process.ErrSuspended.Error() + ". If the world's program uses a real clock, measure again."

// watchClock is a variable so that tests needn't suspend their process.
var watchClock = process.WatchClock

// runGuarded is [runTrial], except that it discards a trial on a real clock if a suspension has disturbed it, and adds
// a warning if the machine was saturated. If the world's clock is unknown, a suspension only adds a warning.
// statFile is normally /proc/stat.
func runGuarded(ctx context.Context, world trial.World, spec trial.Spec, statFile string) (trial.Observations, error) {
	_, mayBeReal := world.(trial.Recorded) // A user's program doesn't say which clock it uses.
	isReal := false
	if clocked, says := world.(interface {
		UsesRealClock(trial.Spec) (uses, isKnown bool)
	}); says {
		if uses, isKnown := clocked.UsesRealClock(spec); isKnown {
			mayBeReal, isReal = uses, uses
		}
	}
	if !mayBeReal {
		return runTrial(ctx, world, spec)
	}
	before := readCPUTicks(statFile)
	watched, stop := watchClock(ctx)
	if isReal {
		ctx = watched
	}
	seen, err := runTrial(ctx, world, spec)
	if suspended := stop(); suspended != nil && !isReal {
		seen.Warnings = append(seen.Warnings, unknownClockWarning)
	} else if suspended != nil {
		return trial.Observations{}, fmt.Errorf("%w, so this trial was discarded; run the same command again to repeat it", suspended)
	}
	after := readCPUTicks(statFile)
	if total := after.Total - before.Total; isReal && total > 0 && 100*(after.Busy-before.Busy) >= saturatedPercent*total {
		seen.Warnings = append(seen.Warnings, saturatedWarning)
	}
	return seen, err
}
