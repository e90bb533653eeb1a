package tune

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/sweep"
)

const perMessage = "faults.0.cpu_exhaustion.per_message"

// oneSlowHost asks about unmodified memberlist with one slow host. keys alternate with their values, as in --set.
func oneSlowHost(t *testing.T, members int, deadline time.Duration, keys ...string) *Question {
	t.Helper()
	q := question(members, deadline, 1.5/float64(members))
	q.Spec.System["preset"], q.Spec.Network = "memberlist", LAN(0)
	for i := 0; i < len(keys); i += 2 {
		require.NoError(t, sweep.Set(&q.Spec, []define.Override{{Key: keys[i], Value: keys[i+1]}}))
	}
	return q
}

// At 20% loss, half the probe interval seems as safe as the default. At 1% it evicts the slow host about 50 times an hour.
func TestAdviceDoesNotDependOnTheLoss(t *testing.T) {
	a := ask(t, oneSlowHost(t, 30, 10*time.Second, "network.loss", "20%", "network.loss_harms_streams", "false"))
	require.NotNil(t, a.Advice)
	assert.Equal(t, Setting{time.Second, 500 * time.Millisecond, 3}, a.Advice.Setting)
	for _, o := range a.Settings {
		if o.ProbeInterval < time.Second {
			assert.Greater(t, o.Lossless.Hour, 20.0, o.Setting)
		}
	}
}

func TestAdviceStaysSafeWhenConditionsImprove(t *testing.T) {
	for name, keys := range map[string][]string{
		"heavy loss":            {"network.loss", "15%"},
		"a hopeless host":       {perMessage, "40ms"},
		"a host that stays out": {"faults.0.cpu_exhaustion.stall.exponential", "1h"},
	} {
		a := ask(t, oneSlowHost(t, 8, 7*time.Second, keys...))
		require.True(t, slices.ContainsFunc(a.Settings, Outcome.MeetsTarget), "%s: a faster setting meets the target", name)
		if a.Advice == nil { // Keeping the current setting is safe.
			continue
		}
		for _, cost := range []string{"14ms", "10ms"} {
			better := oneSlowHost(t, 8, 7*time.Second, perMessage, cost)
			p := better.plans()[2]
			p.trials = 20
			advised, now := outcome(t, better, p, a.Advice.Setting).Slow, outcome(t, better, p, a.Now.Setting).Slow
			assert.False(t, clearlyMore(advised, now), "%s: at %s a message, %v evicts %.0f an hour, not %.0f", name, cost, a.Advice.Setting, advised.Hour, now.Hour)
		}
	}
}

func TestCrashesAreTimedByTheWorseNetwork(t *testing.T) {
	q, s := decoded(t, oneSlowHost(t, 30, 8500*time.Millisecond, "network.loss", "20%")), Setting{time.Second, 500 * time.Millisecond, 3}
	plans := slices.DeleteFunc(q.plans(), func(p plan) bool { return p.crashes == 0 })
	require.True(t, outcome(t, q, plans[0], s).MeetsTarget(), "with loss")
	both := []Outcome{{Setting: s}}
	require.NoError(t, q.try(t.Context(), runner(t), quiet{}, plans, both))
	assert.False(t, both[0].MeetsTarget(), "without loss, 95%% take %v s", both[0].Late)
}

func TestEachConditionIsComparedByItself(t *testing.T) {
	of := func(interval time.Duration, mult int, quiet, slow, lossless float64) Outcome {
		return Outcome{
			Setting: Setting{ProbeInterval: interval, SuspicionMult: mult},
			Quiet:   False{Hour: quiet, seen: quiet}, Slow: False{Hour: slow, seen: slow}, Lossless: False{Hour: lossless, seen: lossless},
		}
	}
	for _, c := range []struct {
		name       string
		now, other Outcome
		want       bool
	}{
		{"better with loss, and harmless without", of(2, 4, 40, 90, 0), of(1, 8, 9, 20, 0), true},
		{"better with loss, but harmful without", of(2, 4, 40, 90, 0), of(1, 8, 9, 20, 50), false},
		{"hastier, and better with loss only by chance", of(2, 4, 6, 6, 0), of(2, 3, 4, 4, 0), false},
		{"hastier, and harmless with loss", of(2, 4, 0, 6, 0), of(2, 3, 0, 4, 0), true},
		{"worse once the hosts are repaired", of(2, 4, 0, 90, 0), of(1, 8, 9, 20, 0), false},
		{"keeps a hopeless host out for longer", of(2, 4, 0, 170, 170), of(1, 8, 0, 100, 100), false},
		{"only more patient", of(2, 4, 0, 170, 170), of(2, 6, 0, 100, 100), true},
	} {
		assert.Equal(t, c.want, c.other.canReplace(c.now, true), c.name)
	}
}
