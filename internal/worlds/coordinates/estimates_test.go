package coordinates

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/internal/trial"
)

func TestNodeWithOnlyEstimatedRTTsMakesNoRequests(t *testing.T) {
	s := withKeys(spec(section{"neighbours": 4, "services": 3, "requests": 2}, "stretch"),
		section{"network.asymmetric": "directed", "network.unmeasured": trial.ByShortestPath, "run.rounds": 1})
	assert.Len(t, observe(t, s, star().open).Samples["stretch"], 2, "only the center has measured an RTT")
}

func TestNearestCentreFoundHasNoValueWithoutAMeasuredChoice(t *testing.T) {
	s := withKeys(spec(section{"neighbours": 2, "data_centres": 3, "servers": 2}, "nearest_centre_found", "rank_agreement"),
		section{"network.unmeasured": trial.ByShortestPath, "run.rounds": 1})
	seen := observe(t, s, star().open)
	assert.Empty(t, seen.Samples["rank_agreement"], "the star's center isn't among the data centers")
	assert.Empty(t, seen.Samples["nearest_centre_found"])
}

// Scaling needs every RTT, and the shortest paths along a chain are exact.
func TestScalingUsesEstimatedRTTs(t *testing.T) {
	chain := make(table, 6)
	for i := range chain {
		if chain[i] = make([]time.Duration, len(chain)); i > 0 {
			chain[i][i-1] = 10 * time.Millisecond
		}
	}
	s := withKeys(spec(section{"neighbours": 2}, "direction_share"), section{"network.unmeasured": trial.ByShortestPath, "run.rounds": 1})
	assert.InDeltaSlice(t, []float64{1, 0, 0, 0, 0, 0}, observe(t, s, chain.open).Series["direction_share"].Y, 1e-6)
}

func TestNearHalfAcceptsANodeThatTheFirstFrameLacks(t *testing.T) {
	r := recording{scattered(12, 0), scattered(12, 0)}
	clear(r[0][3])
	s := withKeys(spec(section{"neighbours": 2, "neighbour_choice": "near_half"}), section{"network.frames": 2})
	assert.NoError(t, World{r.open}.Check(s))
}
