package swim

import (
	"sort"
	"time"
)

// census is how memberlist counts the group for its formulas (state.go: estNumNodes, resetNodes): a
// member that has gone counts until a pass through the list ends more than GossipToTheDead later.
type census struct {
	probesLeft int           // in this pass
	goneFrom   time.Duration // members that went earlier no longer count
}

// countProbe is called once a protocol period.
func (n *Node) countProbe(now time.Duration) {
	if !n.cfg.CountDead {
		return
	}
	if n.census.probesLeft <= 0 {
		n.census = census{n.table.Live(), now - n.cfg.GossipToTheDead}
	}
	n.census.probesLeft--
}

// counted are the departed that the formulas still count.
func (n *Node) counted() []departed {
	if !n.cfg.CountDead {
		return nil
	}
	if len(n.departed) == 0 || n.departed[0].since >= n.census.goneFrom {
		return n.departed
	}
	return n.departed[sort.Search(len(n.departed), func(i int) bool { return n.departed[i].since >= n.census.goneFrom }):]
}

// sizeInFormulas is the n of time-outs, transmissions and the push/pull interval.
func (n *Node) sizeInFormulas() int { return n.GroupSize() + len(n.counted()) }
