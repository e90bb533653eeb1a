package tune

import (
	"time"

	"github.com/swimlab/swimlab/internal/lab/closedform"
)

// RTTLimit returns the round-trip time at which indirect probes stop working with this setting, and the rule that sets it.
func (s Setting) RTTLimit(shortRelay bool) (limit time.Duration, rule string) {
	return closedform.RTTLimit(s.ProbeInterval, s.ProbeTimeout, shortRelay)
}

// meanRTT returns the network's mean round-trip time, between sites if it has any. It leaves out datasets and rules.
func (q *Question) meanRTT() time.Duration {
	return 2 * (q.network.Latency.Mean() + q.network.Jitter.Mean() + q.network.BetweenSites.Mean())
}

// speedups returns the factors by which the current probe interval and timeout can be divided, starting with 1.
// The trials wouldn't expose a setting that breaks indirect probes, because they block no links.
func (q *Question) speedups(current Setting) []time.Duration {
	limit, _ := current.RTTLimit(q.system.ShortRelay)
	factors := []time.Duration{1}
	for _, factor := range []time.Duration{2, 4} {
		if q.meanRTT() < limit/factor {
			factors = append(factors, factor)
		}
	}
	return factors
}
