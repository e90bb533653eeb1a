package scenario

import (
	"math/rand/v2"
	"time"

	"github.com/swimlab/swimlab/swim"
)

// Member is one member of a group: a failure detector as a state machine. It has no
// clock, no network and no random source of its own, so a world can run thousands in
// virtual time. What it wants done, and what it concludes, goes into an [Output].
//
// Members are numbered from 0. A number is never used twice: a process that restarts is
// a new member.
type Member interface {
	// Start begins the protocol of one of the Group's first members, which know each
	// other. Its first protocol period begins at first.
	Start(first time.Duration)
	// Join begins the protocol of a member that knows one other, contact.
	Join(now time.Duration, contact uint32, out *Output)
	// Leave has the member say goodbye; Stopped is true as soon as it has.
	Leave(now time.Duration, out *Output)
	// Handle takes in what another member sent: the content given to [Output.Send].
	Handle(now time.Duration, from uint32, content any, out *Output)
	// Tick does what is due. A member that was paused is called late.
	Tick(now time.Duration, out *Output)
	// Deadline is when Tick is to be called next; Never if nothing will be due.
	Deadline() time.Duration
	// Stopped says whether the protocol has ended.
	Stopped() bool
}

// Detector is the failure detector that all members of a group run, with its settings.
type Detector interface {
	Settings
	// NewMember returns a member. Those numbered below the Group's Members will be
	// started, and know each other; the others will join.
	NewMember(Self) Member
}

// Self is what a member knows of itself and of its group; experiments.Member explains the fields.
type Self struct {
	ID        swim.ID
	Rand      *rand.Rand
	Members   int
	Config    swim.Config
	Site      func(swim.ID) string
	RoundTrip func(a, b swim.ID) time.Duration
}

// Output is what a member wants done and what it has concluded. A world empties it after
// each call; members only append.
type Output struct {
	// Output holds SWIM's messages, and the conclusions of every protocol.
	swim.Output
	// Messages are those of other protocols.
	Messages []Outgoing
}

// Outgoing is a message that a member wants sent.
type Outgoing struct {
	To      uint32
	Content any
	Bytes   int
}

// Send sends a datagram of so many bytes. The receiver is handed the same content: it
// must not be changed any more.
func (o *Output) Send(to uint32, content any, bytes int) {
	o.Messages = append(o.Messages, Outgoing{to, content, bytes})
}

// Conclude tells what the member by has found out about another, or about itself. The
// measures go by it, and every member has to tell of
//
//   - ProbeFailed and DeclaredFaulty when it declares another faulty,
//   - Joined when it lists another that was not on its list,
//   - Departed when it hears that another has left, and
//   - Stopped when its own protocol has ended.
func (o *Output) Conclude(what swim.EventKind, by, about uint32) {
	o.Events = append(o.Events, swim.Event{Kind: what, Member: swim.ID(about), By: swim.ID(by)})
}

// Reset empties the output.
func (o *Output) Reset() {
	o.Output.Reset()
	clear(o.Messages) // what was sent can be collected
	o.Messages = o.Messages[:0]
}
