package worlds

import (
	"slices"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/worlds/external"
)

// MixedWorld is the name of the world in which processes of unmodified memberlist and of swim/live form one group.
const MixedWorld = "memberlist-mixed"

// MixedMeasures are those that need no more than who lists whom.
func MixedMeasures() []trial.Measure {
	told := []string{
		"agreement", "evictions", "false_positives", "false_positives_at_healthy", "false_removals", "healthy_removal_s", "off_lists",
		"unremoved", "unremoved_anywhere", "verdict_s", "verdicts_on_impaired",
	}
	return slices.DeleteFunc(MemberlistMeasures(), func(m trial.Measure) bool { return !slices.Contains(told, m.Name) })
}

// mixedIn is that world in the repository at root. The processes mostly sleep, so trials may run side by side.
func mixedIn(root string) trial.World {
	digest := digestPeer(root)
	return &external.World{
		Called:     MixedWorld,
		Runs:       "hashicorp/memberlist " + Memberlist.Version + ", unmodified, and swim/live, a process for each member, on loopback",
		Observes:   map[string][]trial.Measure{"swim": MixedMeasures()},
		Members:    "github.com/swimlab/swimlab/swim/live",
		Digest:     digest,
		Supports:   checkWithin(MixedLimits),
		IsRealTime: always,
		Program:    Memberlist.program(root, "./mixed", MixedWorld, digest),
	}
}
