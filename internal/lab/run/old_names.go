package run

import (
	"maps"
	"slices"

	"github.com/swimlab/swimlab/internal/lab/sweep"
	"github.com/swimlab/swimlab/internal/trial"
)

// A trial's ID is a hash of its keys as they were written, so this file lets a renamed key find its stored data.

// renamedKeys has the keys of a SWIM cluster's `system` by their current names, with the names that stored data may have.
var renamedKeys = map[string]string{
	"precedence": "order", "log10": "common_log",
	"push_pull_confirms": "launder_suspicions", "suspicion_without_gossip": "lone_suspicion",
}

// refuteConfirm is a removed key that had to agree with the precedence.
const refuteConfirm = "refute_confirm"

// spelling lists the keys that a definition wrote in their old form.
type spelling []string

// listSpellings returns each combination of old keys that the cells may have had, starting with none.
func listSpellings(cells []Cell) []spelling {
	all := []spelling{nil}
	for _, key := range append([]string{refuteConfirm}, slices.Sorted(maps.Keys(renamedKeys))...) {
		mayHave := func(c Cell) bool {
			return c.Spec.System["protocol"] == "swim" && (key == refuteConfirm || c.Spec.System[key] != nil)
		}
		if slices.ContainsFunc(cells, mayHave) {
			for _, others := range all {
				all = append(all, append(slices.Clip(others), key))
			}
		}
	}
	return all
}

// earlierSpellings returns a trial with each combination of old keys.
func earlierSpellings(spec trial.Spec) (all []trial.Spec) {
	for _, names := range listSpellings([]Cell{{Configuration: sweep.Configuration{Spec: spec}}})[1:] {
		all = append(all, names.apply(spec))
	}
	return all
}

func (s spelling) apply(spec trial.Spec) trial.Spec {
	if spec.System["protocol"] != "swim" {
		return spec
	}
	precedence, preset := spec.System["precedence"], spec.System["preset"]
	spec.System = maps.Clone(spec.System)
	for _, key := range s {
		if value, given := spec.System[key]; given {
			delete(spec.System, key)
			spec.System[renamedKeys[key]] = value
		}
	}
	if slices.Contains(s, refuteConfirm) {
		spec.System[refuteConfirm] = precedence == "deployed" || precedence == nil && preset != nil && preset != "paper"
	}
	return spec
}
