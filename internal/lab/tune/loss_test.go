package tune

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/trial"
)

func TestLossSparesTCPUnlessTheUserChose(t *testing.T) {
	for _, c := range []struct {
		preset  string
		network map[string]any
		want    bool
	}{
		{"lan", map[string]any{"loss": 0.01}, true},
		{"lan", map[string]any{"loss": 0.0}, false},
		{"lan", map[string]any{"loss": 0.3, "loss_harms_streams": true}, false},
		{"lan", map[string]any{"loss": 0.3, "loss_harms_streams": false}, false},
		{"paper", map[string]any{"loss": 0.3}, false},
	} {
		q := Question{Spec: trial.Spec{System: map[string]any{"protocol": "swim", "preset": c.preset, "members": 8}, Network: c.network}}
		got, err := q.sparesTCP()
		require.NoError(t, err)
		assert.Equal(t, c.want, got, c)
	}
}
