package tune

import (
	"time"

	"github.com/swimlab/swimlab/internal/lab/closedform"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// RTTLimit returns the round-trip time at which indirect probes stop working with this setting.
func (s Setting) RTTLimit() time.Duration {
	return closedform.RTTLimit(s.ProbeInterval, s.ProbeTimeout)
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
	factors := []time.Duration{1}
	for _, factor := range []time.Duration{2, 4} {
		if rtt < current.RTTLimit()/factor {
			factors = append(factors, factor)
		}
	}
	return factors, nil
}
