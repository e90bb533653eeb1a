package coordinates

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/internal/trial"
)

// star has the pings of host 0 to 19 others, and so lacks 90 % of its pairs.
func star() table {
	pings := make(table, 20)
	for i := range pings {
		pings[i] = make([]time.Duration, len(pings))
		pings[0][i] = time.Duration(7*i) * time.Millisecond
	}
	return pings
}

func TestVivaldiSaysHowManyPairsItsErrorLeavesOut(t *testing.T) {
	with := func(choice string) trial.Spec {
		s := spec(map[string]any{"height": false, "neighbours": 8}, "median_relative_error")
		if choice != "" {
			s.Network["unmeasured"] = choice
		}
		return s
	}
	plain := observe(t, with(""), star().open)
	assert.InDelta(t, 0.9, plain.Unjudged, 1e-12)
	assert.Zero(t, plain.Unmeasured)
	assert.Less(t, one(t, plain, "median_relative_error"), 0.01, "a star fits any space")

	filled := observe(t, with(trial.ByShortestPath), star().open)
	assert.InDelta(t, 0.9, filled.Unmeasured, 1e-12)
	assert.InDelta(t, 0.9, filled.Unjudged, 1e-12)
	assert.Greater(t, one(t, filled, "median_relative_error"), 0.05, "the ways through its centre fit no plane")
	assert.Equal(t, 21*time.Millisecond, started(t, with(trial.ByShortestPath), star().open).hosts.at(1, 2))

	world := World{star().open}
	assert.ErrorContains(t, world.Check(with(trial.Refuse)), "network.unmeasured: 90% of the host pairs in test were not measured")
	assert.ErrorContains(t, world.Check(with("worst")), "expected refuse, shortest_path or coordinates")
	assert.Zero(t, observe(t, with(""), scattered(20, 0).open).Unjudged)
}
