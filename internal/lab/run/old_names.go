package run

import (
	"fmt"
	"maps"
	"slices"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/sweep"
	"github.com/swimlab/swimlab/internal/trial"
)

// A trial's ID is a hash of its keys as they were written, so this file lets a definition find its stored data
// after a key was renamed, or became required.

// renamedKeys has the keys of a SWIM cluster's `system` by their current names, with the names that stored data may have.
var renamedKeys = map[string]string{
	"precedence": "order", "log10": "common_log",
	"push_pull_confirms": "launder_suspicions", "suspicion_without_gossip": "lone_suspicion",
}

// refuteConfirm is a removed key that had to agree with the precedence.
const refuteConfirm = "refute_confirm"

// These keys are now required where their zero value, which was always the default, would be a surprise.
const (
	filterPercentile = "filter_percentile"
	countOnly        = "count_only"
)

// spelling lists the keys that a definition wrote in their old form.
type spelling []string

// listSpellings returns each combination of old keys that the cells may have had, starting with none.
func listSpellings(cells []Cell) []spelling {
	all := []spelling{nil}
	for _, key := range append([]string{refuteConfirm, filterPercentile, countOnly}, slices.Sorted(maps.Keys(renamedKeys))...) {
		mayHave := func(c Cell) bool {
			_, isOmissible := omitDefault(c.Spec, key)
			return isOmissible || c.Spec.System["protocol"] == "swim" && (key == refuteConfirm || c.Spec.System[key] != nil)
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

// omitDefault returns a trial without one of the required keys, if it gives that key its default.
func omitDefault(spec trial.Spec, key string) (_ trial.Spec, isOmitted bool) {
	path := ""
	switch key {
	case filterPercentile:
		if section, filter := sweep.FindFilter(spec); fmt.Sprint(filter[key]) == "0" {
			path = section + "." + key
		}
	case countOnly:
		if spec.System["protocol"] == "swim" && spec.Given("system.wire."+key) == false {
			path = "system.wire." + key
		}
	}
	isOmitted = path != "" && sweep.Set(&spec, []define.Override{{Key: path, Value: "null"}}) == nil
	return spec, isOmitted
}

func (s spelling) apply(spec trial.Spec) trial.Spec {
	for _, key := range s {
		spec, _ = omitDefault(spec, key)
	}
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
