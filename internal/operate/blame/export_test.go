package blame

// CountAccusations counts a trial's accusations before any are assigned to a cause.
func CountAccusations(t *Trial) int {
	return len(settle(t.events, timelineOf(t.events, timersOf(t.events))))
}
