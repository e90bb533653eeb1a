package shell

import (
	"time"

	"github.com/swimlab/swimlab/internal/shell/link"
	"github.com/swimlab/swimlab/swim"
)

// Announce has a node gossip that it is alive, without raising its incarnation as [swim.Node.BumpIncarnation] does.
func Announce(n *swim.Node, now time.Duration, out *swim.Output) {
	link.Swim.(interface {
		Announce(*swim.Node, time.Duration, *swim.Output)
	}).Announce(n, now, out)
}

// SetContact has a joining node send its next requests to another contact. Unlike Join, it postpones nothing.
func SetContact(n *swim.Node, contact swim.ID) {
	link.Swim.(interface{ SetContact(*swim.Node, swim.ID) }).SetContact(n, contact)
}

// DeleteTombstone makes a node forget that a member is dead or has left, so that it can return at its old incarnation.
// Unlike Reap, it keeps the queued updates and relayed pings that name the member.
func DeleteTombstone(n *swim.Node, id swim.ID) {
	link.Swim.(interface{ DeleteTombstone(*swim.Node, swim.ID) }).DeleteTombstone(n, id)
}
