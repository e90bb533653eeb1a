package essay

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestLongerTimeoutsTradeSpeedForAccuracy(t *testing.T) {
	require.Greater(t, MaxLossPercent, 30)
	for loss := 0; loss <= MaxLossPercent; loss += 5 {
		curve, err := MeasureTradeoff(t.Context(), loss)
		require.NoError(t, err)
		t.Logf("%d%% loss: %.3v", loss, curve)
		shortest, longest := curve[0], curve[len(curve)-1]
		assert.InDelta(t, longest.Timeout-shortest.Timeout, longest.Detection-shortest.Detection, 0.5)
		// This is the goal in web/js/tradeoff.js. The essay says that it's out of reach from 30% on.
		meetsGoal := func(p TradeoffPoint) bool { return p.Detection <= 8 && p.FalsePositives < 2 }
		assert.Equal(t, loss < 30, slices.ContainsFunc(curve, meetsGoal), "whether a timeout meets the goal at %d%% loss", loss)
		if loss == 0 {
			assert.Zero(t, shortest.FalsePositives)
		} else {
			assert.Greater(t, shortest.FalsePositives, 2*longest.FalsePositives)
		}
	}
}

func BenchmarkTradeoff(b *testing.B) {
	for b.Loop() {
		_, err := MeasureTradeoff(b.Context(), MaxLossPercent)
		require.NoError(b, err)
	}
}
