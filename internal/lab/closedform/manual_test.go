package closedform_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

// docs/tune-a-cluster.md quotes these timeouts.
func TestTimeoutsOfTheTuningGuide(t *testing.T) {
	const confirmed, unconfirmed = "suspicion time-out once confirmed", "suspicion time-out, nobody confirming"
	for _, c := range []struct {
		members  int
		settings map[string]any
		want     map[string]float64
	}{
		{100, nil, map[string]float64{confirmed: 8, unconfirmed: 48}},
		{100, map[string]any{"protocol_period": "500ms", "ping_timeout": "250ms"}, map[string]float64{confirmed: 4, unconfirmed: 24}},
		{3000, map[string]any{"suspicion_mult": 2}, map[string]float64{"suspicion time-out": 6.954}},
	} {
		g, _ := group(t, "lan", c.members, 0, c.settings)
		for quantity, seconds := range c.want {
			assert.InDelta(t, seconds, expectations(g)[quantity], 0.001, "%s with %v", quantity, c.settings)
		}
	}
}
