package run

import (
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// This file describes which trials and metrics the corrections to coordinates can change.

var (
	baselineErrors   = strings.Fields("dedicated_error dedicated_error_ms dedicated_error_over_time dedicated_error_ms_over_time")
	coordinateErrors = append(strings.Fields("coordinate_error coordinate_error_ms coordinate_error_over_time coordinate_error_ms_over_time"), baselineErrors...)
	distanceMetrics  = strings.Fields("messages_distance_ms messages_by_distance bytes_distance_ms bytes_by_distance")
)

// keepsCoordinates includes coordinates that only fill acks, if their digits affect the compressed size.
func keepsCoordinates(s *scenario.Scenario) bool {
	wire := s.System.Wire
	return s.System.Coordinates != nil || wire.CarriesCoordinates() && wire.Compress && wire.CompressEvery <= 1
}

func restartsUnderSameName(s *scenario.Scenario) bool {
	return slices.ContainsFunc(s.Faults, keepsNames)
}

// mayChangeMembers is false if the initial members, and only they, are certain to run for the whole trial.
func mayChangeMembers(s *scenario.Scenario) bool {
	return s.System.StopWhenExcluded || s.System.Layers != nil || slices.ContainsFunc(s.Faults, func(f scenario.Fault) bool {
		return f.Crash != nil || f.Leave != nil || f.Churn != nil || f.Restart != nil || f.Behave != nil || f.Join != nil
	})
}

// addsDelay reports whether a fault delays messages, or permanent settings add to a dataset's RTTs.
func addsDelay(s *scenario.Scenario) bool {
	delays := func(r scenario.RuleFault) bool { return !r.Delay.Zero() || r.Reorder > 0 }
	return s.Network.Dataset != "" && (!s.Network.BetweenSites.Zero() || slices.ContainsFunc(s.Network.Rules, delays)) ||
		slices.ContainsFunc(s.Faults, func(f scenario.Fault) bool { return f.Rule != nil && delays(*f.Rule) })
}

// hasCutOffDelay reports whether any part of the true RTT comes from a normal distribution that is cut off at 0.
func hasCutOffDelay(s *scenario.Scenario) bool {
	n := &s.Network
	return n.Latency.IsCutOff() || n.Jitter.IsCutOff() || n.BetweenSites.IsCutOff() ||
		slices.ContainsFunc(n.Rules, func(r scenario.RuleFault) bool { return r.Delay.IsCutOff() }) ||
		slices.ContainsFunc(s.Faults, func(f scenario.Fault) bool { return f.Rule != nil && f.Rule.Delay.IsCutOff() })
}

// serfSetting returns the value that a trial gives to a key of Vivaldi's serf preset, or nil.
func serfSetting(spec trial.Spec, key string) any {
	section := spec.System
	if within, is := section["coordinates"].(map[string]any); is {
		section = within
	}
	if section["preset"] != "serf" {
		return nil
	}
	return section[key]
}

func estimatesRTTs(spec trial.Spec) bool {
	choice := spec.Network["unmeasured"]
	return spec.System["protocol"] != "swim" && (choice == trial.ByShortestPath || choice == trial.ByCoordinates)
}
