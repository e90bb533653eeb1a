package live

import (
	"fmt"
	"math"
	"net/netip"
	"slices"
	"time"

	"github.com/swimlab/swimlab/swim"
	"github.com/swimlab/swimlab/swim/live/serf"
	"github.com/swimlab/swimlab/swim/live/wire"
)

// broadcasts are messages that ride on what the core sends, where it leaves room, and go by themselves in the
// rhythm of its gossip. Each is sent as often as an update, except in small groups (see Member.queue). Its last
// transmission goes to the successor, the next member by name: random targets alone miss some member, and a ring
// misses none unless a datagram is lost.
type broadcasts struct {
	queues   [numQueues]queue // in the order of precedence
	next     time.Duration    // the next round
	earliest time.Duration    // for the next round, if the queues run empty before it
}

// maxRounds is the most rounds in one gossip interval. A broadcast that finds the queues empty starts a round early, and
// in a small cluster one round finishes it. Without a limit, each message of a burst could get its own datagrams.
const maxRounds = 16

// A burst of one kind must not hold up, or keep out, the kinds before it.
const (
	intentQueue = iota
	queryQueue
	bulkQueue // Serf's events, or an application's broadcasts
	numQueues
)

// queue gives out first what has the most transmissions left, and of those the newest.
type queue struct {
	byLeft       [][]*broadcast // by transmissions left, the next to go last
	byKey        map[string]*broadcast
	count, bytes int
	own          []*broadcast // this member's events or queries, from the oldest that isn't finished
}

type broadcast struct {
	key        string
	message    []byte
	left       int
	sent       bool
	isFinished bool
	done       chan struct{} // closed when it is out; nil: nobody waits
}

// size is about the memory that a broadcast takes.
func (x *broadcast) size() int { return 96 + len(x.key) + len(x.message) }

func (q *queue) add(x *broadcast) {
	for len(q.byLeft) <= x.left {
		q.byLeft = append(q.byLeft, nil)
	}
	q.byLeft[x.left] = append(q.byLeft[x.left], x)
	q.count, q.bytes = q.count+1, q.bytes+x.size()
	if x.key == "" {
		return
	}
	if old := q.byKey[x.key]; old != nil {
		q.remove(old)
	}
	if q.byKey == nil {
		q.byKey = map[string]*broadcast{}
	}
	q.byKey[x.key] = x
}

func (q *queue) remove(x *broadcast) {
	at := slices.Index(q.byLeft[x.left], x)
	q.byLeft[x.left] = slices.Delete(q.byLeft[x.left], at, at+1)
	q.finish(x)
}

// finish ends a broadcast that is in byLeft no more.
func (q *queue) finish(x *broadcast) {
	delete(q.byKey, x.key)
	x.isFinished = true
	q.trimOwn()
	if x.done != nil {
		close(x.done)
	}
	if q.count, q.bytes = q.count-1, q.bytes-x.size(); q.count == 0 {
		*q = queue{} // gives back what a burst took
	}
}

// mostSent is the broadcast that is missed least; nil if none has been sent yet.
func (q *queue) mostSent() *broadcast {
	for _, tier := range q.byLeft {
		if at := slices.IndexFunc(tier, func(x *broadcast) bool { return x.sent }); at >= 0 {
			return tier[at]
		}
	}
	return nil
}

// fill offers add the broadcasts that have at least fewest transmissions left and at most most.
func (q *queue) fill(add func(message []byte) bool, fewest, most int) {
	const maxMisses = 8 // the datagram is nearly full, and the queue may be long
	var room [64]*broadcast
	taken, misses := room[:0], 0
	for left := min(most, len(q.byLeft)-1); left >= fewest; left-- {
		tier := q.byLeft[left]
		for i := len(tier) - 1; i >= 0 && misses < maxMisses; i-- {
			if !add(tier[i].message) {
				misses++
				continue
			}
			taken = append(taken, tier[i])
			tier = slices.Delete(tier, i, i+1)
		}
		q.byLeft[left] = tier
	}
	for _, x := range slices.Backward(taken) {
		if x.left, x.sent = x.left-1, true; x.left > 0 {
			q.byLeft[x.left] = append(q.byLeft[x.left], x)
		} else {
			q.finish(x)
		}
	}
}

func (b *broadcasts) count() int {
	return b.queues[intentQueue].count + b.queues[queryQueue].count + b.queues[bulkQueue].count
}

func (b *broadcasts) isEmpty() bool { return b.count() == 0 }

// deadline is when broadcasts next go by themselves.
func (b *broadcasts) deadline() time.Duration {
	if b.isEmpty() {
		return never
	}
	return b.next
}

// fill adds what there is room for to a datagram for anybody.
func (b *broadcasts) fill(w *wire.PacketWriter) {
	for i := range b.queues {
		if q := &b.queues[i]; q.count > 0 {
			q.fill(w.Add, 2, len(q.byLeft))
		}
	}
}

func (m *Member) queueOf(data []byte) *queue {
	kind := bulkQueue
	switch serf.Type(data[0]) {
	case serf.TypeJoin, serf.TypeLeave:
		kind = intentQueue
	case serf.TypeQuery:
		kind = queryQueue
	}
	return &m.gossip.queues[kind]
}

// largestMessage is how many bytes of an application's fit a datagram.
func (m *Member) largestMessage() int { return m.cfg.PacketBytes - m.env.Overhead() - 1 }

// largestBroadcast leaves room for a compound's header, as memberlist does: its members could not pass on a longer
// message, and would keep it in their queues for ever.
func (m *Member) largestBroadcast() int { return m.largestMessage() - compoundBytes }

// broadcast has every member told of one of Serf's messages. What it returns is closed when the word is out;
// nil: there is nobody to tell.
func (m *Member) broadcast(data []byte, now time.Duration) chan struct{} {
	if m.node.GroupSize() == 1 {
		return nil
	}
	done := make(chan struct{})
	m.queue(m.queueOf(data), &broadcast{message: wire.AppendUser(nil, data), done: done}, now)
	return done
}

func (m *Member) checkFits(data []byte) error {
	if most := m.largestBroadcast(); len(data) > most {
		return fmt.Errorf("%d bytes don't fit in a UDP packet; send at most %d", len(data), most)
	}
	return nil
}

// queueOwn has every member told of an application's message. A full queue drops what it has sent most often.
func (m *Member) queueOwn(key string, data []byte, now time.Duration) error {
	if err := m.checkFits(data); err != nil {
		return err
	}
	if m.node.GroupSize() == 1 {
		return nil
	}
	q, x := &m.gossip.queues[bulkQueue], &broadcast{key: key, message: wire.AppendUser(nil, data)}
	if old := q.byKey[key]; old == nil || old.size() < x.size() {
		for q.bytes+x.size() > m.cfg.Limits.StreamBytes/4 {
			spare := q.mostSent()
			if spare == nil {
				return fmt.Errorf("the queue is full, with %d unsent broadcasts; broadcast less often, or raise Limits.StreamBytes", q.count)
			}
			q.remove(spare)
		}
	}
	m.queue(q, x, now)
	return nil
}

func (m *Member) queue(q *queue, x *broadcast, now time.Duration) {
	if m.gossip.isEmpty() {
		m.gossip.next = max(now, m.gossip.earliest)
	}
	x.left = m.transmissions()
	q.add(x)
}

// transmissions is how often each broadcast is sent.
func (m *Member) transmissions() int {
	// The minimum for small clusters applies only to membership updates. A broadcast's last transmission already
	// goes to the successor, so more of them would double an application's traffic for little gain.
	protocol := m.cfg.Protocol
	protocol.RetransmitMinMembers = 0
	return max(protocol.RetransmitLimit(m.node.GroupSize()), 1)
}

// spreadBroadcasts sends broadcasts by themselves when they are due.
func (m *Member) spreadBroadcasts(now time.Duration) {
	b := &m.gossip
	if now < b.deadline() {
		return
	}
	interval := max(m.cfg.Protocol.GossipInterval, time.Millisecond)
	b.next, b.earliest = now+interval, now+interval/maxRounds
	datagrams := max(m.cfg.Protocol.GossipNodes, 1)
	for _, id := range m.some(datagrams) {
		if !m.gossipTo(m.dir.at(id).addr(), 2, math.MaxInt, now) {
			break
		}
		datagrams--
	}
	to := m.successor()
	if to == nil {
		b.drop()
		return
	}
	for range max(datagrams, 1) {
		m.gossipTo(to.addr(), 1, 1, now)
	}
}

// gossipTo sends a member the broadcasts that have at least fewest transmissions left and at most most, and reports
// whether there were any. Serf's events and queries may take several datagrams (see serfBursts), and all else takes one.
func (m *Member) gossipTo(to netip.AddrPort, fewest, most int, now time.Duration) bool {
	m.writer.Reset()
	datagrams := 1
	for i := range m.gossip.queues {
		m.gossip.queues[i].fill(func(message []byte) bool {
			if m.serf != nil && datagrams < serfBursts[i] && len(message) > m.writer.Room() {
				m.sealTo(to, swim.Gossip, now)
				m.writer.Reset()
				datagrams++
			}
			return m.writer.Add(message)
		}, fewest, most)
	}
	hasAny := m.writer.Parts() > 0
	m.sealTo(to, swim.Gossip, now)
	return hasAny
}

// drop ends all broadcasts: nobody is left to hear them.
func (b *broadcasts) drop() {
	for i := range b.queues {
		q := &b.queues[i]
		for _, x := range slices.Concat(q.byLeft...) {
			q.finish(x)
		}
	}
}

// successor is the member of the group that follows this one by name; nil if it is alone.
func (m *Member) successor() *peer {
	own, _ := m.dir.search(m.name)
	for i, n := 1, len(m.dir.byName); i < n; i++ {
		if id := m.dir.byName[(own+i)%n]; m.node.Lookup(id).State.InGroup() {
			return m.dir.at(id)
		}
	}
	return nil
}

// some draws members of the group.
func (m *Member) some(k int) []swim.ID {
	var live []swim.ID
	for i := range m.dir.peers {
		if id := swim.ID(i); id != self && m.dir.at(id) != nil && m.node.Lookup(id).State.InGroup() {
			live = append(live, id)
		}
	}
	m.rng.Shuffle(len(live), func(i, j int) { live[i], live[j] = live[j], live[i] })
	return live[:min(k, len(live))]
}
