package figures

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/publish/draw/figure"
)

func warnOfFigure(t *testing.T, sweep, spec string) string {
	t.Helper()
	d, err := define.ParseQuestion([]byte(`title: Detection
system: {protocol: swim, members: 8}
network: {latency: 1ms}
faults: [{at: 10s, crash: {members: 1}}]
run: {duration: 60s}
trials: 2
measure: [first_detection, healthy_removal_s, group_size]
sweep: {`+sweep+"}\nfigures: [{name: f, "+spec+"}]"), checkout)
	require.NoError(t, err)
	p, err := newBuiltInLab(t).Plan(d)
	require.NoError(t, err)
	return strings.Join(Warnings(p), "\n")
}

func TestAxisWithAnotherUnitOfTimeGetsAWarning(t *testing.T) {
	const paper, lan, both = "preset: [paper]", "preset: [lan]", "preset: [lan, wan]" // Periods last 2 s, 1 s, and 1 s or 5 s.
	const periods = "x: preset, y: first_detection, "
	for _, c := range []struct{ sweep, spec, want string }{
		{paper, periods + "y_axis: {unit: s}", "question:9: figures.0.y_axis: the axis states the unit s, but first_detection is in periods"},
		{paper, periods + "y_axis: {label: Detection (seconds)}", "plot `2 * mean(first_detection)`"},
		{paper, periods + "y_axis: {label: Seconds until detection}", "states the unit Seconds"},
		{paper, periods + "y_axis: {label: 'Detection in seconds, mean'}", "states the unit seconds"},
		{paper, periods + "y_axis: {label: Detection time / s}", "states the unit s"},
		{paper, periods + "y_axis: {unit: protocol periods}", ""},
		{paper, periods + "y_axis: {label: Detection (min), unit: periods}", ""},
		{paper, "x: preset, y: '2 * mean(first_detection)', y_axis: {unit: s}", ""},
		{lan, periods + "y_axis: {unit: s}", ""},
		{lan, periods + "y_axis: {unit: ms}", "plot `1000 * mean(first_detection)`"},
		{both, periods + "y_axis: {unit: s}", "change the axis's unit to periods"},
		{both, periods + "where: {preset: lan}, y_axis: {unit: s}", ""},
		{paper, "x: preset, y: healthy_removal_s, y_axis: {unit: periods}", "plot `0.5 * mean(healthy_removal_s)`"},
		{paper, "x: preset, y: [healthy_removal_s, first_detection]", "the lines have different units: healthy_removal_s is in s, but first_detection is in periods; draw them in separate figures, or plot `2 * mean"},
		{paper, "x: preset, y: [healthy_removal_s, first_detection], y_axis: {unit: periods}", "the lines have different units"},
		{paper, "x: preset, y: [first_detection, healthy_removal_s, 'count(first_detection)']", "the lines have different units"},
		{lan, "x: preset, y: [first_detection, healthy_removal_s, 'count(first_detection)']", ""},
		{paper, "x: preset, y: [first_detection, 'count(first_detection)']", ""},
		{paper, "x: preset, y: [{label: Seconds to detect, value: median(first_detection)}]", "states the unit Seconds"},
		{paper, "x: preset, y: [{label: Seconds, value: median(first_detection)}]", "states the unit Seconds"},
		{paper, "x: preset, y: healthy_removal_s, y_axis: {label: 'Lag: periods without an ack'}", ""},
		{paper, "kind: cdf, y: [healthy_removal_s, first_detection]", "the lines have different units"},
		{paper, "kind: dots, y: [healthy_removal_s, first_detection]", "the lines have different units"},
		{lan, "x: preset, y: [healthy_removal_s, first_detection]", ""},
		{paper, periods + "y_axis: {unit: 's, mean'}", "states the unit s,"},
		{paper, periods + "y_axis: {unit: 's (mean)'}", "states the unit s,"},
		{paper, periods + "y_axis: {unit: 'periods, min'}", ""},
		{paper, "x: preset, y: 'mean(healthy_removal_s) * 100', y_axis: {unit: ms}", "multiplies a time in s by 100; to convert it, multiply by 1000"},
		{paper, "x: preset, y: 'mean(healthy_removal_s / 1000)', y_axis: {unit: ms}", "multiply by 1000"},
		{paper, "x: preset, y: 'mean(first_detection) / 2', y_axis: {unit: s}", "multiply by 2"},
		{both, "x: preset, y: '5 * mean(first_detection)', y_axis: {unit: s}", "the length of a period varies"},
		{paper, "x: preset, y: 'mean(healthy_removal_s) * 1000', y_axis: {unit: ms}", ""},
		{paper, "x: preset, y: 'mean(healthy_removal_s) * 0.0167', y_axis: {unit: min}", ""},
		{paper, "x: preset, y: 'mean(healthy_removal_s) * 500', y_axis: {unit: ms}", ""},
		{paper, "x: preset, y: 'mean(healthy_removal_s) / 100', y_axis: {unit: s}", ""},
		{paper, "x: preset, y: '1000 * mean(healthy_removal_s) / 10', y_axis: {unit: ms}", ""},
		{paper, "kind: dots, x: preset, y: [healthy_removal_s, first_detection]", ""},
		{paper, "kind: dots, " + periods + "y_axis: {unit: s}", "first_detection is in periods"},
		{paper, "kind: cdf, y: first_detection, x_axis: {unit: s}", "figures.0.x_axis"},
		{paper, "kind: tradeoff, x: first_detection, y: healthy_removal_s, x_axis: {unit: s}", "figures.0.x_axis"},
		{paper, "kind: curve, y: group_size, x_axis: {unit: periods}", "the time of group_size is in s"},
		{lan, "kind: curve, y: group_size, x_axis: {unit: periods}", ""},
	} {
		warnings := warnOfFigure(t, c.sweep, c.spec)
		assert.Contains(t, warnings, c.want, c)
		assert.Equal(t, c.want == "", warnings == "", "%v: %s", c, warnings)
	}
}

func TestPublishedFractionsOnAnAxisOfPercentagesGetAWarning(t *testing.T) {
	const spec = "x: loss, y: first_detection, published: [{label: then, known: read, points: [[%s, 2]]}]"
	assert.Contains(t, warnOfFigure(t, "network.loss: [0%, 30%]", fmt.Sprintf(spec, "0.3")), "figures.0.published.0.points: on an axis of percentages")
	assert.Empty(t, warnOfFigure(t, "network.loss: [0%, 30%]", fmt.Sprintf(spec, "1")))
}

func TestAxisOfPercentagesIsNamedAndGivesAFormulaItsFractions(t *testing.T) {
	const text = `title: Loss
system: {protocol: swim, members: 4}
network: {latency: 1ms}
run: {duration: 10s}
trials: 2
sweep: {network.loss: [%s]}
measure: [sent_mean]
figures:
  - {name: plot, x: loss, y: sent_mean, reference: [{label: tenfold, y: 10 * x}], published: [{label: then, known: read, points: [[%s, 7]]}]}`
	for _, c := range []struct{ losses, published, set, want string }{
		{"0%, 1%, 30%", "2", "", "measured 0 0%|measured 1 1%|measured 2 30%|analytic 0 0 0%|analytic 1 0.1 1%|analytic 2 3 30%|published 2 7 30%"},
		{"0.3, 1%", "0", "", "measured 0 0.3|measured 1 1%|analytic 0 3 0.3|analytic 1 0.1 1%|published 0 7 0.3"},
		{"0, 0.01, 0.3", "0.3", "loss=1%,30%", "measured 0 1%|measured 1 30%|analytic 0 0.1 1%|analytic 1 3 30%|published 1 7 30%"},
	} {
		o := simulate(t, fmt.Sprintf(text, c.losses, c.published), strings.Fields(c.set)...)
		rows := readCSVs(t, o)["figure question-plot"]
		require.Equal(t, []string{"series", "role", "x", "y", "low", "high", "x_label"}, rows[0])
		var got []string
		for _, row := range rows[1:] {
			if row[1] == string(figure.Measured) {
				row[3] = ""
			}
			got = append(got, strings.Join(strings.Fields(fmt.Sprint(row[1], " ", row[2], " ", row[3], " ", row[6])), " "))
		}
		assert.Equal(t, c.want, strings.Join(got, "|"))
		assert.Empty(t, Warnings(o.Plan))
	}
}

func TestBuiltInFiguresAndTablesHaveNoWarnings(t *testing.T) {
	l := newBuiltInLab(t)
	definitions, err := l.Discover()
	require.NoError(t, err)
	for _, d := range definitions {
		if d.Control() != nil {
			continue
		}
		p, err := l.Runner.Outline(d, l.Request)
		require.NoError(t, err)
		for _, m := range p.World.Measures(fmt.Sprint(p.Cells[0].Spec.System["protocol"])) {
			p.Units[m.Name] = m.Unit
		}
		assert.Empty(t, Warnings(p), d.Address())
		r := &drawer{Evidence: judge.MakeUp(p, 1)}
		assert.Empty(t, r.findMistakes(), d.Address())
	}
}
