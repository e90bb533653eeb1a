package virtual_test

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/peer/virtual"
	"github.com/swimlab/swimlab/internal/trial"
)

// ownAndAll runs five trials, and adds up a metric of own timeouts and the metric that also counts gossip.
func ownAndAll(t *testing.T, spec trial.Spec, ownMetric, allMetric string) (own, all float64) {
	spec.Run, spec.Measure = map[string]any{"warmup": "10s", "duration": "200s"}, []string{ownMetric, allMetric}
	for spec.Seed = range 5 {
		seen, err := virtual.Run(t.Context(), t, spec)
		require.NoError(t, err)
		own, all = own+seen.Samples[ownMetric][0], all+seen.Samples[allMetric][0]
	}
	t.Logf("%s %v, %s %v", ownMetric, own, allMetric, all)
	return own, all
}

// Eight members are cut off, and each declares the other eight dead. Somebody's suspicion must time out first
// for each of those, and gossip then saves some of the others from waiting for their own.
func TestOwnTimeoutsExcludeDeathsLearnedByGossip(t *testing.T) {
	spec := aCrash(1)
	spec.Faults = []any{map[string]any{"at": "20s", "partition": map[string]any{"members": 8}}}
	own, all := ownAndAll(t, spec, "own_verdicts_at_impaired", "false_positives")
	assert.Equal(t, 5*8*8.0, all)
	assert.GreaterOrEqual(t, own, 5*8.0)
	assert.Less(t, own, all)
}

// A member that hears nothing suspects healthy members, and gossip is too slow for their refutations to come in time.
func TestHealthyMembersTimeOutIfRefutationsAreSlow(t *testing.T) {
	spec := aCrash(1)
	spec.Faults = []any{map[string]any{"at": "20s", "loss": map[string]any{"ids": []any{1}, "rate": 1, "direction": "in"}}}
	spec.System["stream_fallback"], spec.System["suspicion_mult"], spec.System["gossip_interval"] = false, 1, "5s"
	own, all := ownAndAll(t, spec, "own_verdicts_at_healthy", "false_positives_at_healthy")
	assert.Positive(t, own)
	assert.Less(t, own, all)
}

// The member is blocked for longer than a suspicion lasts, so its own timeouts expire before it can read a refutation.
func TestOwnTimeoutsOfASlowMemberAreCountedApart(t *testing.T) {
	spec := aCrash(1)
	spec.System["lifeguard"] = map[string]any{"lha_probe": true, "lha_suspicion": true, "buddy": true, "s": 0, "beta": 1}
	spec.Faults = []any{map[string]any{"at": "15s", "slow": map[string]any{"members": 1, "blocked": "30s", "normal": "4ms", "for": "200s"}}}
	spec.Run = map[string]any{"warmup": "10s", "duration": "220s"}
	spec.Measure = []string{"false_positives", "false_positives_at_healthy", "own_verdicts_at_healthy", "own_verdicts_at_impaired"}
	seen, err := virtual.Run(t.Context(), t, spec)
	require.NoError(t, err)
	count := func(metric string) float64 { return seen.Samples[metric][0] }
	assert.Positive(t, count("own_verdicts_at_impaired"))
	assert.LessOrEqual(t, count("own_verdicts_at_impaired"), count("false_positives")-count("false_positives_at_healthy"))
	assert.LessOrEqual(t, count("own_verdicts_at_healthy"), count("false_positives_at_healthy"))
}
