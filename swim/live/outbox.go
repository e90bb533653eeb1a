package live

import (
	"net/netip"
	"sync"
	"time"
)

// Slow callers and peers must not block a member. If it blocks on a logger or an event consumer, it stops
// answering pings and is declared dead. If it blocks on unreachable hosts, it stalls the application in the middle of
// an outage.
//
// Apart from layers, no user code therefore runs while the member holds its mutex. Logging (log.go), Follow
// (follow.go), and sending (this file) all use bounded memory, and Join waits only briefly after the first reply.
// The cost is that queued log lines are lost if the process crashes.
//
// Rejected alternatives:
//
//   - Running callbacks under the mutex, like memberlist's EventDelegate. A callback that calls back into the member
//     would deadlock.
//   - An unbounded event queue. A stuck consumer would exhaust memory.
//   - Returning from Join after the first reply. It would always report that it reached only one member, and seed
//     members that don't know each other wouldn't be connected yet.

// outbox hands datagrams to the transport without the member's lock. The writes come one at a time and in
// order until one of them blocks, as a transport does that dials a dead host. While a write is blocked, each address has
// a queue of its own, so that the datagrams for other addresses go ahead.
type outbox struct {
	calls  callQueue // in the order of sending
	serial bool      // keep all writes in order, even if one blocks

	mu     sync.Mutex
	queues map[netip.AddrPort][]func() // the first write of each is under way; none is empty
	queued int                         // in all queues
	idle   chan struct{}               // closed when the last queue ends; nil if there is none
	closed bool
}

const (
	// blockedAfter is how long a write may take before writes to other addresses bypass it.
	blockedAfter = 100 * time.Millisecond
	// maxOutgoing is how many datagrams wait for the transport. More are lost, as in a socket's buffer.
	maxOutgoing = 4096
	// maxPerAddress limits each address's queue while a write is blocked, and maxAddresses limits the number of queues.
	maxPerAddress, maxAddresses = 256, 1024
)

// send queues a write, and returns false if the shared queue is full or closed. If the address's own queue
// later turns out to be full, lost is called instead of write, without the member's lock.
func (o *outbox) send(to netip.AddrPort, write, lost func()) bool {
	return o.calls.add(maxOutgoing, func() {
		if o.serial {
			write()
			return
		}
		done, queued := o.enqueue(to, write)
		if !queued {
			lost()
		}
		waitAtMost(done, blockedAfter)
	})
}

// enqueue adds a write to the queue of its address. If no other write is under way, done tells when this one ends.
func (o *outbox) enqueue(to netip.AddrPort, write func()) (done <-chan struct{}, queued bool) {
	o.mu.Lock()
	defer o.mu.Unlock()
	queue := o.queues[to]
	if o.closed || !o.hasRoom(len(queue)) {
		return nil, false
	}
	if o.idle == nil {
		o.queues, o.idle = map[netip.AddrPort][]func(){}, make(chan struct{})
		done = o.idle
	}
	o.queues[to] = append(queue, write)
	o.queued++
	if len(queue) == 0 {
		go o.drain(to, write)
	}
	return done, true
}

// hasRoom reports whether an address's queue of this length can take another write. An address's first
// write is exempt from maxOutgoing, so that the backlog for dead hosts can't starve healthy ones.
func (o *outbox) hasRoom(length int) bool {
	if length == 0 {
		return len(o.queues) < maxAddresses
	}
	return length < maxPerAddress && o.queued < maxOutgoing
}

// drain sends the packets queued for one address in order, starting with
// first, until none remain or the outbox is closed.
func (o *outbox) drain(to netip.AddrPort, first func()) {
	for write := first; write != nil; write = o.finishWrite(to) {
		write()
	}
}

// finishWrite removes the completed write from an address's queue, and returns the next one. If there is
// none, or the outbox is closed, it deletes the queue and returns nil.
func (o *outbox) finishWrite(to netip.AddrPort) func() {
	o.mu.Lock()
	defer o.mu.Unlock()
	queue := o.queues[to]
	queue[0], queue = nil, queue[1:]
	o.queued--
	if len(queue) > 0 && !o.closed {
		o.queues[to] = queue
		return queue[0]
	}
	delete(o.queues, to)
	if len(o.queues) == 0 {
		close(o.idle)
		o.queues, o.idle = nil, nil
	}
	return nil
}

// close lets the queued writes finish. It drops those that have not begun after flushWithin, and all later ones.
func (o *outbox) close() {
	began := time.Now()
	o.calls.close()
	o.mu.Lock()
	idle := o.idle
	o.mu.Unlock()
	waitAtMost(idle, flushWithin-time.Since(began))
	o.mu.Lock()
	defer o.mu.Unlock()
	o.closed = true
}
