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

func TestAReplacedSectionIsWarnedOfIfMergingWouldDiffer(t *testing.T) {
	for _, c := range []struct{ setup, parent, child, dropped string }{
		{swimCluster, "system.lifeguard: false", "system.lifeguard: {buddy: true}", "system.lifeguard.lha_probe: false"},
		{swimCluster, "system.lifeguard.lha_probe: false", "system.lifeguard: {s: 4}", "system.lifeguard.lha_probe: false"},
		{swimCluster, "system.layers.patience.for: 20s", "system.layers: [rollcall, patience]", "system.layers.patience.for: 20s"},
		{coordinates, "system.guards: {outlier: 5}", "system.guards: {max_step: 50ms}", "system.guards.outlier: 5"},
		{coordinates, "system.attack: {kind: disorder, share: 0.1}", "system.attack: {share: 0.2}", "system.attack.kind: disorder"},
		{swimCluster, "system.lifeguard: false", "system.lifeguard.buddy: true", ""},
		{swimCluster, "system.lifeguard: true", "system.lifeguard: {s: 4}", ""},                            // The preset has the same values.
		{swimCluster, "system.lifeguard.s: 2", "system.lifeguard: {s: 4}", ""},                             // The child's value wins.
		{coordinates, "system.guards: {outlier: 5, max_step: 50ms}", "system.guards: {outlier: null}", ""}, // It merges.
		{swimCluster, "faults.0: {at: 5s, crash: {members: 1}}", "faults.0.crash: {ids: [1, 2]}", ""},
		{swimCluster, "faults.0: {at: 5s, crash: {members: 1}}", "faults.0: {at: 5s, crash: {ids: [1, 2]}}", ""}, // Merging is invalid.
	} {
		p, err := planInSimulator(t, c.setup+family(c.parent, c.child))
		require.NoError(t, err, c.child)
		warnings := strings.Join(run.WarnOfSections([]*run.Plan{p}), "\n")
		if c.dropped == "" {
			assert.Empty(t, warnings, c.child)
			continue
		}
		assert.Contains(t, warnings, "the variant child", c.child)
		assert.Contains(t, warnings, "`"+c.dropped+"`", c.child)
		assert.Contains(t, p.Warnings(), warnings)
		key, _, _ := strings.Cut(c.dropped, ":")
		assert.Nil(t, p.Cells[1].Spec.Given(key), "the section still replaces")
	}
}

func TestTheWarningFollowsAVariantIntoOtherDefinitions(t *testing.T) {
	base := swimCluster + family("system.lifeguard: false", "system.lifeguard: {buddy: true}")
	for sweep, want := range map[string]int{
		"[parent, child]": 1,
		"[parent, {name: grandchild, extends: child, set: {system.members: 9}}]": 1,
		"[parent]": 0,
		"[parent, {name: child, set: {system.lifeguard: {buddy: true}}}]": 0,
	} {
		p, err := planInSimulator(t, base, "sweep: {v: "+sweep+"}")
		require.NoError(t, err, sweep)
		assert.Len(t, p.SectionWarnings, want, sweep)
	}
}

func TestASectionMergesWithAWarningIfItIsValidOnlyThen(t *testing.T) {
	const pause = "faults.0: {at: 10s, pause: {members: 2, for: 5s}}"
	for _, c := range []struct{ setup, parent, section, paths string }{
		{swimCluster + "faults: [{at: 10s, pause: {ids: [1], for: 1s}}]\n", "faults.0.pause: {members: 2, for: 5s}", "faults.0.pause: {for: 30s}", "faults.0.pause.for: 30s"},
		{swimCluster, pause, "faults.0: {at: 10s, pause: {for: 30s}}", "faults.0.at: 10s, faults.0.pause.for: 30s"},
		{swimCluster, pause, "faults.0: {at: 20s}", "faults.0.at: 20s"},
		{swimCluster, pause, "faults.0: {pause: {for: 30s}}", "faults.0.pause.for: 30s"},
	} {
		got, err := planInSimulator(t, c.setup+family(c.parent, c.section))
		require.NoError(t, err, c.section)
		want, err := planInSimulator(t, c.setup+family(c.parent, c.paths))
		require.NoError(t, err, c.paths)
		assert.Equal(t, want.Cells[1].Spec.Parameters(), got.Cells[1].Spec.Parameters(), c.section)
		require.Len(t, got.SectionWarnings, 1, c.section)
		assert.Contains(t, got.Warnings()[0], "the variant child is valid only because")
		assert.Contains(t, got.Warnings()[0], "Write `"+strings.ReplaceAll(c.paths, ", ", "`, `")+"` instead")
		assert.Empty(t, want.SectionWarnings, c.paths)
	}
	_, err := planInSimulator(t, swimCluster+family(pause, "faults.0: {at: 10s, pause: {for: soon}}"))
	assert.ErrorContains(t, err, "soon", "a section that is invalid either way is still rejected")
}

func TestTheWarningOfAMergeNamesTheVariantThatWroteTheSection(t *testing.T) {
	const (
		setup = swimCluster + "faults: [{at: 10s, pause: {ids: [1], for: 1s}}]\n"
		pause = "faults.0.pause: {members: 2, for: 5s}"
	)
	base := setup + family(pause, "faults.0.pause: {for: 30s}")
	for _, kept := range []string{"parent, child", "parent"} {
		for _, set := range []string{"system.members: 9", "faults.0.pause.for: 20s"} {
			p, err := planInSimulator(t, base, "sweep: {v: ["+kept+", {name: grandchild, extends: child, set: {"+set+"}}]}")
			require.NoError(t, err, set)
			require.Len(t, p.SectionWarnings, 1, set)
			assert.Contains(t, p.SectionWarnings[0], "the variant child ", set)
			assert.Contains(t, p.SectionWarnings[0], "Write `faults.0.pause.for: 30s` instead", set)
		}
	}
}

func TestObeyingTheWarningKeepsAValidSectionThatWasMergedToo(t *testing.T) {
	const (
		setup  = swimCluster + "faults: [{at: 10s, pause: {ids: [1], for: 1s}}]\n"
		parent = "faults.0.pause: {members: 2, for: 5s}, system.lifeguard.lha_probe: false"
	)
	got, err := planInSimulator(t, setup+family(parent, "faults.0.pause: {for: 30s}, system.lifeguard: {buddy: true}"))
	require.NoError(t, err)
	require.Len(t, got.SectionWarnings, 1)
	assert.Contains(t, got.SectionWarnings[0], "the variant child is valid only because its sections are merged")
	assert.Contains(t, got.SectionWarnings[0], "Write `faults.0.pause.for: 30s`, `system.lifeguard.buddy: true` instead")
	want, err := planInSimulator(t, setup+family(parent, "faults.0.pause.for: 30s, system.lifeguard.buddy: true"))
	require.NoError(t, err)
	assert.Equal(t, want.Cells[1].Spec.Parameters(), got.Cells[1].Spec.Parameters())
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
