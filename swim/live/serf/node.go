package serf

import (
	"context"
	"hash/maphash"
	"log/slog"
	"math/rand/v2"
	"net/netip"
	"sync"
	"time"

	"github.com/swimlab/swimlab/swim"
	"github.com/swimlab/swimlab/swim/live/guard"
	"github.com/swimlab/swimlab/swim/live/wire"
)

// Config is what a [Node] knows of its member from the start.
type Config struct {
	Name string
	Addr netip.AddrPort
	// PacketBytes is the largest datagram sent.
	PacketBytes                    int
	ProtocolPeriod, GossipInterval time.Duration
	// Answer answers the queries of Serf's users; nil: they are acknowledged and no more.
	Answer func(context.Context, UserQuery) ([]byte, error)
	// Keys is the group's keyring, which Serf's queries change, and KeyringFile where
	// changes are kept. Plain says that the member sends or accepts unencrypted packets.
	Keys        *wire.Keyring
	KeyringFile string
	Plain       bool
	// QueueQuery schedules one of this member's own queries for gossip. It fails if the query can't reach the others in that time.
	QueueQuery func(message []byte, within time.Duration) error
	// Queries, Events and Relays are how many are served in a second.
	Queries, Events, Relays int
	Rand                    *rand.Rand
	Log                     *slog.Logger
	// EventBytes is how much memory the recent events may take that a push/pull repeats; 0 is 1 MiB.
	EventBytes int
	// WithholdEvents keeps others' events out of the node's gossip, and all events out of its push/pulls.
	WithholdEvents bool
	// ForcedOut is told of a failed member that now counts as left, by Serf's force-leave; it may be nil.
	ForcedOut func(swim.ID)
	// IntentChanged is told of a member that announces to leave, takes that back, or is pruned; it may be nil.
	IntentChanged func(swim.ID)
}

// Host is the member that a [Node] is part of. The node calls it with the member's lock held.
type Host interface {
	// Find gives the handle of the member that has a name, and At of the one at an address.
	Find(name string) (swim.ID, bool)
	At(netip.AddrPort) (swim.ID, bool)
	// Peer is what the member knows of another; the zero value is nothing.
	Peer(swim.ID) Peer
	// Known is the number of names listed, and GroupSize that of members in the group.
	Known() int
	GroupSize() int
	// Some draws up to k other members of the group.
	Some(k int) []swim.ID
	// Ended says that the member has left or is shut down.
	Ended() bool

	// Spread has gossip carry a message to all members. The channel is closed once it has
	// been repeated often enough; nil: there is no other member.
	Spread(message []byte) <-chan struct{}
	// HasRoom says whether another's message can be spread, and counts it as refused if not.
	HasRoom(message []byte) bool
	// Send sends a message to one address.
	Send(to netip.AddrPort, message []byte)

	// UserEvent and Queried tell the application.
	UserEvent(name string, payload []byte)
	Queried(name, by string, payload []byte)
	// Refuse and Unread count what came in and was not taken.
	Refuse(guard.Refusal)
	Unread(error)

	// Go runs work without the lock, and then done with it. The context ends after the
	// timeout, or with the member.
	Go(timeout time.Duration, work func(context.Context), done func(now time.Duration))
}

// Peer is a member as [Host] knows it.
type Peer struct {
	Name     string
	Addr     netip.AddrPort
	Meta     []byte
	Versions wire.Versions
	State    swim.State
}

// Self is the handle of the member itself.
const Self swim.ID = 0

// Node is one member's part in Serf's protocol. A nil one is that of a member without Serf.
type Node struct {
	cfg  Config
	host Host

	clock, eventClock, queryClock uint64   // Serf's logical times
	hasMet                        bool     // it has had another's
	hasJoined                     bool     // a Join of its own has returned
	intents                       []intent // by handle
	leaving                       bool     // this member is

	heardIntents                     recent
	seenEvents, seenQueries          seen
	history                          history
	clockFile                        *clockFile // nil: the clocks end with the process
	queries, events, repairs, relays guard.Rate
	answeringUsers, answeringOwn     int                   // how many handlers are running
	early                            []earlyQuery          // in the order of arrival
	asking                           map[messageID]*asking // this member's questions

	changing sync.Mutex // of the keys; never with the host's lock
	counts   Counts
}

// Counts is what a node has done so far.
type Counts struct{ Queries, Responses, Relays, Asked, Answers uint64 }

// NewNode makes the node of a member.
func NewNode(cfg Config, host Host) *Node {
	return &Node{
		cfg: cfg, host: host,
		heardIntents: recent{size: 64}, asking: map[messageID]*asking{},
		queries: guard.PerSecond(cfg.Queries), events: guard.PerSecond(cfg.Events), relays: guard.PerSecond(cfg.Relays),
		repairs: guard.PerSecond(repairsPerEvent * cfg.Events),
	}
}

// Counts says what the node has done.
func (n *Node) Counts() Counts {
	if n == nil {
		return Counts{}
	}
	return n.counts
}

// Message takes in one of Serf's messages.
func (n *Node) Message(data []byte, now time.Duration) {
	t, err := TypeOf(data)
	if err != nil {
		n.host.Unread(err)
		return
	}
	switch t {
	case TypeLeave:
		var x Leave
		if !n.heardIntents.has(data) && n.read(data, &x) {
			n.intended(x.Node, x.LTime, &x, data, now)
		}
	case TypeJoin:
		var x Join
		if !n.heardIntents.has(data) && n.read(data, &x) {
			n.intended(x.Node, x.LTime, nil, data, now)
		}
	case TypeUserEvent:
		var x UserEvent
		if n.read(data, &x) {
			n.heardEvent(&x, data, now)
		}
	case TypeQuery:
		var x Query
		if n.read(data, &x) {
			n.queried(&x, data, now)
		}
	case TypeResponse:
		var x Response
		if n.read(data, &x) {
			n.answered(&x, now)
		}
	case TypeRelay:
		var x Relay
		if n.read(data, &x) {
			n.relay(&x, now)
		}
	default:
		n.host.Refuse(guard.NotValid)
	}
}

func (n *Node) read(data []byte, m Message) bool {
	err := Decode(data, m)
	if err != nil {
		n.host.Unread(err)
	}
	return err == nil
}

func (n *Node) passOn(data []byte) {
	if n.host.HasRoom(data) {
		n.host.Spread(data)
	}
}

// State is what Serf adds to a push/pull: its clocks and the recent events.
func (n *Node) State() []byte {
	if n == nil {
		return nil
	}
	// The clocks always go out: from them an agent that joins through this member learns which events are old.
	s := wire.SerfPushPull{LTime: n.clock, EventLTime: n.eventClock, QueryLTime: n.queryClock}
	if !n.cfg.WithholdEvents {
		s.Events = n.history.sorted(n.eventClock)
	}
	return s.Append(nil)
}

// Merge takes in what another's push/pull has of Serf. With the first one, and by joining, a member
// learns which events and queries are older than its membership: those it does not take in. It may
// have done so in a former life, and somebody have recorded them.
func (n *Node) Merge(state []byte, joining bool) {
	s, ok := decodeState(state)
	if n == nil || !ok {
		return
	}
	if joining || !n.hasMet {
		// The limits only rise: a contact that has just started knows of no events, old as they are.
		n.skipOld(&n.seenEvents, min(s.EventLTime, endOfTime))
		n.skipOld(&n.seenQueries, min(s.QueryLTime, endOfTime))
		n.hasMet = true
	}
	witnessList(&n.clock, s.LTime)
	witnessList(&n.eventClock, s.EventLTime)
	witnessList(&n.queryClock, s.QueryLTime)
}

// KnowsOfEvents reports whether the sender of this push/pull state has ever heard of a user event.
func KnowsOfEvents(state []byte) bool {
	s, ok := decodeState(state)
	return ok && s.EventLTime > 1
}

func decodeState(state []byte) (s wire.SerfPushPull, ok bool) {
	ok = len(state) > 0 && Type(state[0]) == TypePushPull && s.Decode(state[1:]) == nil
	return s, ok
}

// Repair takes from another's push/pull the events and the leaves that gossip did not bring. It follows [Node.Merge].
func (n *Node) Repair(state []byte, now time.Duration) {
	var h wire.SerfHistory
	if n == nil || len(state) == 0 || Type(state[0]) != TypePushPull || h.Decode(state[1:]) != nil {
		return
	}
	n.repairLeaves(&h)
	n.repairEvents(&h, now)
}

// maxRepairs is how many events, and how many leaves, of one push/pull are looked at: the member's lock is held.
const maxRepairs = 1 << 15

// recent remembers the last messages of others by their hashes. What is taken in of
// them in a second is bounded, so that a message is remembered for longer than others
// repeat it.
type recent struct {
	size   int
	seed   maphash.Seed
	hashes []uint64
	next   int
}

func (r *recent) hash(message []byte) uint64 {
	if r.hashes == nil {
		r.seed, r.hashes = maphash.MakeSeed(), []uint64{}
	}
	return maphash.Bytes(r.seed, message)
}

func (r *recent) has(message []byte) bool {
	h := r.hash(message)
	for _, x := range r.hashes {
		if x == h {
			return true
		}
	}
	return false
}

func (r *recent) add(message []byte) {
	h := r.hash(message)
	if len(r.hashes) < r.size {
		r.hashes = append(r.hashes, h)
		return
	}
	r.hashes[r.next] = h
	r.next = (r.next + 1) % r.size
}

// A logical time that leaves no room for later ones would end its clock. No honest
// group comes near either of these.
const (
	// endOfTime is the first time that is not taken from a push/pull.
	endOfTime = 1 << 62
	// maxLeap is how far ahead of the clock a message's time may be: it takes 2³⁰ forged
	// ones to get from the end of time to where there are no more numbers.
	maxLeap = 1 << 32
)

// Window is how far the clock of a Serf agent may be ahead of an event or query that it still accepts: Serf's EventBuffer
// and QueryBuffer.
const Window = 512

// witness moves a clock on to a time heard of.
func witness(clock *uint64, t uint64) {
	if t >= *clock {
		*clock = t + 1
	}
}

// isForged says whether a message's time is one that a clock must not be moved to.
func isForged(clock, t uint64) bool { return t >= clock && t-clock >= maxLeap }

// witnessList moves a clock on to the time in a push/pull: no message carries that time yet.
func witnessList(clock *uint64, t uint64) {
	if t > 0 && t <= endOfTime {
		witness(clock, t-1)
	}
}
