package judge

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/trial"
)

// restarted makes 20 trials that each have one value of verdict_s between 1 and 2, or none, and these restarts.
func restarted(hasValue bool, restarts trial.Restarts) []trial.Observations {
	trials := repeated(20, metrics{"verdict_s": {}})
	if hasValue {
		trials = waited("verdict_s", 20, 0)
	}
	for i := range trials {
		trials[i].AddRestarts("verdict_s", restarts)
	}
	return trials
}

func TestCrashesThatARestartEndedAreMissing(t *testing.T) {
	some, quick := restarted(true, trial.Restarts{TooSoon: 1, Measured: 1}), restarted(true, trial.Restarts{TooSoon: 4})
	long, uncounted := restarted(true, trial.Restarts{Measured: 1}), restarted(true, trial.Restarts{})
	for _, c := range []struct {
		spec        define.ClaimSpec
		want, today Verdict // with the crashes as missing, and without them
	}{
		{bounded("at_most", "max(verdict_s)", 5), Undecided, Reproduced},
		{bounded("at_most", "quantile(verdict_s, 0.8)", 5), Undecided, Reproduced},
		{bounded("at_least", "fraction(verdict_s < 5)", 0.7), Undecided, Reproduced},
		{bounded("at_least", "max(verdict_s)", 5), Undecided, NotReproduced},
		{condition("count(verdict_s > 5) == 0"), Undecided, Reproduced},
		{bounded("at_most", "max(verdict_s)", 1.5), NotReproduced, NotReproduced},
		{bounded("at_most", "mean(verdict_s)", 5), Reproduced, Reproduced},
	} {
		r := withFault("restart", some)
		got := judgedOn(t, r, c.spec)
		assert.Equal(t, c.want, got.Verdict, "%s: %s", c.spec.Measured, got.Reason)
		assert.Contains(t, got.Reason, "leave out 20 of 40 crashes, whose member restarted")
		assert.Contains(t, got.Reason, "restart.down, or measure flaps")
		for _, trials := range [][]trial.Observations{quick, long, uncounted} {
			other := judgedOn(t, withFault("restart", trials), c.spec)
			assert.Equal(t, c.today, other.Verdict, "%s: %s", c.spec.Measured, other.Reason)
			assert.NotContains(t, other.Reason, "restart")
			assert.Equal(t, [3]any{other.Measured, other.Low, other.High}, [3]any{got.Measured, got.Low, got.High}, "no estimate changes")
		}
		c.spec.Required = true
		assert.Equal(t, c.today, judgedOn(t, r, c.spec).Verdict, "required: %s", c.spec.Measured)
	}
}

func TestARequiredClaimCountsOnlyEventsThatNeverCameAsLate(t *testing.T) {
	trials := restarted(true, trial.Restarts{TooSoon: 3, Measured: 1})
	trials[0].Omit("verdict_s", 1)
	r, spec := withFault("restart", trials), bounded("at_most", "median(verdict_s)", 5)
	assert.Equal(t, Undecided, judgedOn(t, r, spec).Verdict)
	spec.Required = true
	assert.Equal(t, Reproduced, judgedOn(t, r, spec).Verdict)
}

func TestAConfigurationThatRestartsLeftWithoutValuesDecidesNothing(t *testing.T) {
	const cut, each = "where(verdict_s, {n: 10})", `by(verdict_s, "n")`
	r := withFault("restart", restarted(false, trial.Restarts{TooSoon: 4}), restarted(true, trial.Restarts{Measured: 1}))
	for _, c := range []struct {
		spec define.ClaimSpec
		want Verdict
	}{
		{bounded("at_most", "max("+cut+")", 5), Undecided},
		{bounded("at_most", "mean("+cut+")", 5), Undecided},
		{bounded("at_most", "max(verdict_s)", 5), Undecided},
		{bounded("at_least", "max(verdict_s)", 0.5), Undecided},
		{bounded("at_least", "fraction("+each+" < 5)", 0.5), Undecided},
		{bounded("at_most", "max(verdict_s)", 1.5), NotReproduced},
		{bounded("at_most", "max("+each+")", 1.5), NotReproduced},
		{bounded("at_most", "max(where(verdict_s, {n: 20}))", 5), Reproduced},
		{bounded("at_most", "count("+cut+")", 0), Reproduced},
	} {
		got := judgedOn(t, r, c.spec)
		assert.Equal(t, c.want, got.Verdict, "%s: %s", c.spec.Measured, got.Reason)
		assert.Equal(t, c.want == Undecided, got.Doubt == endedTooSoon, got.Reason)
	}
	notes := r.DescribeGaps("verdict_s")
	require.Len(t, notes, 1)
	assert.Contains(t, notes[0], "80 of 100 crashes")
	assert.Contains(t, notes[0], "(at worst 80 of 80, in n=10). To include them, raise restart.down")
}

func TestQuickRestartsDoNotExcuseACrashThatWasNeverDetected(t *testing.T) {
	trials := restarted(false, trial.Restarts{TooSoon: 4})
	for i := range trials {
		trials[i].Omit("verdict_s", 1)
	}
	assert.Equal(t, NotReproduced, judgedOn(t, withFault("restart", trials), bounded("at_most", "max(verdict_s)", 20)).Verdict)
}

func TestAnEmptySampleIsExplainedByTheTrialsCountOfRestarts(t *testing.T) {
	for _, metric := range []string{"verdict_s", "unremoved"} {
		judged := func(leave bool, restarts trial.Restarts) Claim {
			trials := repeated(20, metrics{metric: {}})
			trials[0].AddRestarts(metric, restarts)
			r := observed(trials)
			r.Plan.Cells[0].Spec.Faults = []any{map[string]any{"restart": map[string]any{"same_name": true, "leave": leave}}}
			return judgedOn(t, r, bounded("at_most", "max("+metric+")", 5))
		}
		assert.Equal(t, endedTooSoon, judged(false, trial.Restarts{TooSoon: 1}).Doubt, metric)
		assert.Contains(t, judged(true, trial.Restarts{}).Doubt, "nothing to measure", metric)
		assert.Equal(t, NotReproduced, judged(false, trial.Restarts{}).Verdict, "older stored results keep their outcomes")
	}
}
