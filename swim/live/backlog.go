package live

import (
	"fmt"
	"slices"
	"time"

	"github.com/swimlab/swimlab/swim/live/serf"
	"github.com/swimlab/swimlab/swim/live/wire"
)

// This file limits the backlog of Serf's events and queries. A receiver can't tell the sender that it has dropped one.
// But every member forwards every message, so the sender's own queue shows the load on the whole cluster. A sender
// therefore gets an error well before the queues are full, unless it has nothing in its queue and so adds little to the load.

// serfBursts is how many datagrams each queue may fill for one member in a round of gossip. Serf sends one, which carries
// fewer than 100 small events a second. Many more would overflow the receiver's socket buffer, or the asker's with answers.
var serfBursts = [numQueues]int{intentQueue: 1, queryQueue: 8, bulkQueue: 16}

// canPassOn reports whether another member's message has room to wait in its queue. It must also fit in a datagram, or
// it would wait forever.
func (m *Member) canPassOn(data []byte) bool {
	q := m.queueOf(data)
	if q == &m.gossip.queues[intentQueue] && q.count >= m.cfg.Limits.Broadcasts {
		return false
	}
	return q.bytes < m.mostBytes(q) && len(data) <= m.largestMessage()
}

// mostBytes is the memory that one of Serf's queues may take. Queries need less than events, because they soon expire.
func (m *Member) mostBytes(q *queue) int {
	if q == &m.gossip.queues[queryQueue] {
		return m.cfg.Limits.StreamBytes / 4
	}
	return m.cfg.Limits.StreamBytes
}

// queueEvent schedules this member's own event for gossip, unless the cluster is too busy.
func (m *Member) queueEvent(data []byte) error {
	if !m.limits.ownEvents.Take(m.now()) {
		return fmt.Errorf("members accept only %d events a second; try again later, or raise Limits.Events on all members", m.cfg.Limits.Events)
	}
	return m.queueUnlessBusy(data)
}

// queueQuery schedules this member's own query for gossip, unless the cluster is too busy to spread it in that time.
func (m *Member) queueQuery(data []byte, within time.Duration) error {
	if !m.limits.ownQueries.Take(m.now()) {
		return fmt.Errorf("members accept only %d queries a second; try again later, or raise Limits.Queries on all members", m.cfg.Limits.Queries)
	}
	if q := &m.gossip.queues[queryQueue]; len(q.own) > 0 && m.timeToSpreadQueries() > within {
		return fmt.Errorf("gossip can't spread the %d queries that are waiting within %v; try again later, or raise Timeout", q.count, within)
	}
	return m.queueUnlessBusy(data)
}

// timeToSpreadQueries estimates how long the waiting queries need to reach all members. It allows twice the time to send
// them, because datagrams aren't full and the others must forward them too.
func (m *Member) timeToSpreadQueries() time.Duration {
	q, protocol := &m.gossip.queues[queryQueue], &m.cfg.Protocol
	peers := m.node.GroupSize() - 1
	targets := max(min(protocol.GossipNodes, peers), 1)
	datagrams := q.bytes / m.cfg.PacketBytes * min(m.transmissions(), peers)
	return time.Duration(2*datagrams/(targets*serfBursts[queryQueue])) * protocol.GossipInterval
}

func (m *Member) queueUnlessBusy(data []byte) error {
	if err := m.checkFits(data); err != nil || m.node.GroupSize() == 1 {
		return err
	}
	q := m.queueOf(data)
	switch {
	case len(q.own) >= serf.Window: // One more would make the first too old for Serf's agents.
		return fmt.Errorf("gossip is %d messages behind this member; try again later", len(q.own))
	case len(q.own) > 0 && q.bytes > m.mostBytes(q)/2: // The other half is for what other senders have accepted meanwhile.
		return fmt.Errorf("%d messages of the cluster are waiting for gossip; try again later, or raise Limits.StreamBytes on all members", q.count)
	}
	x := &broadcast{message: wire.AppendUser(nil, data)}
	q.own = append(q.own, x)
	m.queue(q, x, m.now())
	return nil
}

// trimOwn removes the finished broadcasts from the front of q.own.
func (q *queue) trimOwn() {
	for len(q.own) > 0 && q.own[0].isFinished {
		q.own = slices.Delete(q.own, 0, 1)
	}
}
