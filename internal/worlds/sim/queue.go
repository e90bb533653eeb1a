package sim

import (
	"cmp"
	"math"
	"math/bits"
	"slices"
	"sort"
	"time"
)

// event is something due at an instant of virtual time.
type event struct {
	at   time.Duration
	node uint32
	what uint32
}

// queue is the pending events in the order of their times: a timing wheel of two
// levels. Events are thrown unsorted into buckets by time; a bucket is sorted
// when it comes due, and what is scheduled into the due bucket meanwhile is
// inserted in its place. With buckets that hold a few events each, both are
// cheaper than a heap's walk, and memory is read in order.
//
// The near level divides the present window of time into wheelSize buckets; the
// far level has a bucket for each window from the next to the horizon; what is
// later still waits in a list of its own.
//
// Events of the same instant happen in the order in which they were scheduled:
// every list has them so, and the later ones enter the far level before anything
// else can be scheduled there.
type queue struct {
	due   []event // the bucket being emptied, in order
	next  int     // due[next:] is still to come
	shift uint    // a near bucket is 1<<shift nanoseconds wide
	count int

	bucket  int64 // number of the due bucket, from time zero
	near    wheel
	far     wheel
	horizon int64 // the first window that the far level has no bucket for
	later   []event

	opened func([]event) // told of each bucket that comes due; may be nil
}

const (
	wheelBits = 10
	wheelSize = 1 << wheelBits
	wheelMask = wheelSize - 1
)

// never is an instant that does not come.
const never = time.Duration(math.MaxInt64)

// wheel is a ring of buckets with a map of those that are not empty.
type wheel struct {
	buckets  [wheelSize][]event
	occupied [wheelSize / 64]uint64
	spare    [][]event // the memory of buckets emptied, for those filled next
}

func (w *wheel) put(i int64, e event) {
	i &= wheelMask
	b := w.buckets[i]
	if n := len(w.spare); b == nil && n > 0 {
		b, w.spare = w.spare[n-1], w.spare[:n-1]
	}
	w.buckets[i] = append(b, e)
	w.occupied[i>>6] |= 1 << (i & 63)
}

// take empties a bucket. give its memory back once its events are read.
func (w *wheel) take(i int64) []event {
	i &= wheelMask
	full := w.buckets[i]
	w.buckets[i] = nil
	w.occupied[i>>6] &^= 1 << (i & 63)
	return full
}

// give keeps the memory of a bucket for another.
func (w *wheel) give(read []event) { w.spare = append(w.spare, read[:0]) }

// after returns the first occupied bucket from i on within [i, wheelSize).
func (w *wheel) after(i int64) (int64, bool) {
	for word := i >> 6; word < wheelSize/64; word++ {
		set := w.occupied[word]
		if word == i>>6 {
			set &= ^uint64(0) << (i & 63)
		}
		if set != 0 {
			return word<<6 + int64(bits.TrailingZeros64(set)), true
		}
	}
	return 0, false
}

// next returns the first window from i on that has a bucket occupied.
func (w *wheel) next(i int64) (int64, bool) {
	if at, ok := w.after(i & wheelMask); ok {
		return i&^wheelMask | at, true
	}
	at, ok := w.after(0)
	return i&^wheelMask + wheelSize | at, ok
}

// newQueue returns an empty queue with one to two times rate buckets a second of virtual
// time. A bad choice costs time only.
func newQueue(rate float64) *queue {
	width := 1e9 / max(rate, 0.1)
	return &queue{shift: uint(min(max(bits.Len64(uint64(width))-1, 10), 34)), horizon: wheelSize}
}

// push schedules an event. at must not lie before the event popped last.
func (q *queue) push(at time.Duration, node, what uint32) {
	q.count++
	q.place(event{at, node, what})
}

func (q *queue) place(e event) {
	b := int64(e.at) >> q.shift
	switch window := b >> wheelBits; {
	case b <= q.bucket:
		q.insert(e)
	case window == q.bucket>>wheelBits:
		q.near.put(b, e)
	case window < q.horizon:
		q.far.put(window, e)
	default:
		q.later = append(q.later, e)
	}
}

// insert puts an event into its place among those due. Most are messages that arrive soon: the few
// events before them move up into the room of those that have happened.
func (q *queue) insert(e event) {
	const few = 16
	if i, due := q.next, q.due; i > 0 && (i+few >= len(due) || e.at < due[i+few].at) {
		for ; i < len(due) && due[i].at <= e.at; i++ {
			due[i-1] = due[i]
		}
		due[i-1] = e
		q.next--
		return
	}
	coming := q.due[q.next:]
	q.due = slices.Insert(q.due, q.next+sort.Search(len(coming), func(i int) bool { return coming[i].at > e.at }), e)
}

// pop removes the next event; false if there is none at or before limit.
func (q *queue) pop(limit time.Duration) (event, bool) {
	for q.next == len(q.due) {
		if q.count == 0 || !q.advance(int64(limit)>>q.shift) {
			return event{}, false
		}
	}
	e := q.due[q.next]
	if e.at > limit {
		return event{}, false
	}
	q.next++
	q.count--
	return e, true
}

// advance makes the next bucket that holds anything the due one; false if that
// lies beyond the last bucket.
func (q *queue) advance(last int64) bool {
	for {
		if i, ok := q.near.after((q.bucket + 1) & wheelMask); ok && (q.bucket+1)&wheelMask != 0 {
			b := q.bucket&^wheelMask | i
			if b > last {
				return false
			}
			q.bucket = b
			q.near.give(q.due)
			q.due, q.next = q.near.take(b), 0
			if q.opened != nil {
				q.opened(q.due)
			}
			sortEvents(q.due)
			return true
		}
		if !q.nextWindow(last >> wheelBits) {
			return false
		}
		if q.next < len(q.due) {
			return true
		}
	}
}

// nextWindow moves on to the next window that holds anything and spreads its
// events over the near level.
func (q *queue) nextWindow(last int64) bool {
	window, ok := q.far.next(q.bucket>>wheelBits + 1)
	if !ok {
		window = last + 1
		for _, e := range q.later {
			window = min(window, q.window(e))
		}
	}
	if window > last {
		return false
	}
	if q.horizon-window < wheelSize/2 {
		q.horizon = window + wheelSize
		waiting := q.later
		q.later = q.later[:0]
		for _, e := range waiting {
			if w := q.window(e); w < q.horizon {
				q.far.put(w, e)
			} else {
				q.later = append(q.later, e)
			}
		}
	}
	// The window's first bucket is the due one from here on.
	q.bucket = window << wheelBits
	q.due, q.next = q.due[:0], 0
	full := q.far.take(window)
	for _, e := range full {
		q.place(e) // near, or due: never back into the far level
	}
	q.far.give(full)
	return true
}

func (q *queue) window(e event) int64 { return int64(e.at) >> q.shift >> wheelBits }

// sortEvents sorts a bucket by time. Most are short and nearly in order.
func sortEvents(es []event) {
	if len(es) > 128 {
		slices.SortStableFunc(es, func(a, b event) int { return cmp.Compare(a.at, b.at) })
		return
	}
	for i := 1; i < len(es); i++ {
		e := es[i]
		j := i
		for ; j > 0 && e.at < es[j-1].at; j-- {
			es[j] = es[j-1]
		}
		es[j] = e
	}
}
