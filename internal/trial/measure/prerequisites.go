package measure

import (
	"slices"

	"github.com/swimlab/swimlab/internal/trial"
)

// These are the values of [Measure.Requires].
var (
	aCrash      = requireFault("a crash among the faults", "crash", "churn", "restart")
	aDeparture  = requireFault("a crash or a leave among the faults", "crash", "leave", "churn", "restart")
	aJoin       = requireFault("a join among the faults", "join", "churn", "restart")
	aSlowMember = requireFault("a slow member among the faults", "slow", "cpu_exhaustion")
	anUpdate    = []trial.Prerequisite{{
		Text: "a fault that starts an update, such as a crash", IsMet: func(s trial.Spec) bool { return len(s.Faults) > 0 },
	}}
	sites        = []trial.Prerequisite{{Text: "network.sites", IsMet: func(s trial.Spec) bool { return s.Network["sites"] != nil }}}
	messageSizes = []trial.Prerequisite{{
		Text: "system.wire.codec=memberlist (with system.wire.count_only=true to leave the protocol unchanged)",
		IsMet: func(s trial.Spec) bool {
			return s.System["protocol"] != "swim" || s.Given("system.wire.codec") == "memberlist"
		},
	}}
)

// requireFault is met by a fault of any of these kinds.
func requireFault(text string, kinds ...string) []trial.Prerequisite {
	return []trial.Prerequisite{{Text: text, IsMet: func(s trial.Spec) bool {
		return slices.ContainsFunc(s.Faults, func(fault any) bool {
			keys, _ := fault.(map[string]any)
			return slices.ContainsFunc(kinds, func(kind string) bool { return keys[kind] != nil })
		})
	}}}
}
