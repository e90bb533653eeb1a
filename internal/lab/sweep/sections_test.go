package sweep_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/toy"
)

const (
	swimCluster = "system: {protocol: swim, preset: lan, members: 8}\nrun: {duration: 60s}\nmeasure: [messages_sent]\n"
	coordinates = "system: {protocol: vivaldi, neighbours: 8}\nnetwork: {dataset: 'synthetic-internet:16'}\nrun: {samples: 10}\nmeasure: [median_relative_error]\n"
)

// planInSimulator plans the last of some definitions, each of which extends the one before.
func planInSimulator(t *testing.T, texts ...string) (*run.Plan, error) {
	t.Helper()
	files, name, head := map[string]string{}, "", "title: T\ntrials: 2\n"
	for i, text := range texts {
		name = "mine/" + string(rune('a'+i))
		files[name+".yaml"], head = head+text+"\n", "extends: "+name+"\n"
	}
	root := toy.Repository(t, files)
	d, err := define.Read(root, "experiments/"+name+".yaml")
	require.NoError(t, err)
	return openBuiltIns(t).with(t, define.Standard).Plan(d)
}

func family(parent, child string) string {
	return "sweep: {v: [{name: parent, set: {" + parent + "}}, {name: child, extends: parent, set: {" + child + "}}]}"
}

func TestANullThatLeavesThePresetsLayerRunningIsWarnedOf(t *testing.T) {
	const tuned = "{name: short, set: {system.layers.patience.for: 10s}}"
	for _, c := range []struct {
		system, variant string
		warns           bool
	}{
		{"preset: patient", "set: {system.layers.patience: null}", true},
		{"preset: patient", "set: {system.layers.patience: false}", false},
		{"preset: patient", "extends: short, set: {system.layers.patience.for: null}", false},
		{"preset: lan, layers: [patience]", "set: {system.layers.patience: null}", false},
	} {
		p, err := planInSimulator(t, strings.Replace(swimCluster, "preset: lan", c.system, 1)+"sweep: {v: ["+tuned+", {name: mine, "+c.variant+"}]}")
		require.NoError(t, err, c.variant)
		assert.Equal(t, c.warns, strings.Contains(strings.Join(p.Warnings(), "\n"), "the layer still runs"), "%s, %s", c.system, c.variant)
	}
}
