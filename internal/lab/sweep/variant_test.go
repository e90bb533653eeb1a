package sweep_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/labtest"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/toy"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/added"
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// groupWorld has the protocols swim and ring, of which ring cannot measure sixes. It accepts all keys.
type groupWorld struct{ toy.World }

func (groupWorld) Protocols() []string    { return []string{"ring", "swim"} }
func (groupWorld) Check(trial.Spec) error { return nil }

func (w groupWorld) Measures(protocol string) []trial.Measure {
	return slices.DeleteFunc(w.World.Measures(protocol), func(m trial.Measure) bool { return protocol == "ring" && m.Name == "sixes" })
}

const groupBase = `version: 1
title: Groups
source: {paper: ours}
question: Why?
method: So.
worlds: [toy]
system:
  protocol: swim
  members: 8
  preset: lan
  suspicion_mult: 4
  layers:
    - candid
    - damping:
        half_life: 2m
sweep:
  keep_pace: [true]
  config: [{name: swim}]
trials: {smoke: 1, standard: 2, full: 2}
measure: [wait, sixes]
`

// planGroups plans a text as dice/x.yaml, which may extend groupBase as dice/base.
func planGroups(t *testing.T, text string, sets ...string) (*run.Plan, error) {
	t.Helper()
	type ringKeys struct {
		SuspicionMult int `key:"suspicion_mult"`
	}
	member := func(*ringKeys, scenario.Self) scenario.Member { return nil }
	remove, err := added.Register([]added.Addition{added.Detector("ring", ringKeys{}, member, member)}, "code", nil)
	require.NoError(t, err)
	defer remove()
	root := toy.Repository(t, map[string]string{"dice/base.yaml": groupBase, "dice/x.yaml": text})
	d, err := define.Read(root, "experiments/dice/x.yaml")
	if err != nil {
		return nil, err
	}
	c := labtest.Options{
		Config:  run.Config{Root: root, Worlds: []trial.World{groupWorld{}}, Sources: run.Sources(toy.NewCode())},
		Request: run.Request{Profile: define.Standard},
	}
	for _, text := range sets {
		o, err := define.ParseOverride(text)
		require.NoError(t, err)
		c.Overrides = append(c.Overrides, o)
	}
	return run.New(c.Config).Plan(d, c.Request)
}

func withVariant(set string) string {
	return "extends: dice/base\nsweep: {config: [{name: mine, set: {" + set + "}}]}\n"
}

func TestAVariantTakesAKeyAway(t *testing.T) {
	p, err := planGroups(t, withVariant("system.preset: null"))
	require.NoError(t, err)
	assert.Contains(t, p.Cells[0].Spec.System, "preset")
	assert.NotContains(t, p.Cells[1].Spec.System, "preset")
	_, err = planGroups(t, withVariant("system.preset: null"), "system.preset=null")
	assert.NoError(t, err, "the key is gone already")
	_, err = planGroups(t, withVariant("system.prest: null"))
	assert.ErrorContains(t, err, "x.yaml:2: sweep.config.1.set.system.prest: prest is not set")
}

func TestAVariantReplacesAllFaults(t *testing.T) {
	const faults = "faults: [{at: 1s}, {at: 2s}, {at: 3s}]\n"
	p, err := planGroups(t, faults+withVariant("faults: [{at: 4s}], faults.1: {at: 5s}"))
	require.NoError(t, err)
	assert.Len(t, p.Cells[0].Spec.Faults, 3)
	assert.Equal(t, []any{map[string]any{"at": "4s"}, map[string]any{"at": "5s"}}, p.Cells[1].Spec.Faults)
	_, err = planGroups(t, faults+withVariant("faults: {at: 4s}"))
	assert.ErrorContains(t, err, "x.yaml:3: sweep.config.1.set.faults: the value is not a list")
}

func TestAnotherProtocolIsALineOfAnExtension(t *testing.T) {
	base, err := planGroups(t, groupBase)
	require.NoError(t, err)
	ring := withVariant("system.protocol: ring")
	p, err := planGroups(t, ring)
	require.NoError(t, err)
	assert.Equal(t, base.Cells[0].Key, p.Cells[0].Key)
	assert.Equal(t, map[string]any{"protocol": "ring", "members": 8, "suspicion_mult": 4}, p.Cells[1].Spec.System)
	assert.Equal(t, []string{"wait"}, p.Cells[1].Spec.Measure)
	assert.Equal(t, []string{"sixes cannot be measured for ring, so those configurations have no values."}, p.Unmeasured())

	alone, err := planGroups(t, ring, "config=mine")
	require.NoError(t, err)
	assert.Equal(t, p.Cells[1].Key, alone.Cells[0].Key)
	_, err = planGroups(t, ring, "config=mine", "system.preset=wan")
	assert.ErrorContains(t, err, "--set system.preset has no effect")

	p, err = planGroups(t, withVariant("system.protocol: ring, system.preset: wan"))
	require.NoError(t, err)
	assert.Equal(t, "wan", p.Cells[1].Spec.System["preset"], "the world sees the variant's own mistake")

	for _, text := range []string{
		strings.Replace(ring, "[{name: mine", "[null, {name: mine", 1),
		strings.Replace(groupBase, "{name: swim}", "{name: swim}, {name: ring, set: {system.protocol: ring}}", 1),
	} {
		_, err = planGroups(t, text)
		assert.ErrorContains(t, err, "metric sixes is not available for ring")
	}
}

func TestAVariantAddsMoreThanTenFaults(t *testing.T) {
	var set []string
	var want []any
	for i := range 12 {
		set, want = append(set, fmt.Sprintf("faults.%d: {at: %[1]d}", i)), append(want, map[string]any{"at": i})
	}
	p, err := planGroups(t, withVariant(strings.Join(set, ", ")))
	require.NoError(t, err)
	assert.Equal(t, want, p.Cells[1].Spec.Faults)
}

func TestSetFindsLayersByName(t *testing.T) {
	read := func(text string) (value any) {
		require.NoError(t, yaml.Unmarshal([]byte(text), &value))
		return value
	}
	p, err := planGroups(t, withVariant("system.layers: [a, b]"), "system.layers.a.x=1", "config=mine")
	require.NoError(t, err)
	assert.Equal(t, read("[{a: {x: 1}}, b]"), p.Cells[0].Spec.System["layers"])
	p, err = planGroups(t, groupBase, "system.layers=[a,b]")
	require.NoError(t, err)
	assert.Equal(t, read("[a, b]"), p.Cells[0].Spec.System["layers"])
	_, err = planGroups(t, groupBase, "system.layers.z=null")
	assert.ErrorContains(t, err, "z is not set")
	_, err = planGroups(t, withVariant("system.layers: [a]"), "system.layers.a=null")
	assert.NoError(t, err, "one line has that layer")
	undone := strings.NewReplacer("keep_pace", "system.layers.a.k", "name: swim", "name: a, set: {system.layers: [a]}")
	p, err = planGroups(t, undone.Replace(groupBase))
	require.NoError(t, err)
	assert.NotNil(t, p.Cells[0].Spec.Given("system.layers.0.a.k"), "a later variant's list doesn't undo the axis")
}

func TestALayersMistakeIsBlamedOnItsLine(t *testing.T) {
	own := func(set string) string {
		return strings.Replace(groupBase, "name: swim", "name: swim, set: {"+set+"}", 1)
	}
	const halfLife = "system.layers.1.damping.half_life"
	for _, c := range []struct{ text, key, want string }{
		{groupBase, halfLife, "x.yaml:15: " + halfLife},
		{own("system.layers.candid: null"), "system.layers.0.damping.half_life", "x.yaml:15: "},
		{own("system.layers.damping.half_life: 3"), halfLife, "x.yaml:18: sweep.config.0.set.system.layers.damping.half_life: "},
		{own("system.layers.dampng.x: 3"), "system.layers.2.dampng",
			"x.yaml:18: sweep.config.0.set.system.layers.dampng.x: system.layers.dampng: "},
		{strings.Replace(groupBase, "keep_pace", "system.layers.damping.half_life", 1), halfLife, "x.yaml:17: "},
	} {
		p, err := planGroups(t, c.text)
		require.NoError(t, err)
		assert.ErrorContains(t, p.Blame(p.Cells[0].Configuration, &trial.KeyError{Key: c.key, Got: 3, Want: "a time"}), c.want)
	}
}
