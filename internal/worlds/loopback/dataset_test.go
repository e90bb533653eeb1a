//go:build unix

package loopback_test

import (
	"math"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/added"
	"github.com/swimlab/swimlab/internal/trial/quantile"
	"github.com/swimlab/swimlab/swim"
)

// hostsOnALine is a dataset whose neighboring hosts have an RTT of 20 ms. It lacks the RTT between its two ends.
type hostsOnALine struct{}

func (hostsOnALine) Len() int { return 4 }

func (hostsOnALine) RTT(i, j int) (time.Duration, bool) {
	hops := max(i-j, j-i)
	if hops == 3 {
		return 0, false
	}
	return time.Duration(hops) * 20 * time.Millisecond, true
}

func openLine(string) (trial.RTTs, error) { return hostsOnALine{}, nil }

func init() {
	predictions := func(_ *struct{}, t added.Trial) func() []float64 {
		return func() (all []float64) {
			for a := range swim.ID(hostsOnALine{}.Len()) {
				for b := range a {
					all = append(all, t.Predict(a, b).Seconds())
				}
			}
			return all
		}
	}
	if _, err := added.Register([]added.Addition{
		added.Measure("predictions", "s", "The predicted RTT of each pair of members.", struct{}{}, predictions, predictions),
	}, "", nil); err != nil {
		panic(err)
	}
}

// Without the delays, the coordinates would predict RTTs near zero. A busy machine only adds delay, so the
// predictions have no upper limit.
func TestCoordinatesLearnTheDelaysOfADataset(t *testing.T) {
	if testing.Short() {
		t.Skip("real time")
	}
	s := spec()
	s.System["members"], s.System["coordinates"] = 4, section{"preset": "serf"}
	s.Network, s.Run["duration"] = section{"dataset": "line", "unmeasured": "shortest_path"}, "2s"
	s.Measure = []string{"coordinate_error", "coordinate_error_over_time", "predictions"}
	s.System["suspicion_mult"] = 100 // A busy machine removes nobody.
	rtts, err := world().ListRTTs(s)
	require.NoError(t, err)
	require.ElementsMatch(t, []float64{0.02, 0.02, 0.02, 0.04, 0.04, 0.06}, rtts)
	expectEventually(t, s, func(t assert.TestingT, seen samples) {
		var errors []float64
		for i, rtt := range rtts {
			assert.Greater(t, seen["predictions"][i], 0.7*rtt)
			errors = append(errors, math.Abs(seen["predictions"][i]/rtt-1))
		}
		assert.InDeltaSlice(t, []float64{quantile.Median(errors)}, seen["coordinate_error"], 1e-6)
	})
}
