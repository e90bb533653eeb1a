package settings

import (
	"fmt"
	"maps"
	"sync"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// Setup answers questions about one configuration, so that no code above the worlds has to read its YAML. It decodes
// the sections once, when an answer first needs them, because planning a large sweep can't afford that. It never
// changes, and is safe for concurrent use.
type Setup struct {
	Protocol string
	Dataset  string // with any options, as in "seattle99:3"; empty if there is none

	spec     trial.Spec
	scenario func() *scenario.Scenario
}

// NewSetup resolves a configuration that planning has checked.
func NewSetup(spec trial.Spec) *Setup {
	s := &Setup{spec: spec, scenario: sync.OnceValue(func() *scenario.Scenario { return readScenario(spec) })}
	s.Protocol, _ = spec.System["protocol"].(string)
	s.Dataset, _ = spec.Network["dataset"].(string)
	return s
}

// readScenario returns as much as the simulator can decode of a configuration.
func readScenario(spec trial.Spec) *scenario.Scenario {
	spec, _, _ = trial.Unpool(spec)
	spec.System, spec.Decoded = maps.Clone(spec.System), nil
	delete(spec.System, "peer") // Only real memberlist reads it.
	if spec.System["protocol"] == "swim" {
		if s, err := scenario.Decode(spec); err == nil {
			return s
		}
	}
	s, _ := scenario.DecodeGroup(spec, &anySystem{scenario.NewGroup()})
	return s
}

// Spec returns the configuration as written, to pass to its world.
func (s *Setup) Spec() trial.Spec { return s.spec }

// Scenario returns a cluster's sections with their presets and defaults. For a protocol other than SWIM, the system
// section has only the keys that all protocols share. The caller must not change it.
func (s *Setup) Scenario() *scenario.Scenario { return s.scenario() }

// Members returns a cluster's size at the start, which its sites may determine. It is 0 if there is no cluster.
func (s *Setup) Members() int {
	if members, isGiven := s.spec.System["members"].(int); isGiven {
		return members
	}
	return s.Scenario().System.Members
}

// Sets reports whether the definition gives a key, rather than leaving it to a preset or a default.
func (s *Setup) Sets(path string) bool { return s.spec.Given(path) != nil }

// StopWhen returns the condition that ends a trial early, or "".
func (s *Setup) StopWhen() string {
	condition, _ := s.spec.Run["stop_when"].(string)
	return condition
}

// MayStopEarly reports whether a trial can end before its configured duration.
func (s *Setup) MayStopEarly() bool { return s.StopWhen() != "" || s.Sets("run.check") }

// EstimatesByCoordinates reports whether coordinates fill a dataset's gaps, in place of shortest paths.
func (s *Setup) EstimatesByCoordinates() bool {
	return s.spec.Network["unmeasured"] == trial.ByCoordinates
}

// DeliversInstantly reports whether a simulated cluster's definition leaves out how long messages take.
func (s *Setup) DeliversInstantly() bool {
	if s.spec.World != "simulation" || !isCluster(s.spec) {
		return false
	}
	for _, key := range []string{"latency", "dataset", "jitter", "between_sites"} {
		if s.Sets("network." + key) {
			return false
		}
	}
	for _, rule := range s.Scenario().Network.Rules {
		if !rule.Delay.Zero() {
			return false
		}
	}
	for _, f := range s.Scenario().Faults {
		if f.Rule != nil && !f.Rule.Delay.Zero() {
			return false
		}
	}
	return true
}

// Conditions is equal for two configurations if they differ at most in the protocol and its settings.
func (s *Setup) Conditions() string {
	return fmt.Sprint(s.spec.World, s.spec.System["members"], s.spec.Network, s.spec.Faults, s.spec.Run)
}
