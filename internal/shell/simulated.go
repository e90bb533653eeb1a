package shell

import (
	"time"

	"github.com/swimlab/swimlab/internal/shell/link"
	"github.com/swimlab/swimlab/swim"
)

// DelayFirstRound gives a node that has just been welcomed the timers of a memberlist process that began at the time
// started. Such a process first gossips, and first probes, one whole interval after its start (state.go: schedule).
func DelayFirstRound(n *swim.Node, started, now time.Duration) {
	link.Swim.(interface {
		DelayFirstRound(n *swim.Node, started, now time.Duration)
	}).DelayFirstRound(n, started, now)
}

// RelayOf returns the member and the probe for which a node has sent the ping with a sequence number, if the node sent
// it as an indirect prober.
func RelayOf(n *swim.Node, seq uint32) (origin swim.ID, originSeq uint32, isRelay bool) {
	return link.Swim.(interface {
		RelayOf(*swim.Node, uint32) (swim.ID, uint32, bool)
	}).RelayOf(n, seq)
}
