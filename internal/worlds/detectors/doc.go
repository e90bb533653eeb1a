// Package detectors has the failure detectors that SWIM is compared with, each in one
// file: its settings, which a definition's `system` section gives, and its members.
//
//	heartbeat.go   a member tells all others, or a few monitors, that it lives
//	monitors.go    who these few are: a ring, a tree, or random members
//	timeout.go     how long it may be silent: a fixed time, φ accrual, or Chen's estimate
//	gossip.go      members gossip counters of their heartbeats
//	rapid.go       members agree on whom to remove, all at once;
//	               rapid_state.go is what they know of each other's alerts and votes
//
// Each file registers its detector in [All]. Definitions then name it as their `protocol`,
// and the faults and measures of groups work with it. To add one, copy gossip.go.
package detectors

import (
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/internal/worlds/sim"
)

// All are the detectors by the name of their protocol, with their default settings.
var All = map[string]func() scenario.Detector{}

// World simulates groups that speak one of them.
type World struct{ *sim.World }

// NewWorld returns the world of a protocol in [All].
func NewWorld(protocol string, open trial.Open) World { return World{sim.WorldOf(open, All[protocol])} }
