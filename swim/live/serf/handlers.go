package serf

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"
	"time"
)

// handlers limits how many queries are answered at once. The others wait in the order of arrival.
//
// Under a lasting overload, every query would wait until it had too little time left, and none would be answered. So once
// waiting has cost an answer, the queries that are unlikely to finish in time are skipped. A burst that loses no answer
// never depends on that guess.
type handlers struct {
	busy chan struct{}

	mu           sync.Mutex
	isOverloaded bool               // a query that had to wait ran out of time, and the load hasn't dropped since
	byName       map[string]*timing // A health check mustn't be skipped because a deployment is slow.
	firstCalls   timing             // of each name, for askers who never use one twice
}

// maxTimedNames bounds the memory that askers can fill with the names of their queries.
const maxTimedNames = 256

// timing is how long the latest calls took, including those that ran out of time.
type timing struct {
	recent [8]time.Duration
	calls  int
}

func (t *timing) add(took time.Duration) {
	t.recent[t.calls%len(t.recent)] = took
	t.calls++
}

func newHandlers(count int) *handlers {
	return &handlers{busy: make(chan struct{}, count), byName: map[string]*timing{}}
}

// run calls answer when a handler is free. It returns an error if answer fails, or can't finish before ctx's deadline.
func (h *handlers) run(ctx context.Context, name string, answer func() error) error {
	hasWaited := false
	select {
	case h.busy <- struct{}{}:
		h.noteFreeHandler()
	default:
		hasWaited = true
		select {
		case h.busy <- struct{}{}:
		case <-ctx.Done():
			return h.busyError(ctx.Err())
		}
	}
	defer func() { <-h.busy }()
	if ctx.Err() != nil || hasWaited && h.isTooLate(ctx, name) {
		return h.busyError(cmp.Or(ctx.Err(), context.DeadlineExceeded))
	}
	began := time.Now()
	err := answer()
	h.noteCall(name, time.Since(began), hasWaited && ctx.Err() != nil)
	return cmp.Or(err, ctx.Err())
}

func (h *handlers) busyError(cause error) error {
	return fmt.Errorf("earlier queries kept all %d handlers busy: %w", cap(h.busy), cause)
}

// noteFreeHandler ends an overload if half of the handlers are idle. A single one can be idle just because queries were skipped.
func (h *handlers) noteFreeHandler() {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.isOverloaded = h.isOverloaded && 2*len(h.busy) > cap(h.busy)
}

// noteCall records a call. One that ran out of time after waiting shows an overload, unless it had the usual time and hung.
func (h *handlers) noteCall(name string, took time.Duration, timedOutAfterWait bool) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.isOverloaded = h.isOverloaded || timedOutAfterWait && took < h.timeNeeded(name)
	if h.byName[name] == nil {
		if len(h.byName) == maxTimedNames {
			clear(h.byName)
		}
		h.byName[name] = &timing{}
		h.firstCalls.add(took)
	}
	h.byName[name].add(took)
}

// timeNeeded estimates how long a call may take. It ignores the two longest recent calls, which may have hung. The margin
// of 25% lets the estimate grow while calls are cut short. The caller must hold the lock.
func (h *handlers) timeNeeded(name string) time.Duration {
	recent := cmp.Or(h.byName[name], &h.firstCalls).recent
	return slices.Sorted(slices.Values(recent[:]))[len(recent)-3] * 5 / 4
}

// isTooLate reports whether to skip a query that has waited.
func (h *handlers) isTooLate(ctx context.Context, name string) bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	deadline, hasDeadline := ctx.Deadline()
	return h.isOverloaded && hasDeadline && time.Until(deadline) < h.timeNeeded(name)
}
