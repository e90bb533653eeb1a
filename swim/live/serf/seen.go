package serf

import (
	"context"
	"hash/maphash"
	"time"

	"github.com/swimlab/swimlab/swim/live/guard"
)

const (
	// maxAge is how far behind the clock the logical time of a new event or query may be. It is more than Serf's
	// [Window], because a busy cluster's clock can advance that far while a message is on its way.
	maxAge = 8 * Window
	// maxSeen is how many events, and how many queries, a member remembers.
	maxSeen = 1 << 15
	// gossipGrace is how long gossip may still bring a message that a later Join has shown to be old.
	gossipGrace = 30 * time.Second
)

// seen tells new events, or new queries, from duplicates and from those that are older than the member.
type seen struct {
	// Messages with earlier logical times are rejected. The two limits differ only for gossipGrace after a Join.
	firstInSync, firstInGossip uint64

	order []messageID // of arrival
	ids   map[messageID]struct{}
}

// messageID identifies an event or a query.
type messageID struct{ ltime, hash uint64 }

var hashSeed = maphash.MakeSeed()

func eventID(ltime uint64, name, payload []byte) messageID {
	return messageID{ltime, maphash.Comparable(hashSeed, [2]uint64{maphash.Bytes(hashSeed, name), maphash.Bytes(hashSeed, payload)})}
}

func (s *seen) has(id messageID) bool {
	_, found := s.ids[id]
	return found
}

// add remembers a message. It forgets those that are too old or too many, and rejects their logical times from then on.
func (s *seen) add(id messageID, clock uint64) {
	if s.ids == nil {
		s.ids = map[messageID]struct{}{}
	}
	s.ids[id], s.order = struct{}{}, append(s.order, id)
	for len(s.order) > maxSeen || len(s.order) > 0 && s.order[0].ltime+maxAge < clock {
		s.rejectBefore(s.order[0].ltime + 1)
		delete(s.ids, s.order[0])
		s.order = s.order[1:]
	}
}

func (s *seen) rejectBefore(ltime uint64) {
	s.firstInSync, s.firstInGossip = max(s.firstInSync, ltime), max(s.firstInGossip, ltime)
}

// skipOld rejects the messages from before a seed's clock. After the member's first Join, some of them may
// have been sent since then. Gossip carries only recent messages, so it may go on delivering those for a while.
func (n *Node) skipOld(s *seen, clock uint64) {
	switch {
	case !n.hasMet || !n.hasJoined:
		s.rejectBefore(clock)
	case clock > s.firstInSync && !n.host.Ended():
		s.firstInSync = clock
		n.host.Go(gossipGrace, func(ctx context.Context) { <-ctx.Done() }, func(time.Duration) { s.rejectBefore(clock) })
	}
}

// isTimely reports whether a message of Serf's users may be accepted at its logical time, and if not, why.
func (n *Node) isTimely(clock, first, ltime uint64) (guard.Refusal, bool) {
	switch {
	case !n.hasMet, ltime < first, clock > maxAge && ltime < clock-maxAge:
		return guard.Old, false
	case isForged(clock, ltime):
		return guard.NotValid, false
	}
	return 0, true
}

// admitGossip reports whether a gossiped event or query is recent, new, and within the rate limit. It counts the
// message against that limit, or counts its refusal.
func (n *Node) admitGossip(s *seen, id messageID, clock uint64, rate *guard.Rate, now time.Duration) bool {
	why, timely := n.isTimely(clock, s.firstInGossip, id.ltime)
	switch {
	case !timely:
		n.host.Refuse(why)
	case s.has(id):
	case !rate.Take(now):
		n.host.Refuse(guard.TooMany)
	default:
		return true
	}
	return false
}
