package trial

// Traits are what confidence intervals must know about a metric. An ordinary amount, such as a number of bytes, has none
// of them.
type Traits struct {
	// IsWaitingTime marks the time until an event, such as the detection of a crash. No metric declares it, because it
	// follows from a measurement that returns [Waits].
	IsWaitingTime bool
	// IsOptional marks a waiting time whose cause can end without the event, as a short stall ends undetected.
	IsOptional bool
	// CountsEvents marks a number of events, so a 0 may only mean that they are rare. The unit "events" implies it.
	CountsEvents bool
	// Spreads reports whether one mistake can be counted in every member's list. It is nil if that never happens.
	Spreads func(Spec) bool
	// IsRate marks a curve in which each point covers the time before it, as a rate does. Such a curve doesn't keep its last
	// value after a trial has stopped.
	IsRate bool
	// IsSmooth marks a curve of errors, which changes gradually unless a fault starts or ends. It doesn't keep its last
	// value either.
	IsSmooth bool
	// IsUnfinished reports whether any other curve may have changed after the trial stopped watching it. If it's nil or
	// false, the curve keeps its last value.
	IsUnfinished func(Series) bool
	// IsCustom marks a user's metric that may leave out events without recording them.
	IsCustom bool

	// MissingNote completes "Statistics of x" for a waiting time. It has places for the number of missing events, and for
	// that of all events.
	MissingNote string
	// UnobservedNote does the same for a metric whose [Observations.Omitted] counts crashes that nobody was left to observe.
	UnobservedNote string
}

// NeverFinishes is the [Traits.IsUnfinished] of a curve that never keeps its last value.
func NeverFinishes(Series) bool { return true }
