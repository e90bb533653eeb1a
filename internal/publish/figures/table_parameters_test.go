package figures

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

const setup = `title: Setup
system: {protocol: swim, preset: lan, members: 4, ping_timeout: 100ms}
network: {latency: {uniform: [200us, 800us]}}
faults: [{at: {uniform: [2s, 3s]}, crash: {members: 1}}]
run: {duration: 10s}
sweep:
  protocol_period: [250ms, 1s]
  config: [{name: a, label: Clean}, {name: b, label: Lossy, set: {network.loss: 5%}}]
labels: {protocol_period: Probe interval}
trials: 2
measure: [sent_mean]
`

func TestTableOfParameters(t *testing.T) {
	const all = "Protocol|swim|Preset|lan|Members|4|Ping timeout|100 ms|Latency|0.2 to 0.8 ms|Fault 1 at|2 to 3 s|Fault 1 crash members|1|" +
		"Duration|10 s|Probe interval|250 ms, 1 s|Config|Clean, Lossy|Trials|3"
	for _, c := range []struct{ keys, set, want string }{
		{"parameters: all", "", all},
		{"parameters: all", "members=5", strings.Replace(all, "Members|4", "Members|5", 1)},
		{"parameters: [{label: T, parameter: system.protocol_period}, all]", "", "T|250 ms, 1 s|" + strings.Replace(all, "Probe interval|250 ms, 1 s|", "", 1)},
		{"parameters: all", "lifeguard=false system.layers=[patience]", strings.Replace(all, "Members", "Layers|patience|Lifeguard|false|Members", 1)},
		{"parameters: [system.lifeguard]", "", "Lifeguard|true"},
		{"parameters: [system.gossip_interval, network.loss]", "", "Gossip interval|200 ms|Loss|0, 5%"},
		{"parameters: [network.loss, faults.0], where: {config: b}", "", "Loss|5%|Fault 1|at 2 to 3 s, crash (members 1)"},
	} {
		o := simulate(t, setup+"tables: [{name: setup, "+c.keys+"}]", strings.Fields(c.set)...)
		assert.Equal(t, "Parameter|Value|"+c.want, strings.Join(o.Tables[0].What.Texts(), "|"), c)
		tables, err := o.TablesAndMeans()
		require.NoError(t, err)
		assert.Len(t, tables, 2, "the means are still shown")
	}
}

func TestMistakesInATableOfParametersAreFoundBeforeAnyTrial(t *testing.T) {
	for keys, want := range map[string]string{
		"parameters: [system.membres]":    "tables.0: no configuration has the parameter system.membres (did you mean system.members?)",
		"parameters: all, rows: [config]": "remove `rows` and `columns`",
		"parameters: []":                  "tables.0.columns: missing",
	} {
		_, err := prepareOnly(t, setup+"tables: [{name: setup, "+keys+"}]", "")
		assert.ErrorContains(t, err, want)
	}
}

func TestRowsAreReadableButTheCSVKeepsTheirSpelling(t *testing.T) {
	o := simulate(t, setup+"tables: [{name: load, columns: [{label: Sent, value: mean(sent_mean)}]}]")
	assert.Contains(t, o.Tables[0].What.Texts(), "250 ms")
	assert.Equal(t, "250ms", readCSVs(t, o)["table question-load"][1][0])
}

const citing = setup + `values:
  - {id: members, parameter: system.members}
  - {id: duration, parameter: run.duration}
  - {id: gossip, parameter: system.gossip_interval}
  - {id: period, parameter: system.protocol_period}
  - {id: loss, parameter: network.loss}
  - {id: latency, parameter: network.latency}
`

func TestExpressionsReadParameters(t *testing.T) {
	const text = citing + `  - {id: exposure, value: value("members") * value("duration") / value("gossip")}
  - {id: periods, value: value("period")}
  - {id: total, value: value("members") * mean(sent_mean)}
  - {id: written, value: 4 * mean(sent_mean)}
tables: [{name: t, columns: [{label: Both, value: 'value("period") + value("loss")'}]}]`
	o := simulate(t, text)
	numbers, err := o.Evidence().Numbers()
	require.NoError(t, err)
	assert.Equal(t, "0.2 to 0.8 ms", numbers[5].Measured)
	assert.Equal(t, 200.0, numbers[6].Measured)
	assert.Equal(t, []float64{0.25, 1}, numbers[7].Measured)
	assert.Equal(t, []any{numbers[9].Measured, numbers[9].Low, numbers[9].High}, []any{numbers[8].Measured, numbers[8].Low, numbers[8].High})
	assert.InDeltaSlice(t, []float64{0.25, 0.3, 1, 1.05}, o.Tables[0].What.Numbers(false), 1e-12)

	numbers, err = simulate(t, text, "members=6").Evidence().Numbers()
	require.NoError(t, err)
	assert.Equal(t, 300.0, numbers[6].Measured)
}

func TestParameterThatIsNoNumberIsRejectedBeforeAnyTrial(t *testing.T) {
	_, err := prepareOnly(t, citing+`  - {id: twice, value: 2 * value("latency")}`, "")
	assert.ErrorContains(t, err, "values.6.value: the parameter network.latency is 0.2 to 0.8 ms")
}
