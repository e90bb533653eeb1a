package tune

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestWhichMultipliersDisableTheAdaptiveTimeout(t *testing.T) {
	for _, c := range []struct {
		name          string
		members, mult int
		system        map[string]any
		want          bool
	}{
		{"more than the members", 6, 7, nil, true},
		{"as many as the members", 6, 6, nil, false},
		{"the default with three members", 3, 4, nil, true},
		{"two members never have it", 2, 4, nil, false},
		{"no Lifeguard", 6, 7, map[string]any{"preset": "deployed"}, false},
		{"a fixed number of confirmations", 6, 7, map[string]any{"lifeguard": map[string]any{"k_from_alpha": false}}, false},
	} {
		q := question(c.members, time.Minute, 0)
		for key, value := range c.system {
			q.Spec.System[key] = value
		}
		assert.Equal(t, c.want, decoded(t, q).disablesAdaptiveTimeout(Setting{time.Second, time.Second / 2, c.mult}), c.name)
	}
}

func TestChoicePrefersTheAdaptiveTimeout(t *testing.T) {
	const members = 6
	of := func(mult, inTime int, evictions float64) Outcome {
		return Outcome{
			Setting: Setting{ProbeInterval: time.Second, SuspicionMult: mult}, DisablesAdaptiveTimeout: mult > members,
			Crashes: 100, InTime: inTime, Slow: False{Hour: evictions, seen: evictions},
		}
	}
	choice := func(all ...Outcome) int { return choose(all, true).SuspicionMult }
	assert.Equal(t, 6, choice(of(4, 9, 0), of(7, 99, 0), of(6, 99, 0), of(5, 99, 0)), "the most patient one that keeps it")
	assert.Equal(t, 7, choice(of(4, 9, 0), of(7, 99, 0), of(6, 9, 0)), "no other is in time")
	assert.Equal(t, 7, choice(of(4, 9, 0), of(7, 99, 0), of(6, 99, 5)), "the other evicts more than the current one")
	assert.Equal(t, 7, choice(of(4, 99, 90), of(7, 99, 0), of(6, 99, 80)), "the others evict clearly more")
	assert.Equal(t, 6, choice(of(4, 99, 90), of(7, 99, 2), of(6, 99, 3)), "the other evicts about as many")
	assert.Equal(t, 7, choice(of(7, 99, 0), of(6, 99, 0)), "current settings that meet the target stay")
}

func TestSmallClusterIsAdvisedToKeepTheAdaptiveTimeout(t *testing.T) {
	a := ask(t, question(4, 5*time.Second, 0))
	require.NotNil(t, a.Advice)
	assert.NotEqual(t, a.Now.Setting, a.Advice.Setting)
	assert.LessOrEqual(t, a.Advice.SuspicionMult, 4)
	assert.False(t, a.Advice.DisablesAdaptiveTimeout)
	alternatives := 0
	for _, o := range a.Settings {
		if o.DisablesAdaptiveTimeout && o.MeetsTarget() && o.patience() > a.Advice.patience() {
			alternatives++
		}
	}
	assert.Positive(t, alternatives, "a more patient setting without the adaptive timeout was tried, and met the target")
}
