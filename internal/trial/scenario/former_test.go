package scenario

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestFormerKeysMeanWhatThePresentOnesDo(t *testing.T) {
	read := func(section map[string]any) (s System) {
		section["protocol"], section["members"], section["stop_when_excluded"] = "swim", 8, false
		require.NoError(t, s.Read(section))
		return s
	}
	assert.Equal(t,
		read(map[string]any{"precedence": "deployed", "log10": true, "suspicion_without_gossip": true}),
		read(map[string]any{"order": "deployed", "refute_confirm": true, "common_log": true, "lone_suspicion": true}))
	assert.False(t, read(map[string]any{"preset": "deployed", "launder_suspicions": false}).PushPullConfirms)

	fixed := read(map[string]any{"preset": "fixed", "refute_confirm": true})
	assert.True(t, fixed.Log10 && !fixed.PushPullConfirms && !fixed.KeepPace && !fixed.LossyQueue)
}
