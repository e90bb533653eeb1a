package figures

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
)

func TestPercentOnAPlainFractionGetsAWarning(t *testing.T) {
	const fractions, percentages = "0.05, 0.4", "5%, 40%"
	plot := func(spec string) string { return "figures: [{name: f, " + spec + "}]" }
	value := func(source string) string { return "values: [{id: v, unit: '%', value: '" + source + "'}]" }
	column := func(spec string) string { return "tables: [{name: t, columns: [{" + spec + "}]}]" }
	for _, c := range []struct{ losses, section, want string }{
		{fractions, plot("x: loss, y: flaps, x_axis: {unit: '%'}"), "figures.0.x_axis: the unit is %, but the values of loss are plain fractions, so 40% is drawn as 0.4"},
		{fractions, plot("x: loss, y: flaps, x_axis: {label: Loss (%), scale: log}"), "set `continuous: true`"},
		{fractions, plot("x: loss, y: flaps, x_axis: {unit: '%', continuous: true}"), ""},
		{fractions, plot("x: loss, y: flaps, x_axis: {label: Loss}"), ""},
		{percentages, plot("x: loss, y: flaps, x_axis: {unit: '%'}"), ""},
		{"0.05, 40%", plot("x: loss, y: flaps, x_axis: {unit: '%', continuous: true}"), ""},
		{"0, 40%", plot("x: loss, y: flaps, x_axis: {unit: '%'}"), ""},
		{percentages, plot("x: loss, y: false_detections, y_axis: {unit: '%'}"), "write `100 * mean(false_detections)`"},
		{percentages, plot("x: loss, y: false_detections, y_axis: {label: Failures at 5% (95% CI), unit: 90th percentile}"), ""},
		{percentages, plot("x: loss, y: 100 * mean(false_detections), y_axis: {unit: '%'}"), ""},
		{percentages, plot("kind: dots, x: loss, y: [{label: Failed (%), value: false_detections}]"), "figures.0.y_axis"},
		{percentages, plot("kind: tradeoff, x: false_detections, y: flaps, x_axis: {unit: percent}"), "figures.0.x_axis"},
		{percentages, plot("kind: cdf, y: false_detections, x_axis: {unit: '%'}"), "write `100 * false_detections`"},
		{percentages, plot("kind: cdf, y: flaps, y_axis: {unit: '% of trials'}"), "the y of a cdf is a plain fraction"},
		{percentages, column("label: Loss, unit: '%', value: loss"), "tables.0.columns.0.unit"},
		{percentages, column("label: Flapped (%), value: fraction(flaps > 0)"), "write `100 * fraction(flaps > 0)`"},
		{percentages, column("label: Loss, unit: '%', value: 100 * loss"), ""},
		{percentages, value("1 - mean(flaps) / max(flaps)"), "write `100 * (1 - mean(flaps) / max(flaps))`"},
		{percentages, value("count(flaps > 0) / trials(flaps)"), "values.0.unit"},
		{percentages, value("mean(flaps > 0)"), "values.0.unit"},
		{percentages, value("100% - mean(false_detections)"), "values.0.unit"},
		{percentages, value("100 * (1 - mean(flaps) / max(flaps))"), ""},
		{percentages, value("100 - 100 * mean(flaps) / max(flaps)"), ""},
		{percentages, value("mean(flaps) / (max(flaps) / 100)"), ""},
		{percentages, value("mean(100 * false_detections)"), ""},
		{percentages, value("mean(false_detections) / 1%"), ""},
		{percentages, value("mean(flaps)"), ""},
	} {
		d, err := define.ParseQuestion([]byte(`title: Loss
system: {protocol: swim, members: 8}
run: {duration: 60s}
trials: 2
measure: [flaps, false_detections]
sweep: {network.loss: [`+c.losses+"]}\n"+c.section), checkout)
		require.NoError(t, err, c)
		p, err := newBuiltInLab(t).Plan(d)
		require.NoError(t, err, c)
		warnings := Warnings(p)
		assert.Contains(t, strings.Join(warnings, "\n"), c.want, c)
		assert.Len(t, warnings, min(1, len(c.want)), c)
	}
}
