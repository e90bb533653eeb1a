package live

import (
	linked "container/list"
	"sync/atomic"
)

// Subscription delivers events.
type Subscription struct {
	// C delivers the events in order. It is closed when the member is shut down or
	// the subscription is.
	C <-chan Event

	c       chan Event
	m       *Member
	dropped atomic.Uint64
	closed  chan struct{}

	// backlog holds the events that wait for room in C. While it has any, the goroutine in drain owns c. The member's lock guards it.
	backlog      linked.List
	backlogBytes int
}

// Dropped is how many events found no room (see [Member.Subscribe]): the member does not wait for its
// subscribers. It also counts the [NameConflict] events that exceeded their overall limit.
func (s *Subscription) Dropped() uint64 { return s.dropped.Load() }

// countDropped counts an event that the subscriber doesn't get. The caller must hold the member's lock.
func (s *Subscription) countDropped() {
	s.dropped.Add(1)
	s.m.stats.eventsDropped++
}

// Close ends the subscription.
func (s *Subscription) Close() {
	s.m.mu.Lock()
	defer s.m.mu.Unlock()
	for i, x := range s.m.subs {
		if x == s {
			s.m.subs = append(s.m.subs[:i:i], s.m.subs[i+1:]...)
			close(s.closed)
			if s.backlog.Len() == 0 {
				close(s.c)
			}
			return
		}
	}
}

// Subscribe has the events from now on delivered, with room for so many that are
// not yet received. Events that find no room are dropped; to keep a list of the members, use [Member.Follow].
//
// Serf's user events and queries come in bursts, so they wait for room instead, along with any events that follow them.
// That backlog may take as much memory as Limits.StreamBytes, which by default is over 20,000 small events.
//
// A member runs from the moment that [Start] returns, and others may already know its address. It can therefore list
// peers before you subscribe, and their Joined events are not repeated. Follow misses nobody, because it begins with
// the whole list.
func (m *Member) Subscribe(room int) *Subscription {
	c := make(chan Event, max(room, 1))
	s := &Subscription{C: c, c: c, m: m, closed: make(chan struct{})}
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.isEnd {
		close(c)
		return s
	}
	m.subs = append(m.subs, s)
	return s
}

// size is about the memory that an event takes.
func (e Event) size() int { return 256 + len(e.Member) + len(e.Payload) }

// offer delivers an event, adds it to the backlog, or drops it. The caller must hold the member's lock.
func (s *Subscription) offer(e Event) {
	if s.backlog.Len() == 0 {
		select {
		case s.c <- e:
			return
		default:
		}
	}
	mayWait := s.backlog.Len() > 0 || s.m.serf != nil && (e.Kind == UserMessage || e.Kind == Queried)
	if !mayWait || s.backlogBytes+e.size() > s.m.cfg.Limits.StreamBytes {
		s.countDropped()
		return
	}
	s.backlog.PushBack(e)
	s.backlogBytes += e.size()
	if s.backlog.Len() == 1 {
		s.m.work.Go(s.drain)
	}
}

// drain moves the backlog to C, or discards it once the subscription or the member has ended.
func (s *Subscription) drain() {
	s.m.mu.Lock()
	defer s.m.mu.Unlock()
	for s.backlog.Len() > 0 {
		first := s.backlog.Front()
		s.m.mu.Unlock()
		isDelivered := s.deliver(first.Value.(Event))
		s.m.mu.Lock()
		if !isDelivered {
			s.countDropped()
		}
		s.backlogBytes -= s.backlog.Remove(first).(Event).size()
	}
	select {
	case <-s.closed:
		close(s.c)
	default:
	}
}

// deliver waits for room in C, unless the subscription or the member has ended.
func (s *Subscription) deliver(e Event) bool {
	select {
	case <-s.closed:
		return false
	case <-s.m.closed.Done():
		return false
	default:
	}
	select {
	case s.c <- e:
		return true
	case <-s.closed:
	case <-s.m.closed.Done():
	}
	return false
}
