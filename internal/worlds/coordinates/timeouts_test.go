package coordinates

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/internal/trial"
)

// tenHosts returns hosts that are 10 ms apart, with another RTT in both directions between hosts 2 and 5.
func tenHosts(between time.Duration) table {
	rtts := make(table, 10)
	for i := range rtts {
		for j := range rtts {
			rtts[i] = append(rtts[i], (time.Duration(i-j) * 10 * time.Millisecond).Abs())
		}
	}
	rtts[2][5], rtts[5][2] = between, between
	return rtts
}

func TestTimeoutsInOneSliceCountAsMissing(t *testing.T) {
	for _, network := range []map[string]any{{}, {"asymmetric": "directed"}, {"unmeasured": trial.ByShortestPath}} {
		s := spec(map[string]any{"neighbours": 4}, "median_relative_error")
		for key, value := range network {
			s.Network[key] = value
		}
		withTimeouts, withGaps := observe(t, s, tenHosts(23*time.Second).open), observe(t, s, tenHosts(0).open)
		assert.Equal(t, 2, withTimeouts.Timeouts, network)
		withTimeouts.Timeouts = 0
		assert.Equal(t, withGaps, withTimeouts, network)
		assert.Zero(t, observe(t, s, tenHosts(10*time.Second).open).Timeouts, network)
	}
}
