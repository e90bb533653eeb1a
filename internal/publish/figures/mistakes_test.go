package figures

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/publish/draw/figure"
)

// prepareOnly returns the warnings and the error that a definition gets before its first trial.
func prepareOnly(t *testing.T, text, sets string) (string, error) {
	t.Helper()
	d, err := define.ParseQuestion([]byte(text), checkout)
	if err != nil {
		return "", err
	}
	l := newBuiltInLab(t, strings.Fields(sets)...)
	p, err := l.Plan(d)
	if err != nil {
		return "", err
	}
	warnings, err := Prepare(l.Project, []*run.Plan{p})
	return strings.Join(warnings, "\n"), err
}

// withFigure returns a definition with one figure. A protocol period lasts 2 s, or 1 s with the lan preset.
func withFigure(sweep, spec string) string {
	return `title: Detection
system: {protocol: swim, members: 4, wire: {codec: memberlist, count_only: true}}
faults: [{at: 4s, crash: {members: 1}}]
run: {duration: 20s}
trials: 2
measure: [first_detection, verdict_s, group_size, false_detections, false_positives, sent_bytes_mean]
sweep: {` + sweep + "}\nfigures: [{name: f, " + spec + "}]"
}

func TestWrongUnitIsRejectedBeforeAnyTrial(t *testing.T) {
	const periodsAsSeconds = "x: preset, y: first_detection, y_axis: {unit: s}"
	for _, c := range []struct{ preset, spec, set, err, warning string }{
		{"paper", periodsAsSeconds, "", "question:8: figures.0.y_axis.unit: the axis states the unit s, but first_detection is in periods", ""},
		{"paper", periodsAsSeconds, "trials=3", "figures.0.y_axis.unit", ""},
		{"paper", periodsAsSeconds, "preset=lan", "", ""},
		{"lan", periodsAsSeconds, "", "", ""},
		{"lan", periodsAsSeconds, "preset=wan", "", "the axis states the unit s"},
		{"lan", "x: preset, y: verdict_s, y_axis: {unit: 'ms, mean'}", "", "or plot `1000 * mean(verdict_s)`", ""},
		{"lan", "kind: cdf, y: verdict_s, x_axis: {unit: ms}", "", "figures.0.x_axis.unit", ""},
		{"lan", "kind: curve, y: group_size, x_axis: {unit: min}", "", "figures.0.x_axis.unit", ""},
		{"lan", "kind: dots, x: preset, y: verdict_s, y_axis: {unit: ms}", "", "figures.0.y_axis.unit", ""},
		{"lan", "kind: tradeoff, x: verdict_s, y: sent_bytes_mean, x_axis: {unit: ms}", "", "figures.0.x_axis.unit", ""},
		{"lan", "x: preset, y: false_detections, y_axis: {unit: '%'}", "", "write `100 * mean(false_detections)`", ""},
		{"lan", "x: preset, y: false_positives, y_axis: {unit: s}", "", "false_positives is in events", ""},
		{"lan", "x: preset, y: false_positives, y_axis: {unit: per trial}", "", "", ""},
		{"lan", "x: preset, y: fraction(verdict_s < 5), y_axis: {unit: '%'}", "", "is a plain fraction", ""},
		{"lan, paper", "kind: cdf, y: 'where(first_detection, {preset: lan})', series: [], x_axis: {unit: s}", "", "", "the axis states the unit s"},
		{"lan", "x: preset, y: sent_bytes_mean, y_axis: {unit: kB/s}", "", "sent_bytes_mean is in bytes/s", ""},
		{"lan", "x: preset, y: sent_bytes_mean, y_axis: {unit: B/s}", "", "", ""},
		{"lan", "x: preset, y: mean(sent_bytes_mean) / 1000, y_axis: {unit: kB/s}", "", "", ""},
		{"lan", "x: preset, y: 100 * mean(false_detections), y_axis: {unit: '%'}", "", "", ""},
		{"lan", "x: preset, y: 1000 * mean(verdict_s), y_axis: {unit: ms}", "", "", ""},
		{"lan", "x: preset, y: 100 * mean(verdict_s), y_axis: {unit: ms}", "", "", "multiply by 1000"},
		{"lan", "x: preset, y: verdict_s, y_axis: {label: Time in ms}", "", "", "the axis states the unit ms"},
		{"paper", "x: preset, y: [verdict_s, first_detection]", "", "", "the lines have different units"},
	} {
		warnings, err := prepareOnly(t, withFigure("preset: ["+c.preset+"]", c.spec), c.set)
		if c.err != "" {
			assert.ErrorContains(t, err, c.err, c)
			continue
		}
		assert.NoError(t, err, c)
		assert.Contains(t, warnings, c.warning, c)
	}
}

func TestInheritedUnitOnlyGetsAWarning(t *testing.T) {
	warnings, err := prepareOnly(t, "extends: agreement/detection\ntitle: Slower\nsystem: {protocol_period: 2s}", "")
	require.NoError(t, err)
	assert.Contains(t, warnings, "the axis states the unit s")
}

func TestFormulaOverCategoriesWithoutValuesIsRejected(t *testing.T) {
	const formula = ", y: verdict_s, reference: [{label: theory, y: '%s'}]"
	for _, c := range []struct {
		sweep, x, y string
		isRejected  bool
	}{
		{"preset: [lan, wan]", "preset", "2 * x", true},
		{"v: [{name: a}, {name: b, set: {network.loss: 1%}}]", "v", "2 * x", true},
		{"network.latency: [1ms, 50ms]", "latency", "2 * x", true},
		{"preset: [lan, wan]", "preset", "exp(1)", false},
		{"network.loss: [0, 5%]", "loss", "2 * x", false},
		{"network.latency: [1ms, 50ms]", "latency, x_axis: {continuous: true}", "2 * x", false},
	} {
		_, err := prepareOnly(t, withFigure(c.sweep, "x: "+c.x+fmt.Sprintf(formula, c.y)), "")
		if c.isRejected {
			assert.ErrorContains(t, err, "figures.0.reference.0.y: the values of "+c.x+" are categories", c)
		} else {
			assert.NoError(t, err, c)
		}
	}
}

func TestFormulaIsLeftOutIfSetRemovesItsValues(t *testing.T) {
	o := simulate(t, overAxis("network.latency: [0]", "x: latency, reference: [{label: theory, y: 2 * x}]"), "latency=1ms,5ms")
	assert.Empty(t, seriesWithRole(o.Figures[0].What, figure.Analytic))
	assert.Contains(t, o.Figures[0].What.Caption, `The formula "theory" is left out`)
	assert.Contains(t, fmt.Sprint(Warnings(o.Plan)), "this formula is left out")
}
