package figures

import (
	"math"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/publish/draw/figure"
)

func labelsOfTicks(a figure.Axis) (labels []string) {
	for _, tick := range a.Ticks {
		labels = append(labels, tick.Label)
	}
	return labels
}

func TestHeatMapHasTheNumbersOfTheSameXYFigure(t *testing.T) {
	o := diceOutcome(t, "figures:\n", "figures:\n  - {name: heat, kind: heatmap, x: sides, y: wait}\n", "sides: [2, 4, 6]", "sides: [6, 2, 4]")
	f := o.figure(t, "dice-wait-heat")
	assert.Equal(t, []string{"2", "4", "6"}, labelsOfTicks(f.X))
	assert.Equal(t, []string{"fair dice", "loaded dice"}, labelsOfTicks(f.Heatmap.Rows))
	assert.Equal(t, []string{"sides", "variant", "wait (throws)"}, []string{f.X.Title(), f.Heatmap.Rows.Title(), f.Y.Title()})
	fair := series(t, o.figure(t, "dice-wait"), "fair dice")
	for i, cell := range f.Heatmap.Cells[:3] {
		assert.Equal(t, figure.Estimate{Value: fair.Y[i], Low: fair.Low[i], High: fair.High[i]}, cell.Estimate)
	}
}

func TestHeatMapKeepsMissingAndInfiniteValues(t *testing.T) {
	const heat = "figures:\n  - {name: heat, kind: heatmap, x: sides, y: 'sqrt(mean(wait) * (sides - 4)) / (6 - sides)'}\n"
	f := diceOutcome(t, "figures:\n", heat).figure(t, "dice-wait-heat")
	assert.True(t, math.IsNaN(f.Heatmap.Cells[0].Value))
	assert.Zero(t, f.Heatmap.Cells[1].Value)
	assert.True(t, math.IsInf(f.Heatmap.Cells[2].Value, 1))
	assert.Contains(t, f.Caption, "A white cell has no value.")
}

func TestHeatMapGetsPanelsForAnAddedAxis(t *testing.T) {
	o := simulate(t, overAxis("members: [4, 6], ping_req_members: [1, 2]", "kind: heatmap, x: members"), "network.loss=0,10%")
	f := o.Figures[0].What
	assert.Equal(t, []string{"loss"}, f.PanelColumns)
	require.Len(t, f.Panels, 2)
	assert.Len(t, f.Panels[1].Heatmap.Cells, 4)
	assert.NotEqual(t, f.Panels[0].Heatmap.Values(), f.Panels[1].Heatmap.Values())
}

func TestHeatMapMarksValuesThatLeaveOutEvents(t *testing.T) {
	const question = `title: Crashes
system: {protocol: swim, preset: paper, members: 8}
faults: [{at: 10s, crash: {members: 4}}]
sweep: {run.duration: [14s, 60s], ping_req_members: [1, 2]}
trials: 3
measure: [first_detection]
figures: [{name: f, kind: heatmap, x: duration, y: first_detection, show: []}]`
	cells := simulate(t, question).Figures[0].What.Heatmap.Cells
	assert.Equal(t, []string{"≥ ", ""}, []string{cells[0].Sign, cells[1].Sign})
	assert.Zero(t, cells[0].High, "no interval was asked for")
}

func TestHeatMapTakesTheOnlyRemainingAxisForItsRows(t *testing.T) {
	for _, third := range []string{"where: {c: 1}", "where: {c: [1]}", "facet: c", "panels: c", "series: b"} {
		d, err := define.ParseQuestion([]byte(overAxis("a: [1, 2], b: [1, 2], c: [1, 2], d: [1]", "kind: heatmap, x: a, "+third)), checkout)
		require.NoError(t, err, third)
		assert.Equal(t, []string{"b"}, d.Figures[0].Series, third)
	}
}

func TestHeatMapRejectsKeysThatDoNotApply(t *testing.T) {
	for spec, message := range map[string]string{
		"series: b":                             "figures.0.x: missing",
		"x: a":                                  "figures.0.series: a heat map has one axis for its rows, but could use b or c",
		"x: a, series: [b, c]":                  "could use b or c",
		"x: a, where: {b: 1, c: 1}":             "figures.0.series: a heat map needs a second axis",
		"x: a, series: a":                       "a is already used",
		"x: a, series: b, x_axis: {scale: log}": "figures.0.x_axis: a heat map has a column for each value",
		"x: a, series: b, x_axis: {continuous: true}":      "figures.0.x_axis.continuous: not supported",
		"x: a, series: b, show: [trials]":                  "figures.0.show: `kind: heatmap` can show only",
		"x: a, series: b, bins: 3":                         "figures.0.bins",
		"x: a, series: b, reference: [{label: one, y: x}]": "cannot draw formulas",
	} {
		_, err := define.ParseQuestion([]byte(overAxis("a: [1, 2], b: [1, 2], c: [1, 2]", "kind: heatmap, "+spec)), checkout)
		assert.ErrorContains(t, err, message, spec)
	}
}
