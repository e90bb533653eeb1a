package swim

import "slices"

// gossip is the buffer of updates that are piggybacked on messages, each a limited number of times
// (§4.1). Where not all fit, those sent fewer times go first, and of them the newest.
type gossip struct {
	queue    []rumor // in the order of sending; at most one about a member
	least    int     // no rumor is smaller
	sequence uint64  // counts updates put, to tell new from old

	largestFirst bool // of those sent equally often, the largest go first
	lossy        bool // see lossy.go
	replaced     map[ID]uint64
}

// rumor is an update that waits to be sent. It has no pointers: every message walks the queue.
type rumor struct {
	key    uint64 // the smallest is sent first
	update Update
	size   int32 // by the Sizer; 0 without one
}

// What a key is made of: how often the rumor was sent, how small it is if that counts, how old.
const (
	sentBits, sizeBits, sequenceBits = 14, 12, 38

	onceMore = 1 << (sizeBits + sequenceBits) // what sending adds to the key
	maxSent  = 1<<sentBits - 1                // bounds how often a rumor is sent
	largest  = 1<<sizeBits - 1                // the size that all larger rumors are taken to have
)

func (r *rumor) sent() int { return int(r.key / onceMore) }

// search returns how many rumors come before a key. Written out, it saves a tenth of a storm's time.
func search(queue []rumor, key uint64) int {
	lo, hi := 0, len(queue)
	for lo < hi {
		if mid := int(uint(lo+hi) >> 1); queue[mid].key < key {
			lo = mid + 1
		} else {
			hi = mid
		}
	}
	return lo
}

// find returns the place of the update about a member; -1 if none waits.
func (g *gossip) find(id ID) int {
	for i := range g.queue {
		if g.queue[i].update.Member == id {
			return i
		}
	}
	return -1
}

// put adds an update of a size, in place of an older one about the same member.
func (g *gossip) put(u Update, size int) {
	at := g.find(u.Member)
	superseded := at >= 0
	if superseded {
		g.remove(at)
	} else if g.lossy {
		superseded = g.supersedeLost(u.Member)
	}
	alone := len(g.queue) == 0
	if alone || size < g.least {
		g.least = size
	}
	g.sequence++
	r := rumor{key: ^g.sequence & (1<<sequenceBits - 1), update: u, size: int32(size)}
	if g.largestFirst {
		r.key |= uint64(largest-min(size, largest)) << sequenceBits
	}
	g.insert(r)
	if g.lossy && superseded && alone {
		g.sequence = 0
	}
}

// insert gives a rumor its place.
func (g *gossip) insert(r rumor) {
	at := search(g.queue, r.key)
	if at < len(g.queue) && g.queue[at].key == r.key { // as only a lossy queue can have it
		g.lose(&g.queue[at])
		g.queue[at] = r
	} else {
		g.queue = slices.Insert(g.queue, at, r)
	}
}

func (g *gossip) remove(at int) { g.queue = slices.Delete(g.queue, at, at+1) }

// forget drops the update about a member, and what that member has said of others.
func (g *gossip) forget(id ID) {
	delete(g.replaced, id)
	g.queue = slices.DeleteFunc(g.queue, func(r rumor) bool { return r.update.Member == id || r.update.From == id })
}

// take adds to out the updates that the next message has room for, and forgets those that have
// now been borne limit times. That about led, which the message leads with, is not repeated.
func (g *gossip) take(out *Output, room packetBudget, limit int, balanced bool, led ID) {
	var leader rumor
	at := -1
	if led != Nobody {
		at = g.find(led)
	}
	if at >= 0 {
		leader = g.queue[at]
		g.remove(at)
	}
	balanced = balanced && room.updates > 1 // one place cannot be halved: it goes to whatever is first
	var left shares
	if balanced {
		left = g.shares(room.updates)
	}
	all := !balanced && g.takeAll(out, room, limit) || g.takeSome(out, room, limit, balanced, &left)
	if g.lossy && all {
		g.sequence = 0
	}
	if leader.key += onceMore; at >= 0 && leader.sent() < limit {
		g.insert(leader)
	}
}

// takeAll takes the whole queue if it fits, which leaves its order as it is, and says whether it did.
func (g *gossip) takeAll(out *Output, room packetBudget, limit int) bool {
	queue := g.queue
	if len(queue) > room.updates {
		return false
	}
	for i := range queue {
		if room.bytes -= int(queue[i].size); room.bytes < 0 {
			return false
		}
	}
	first := len(out.updates)
	out.updates = slices.Grow(out.updates, len(queue))[:first+len(queue)]
	taken := out.updates[first:]
	for i := range queue {
		queue[i].key += onceMore
		taken[i] = queue[i].update
	}
	for len(queue) > 0 && queue[len(queue)-1].sent() >= limit {
		queue = queue[:len(queue)-1]
	}
	g.queue = queue
	return true
}

// takeSome takes what fits, in the queue's order, and says whether that was all.
func (g *gossip) takeSome(out *Output, room packetBudget, limit int, balanced bool, left *shares) bool {
	queue, updates, again := g.queue, out.updates, out.again[:0]
	passed, next := 0, 0 // queue[:passed] was passed over, queue[next:] lies behind the last one taken
	for i := 0; i < len(queue) && room.updates > 0 && room.bytes >= g.least; i++ {
		r := &queue[i]
		if int(r.size) > room.bytes || balanced && !left.take(r.update.State) {
			continue
		}
		room.updates, room.bytes = room.updates-1, room.bytes-int(r.size)
		updates = append(updates, r.update)
		if r.sent()+1 < limit {
			again = append(again, *r)
			again[len(again)-1].key += onceMore
		}
		if i > next {
			passed += copy(queue[passed:], queue[next:i])
		}
		next = i + 1
	}
	out.updates, out.again = updates, again
	g.merge(again, passed, next)
	return passed == 0 && next == len(queue)
}

// merge has some come again, among queue[:passed] and queue[next:], in one pass and
// without moving more than it must: a storm's simulation spends its time here.
func (g *gossip) merge(again []rumor, passed, next int) {
	queue, rest, to := g.queue, next-passed, 0
	copy(queue[rest:], queue[:passed])
	for ; len(again) > 0 && rest < len(queue); to++ {
		if queue[rest].key < again[0].key {
			queue[to] = queue[rest]
			rest++
			continue
		}
		if queue[rest].key == again[0].key {
			g.lose(&queue[rest])
			rest++
		}
		queue[to], again = again[0], again[1:]
	}
	if to += copy(queue[to:], again); to < rest {
		g.queue = append(queue[:to], queue[rest:]...)
	}
}

// shares are how many more updates about live members a message may carry, and about failed ones.
type shares struct{ live, gone int }

// shares divides the room of one message equally; what one kind cannot fill goes to the other.
func (g *gossip) shares(room int) shares {
	live, gone := 0, 0
	for i := 0; i < len(g.queue) && min(live, gone) < room; i++ {
		if g.queue[i].update.State.InGroup() {
			live++
		} else {
			gone++
		}
	}
	live = min(live, room-min(gone, room/2))
	return shares{live, min(gone, room-live)}
}

func (s *shares) take(about State) bool {
	share := &s.gone
	if about.InGroup() {
		share = &s.live
	}
	*share--
	return *share >= 0
}

// maxUpdates bounds Config.MaxUpdates: more than fit a datagram would be no piggyback.
const maxUpdates = 64

// packetBudget is what one message still has room for. Without a Sizer, updates take no bytes.
type packetBudget struct{ updates, bytes int }
