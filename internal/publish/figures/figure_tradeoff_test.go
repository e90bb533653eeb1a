package figures

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
)

const tradeOffDefinition = `title: Speed and accuracy
system: {protocol: swim, preset: paper, members: 8}
faults: [{at: 20s, crash: {members: 2}}]
run: {duration: 60s}
sweep:
  config: [{name: fast, set: {system.protocol_period: 1s}}, {name: slow}, {name: calm, set: {faults: null}}]
  network.loss: [10%, 30%]
trials: {standard: 3}
measure: [first_detection, false_suspicions]
figures:
  - {name: cost, kind: tradeoff, x: median(first_detection), y: false_suspicions, series: config, background: {label: rest, where: {config: slow}}}
tables:
  - name: cost
    rows: [config]
    columns: [{label: x, value: median(first_detection), interval: true}, {label: y, value: mean(false_suspicions), interval: true}]
`

func TestTradeOffShowsTheNumbersOfTheEquivalentTable(t *testing.T) {
	o := simulate(t, tradeOffDefinition)
	files := readCSVs(t, o)
	points, rows := files["figure question-cost"], files["table question-cost"]
	require.Len(t, points, 3)
	for i, inBackground := range []string{"false", "true"} {
		r := rows[i+1]
		assert.Equal(t, []string{r[0], "measured", r[1], r[4], r[5], r[6], r[2], r[3], inBackground}, points[i+1])
	}
	assert.Equal(t, "periods", o.Figures[0].What.X.Unit)
	assert.Contains(t, o.Figures[0].What.Caption, "aren't drawn: calm.")
}

func TestTradeOffMistakesAreReportedBeforeRunning(t *testing.T) {
	for _, c := range []struct{ replace, with, message string }{
		{"kind: tradeoff, ", "", "to plot one metric against another, use `kind: tradeoff`"},
		{"x: median(first_detection), ", "", "figures.0.x: missing; expected a metric"},
		{"x: median(first_detection)", "x: loss", "loss is an axis of the sweep"},
		{"x: median(first_detection)", "x: first_detektion", "did you mean first_detection?"},
		{"series: config", "along: los", "figures.0.along: there is no axis los"},
		{"series: config", "along: loss, facet: loss", "loss is already used as the figure's facet"},
		{"kind: tradeoff, x: median(first_detection)", "x: loss, along: config", "remove along, or use `kind: tradeoff`"},
		{"{config: slow}", "{config: slo}", "background.where: config has no value slo"},
		{"{config: slow}", "{loss: 10%}", "use an axis listed in series"},
	} {
		d, err := define.Parse("question", []byte(strings.Replace(tradeOffDefinition, c.replace, c.with, 1)))
		if err == nil {
			_, err = newBuiltInLab(t).Plan(d)
		}
		assert.ErrorContains(t, err, c.message)
	}
}

func TestTradeOffHasACurveForEachValueOfTheOtherAxes(t *testing.T) {
	const text = `title: Speed and load
system: {protocol: swim, preset: paper}
faults: [{at: 5s, crash: {members: 1}}]
run: {duration: 40s}
sweep: {protocol_period: [2s, 500ms, 1s], members: [4, 6]}
trials: 3
measure: [first_detection_s, messages_sent]
figures: [{name: f, kind: tradeoff, x: first_detection_s, y: mean(messages_sent) * protocol_period, MORE}]`
	both := "members 4 500ms|members 4 1s|members 4 2s|members 6 500ms|members 6 1s|members 6 2s"
	for more, want := range map[string]string{
		"along: protocol_period": both,
		"along: protocol_period, series: [protocol_period, members]": both,
		"along: protocol_period, series: []":                         "all trials 500ms|all trials 1s|all trials 2s",
	} {
		o := simulate(t, strings.Replace(text, "MORE", more, 1))
		rows := readCSVs(t, o)["figure question-f"]
		require.Equal(t, "protocol_period", rows[0][9])
		var got []string
		for _, row := range rows[1:] {
			got = append(got, row[0]+" "+row[9])
		}
		assert.Equal(t, want, strings.Join(got, "|"), more)
	}
	values := func(more string) (all []string) {
		for _, p := range simulate(t, strings.Replace(text, "MORE", more, 1)).Figures[0].What.TradeOff.Points {
			all = append(all, fmt.Sprint(p.X, p.Y))
		}
		return all
	}
	assert.ElementsMatch(t, values("series: [protocol_period, members]"), values("along: protocol_period"))
}
