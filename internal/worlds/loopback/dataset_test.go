//go:build unix

package loopback_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/internal/trial"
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

// Without the delays, the coordinates would predict RTTs near zero, and the error would stay near 1.
func TestCoordinatesLearnTheDelaysOfADataset(t *testing.T) {
	if testing.Short() {
		t.Skip("real time")
	}
	s := spec()
	s.System["members"], s.System["coordinates"] = 4, section{"preset": "serf"}
	s.Network, s.Run["duration"] = section{"dataset": "line", "unmeasured": "shortest_path"}, "2s"
	s.Measure = []string{"coordinate_error", "coordinate_error_over_time"}
	expectEventually(t, s, func(t assert.TestingT, seen samples) {
		assert.InDeltaSlice(t, []float64{0}, seen["coordinate_error"], 0.3)
	})
}
