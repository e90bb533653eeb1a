package sim

import (
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// warnOfCollapse warns if at least half of the members that no fault stopped have shut themselves down. Half is enough,
// because the last member has nobody to declare it dead, so a cluster of two can't lose more.
// The sentence follows "Warning: in at least one trial, ", and the run prints each distinct one once.
func (c *Cluster) warnOfCollapse(spec trial.Spec) []string {
	showsSize := func(metric string) bool {
		return strings.HasPrefix(metric, "group_size") || strings.HasPrefix(metric, "processes") || strings.HasPrefix(metric, "standing")
	}
	if spec.System["stop_when_excluded"] != nil || slices.ContainsFunc(spec.Measure, showsSize) {
		return nil
	}
	var running, shutDown int
	for _, h := range c.log.Histories {
		if h.Running() {
			running++
		} else if hasShutItselfDown(h) && !h.Replaced {
			shutDown++
		}
	}
	if shutDown == 0 || shutDown < running {
		return nil
	}
	warning := "at least half of the members that no fault stopped shut themselves down after they were declared dead, " +
		"so rates and counts describe what was left of the cluster.\nTo see how many members remain, add processes_end to the measure list."
	if _, isSWIM := c.detector.(*swimProtocol); isSWIM { // Other protocols reject the key.
		warning += " To keep their processes running, set system.stop_when_excluded: false."
	}
	return []string{warning}
}

// hasShutItselfDown reports whether a member has stopped although no fault crashed it or told it to leave.
func hasShutItselfDown(h scenario.History) bool {
	return h.Gone != scenario.Never && h.Crashed == scenario.Never && h.Leaving == scenario.Never
}
