//go:build !linux

package sim

// inLargePages leaves the size of pages to the system.
func inLargePages[T any](n int) []T { return make([]T, n) }
