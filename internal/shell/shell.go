// Package shell has what a program needs to run layers on a swim.Node or a vivaldi.Member. We call such a program a shell: the
// simulator is one, and package live is another. Authors of layers need none of this, so swim does not export it.
package shell

import (
	"time"

	"github.com/swimlab/swimlab/internal/shell/link"
	"github.com/swimlab/swimlab/swim"
)

type (
	// Host is what a shell does for the layers of one node.
	Host = link.Host[swim.ID, swim.Output]
	// Attachment is what layers have added to a message.
	Attachment = link.Attachment[swim.Update]
)

// Stack is the layers of one node. The shell makes one call at a time, of the node or of the stack.
type Stack interface {
	// Add adds a layer next to the network, also while the protocol runs. It must follow the node's SetPolicy.
	// After remove the layer's hooks are not called, and its marks are gone. Its timers that are set still
	// fire, so that it can pass on what it has delayed.
	Add(name string, newLayer swim.NewLayer) (remove func(), err error)
	// Flush passes the Output through the layers. The shell calls it after each call of the node or the stack,
	// and then acts on the Output and resets it.
	Flush()
	// Handle replaces the node's Handle, in a shell that has whole messages.
	Handle(from swim.ID, m *swim.Message)
	// Receive passes a packet without its updates through the layers. deliver is called with what they pass
	// on, perhaps later or never, and may call the node.
	Receive(p swim.Packet, payload string, deliver func(swim.Packet))
	// Propose passes an update through the layers before the shell acts on it. take is called with what they
	// pass on, perhaps later or never. If it hands that update to the node, the layers are not asked again.
	Propose(u swim.Update, payload string, take func(swim.Update))
	// CheckRoomToRefute gives an error if the member's own update does not fit a datagram beside the room for payloads.
	// Add checks that too. The shell calls it when that update grows.
	CheckRoomToRefute() error
	// PingTimeout is the ping timeout of the latest probe if a layer has set it, and otherwise 0.
	PingTimeout() time.Duration
	// SetConnState reports a TCP ping whose Attachment has a KeepOpen. The shell must report the end of each.
	SetConnState(peer swim.ID, seq uint32, s swim.ConnState)
}

var hidden = link.Swim.(interface {
	NewStack(*swim.Node, Host) any
	AttachmentOf(*swim.Message) *Attachment
	Attach(*swim.Message, *Attachment)
})

// NewStack gives a node its stack, which has no layers yet.
func NewStack(n *swim.Node, h Host) Stack { return hidden.NewStack(n, h).(Stack) }

// AttachmentOf is nil for a message to which no layer has added anything.
func AttachmentOf(m *swim.Message) *Attachment { return hidden.AttachmentOf(m) }

// Attach gives a message the payloads that a codec has read.
func Attach(m *swim.Message, a *Attachment) { hidden.Attach(m, a) }

// AddToLiveMember gives a running *live.Member a live.Layer or a live.CoordinateLayer, as a fault does among real processes.
// Package live sets it.
var AddToLiveMember func(member, layer any) (remove func(), err error)

// UnblockLiveMemberFor unblocks a *live.Member for a gap between two stalls, as a process.Gate does. Package live sets it.
var UnblockLiveMemberFor func(member any, gap time.Duration)

// PanicOfLiveMember is the latest panic of a *live.Member's layers, or nil. Package live sets it.
var PanicOfLiveMember func(member any) error
