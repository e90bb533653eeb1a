package live_test

import (
	"testing"
	"testing/synctest"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestRoundTripOfZeroUpdatesTheCoordinate(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		w := &world{T: t} // Its network has no latency.
		a, b := w.start(), w.start()
		defer a.Shutdown()
		defer b.Shutdown()
		_, err := b.Join(t.Context(), a.Addr().String())
		require.NoError(t, err)
		time.Sleep(time.Minute)
		rtt, err := a.RTT("m0", "m1")
		require.NoError(t, err)
		assert.Less(t, rtt, time.Millisecond)
	})
}
