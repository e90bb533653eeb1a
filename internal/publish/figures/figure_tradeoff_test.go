package figures

import (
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
