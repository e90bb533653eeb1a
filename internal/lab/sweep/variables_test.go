package sweep_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/sweep"
)

const wave = swimCluster + "faults: [{at: 9s, crash: {fraction: $size}}]\n"

func sweepOfSize(set string) string {
	return strings.Replace(variantOf(set), "{", "{$size: [25%, 50%], ", 1)
}

func TestAVariableGivesTheTrialOfItsValueWrittenOut(t *testing.T) {
	for _, c := range []struct{ setup, value string }{
		{wave, "25%"},
		{strings.Replace(wave, "run: {", "run: {seed_by_faults: true, ", 1), "25%"},
		{swimCluster + "network: {latency: {uniform: [$size, 9ms]}, reorder_delay: $size, reorder: 1%}\n", "2ms"},
		{withSystem(swimCluster, "lifeguard: $size"), "false"},
		{withSystem(swimCluster, "layers: [$size]"), "patience"},
		{strings.Replace(swimCluster, "protocol: swim", "protocol: $size", 1), "swim"},
		{strings.Replace(swimCluster, "members: 8", "members: $size", 1), "12"},
		{swimCluster + "profiles: {standard: {set: {network.loss: $size}}}\n", "5%"},
	} {
		swept, err := planWithFlags(t, "", c.setup+"sweep: {$size: ["+c.value+"]}")
		require.NoError(t, err, c)
		written, err := planWithFlags(t, "", strings.ReplaceAll(c.setup, "$size", c.value))
		require.NoError(t, err, c)
		assert.Equal(t, written.Cells[0].Spec.Parameters(), swept.Cells[0].Spec.Parameters(), c)
		assert.Empty(t, swept.Warnings(), c)
	}
}

func TestAVariableMustBeKnownAndUsed(t *testing.T) {
	checkVerdicts(t, []verdict{
		{wave, "", "faults.0.crash.fraction: unknown variable $size"},
		{wave + "sweep: {$sise: [25%]}", "", "(did you mean $sise?)"},
		{swimCluster + "sweep: {$size: [25%]}", "", "sweep.$size: no value is written as $size"},
		{wave + "sweep: {$size: [{name: a}]}", "", "a single number or word"},
		{wave + "sweep: {$size: [25%, 500%]}", "", "($size is 500%)"},
		{wave + "sweep: {$size: [25%]}\nlabels: {$size: Size}", "", "write size"},
		{wave + sweepOfSize("faults.0: {at: 9s, leave: {fraction: 30%}}"), "", "size=25% v=mine would never use $size"},
		{wave + sweepOfSize("faults.0.at: 20s"), "faults.0.crash.fraction=30%", "use --set size="},

		{wave + sweepOfSize("faults.0: {at: 9s, leave: {fraction: $size}}"), "", ""},
		{wave + sweepOfSize("faults: null"), "", ""},
		{wave + sweepOfSize("faults.0.at: 20s"), "size=40% v=mine", ""},
		{wave + sweepOfSize("faults.0.at: 20s") + "profiles: {smoke: {sweep: {$size: [25%]}}}", "$size=40%", ""},
		{swimCluster + sweepOfSize("network.loss: $size"), "", ""},
		{withSystem(swimCluster, "lifeguard: $on") + "sweep: {$on: [true, false]}", "system.lifeguard.buddy=false", ""},
		{strings.Replace(coordinates, "neighbours: 8", "neighbours: $n", 1) + "sweep: {$n: [4, 12]}", "network.dataset=synthetic-internet:10", ""},
		{strings.Replace(swimCluster, ", members: 8", "", 1) + "network: {sites: [{name: 'us$east', members: 4}, {name: $HOME, members: 4}]}", "", ""},
	})
}

func TestSettingsAndDifferencesNameAVariablesAxis(t *testing.T) {
	p, err := planWithFlags(t, "size=10%,40%", wave+"sweep: {$size: [25%, 50%]}")
	require.NoError(t, err)
	assert.Empty(t, p.Warnings())
	assert.Equal(t, []sweep.Setting{{Key: "faults.0.crash.fraction", Value: "40%", Source: "axis size"}}, p.ListSettings().Own[1])
	assert.Equal(t, []sweep.Difference{{Key: "size", Axis: "size", Now: []string{"10%", "40%"}, Was: []string{"25%", "50%"}}}, p.DifferencesFrom(p.Definition))
}
