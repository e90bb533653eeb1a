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

// readLast reads the last of some definitions, each of which extends the one before.
func readLast(t *testing.T, texts ...string) (*define.Definition, error) {
	t.Helper()
	files, name, head := map[string]string{}, "", "title: T\ntrials: 2\n"
	for i, text := range texts {
		name = "mine/" + string(rune('a'+i))
		files[name+".yaml"], head = head+text+"\n", "extends: "+name+"\n"
	}
	return define.Read(toy.Repository(t, files), "experiments/"+name+".yaml")
}

// planInSimulator plans the definition that [readLast] reads.
func planInSimulator(t *testing.T, texts ...string) (*run.Plan, error) {
	t.Helper()
	return planWithFlags(t, "", texts...)
}

// planWithFlags also applies values of --set, which are separated by spaces.
func planWithFlags(t *testing.T, sets string, texts ...string) (*run.Plan, error) {
	t.Helper()
	d, err := readLast(t, texts...)
	if err != nil {
		return nil, err
	}
	return openBuiltIns(t).with(t, define.Standard, strings.Fields(sets)...).Plan(d)
}

func variantOf(set string) string {
	return "sweep: {v: [{name: plain}, {name: mine, set: {" + set + "}}]}\n"
}

func withSystem(setup, keys string) string {
	return strings.Replace(setup, "system: {", "system: {"+keys+", ", 1)
}

func family(parent, child string) string {
	return "sweep: {v: [{name: parent, set: {" + parent + "}}, {name: child, extends: parent, set: {" + child + "}}]}"
}

func TestASectionThatDropsSettingsIsRejectedUntilItSaysSo(t *testing.T) {
	const (
		buddy, others = "system.lifeguard: {buddy: true}", "system.lifeguard.lha_probe: null, system.lifeguard.lha_suspicion: null"
		step, outlier = "system.guards: {max_step: 50ms}", "system.guards.outlier: null"
		pause         = "faults: [{at: 10s, pause: {members: 1, for: 1s, suspend: true}}]\n"
	)
	afterAxis := func(axis string) string { return "sweep: {" + axis + ", v: [{name: mine, set: {SET}}]}" }
	for name, c := range map[string]struct{ text, section, nulls, runs string }{
		"definition":     {withSystem(swimCluster, "lifeguard: false") + variantOf("SET"), buddy, others, `{"buddy":true}`},
		"profile":        {swimCluster + "profiles: {standard: {set: {system.lifeguard: false}}}\n" + variantOf("SET"), buddy, others, `{"buddy":true}`},
		"earlier axis":   {swimCluster + afterAxis("u: [{name: a}, {name: b, set: {system.lifeguard: false}}]"), buddy, others, `{"buddy":true}`},
		"parent's paths": {swimCluster + family("system.lifeguard: false", "SET"), buddy, others, `{"buddy":true}`},
		"parent and definition": {withSystem(swimCluster, "lifeguard: true") + family("system.lifeguard: false", "SET"),
			buddy, others, `{"buddy":true}`},
		"parent's section": {coordinates + family("system.guards: {outlier: 5}", "SET"), step, outlier, `{"max_step":"50ms"}`},
		"part of a fault": {swimCluster + pause + variantOf("SET"),
			"faults.0.pause: {ids: [1], for: 2s}", "faults.0.pause.suspend: null", `{"ids":[1],"for":"2s"}`},
		"parent's larger section": {swimCluster + family("faults.0: {at: 5s, partition: {members: 2, for: 9s}}", "SET"),
			"faults.0.partition: {members: 3}", "faults.0.partition.for: null", `{"members":3}`},
	} {
		t.Run(name, func(t *testing.T) {
			path, _, _ := strings.Cut(c.section, ":")
			_, err := planInSimulator(t, strings.Replace(c.text, "SET", c.section, 1))
			require.ErrorContains(t, err, ".set."+path+": this section would drop inherited settings")
			assert.ErrorContains(t, err, "add `"+c.nulls+"`")

			p, err := planInSimulator(t, strings.Replace(c.text, "SET", c.section+", "+c.nulls, 1))
			require.NoError(t, err)
			assert.JSONEq(t, c.runs, inJSON(p.Cells[len(p.Cells)-1].Spec.Given(path)), "the section replaces, so the trials keep their IDs")
		})
	}
}

func TestASectionMayNotDropALayersSettingOrPartOfAFault(t *testing.T) {
	const pause = "faults.0: {at: 10s, pause: {members: 2, for: 5s}}"
	for text, dropped := range map[string]string{
		withSystem(swimCluster, "layers: [{patience: {silence: 9s}}]") + variantOf("system.layers.patience: {for: 20s}"): "system.layers.patience.silence",
		swimCluster + family(pause, "faults.0: {at: 20s}"):                                                               "faults.0.pause",
		swimCluster + family(pause, "faults.0.pause: {for: 9s}"):                                                         "faults.0.pause.members",
	} {
		_, err := planInSimulator(t, text)
		assert.ErrorContains(t, err, "`"+dropped+": null`")
	}
}

func TestAnInheritedSectionMayNotDropAnExtensionsSetting(t *testing.T) {
	base, own := coordinates+variantOf("system.guards: {max_step: 50ms}"), "system: {guards: {outlier: 5}}\n"
	_, err := planInSimulator(t, base, own)
	require.ErrorContains(t, err, "sweep: {v: [{name: mine, extends: mine, set: {…}}]}")
	for set, runs := range map[string]string{"null": `{"max_step":"50ms"}`, "5": `{"max_step":"50ms","outlier":5}`} {
		p, err := planInSimulator(t, base, own+"sweep: {v: [{name: mine, extends: mine, set: {system.guards.outlier: "+set+"}}]}")
		require.NoError(t, err)
		assert.JSONEq(t, runs, inJSON(p.Cells[1].Spec.System["guards"]))
	}
}

func TestWholeValuesAndCompleteSectionsStillReplace(t *testing.T) {
	setup := withSystem(swimCluster, "lifeguard: false, layers: {patience: {for: 9s}}") + "network: {latency: {uniform: [1ms, 2ms]}}\n" +
		"faults: [{at: 5s, crash: {members: 1}}, {at: 6s, churn: {rate: 0.1, down: 1s, for: 9s}}]\n"
	for path, value := range map[string]string{
		"faults":           `[{"at":"5s","join":{"members":1}}]`,
		"faults.0":         `{"at":"7s","leave":{"members":2}}`,
		"faults.0.crash":   `{"ids":[1,2]}`,
		"faults.1.churn":   `{"lifetime":"50s","down":"1s","for":"9s"}`,
		"network.latency":  `{"exponential":"1ms"}`,
		"system.layers":    `{"rollcall":{"caution":60}}`,
		"system.lifeguard": `{"buddy":true,"lha_probe":false,"lha_suspicion":false}`,
	} {
		for _, sweep := range []string{variantOf(path + ": " + value), family("system.members: 9", path+": "+value)} {
			p, err := planInSimulator(t, setup+sweep)
			require.NoError(t, err, path)
			assert.JSONEq(t, value, inJSON(p.Cells[1].Spec.Given(path)))
		}
	}
}

func TestFlagsProfilesAndControlsStillReplaceSections(t *testing.T) {
	const step, runs = "system.guards: {max_step: 50ms}", `{"max_step":"50ms"}`
	guarded := withSystem(coordinates, "guards: {outlier: 5}")
	for _, c := range []struct{ text, sets string }{
		{guarded, `system.guards={"max_step":"50ms"}`},
		{guarded + "profiles: {standard: {set: {" + step + "}}}", ""},
		{coordinates + variantOf(step), "system.guards.outlier=5"},
	} {
		p, err := planWithFlags(t, c.sets, c.text)
		require.NoError(t, err, c)
		assert.JSONEq(t, runs, inJSON(p.Cells[len(p.Cells)-1].Spec.System["guards"]))
	}
	d, err := readLast(t, guarded+"controls: [{name: other, change: other guards, set: {"+step+"}, trials: 1, fails: [c]}]\n"+
		"claims: [{id: c, statement: s, location: l, known: expected, published: 1, measured: mean(median_relative_error), kind: at_most}]")
	require.NoError(t, err)
	p, err := openBuiltIns(t).with(t, define.Standard).Plan(d.ControlDefinitions()[0])
	require.NoError(t, err)
	assert.JSONEq(t, runs, inJSON(p.Cells[1].Spec.System["guards"]))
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
