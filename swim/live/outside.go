package live

import (
	"sync"
	"time"
)

// callQueue runs the user's code, such as a log handler or a transport, on behalf of code that holds the member's
// lock. That code may then block, or call the member. The calls run in order, in a goroutine that exists only while
// there are any.
type callQueue struct {
	mu      sync.Mutex
	waiting []func()
	idle    chan struct{} // closed when the goroutine or reservation ends; nil if there is none
	closed  bool
}

// add queues a call. It returns false if the queue is closed, or its length has reached most.
func (q *callQueue) add(most int, call func()) bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.closed || len(q.waiting) >= most {
		return false
	}
	q.waiting = append(q.waiting, call)
	if q.idle == nil {
		q.idle = make(chan struct{})
		go q.run()
	}
	return true
}

// reserve holds back all later calls until resume. It returns false if the queue is closed or busy.
func (q *callQueue) reserve() bool {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.closed || q.idle != nil {
		return false
	}
	q.idle = make(chan struct{})
	return true
}

// resume ends a reservation. Unless first is nil, it runs before the calls that were held back.
func (q *callQueue) resume(first func()) {
	if first == nil {
		first = q.next()
	}
	if first != nil {
		go func() {
			first()
			q.run()
		}()
	}
}

func (q *callQueue) run() {
	for call := q.next(); call != nil; call = q.next() {
		call()
	}
}

// next takes the oldest call. If there is none, the goroutine must end.
func (q *callQueue) next() (call func()) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if len(q.waiting) == 0 {
		close(q.idle)
		q.waiting, q.idle = nil, nil
		return nil
	}
	call, q.waiting[0], q.waiting = q.waiting[0], nil, q.waiting[1:]
	return call
}

// drained returns a channel that is closed once all calls have finished, or nil if there are none.
func (q *callQueue) drained() <-chan struct{} {
	q.mu.Lock()
	defer q.mu.Unlock()
	return q.idle
}

// flushWithin is how long Shutdown waits for a log or a transport that blocks.
const flushWithin = time.Second

// close lets the queued calls finish. It drops those that have not begun after flushWithin, and all later ones.
func (q *callQueue) close() {
	waitAtMost(q.drained(), flushWithin)
	q.mu.Lock()
	defer q.mu.Unlock()
	q.closed, q.waiting = true, nil
}

// waitAtMost waits until done is closed or the time is over. A nil channel is not waited for.
func waitAtMost(done <-chan struct{}, limit time.Duration) {
	if done == nil {
		return
	}
	t := time.NewTimer(limit)
	defer t.Stop()
	select {
	case <-done:
	case <-t.C:
	}
}
