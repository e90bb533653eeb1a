package figures

import (
	"math"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestAFigureShowsAnInfiniteRatioAtItsBound(t *testing.T) {
	_, o := runQuestion(t, `title: Slow members
system: {protocol: swim, preset: lan, members: 16}
faults: [{at: 10s, slow: {members: 2, blocked: 8s, normal: 100ms, for: 60s}}]
run: {duration: 80s}
sweep: {config: [{name: swim, set: {system.lifeguard: false}}, {name: lifeguard}]}
trials: 10
measure: [false_positives]
figures:
  - {name: infinite, x: config, y: [{label: Ratio, value: 'mean(baseline(false_positives, {config: swim})) / mean(false_positives)'}]}
  - {name: undefined, x: config, y: [{label: Ratio, value: 'mean(false_positives) / mean(false_positives)'}]}`)
	f := o.Figures[0].What
	require.Equal(t, []float64{1, math.Inf(1)}, f.Series[0].Y)
	assert.NotContains(t, renderForPaper(t, f), "no value")
	data, err := f.CSV()
	require.NoError(t, err)
	assert.Regexp(t, `measured,1,inf,[\d.]+,inf,lifeguard`, string(data))
	assert.Contains(t, renderForPaper(t, o.Figures[1].What), "no value")
}

func TestAPapersFigureNamesARange(t *testing.T) {
	for statistic, isRange := range map[string]bool{"max": true, "mean": false} {
		f, _ := drawDetection(t, "x: pace, where: {members: 4}, y: first_detection_s, statistic: "+statistic)
		assert.Equal(t, isRange, f.Series[0].Remark != "", statistic)
		if svg := renderForPaper(t, f); isRange {
			assert.Contains(t, svg, "(with the range of the 3 trials)<")
		}
	}
}

func TestAColumnWithoutAnIntervalKeepsItsSign(t *testing.T) {
	_, o := runQuestion(t, `title: Short trials
system: {protocol: swim, preset: lan, members: 16}
faults: [{at: {uniform: [10s, 11s]}, crash: {members: 1}}]
run: {duration: 60s}
sweep: {run.duration: [17500ms, 60s]}
trials: 20
measure: [verdict_s]
tables: [{name: t, columns: [{label: Mean, value: mean(verdict_s)}, {label: Max, value: max(verdict_s)}]}]`)
	text, err := o.Tables[0].What.Markdown()
	require.NoError(t, err)
	assert.Regexp(t, `17500 ms[ |]+≥ [\d.]+[ |]+≥ `, string(text))
	assert.Regexp(t, `60 s[ |]+[\d.]+[ |]+[\d.]+ `, string(text))
}

func TestAMeanWhoseIntervalStartsAtZeroKeepsItsSign(t *testing.T) {
	_, o := runQuestion(t, `title: Few trials
system: {protocol: swim, preset: deployed, members: 6, suspicion_mult: 1}
network: {latency: 1ms}
faults: [{at: {uniform: [2s, 6s]}, crash: {members: 1}}]
run: {duration: 7s}
trials: 3
measure: [first_detection_s]
tables: [{name: t, columns: [{label: Mean, value: mean(first_detection_s), interval: true}]}]`)
	text, err := o.Tables[0].What.Markdown()
	require.NoError(t, err)
	assert.Regexp(t, `≥ [\d.]+[ |]+\\\[0, ∞\)`, string(text))
}

func TestAnAxisNamesItsUnitOnce(t *testing.T) {
	for metric, want := range map[string]string{"first_detection_s": "first detection", "messages_sent": "messages sent"} {
		f, _ := drawDetection(t, "x: pace, y: "+metric)
		assert.Equal(t, want, f.Y.Label)
	}
}
