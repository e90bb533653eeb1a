// Package process starts processes that end with this one, stops and resumes them, and
// measures this one, as far as the system can. It also detects what would spoil a measurement of real
// processes: a suspension, a blocked loopback interface, or a rebuilt program.
package process

import "time"

// Usage is what this process has used since its start; all 0 where the system does not say.
type Usage struct {
	CPU time.Duration
	// Switches counts how often it gave up the processor or was made to.
	Switches int64
	// Memory is its resident memory in bytes, without what it shares with others, such as
	// the program itself. Linux alone tells it.
	Memory uint64
}
