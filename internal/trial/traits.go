package trial

import "github.com/swimlab/swimlab/internal/trial/portable"

// Traits are what the rules that evaluate claims must know about a metric. An ordinary amount, such as a number of bytes,
// has none of them.
type Traits struct {
	// IsWaitingTime marks the time until an event that ought to come, such as the detection of a crash. The first of its
	// Omissions must count the events that never came. The time until a stall is detected doesn't qualify, because a
	// short stall is meant to end undetected.
	IsWaitingTime bool
	// CountsEvents marks a number of events, so a 0 may only mean that they are rare. The unit "events" implies it.
	CountsEvents bool
	// IsRate marks a curve in which each point covers the time before it, as a rate does. Such a curve doesn't keep its last
	// value after a trial has stopped.
	IsRate bool
	// IsSmooth marks a curve of errors, which changes gradually unless a fault starts or ends. It doesn't keep its last
	// value either.
	IsSmooth bool
	// IsUnfinished reports whether any other curve may have changed after the trial stopped watching it. If it's nil or
	// false, the curve keeps its last value.
	IsUnfinished func(Series) bool
	// Omissions are the ways in which the values can leave out events. Only the first can be about events that never came.
	Omissions []Omission
	// IsPerCrash marks a metric that has one value for each crash, and is counted in [Observations.Restarts]. No metric
	// declares it, because it follows from how the metric is measured.
	IsPerCrash bool
	// IsCustom marks a user's metric, whose other traits come from its name and unit. It may leave out events that
	// nothing counts.
	IsCustom bool
}

// NeverFinishes is the [Traits.IsUnfinished] of a curve that never keeps its last value.
func NeverFinishes(Series) bool { return true }

// Omission is one way in which a metric's values don't tell the whole story.
type Omission struct {
	// Words completes "Statistics of x", and has a place for each of the two numbers that Count returns.
	Words string
	// Count returns how many of a trial's events are omitted, and how many events there are.
	Count func(metric string, seen Observations, spec Spec) (omitted, all int)
	// Companion is the metric that Count reads, if the definition must measure it too.
	Companion string
	Effect    Effect
}

// Effect is what an [Omission] does to a metric's values.
type Effect int

// The effects of an omission.
const (
	Unobserved Effect = iota // The event has no value of its own, although it may have come.
	LeftOut                  // The event never came, and has no value.
	Capped                   // The event never came, and its value is the trial's end.
)

// WaitingTime returns the traits of a waiting time whose missing events neverCame counts.
func WaitingTime(neverCame Omission, others ...Omission) Traits {
	return Traits{IsWaitingTime: true, Omissions: append([]Omission{neverCame}, others...)}
}

// CrashesWithoutValue is the usual omission of a metric that has one value for each crash.
var CrashesWithoutValue = CountedByTrial("leave out %d of %d crashes, which had no value by the trial's end", LeftOut)

// CountedByTrial is an omission that the trial stores in [Observations.Omitted].
func CountedByTrial(words string, effect Effect) Omission {
	return Omission{Words: words, Effect: effect, Count: func(metric string, seen Observations, _ Spec) (int, int) {
		return seen.Omitted[metric], seen.Omitted[metric] + len(seen.Samples[metric])
	}}
}

// RunsWithoutValue is the omission of a metric that has one value for each run, unless its event never came.
func RunsWithoutValue(words string) Omission {
	return Omission{Words: words, Effect: LeftOut, Count: func(metric string, seen Observations, spec Spec) (int, int) {
		_, runs, _ := Unpool(spec) // The trials ran, so run.pool is valid.
		return max(runs-len(seen.Samples[metric]), 0), runs
	}}
}

// SumOf is an omission whose events are the sum of another metric's values. If the effect is [Capped], that metric must
// have a 0 or a 1 for each value.
func SumOf(companion, words string, effect Effect) Omission {
	return Omission{Words: words, Companion: companion, Effect: effect, Count: func(metric string, seen Observations, _ Spec) (int, int) {
		omitted, all := int(portable.Sum(seen.Samples[companion])), len(seen.Samples[metric])
		if effect != Capped {
			all += omitted
		}
		return omitted, all
	}}
}

// WhereAboveZero is an omission that applies to each event for which another metric's value is above 0.
func WhereAboveZero(companion, words string, effect Effect) Omission {
	return Omission{Words: words, Companion: companion, Effect: effect, Count: func(_ string, seen Observations, _ Spec) (omitted, all int) {
		for _, value := range seen.Samples[companion] {
			if value > 0 {
				omitted++
			}
		}
		return omitted, len(seen.Samples[companion])
	}}
}
