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
