package closedform_test

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/portable"
	"github.com/swimlab/swimlab/internal/worlds/sim"
)

// Whether gossip or probes carry most of an update, the prediction is within 25% of the simulated mean.
func TestUpdatesSpreadWhenExpected(t *testing.T) {
	const tolerance = 0.25
	for _, c := range []struct {
		preset, interval string
		fanout           int
		period           float64
	}{{"lan", "200ms", 3, 1}, {"lan", "200ms", 20, 1}, {"lan", "1s", 2, 1}, {"lan", "5s", 2, 1}, {"wan", "500ms", 4, 5}, {"wan", "10s", 1, 5}} {
		for n, trials := range map[int]int{16: 100, 125: 20, 400: 20} { // Small clusters vary most.
			g, system := group(t, c.preset, n, 0, map[string]any{"gossip_interval": c.interval, "gossip_nodes": c.fanout})
			var periods []float64
			for seed := range uint64(trials) {
				o, err := sim.NewWorld(nil).Run(t.Context(), trial.Spec{
					Seed: 1 + seed, System: system, Network: map[string]any{"latency": "500us"},
					Faults: []any{map[string]any{"at": map[string]any{"uniform": []any{"5s", "15s"}}, "leave": map[string]any{"members": 1}}},
					Run:    map[string]any{"duration": fmt.Sprint(15+10*c.period, "s")}, Measure: []string{"infection_median"},
				})
				require.NoError(t, err)
				periods = append(periods, o.Samples["infection_median"]...)
			}
			require.Len(t, periods, trials)
			simulated, predicted := c.period*portable.Sum(periods)/float64(trials), expectations(g)["an update to half the group"]
			t.Logf("%d members, %+v: predicted %.2f s, simulated %.2f s", n, c, predicted, simulated)
			assert.InEpsilon(t, simulated, predicted, tolerance, "%d members, %+v", n, c)
		}
	}
}

func TestTimeToSpreadIsNeverNegative(t *testing.T) {
	g, _ := group(t, "lan", 2, 0, nil)
	assert.GreaterOrEqual(t, expectations(g)["an update to half the group"], 0.0)
}
