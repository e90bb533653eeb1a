package run

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/internal/trial"
)

func TestMismatchNamesTheWarmupCorrectionOnlyIfItFits(t *testing.T) {
	stored := []byte(`{"samples":{"flaps":[5],"messages_sent":[90]}}`)
	seen := func(flaps, sent float64) trial.Observations {
		return trial.Observations{Samples: map[string][]float64{"flaps": {flaps}, "messages_sent": {sent}}}
	}
	withWarmup := trial.Spec{Run: map[string]any{"warmup": "10s"}}
	assert.Contains(t, nameCorrection(withWarmup, stored, seen(2, 90)), "included the warm-up in flaps")
	assert.Empty(t, nameCorrection(withWarmup, stored, seen(7, 90)))
	assert.Empty(t, nameCorrection(withWarmup, stored, seen(2, 80)))
	assert.Empty(t, nameCorrection(trial.Spec{}, stored, seen(2, 90)))
}

func TestMismatchNamesTheTCPCorrectionForMemberlistPresets(t *testing.T) {
	explain := func(system map[string]any) string {
		system["protocol"], system["members"] = "swim", 4
		spec := trial.Spec{World: "simulation", System: system, Network: map[string]any{"latency": "1ms"}, Run: map[string]any{"duration": "9s"}}
		return nameCorrection(spec, nil, trial.Observations{})
	}
	assert.Contains(t, explain(map[string]any{"preset": "deployed"}), "set system.await_fallback to false")
	assert.NotEmpty(t, explain(map[string]any{"preset": "lan", "mixed": []any{map[string]any{"members": 1, "preset": "memberlist-2017"}}}))
	assert.Empty(t, explain(map[string]any{"preset": "lan"}))
	assert.Empty(t, explain(map[string]any{"preset": "deployed", "stream_fallback": false}))
	assert.Empty(t, explain(map[string]any{"preset": "deployed", "await_fallback": true}))
}
