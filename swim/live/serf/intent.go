package serf

import (
	"time"

	"github.com/swimlab/swimlab/swim"
	"github.com/swimlab/swimlab/swim/live/guard"
	"github.com/swimlab/swimlab/swim/live/wire"
)

// intent is the last join or leave that a member has announced.
type intent struct {
	time     uint64        // the intent's logical time; 0 if there is none
	leavesBy time.Duration // when the leave intent expires; 0 if there is none
	left     bool          // SWIM declared the member dead, but Serf treats it as having left
	pruned   bool          // omit the member from the list once it is dead or has left
}

// Join gossips a join intent, Serf's announcement that this member is in the cluster. It supersedes
// an older leave intent, such as one that the member sent before it restarted.
func (n *Node) Join() {
	if n != nil {
		n.hasJoined = true
		n.spreadJoin()
	}
}

func (n *Node) spreadJoin() { n.host.Spread(Encode(&Join{LTime: n.tick(), Node: n.cfg.Name})) }

// Leave gossips a leave intent, Serf's announcement that this member is about to leave. Without it,
// Serf agents report the departure as a failure. The returned channel is closed once the intent has
// been gossiped. If there is nothing to wait for, the channel is nil, so check it before receiving.
func (n *Node) Leave() <-chan struct{} {
	if n == nil {
		return nil
	}
	n.leaving = true
	return n.host.Spread(Encode(&Leave{LTime: n.tick(), Node: n.cfg.Name}))
}

// tick advances the Lamport clock, and returns the timestamp for this
// member's next join or leave announcement.
func (n *Node) tick() uint64 {
	n.clock++
	n.intentOf(Self).time = n.clock
	return n.clock
}

// intentOf returns the record of a member's latest join or leave
// announcement, and creates an empty one if necessary.
func (n *Node) intentOf(id swim.ID) *intent {
	for int(id) >= len(n.intents) {
		n.intents = append(n.intents, intent{})
	}
	return &n.intents[id]
}

// IsLeaving reports whether a peer has announced that it is about to leave. The announcement
// expires after 30 protocol periods.
func (n *Node) IsLeaving(id swim.ID, now time.Duration) bool {
	return n != nil && int(id) < len(n.intents) && now < n.intents[id].leavesBy
}

// HasLeft reports whether a member that SWIM declared dead should be treated as having left, in
// which case the caller shouldn't try to reconnect to it. This is true if the member had announced
// that it was leaving, or was later forced to leave.
func (n *Node) HasLeft(id swim.ID) bool {
	return n != nil && int(id) < len(n.intents) && n.intents[id].left
}

// IsPruned reports whether a member's leave intent had Serf's prune flag set. Such a member should
// be omitted from the membership list once it is dead or has left.
func (n *Node) IsPruned(id swim.ID) bool {
	return n != nil && int(id) < len(n.intents) && n.intents[id].pruned
}

// Failed records that SWIM has declared a member dead. If the member had announced that it was
// leaving, [Node.HasLeft] then returns true for it.
func (n *Node) Failed(id swim.ID, now time.Duration) {
	if !n.IsLeaving(id, now) {
		n.Settled(id)
		return
	}
	n.intents[id].leavesBy, n.intents[id].left = 0, true
}

// Settled clears a member's leave intent, so that [Node.IsLeaving], [Node.HasLeft], and
// [Node.IsPruned] return false for it. Call it when the intent no longer applies, such as when the
// member rejoins.
func (n *Node) Settled(id swim.ID) {
	if n != nil && int(id) < len(n.intents) {
		n.intents[id] = intent{time: n.intents[id].time}
	}
}

// Forget discards a member's join and leave intents. Call it before reusing the ID for another
// member.
func (n *Node) Forget(id swim.ID) {
	if n != nil && int(id) < len(n.intents) {
		n.intents[id] = intent{}
	}
}

// leaveWithin is the number of protocol periods after which a leave intent expires. Agents leave within
// seconds of their intent. If a member stays, the intent was false, and the join intent that corrects it
// may have been lost.
const leaveWithin = 30

// intended applies Serf's announcement (an intent) that node is joining, if
// leave is nil, or leaving. at is its Lamport time, and data is the message
// to forward if it is new. The intent is ignored if the gossip queue is full,
// because a member can't refute a forged intent that never reaches it.
func (n *Node) intended(node string, at uint64, leave *Leave, data []byte, now time.Duration) {
	if !n.host.HasRoom(data) {
		return
	}
	n.heardIntents.add(data)
	if isForged(n.clock, at) {
		n.host.Refuse(guard.NotValid)
		return
	}
	witness(&n.clock, at)
	id, ok := n.host.Find(node)
	if !ok || at <= n.intentOf(id).time {
		return
	}
	x, state := n.intentOf(id), n.host.Peer(id).State
	x.time = at
	left, wasLeaving, wasPruned := x.left, n.IsLeaving(id, now), x.pruned
	switch {
	case leave == nil:
		if state.InGroup() {
			n.Settled(id)
		}
	case id == Self:
		if !n.leaving { // The intent is from before a restart, so refute it.
			n.spreadJoin()
		}
	case state == swim.Faulty:
		x.pruned = x.pruned || leave.Prune
		n.forceOut(id)
	default:
		x.leavesBy, x.pruned = now+leaveWithin*n.cfg.ProtocolPeriod, leave.Prune
	}
	changed := wasLeaving != n.IsLeaving(id, now)
	if !state.InGroup() {
		changed = wasPruned != n.IsPruned(id) && left == n.HasLeft(id) // Otherwise, ForcedOut has reported the change.
	}
	if changed && n.cfg.IntentChanged != nil {
		n.cfg.IntentChanged(id)
	}
	n.host.Spread(data)
}

// forceOut marks a dead member as having left, as `serf force-leave` does. It
// calls Config.ForcedOut unless the member was already marked.
func (n *Node) forceOut(id swim.ID) {
	if x := n.intentOf(id); !x.left {
		x.left = true
		if n.cfg.ForcedOut != nil {
			n.cfg.ForcedOut(id)
		}
	}
}

// repairLeaves applies a push/pull's list of members that have left. It marks dead members as having left,
// and refutes an entry about this member. It ignores entries about current members, because those are
// usually stale, and a real leave also shows in the membership list.
func (n *Node) repairLeaves(h *wire.SerfHistory) {
	left, budget := map[string]swim.ID{}, maxRepairs
	for name := range h.Left() {
		if budget--; budget < 0 {
			break
		}
		id, known := n.host.Find(string(name))
		if known && (id == Self && !n.leaving || !n.HasLeft(id) && n.host.Peer(id).State == swim.Faulty) {
			left[string(name)] = id
		}
	}
	if len(left) == 0 {
		return
	}
	for status := range h.StatusTimes() {
		id, is := left[string(status.Node)]
		if !is || status.LTime < n.intentOf(id).time || isForged(n.clock, status.LTime) {
			continue
		}
		delete(left, string(status.Node))
		witness(&n.clock, status.LTime+1) // the time that Serf gives such a leave
		if id != Self {
			n.intentOf(id).time = status.LTime + 1
			n.forceOut(id)
		} else if n.host.HasRoom(Encode(&Join{Node: n.cfg.Name})) {
			n.spreadJoin()
		}
	}
}
