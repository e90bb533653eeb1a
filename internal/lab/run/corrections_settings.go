package run

import (
	"maps"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// This file describes which settings the corrections to layers, baseline detectors, and variants concern.

func hasKeyOfLayer(set map[string]any) bool {
	return slices.ContainsFunc(slices.Collect(maps.Keys(set)), func(path string) bool { return strings.Contains(path, ".layers.") })
}

func hasControlOfLayer(p *Plan) bool {
	return slices.ContainsFunc(p.Definition.Controls, func(c define.ControlSpec) bool { return hasKeyOfLayer(c.Set) })
}

func setsKeyOfLayer(p *Plan) bool {
	return hasKeyOfLayer(p.Definition.Profiles[string(p.Profile)].Set) || slices.ContainsFunc(p.Axes, func(axis define.Axis) bool {
		return slices.ContainsFunc(axis.Levels, func(level define.Level) bool { return hasKeyOfLayer(level.Set) })
	})
}

func hasVariants(p *Plan) bool {
	return slices.ContainsFunc(p.Axes, func(axis define.Axis) bool { return axis.Key == "" })
}

// mayUseResultsOf selects the plans of the experiment with the given ID, and of the definitions that extend or quote it.
func mayUseResultsOf(id string) func(*Plan) bool {
	return func(p *Plan) bool {
		for d := p.Definition; d != nil; d = d.Base() {
			if d.ID == id {
				return true
			}
		}
		return slices.ContainsFunc(p.Definition.Quotations(), func(q define.Quotation) bool { return strings.HasPrefix(q.Claim, id+".") })
	}
}

// anyMember reports whether the settings of some members meet a condition.
func anyMember(s *scenario.Scenario, has func(*scenario.System) bool) bool {
	return has(&s.System) || slices.ContainsFunc(s.System.Mixed, func(part scenario.Part) bool { return has(part.System) })
}

func keepsPaceWithLayers(s *scenario.Scenario) bool {
	return s.HasLayers() && anyMember(s, func(system *scenario.System) bool { return system.KeepPace })
}

// ofSWIM limits a test to the trials of the SWIM protocol.
func ofSWIM(test func(*scenario.Scenario) bool) func(trial.Spec) bool {
	return func(spec trial.Spec) bool {
		return spec.System["protocol"] == "swim" && correction{affects: test}.affectsTrial(spec)
	}
}

// setsForHeartbeats returns a test of whether a trial of the heartbeat protocol sets a key.
func setsForHeartbeats(key string) func(trial.Spec) bool {
	return func(spec trial.Spec) bool { return spec.System["protocol"] == "heartbeat" && spec.System[key] != nil }
}
