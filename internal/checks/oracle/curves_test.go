package oracle

import (
	"math"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/curves"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/worlds/settings"
)

// The expressions at() and crossing() read curves through package curves, between and beyond their points.
func TestReadingsOfCurvesAgreeWithEvents(t *testing.T) {
	registerLayers(t)
	crossings, recoveries := 0, 0
	for _, seed := range seeds(*histories) {
		h, o := randomHistory(t, seed)
		rng, oracle := rand.New(rand.NewPCG(uint64(seed), 9)), o.measure()
		for _, metric := range []string{"group_size", "group_size_first", "processes", "standing"} {
			r := countReading{
				Curve: curves.NewReader(world, settings.NewSetup(h.spec(o.definition)), metric).Read(o.Observations),
				truth: oracle.curves[metric], running: oracle.curves["processes"], history: h, trace: o.trace, context: metric + " in\n" + h.replay(t),
			}
			for range 20 {
				r.checkAt(t, rng.Float64()*(h.duration.Seconds()+10)-5)
				level := float64(rng.IntN(h.members+2)) + 1/math.Pi // No mean of a few counts equals it.
				crossings += r.checkFirstCrossing(t, level)
				recoveries += r.checkRecovery(t, level)
			}
		}
	}
	if isFullRun() {
		require.Positive(t, crossings)
		require.Positive(t, recoveries)
	}
}

// A countReading is a curve that counts members, with the values that the events give.
type countReading struct {
	curves.Curve
	truth   curve
	running curve // the number of processes
	history history
	trace   *trace
	context string
}

func (r countReading) checkAt(t *testing.T, x float64) {
	y, ok := r.At(x)
	end := r.trace.end.Seconds()
	// After an early stop, a fault that was still to act could have moved the count by then.
	mayMove := func(c trial.Change) bool { return r.trace.end < r.history.duration && c.ActsUntil > end && c.From <= x }
	// A curve shows only in which second its trial stopped, so either answer is right if the faults end in that second.
	outlastsSecond := func(c trial.Change) bool { return mayMove(c) && c.ActsUntil > math.Ceil(end) }
	awaitsDetection := strings.Contains(r.history.stopWhen, "detected")
	isSurelyUnsettled := awaitsDetection || slices.ContainsFunc(r.Changes, outlastsSecond)
	switch isUnsettled := awaitsDetection || slices.ContainsFunc(r.Changes, mayMove); {
	case x < 0 || x > r.history.duration.Seconds() || isSurelyUnsettled && x > math.Floor(end)+1:
		require.False(t, ok, "a value at %v of %s", x, r.context)
	case x <= end || !isUnsettled:
		require.True(t, ok, "no value at %v of %s", x, r.context)
		isTrue := slices.ContainsFunc(r.truth(math.Floor(x)), func(want float64) bool { return near(y, want) })
		require.True(t, isTrue, "%v at %v of %s", y, x, r.context)
	}
}

// canBe reports whether the events allow the count to be on one side of a level at x.
func (r countReading) canBe(isAbove bool, level, x float64) bool {
	return slices.ContainsFunc(r.truth(x), func(y float64) bool { return y > level == isAbove })
}

// checkFirstCrossing returns 1 if there is a crossing.
func (r countReading) checkFirstCrossing(t *testing.T, level float64) int {
	found, ok := r.FindFirst(level)
	isAbove, until := r.Y[0] > level, found.Earliest
	if !ok {
		until = r.history.duration.Seconds()
		require.True(t, r.canBe(isAbove, level, until), "it ends beyond %v: %s", level, r.context)
	}
	for x := 0.0; x <= until; x++ {
		require.True(t, r.canBe(isAbove, level, x), "it has crossed %v at %v: %s", level, x, r.context)
	}
	if !ok {
		return 0
	}
	require.True(t, r.canBe(!isAbove, level, found.Latest), "it hasn't crossed %v at %v: %s", level, found, r.context)
	require.True(t, found.Earliest <= found.X && found.X <= found.Latest && found.Latest-found.Earliest <= 1, r.context)
	return 1
}

// endsBeforeFaults reports whether the trial ended too early to show that its faults never move the curve.
func (r countReading) endsBeforeFaults() bool {
	end := r.trace.end.Seconds()
	return r.trace.end < r.history.duration || slices.ContainsFunc(r.Changes, func(c trial.Change) bool { return c.Until > end })
}

// endsBeforeRemovals reports whether the count ends above a level that the number of running members is below.
func (r countReading) endsBeforeRemovals(level float64) bool {
	return r.Y[len(r.Y)-1] > level && slices.Min(r.running(r.history.duration.Seconds())) < level
}

// checkRecovery times the recovery from the first fault, and returns 1 if the curve left its side and came back.
func (r countReading) checkRecovery(t *testing.T, level float64) int {
	if len(r.Changes) == 0 || r.Changes[0].From == 0 {
		return 0
	}
	after := r.Changes[0].From
	usual, _ := r.At(math.Ceil(after) - 1)
	found, ok := r.FindRecovery(level, after)
	if !ok {
		isAway := func(x float64) bool { return x >= after && r.canBe(usual < level, level, x) }
		if !slices.ContainsFunc(r.X, isAway) {
			require.True(t, r.endsBeforeFaults() || r.endsBeforeRemovals(level), "it never leaves %v: %s", level, r.context)
			require.Equal(t, after, found.Earliest, "it may have needed no time to recover to %v: %s", level, r.context)
		}
		return 0
	}
	until := r.history.duration.Seconds()
	for _, change := range r.Changes {
		if change.From > max(found.Earliest, after) {
			until = min(until, change.From)
		}
	}
	for x := math.Ceil(found.Latest); x < until; x++ {
		require.True(t, r.canBe(usual > level, level, x), "it leaves %v again at %v, after %v: %s", level, x, found, r.context)
	}
	if found.X == after {
		return 0
	}
	require.True(t, r.canBe(usual < level, level, found.Earliest), "it's back at %v before %v: %s", level, found, r.context)
	return 1
}
