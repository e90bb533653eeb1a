package closedform_test

import (
	"fmt"
	"regexp"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/closedform"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/worlds/sim"
)

// Members 0 and 1 can reach each other only through indirect probers.
func TestIndirectProbesWorkUpToTheStatedRTT(t *testing.T) {
	type section = map[string]any
	for _, preset := range []string{"memberlist", "lan"} {
		for _, interval := range []string{"1s", "2s", "4s"} {
			system := section{"protocol": "swim", "preset": preset, "members": 8, "protocol_period": interval, "lifeguard": section{"lha_probe": false}}
			g, err := closedform.NewGroup(system, 0)
			require.NoError(t, err)
			limit, err := time.ParseDuration(regexp.MustCompile(`below (\S+):`).FindStringSubmatch(g.LatencyNote())[1])
			require.NoError(t, err)
			failedProbes := func(rtt time.Duration) float64 {
				cut := section{"from": section{"ids": []any{0}}, "to": section{"ids": []any{1}}, "both_ways": true, "block": "everything"}
				o, err := sim.NewWorld(nil).Run(t.Context(), trial.Spec{
					System: system, Network: section{"latency": (rtt / 2).String(), "rules": []any{cut}},
					Run: section{"duration": "60s"}, Measure: []string{"probe_failures"},
				})
				require.NoError(t, err)
				return o.Samples["probe_failures"][0]
			}
			name := fmt.Sprintf("%s with %s: %v", preset, interval, limit)
			assert.Zero(t, failedProbes(limit-limit/25), name)
			assert.Positive(t, failedProbes(limit+limit/25), name)
		}
	}
}
