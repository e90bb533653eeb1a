package tune

import (
	"time"

	"github.com/swimlab/swimlab/internal/lab/closedform"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// RTTLimit returns the round-trip time at which indirect probes stop working with this setting, and the rule that sets it.
func (s Setting) RTTLimit(shortRelay bool) (limit time.Duration, rule string) {
	return closedform.RTTLimit(s.ProbeInterval, s.ProbeTimeout, shortRelay)
}

// hasShortRelay reports whether the group's indirect probers give up after the probe timeout.
func (q *Question) hasShortRelay() (bool, error) {
	var system scenario.System
	err := system.Read(q.Spec.System)
	return system.ShortRelay, err
}

// meanRTT returns the network's mean round-trip time, between sites if it has any. It leaves out datasets and rules.
func (q *Question) meanRTT() (time.Duration, error) {
	var network scenario.Network
	if err := trial.Decode("network", q.Spec.Network, &network); err != nil {
		return 0, err
	}
	return 2 * (network.Latency.Mean() + network.Jitter.Mean() + network.BetweenSites.Mean()), nil
}

// speedups returns the factors by which the current probe interval and timeout can be divided, starting with 1.
// The trials wouldn't expose a setting that breaks indirect probes, because they block no links.
func (q *Question) speedups(current Setting) ([]time.Duration, error) {
	rtt, err := q.meanRTT()
	if err != nil {
		return nil, err
	}
	shortRelay, err := q.hasShortRelay()
	if err != nil {
		return nil, err
	}
	limit, _ := current.RTTLimit(shortRelay)
	factors := []time.Duration{1}
	for _, factor := range []time.Duration{2, 4} {
		if rtt < limit/factor {
			factors = append(factors, factor)
		}
	}
	return factors, nil
}
