// Package detectors has the failure detectors that SWIM is compared with, each in one
// file: its settings, which a definition's `system` section gives, and its members.
//
//	heartbeat.go   a member tells all others, or a few monitors, that it lives
//	monitors.go    who these few are: a ring, a tree, or random members
//	monitored.go   how monitors take over, and tell the others what they find
//	timeout.go     how long it may be silent: a fixed time, φ accrual, or Chen's estimate
//	gossip.go      members gossip counters of their heartbeats
//	rapid.go       members agree on whom to remove, all at once;
//	               rapid_state.go is what they know of each other's alerts and votes
//
// Each file registers its detector with package added, as another program does through package
// experiments. Definitions then name it as their `protocol`, and the faults and measures of groups
// work with it. gossip.go is the shortest to copy.
package detectors

import (
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/added"
	"github.com/swimlab/swimlab/internal/worlds/sim"
)

// World simulates groups that speak one of them.
type World struct{ *sim.World }

// NewWorld returns the world of a registered protocol.
func NewWorld(protocol string, open trial.Open) World {
	return World{sim.WorldOf(open, added.DetectorOf(protocol))}
}
