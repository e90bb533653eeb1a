package cli

import (
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/closedform"
	"github.com/swimlab/swimlab/internal/lab/tune"
)

func TestTuneSaysThatOnlyUDPIsLost(t *testing.T) {
	for _, sparesTCP := range []bool{true, false} {
		now := tune.Outcome{Setting: tune.Setting{ProbeInterval: time.Second, SuspicionMult: 4}, Crashes: 100, Late: 9}
		a := &tune.Answer{Settings: []tune.Outcome{now}, Now: now, SparesTCP: sparesTCP}
		var out strings.Builder
		require.NoError(t, (&session{format: "text"}).printAdvice(&out, a, subject{preset: "lan"}))
		assert.Equal(t, sparesTCP, strings.Contains(out.String(), "network.loss_harms_streams=true"))
	}
}

func TestExpectSaysThatOnlyUDPIsLost(t *testing.T) {
	notes := func(preset string, loss float64) string {
		group, err := closedform.NewGroup(map[string]any{"protocol": "swim", "preset": preset, "members": 8}, loss)
		require.NoError(t, err)
		return strings.Join(group.LossNotes(), " ")
	}
	assert.Contains(t, notes("lan", 0.1), "Only UDP packets are lost")
	assert.Empty(t, notes("lan", 0))
	assert.Empty(t, notes("paper", 0.1))
}
