package experiments_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/experiments"
	"github.com/swimlab/swimlab/internal/lab/judge"
)

func TestACustomWaitingTimeIsUnboundedIfTheTrialEndsTooSoon(t *testing.T) {
	late := experiments.WaitingTime("late_s", "s", "One event at 1 s, and one at 40 s.", struct{}{},
		func(_ *struct{}, trial experiments.Trial) func() (times, watched []float64) {
			return func() (times, watched []float64) {
				if trial.Now() < 40*time.Second {
					return []float64{1}, []float64{trial.Now().Seconds()}
				}
				return []float64{1, 40}, nil
			}
		})
	for _, setup := range []string{
		"system: {protocol: swim, members: 4}\nnetwork: {latency: 1ms}", "system: {protocol: vivaldi}\nnetwork: {grid: {nodes: 36, spacing: 10ms}}",
	} {
		for duration, want := range map[string]judge.Verdict{"10s": judge.Undecided, "30s": judge.NotReproduced, "60s": judge.NotReproduced} {
			results, err := experiments.Run("title: Late\n"+setup+"\nrun: {duration: "+duration+"}\ntrials: 10\nmeasure: [late_s]\n"+
				"claims: [{id: c, statement: s, location: l, known: expected, measured: max(late_s), kind: at_most, published: 20}]", late)
			require.NoError(t, err)
			claims, err := results.JudgeClaims()
			require.NoError(t, err)
			assert.Equal(t, want, claims[0].Verdict, "%s for %s", setup, duration)
		}
	}
}
