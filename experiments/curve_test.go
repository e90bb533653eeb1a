package experiments_test

import (
	"math"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/experiments"
	"github.com/swimlab/swimlab/internal/lab/judge"
)

const (
	smallCluster = "title: Clock\ntrials: 10\nsystem: {protocol: swim, members: 4}\nnetwork: {latency: 1ms}\n"
	smallGrid    = "title: Clock\ntrials: 10\nsystem: {protocol: vivaldi}\nnetwork: {grid: {nodes: 36, spacing: 10ms}}\n"
)

// clockCurve is twice the time in seconds, except that it's NaN at the times that isHidden selects.
func clockCurve(isHidden func(seconds float64) bool) experiments.Addition {
	return experiments.CurveOverTime("clock", "1", "Twice the time.", struct{}{}, func(_ *struct{}, trial experiments.Trial) func() float64 {
		return func() float64 {
			if isHidden(trial.Now().Seconds()) {
				return math.NaN()
			}
			return 2 * trial.Now().Seconds()
		}
	})
}

func TestExpressionsReadACustomCurve(t *testing.T) {
	const claim = "- {statement: s, location: l, known: expected, kind: absolute, tolerance: 2, "
	for _, setup := range []string{smallCluster + "run: {duration: 20s, warmup: 10s}", smallGrid + "run: {duration: 20s}"} {
		results, err := experiments.Run(setup+"\nmeasure: [clock]\nclaims:\n"+
			claim+"id: at, measured: 'mean(at(clock, 7))', published: 14}\n"+
			claim+"id: crossing, measured: 'mean(crossing(clock, 25))', published: 12.5}\n"+
			claim+"id: early, measured: 'mean(at(clock, 2))', published: 6}\n",
			clockCurve(func(seconds float64) bool { return seconds < 3 }))
		require.NoError(t, err)
		curve := results.Trials()[0].Curves["clock"]
		require.Len(t, curve.X, 18, setup)
		assert.Equal(t, []float64{3, 6, 20, 40}, []float64{curve.X[0], curve.Y[0], curve.X[17], curve.Y[17]}, setup)
		claims, err := results.JudgeClaims()
		require.NoError(t, err)
		assert.Equal(t, []judge.Verdict{judge.Reproduced, judge.Reproduced, judge.Undecided},
			[]judge.Verdict{claims[0].Verdict, claims[1].Verdict, claims[2].Verdict}, setup)
	}
}

func TestACustomCurveEndsWithATrialThatStopsEarly(t *testing.T) {
	results, err := experiments.Run(smallCluster+"faults: [{at: 5s, crash: {members: 1}}]\nrun: {duration: 200s, stop_when: removed}\nmeasure: [clock]\n"+
		"claims: [{id: c, statement: s, location: l, known: expected, measured: 'mean(at(clock, 190))', kind: at_most, published: 300}]",
		clockCurve(func(float64) bool { return false }))
	require.NoError(t, err)
	for _, trial := range results.Trials() {
		curve := trial.Curves["clock"]
		assert.InDelta(t, 2*curve.X[len(curve.X)-1], curve.Y[len(curve.Y)-1], 0, "the last point has the value of its own time")
	}
	claims, err := results.JudgeClaims()
	require.NoError(t, err)
	assert.Equal(t, judge.Undecided, claims[0].Verdict)
}

func TestACustomCurveCannotHaveAGap(t *testing.T) {
	for _, setup := range []string{smallCluster, smallGrid} {
		_, err := experiments.Run(setup+"run: {duration: 20s}\nmeasure: [clock]", clockCurve(func(seconds float64) bool { return seconds == 5 }))
		assert.ErrorContains(t, err, "the curve clock is NaN at 5s")
	}
}

func TestACustomCurveSeesWhatEveryDidAtTheSameTime(t *testing.T) {
	latest := experiments.CurveOverTime("latest", "s", "The last call.", struct{}{}, func(_ *struct{}, trial experiments.Trial) func() float64 {
		var last time.Duration
		trial.Every(time.Second, func(now time.Duration) { last = now })
		return func() float64 { return last.Seconds() }
	})
	for _, setup := range []string{smallCluster, smallGrid} {
		results, err := experiments.Run(setup+"run: {duration: 5s}\nmeasure: [latest]", latest)
		require.NoError(t, err)
		curve := results.Trials()[0].Curves["latest"]
		assert.Equal(t, curve.X, curve.Y, setup)
	}
}

func TestShowKnowsWhereACustomCurveEnds(t *testing.T) {
	results, err := experiments.Run(smallCluster+"run: {duration: 20s}\nmeasure: [clock]\nfigures: [{name: line, kind: curve, y: clock}]\n"+
		"tables: [{name: t, columns: [{label: Late, value: 'mean(at(clock, 30))'}]}]", clockCurve(func(float64) bool { return false }))
	require.NoError(t, err)
	assert.Contains(t, captureOutput(t, func() { require.NoError(t, results.Show()) }), "│ – │", "not the last value, 40")
}
