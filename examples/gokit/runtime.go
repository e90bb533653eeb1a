package gokit

import (
	"math/rand"
	"runtime"
	"slices"
	"testing/synctest"
	"time"
)

// seededRuntime is nil unless the kit's build command compiled this program. That command adds these methods to
// an arbitrary type of package runtime. Unlike new functions, methods can be looked up at run time, so adapters
// still compile with an ordinary toolchain, and editors and linters understand them.
var seededRuntime, _ = any(new(runtime.Frames)).(interface {
	GokitSeed(uint64)
	GokitNextTimer() int64 // in Unix nanoseconds, or 0 if the bubble has no timer
})

func seedRandomness(seed int64) {
	if seededRuntime != nil {
		seededRuntime.GokitSeed(uint64(seed))
	}
	//lint:ignore SA1019 This is the only way to seed the global source in an ordinary runtime. It needs randseednop=0.
	rand.Seed(seed)
}

// An ordinary runtime doesn't reveal when the next timer is due, so the member asks to be woken at this interval.
const pollSeconds = 0.2

// clock keeps the bubble's time in step with the simulator's.
type clock struct {
	zero, now time.Time
	wakes     []int64 // the deadlines for which the simulator already has a timer
}

// advanceTo runs all of the library's timers up to the time of an event.
func (c *clock) advanceTo(seconds float64) {
	c.now = c.zero.Add(time.Duration(seconds * 1e9))
	// Each event gets its own instant, so that the timers of different events never coincide.
	time.Sleep(max(time.Nanosecond, time.Until(c.now)))
	synctest.Wait()
}

// scheduleWake returns the action that wakes the member for the library's next timer, or nil if none is needed.
func (c *clock) scheduleWake(eventType string) action {
	switch {
	case seededRuntime != nil:
		return c.scheduleWakeAt(seededRuntime.GokitNextTimer())
	case eventType == "start":
		return action{"after": pollSeconds / 4, "body": body{Type: "poll"}}
	case eventType == "timer":
		return action{"after": pollSeconds, "body": body{Type: "poll"}}
	}
	return nil
}

func (c *clock) scheduleWakeAt(deadline int64) action {
	now := c.now.UnixNano()
	c.wakes = slices.DeleteFunc(c.wakes, func(at int64) bool { return at <= now })
	if deadline == 0 || slices.Contains(c.wakes, deadline) {
		return nil
	}
	c.wakes = append(c.wakes, deadline)
	// The extra nanosecond keeps rounding from waking the member too early.
	return action{"after": float64(deadline-now+1) / 1e9, "body": body{Type: "wake"}}
}
