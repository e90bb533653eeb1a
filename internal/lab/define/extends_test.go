package define

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/toy"
)

const original = `version: 2
title: Theirs
source: {paper: theirs}
question: Why?
method: So.
worlds: [toy]
system: {protocol: dice, players: 4, loaded: true}
network: {latency: {uniform: [1ms, 2ms]}}
sweep:
  sides: [2, 4]
  variant: [{name: a}, {name: b, set: {system.players: 2}}]
trials: {smoke: 1, standard: 4, full: 8}
profiles: {smoke: {sweep: {variant: [a]}}}
measure: [wait]
figures: [{name: wait, x: sides, y: wait, where: {sides: 4}}]
claims: [{id: one, statement: One, location: here, published: 1, known: read, measured: max(wait), kind: exact}]
`

func extending(t *testing.T, text string) (*Definition, error) {
	t.Helper()
	swimlab := toy.Repository(t, map[string]string{"theirs/x.yaml": original})
	return Read(toy.Repository(t, map[string]string{"mine/x.yaml": text, "mine/loop.yaml": "extends: mine/x\n"}), "experiments/mine/x.yaml", swimlab)
}

func TestADefinitionExtendsAnother(t *testing.T) {
	d, err := extending(t, `extends: theirs/x
title: Mine
system: {players: 6, loaded: null}
network: {latency: {exponential: 1ms}}
sweep:
  sides: [4, 6]
  variant: [{name: mine, set: {system.players: 1}}, {name: b, label: other}]
`)
	require.NoError(t, err)
	assert.Equal(t, []string{"mine/x", "Mine", "So.", "theirs/x"}, []string{d.ID, d.Title, d.Method, d.Base().ID})
	assert.Equal(t, map[string]any{"protocol": "dice", "players": 6}, d.System)
	assert.Equal(t, map[string]any{"latency": map[string]any{"exponential": "1ms"}}, d.Network)
	assert.Equal(t, []string{"4", "6"}, d.Axes[0].names())
	assert.Equal(t, []string{"a", "b", "mine"}, d.Axes[1].names())
	assert.Empty(t, d.Axes[1].Levels[1].Set, "a bundle replaces its namesake")
	smoke, err := d.AxesIn(Smoke)
	require.NoError(t, err)
	assert.Equal(t, []string{"a", "mine"}, smoke[1].names())
	assert.Len(t, d.Figures, 1)
	assert.Empty(t, d.Claims)

	alone, err := Parse(d.File(), []byte(d.Text()))
	require.NoError(t, err, "its text is whole")
	assert.Equal(t, d.Sweep, alone.Sweep)
}

func TestVariantsAreRemovedAndBuiltOn(t *testing.T) {
	d, err := extending(t, `extends: theirs/x
sweep:
  variant:
    - b
    - {name: c, extends: b, set: {run.throws: 3}}
    - {name: d, extends: c, set: {system.players: null}}
    - {name: e, extends: a}
`)
	require.NoError(t, err)
	alone, err := Parse(d.File(), []byte(d.Text()))
	require.NoError(t, err)
	for _, d := range []*Definition{d, alone} {
		sets := map[string]map[string]any{}
		for _, level := range d.Axes[1].Levels {
			sets[level.Label] = level.Set
		}
		assert.Equal(t, map[string]map[string]any{"b": {"system.players": 2}, "c": {"system.players": 2, "run.throws": 3}, "d": {"run.throws": 3}, "e": nil}, sets)
		smoke, err := d.AxesIn(Smoke)
		require.NoError(t, err)
		assert.Equal(t, []string{"c", "d", "e"}, smoke[1].names(), "the profile kept a, which is gone")
	}

	d, err = Parse("experiments/a/b.yaml", []byte(strings.Replace(original, "2}}]", "2}}, {name: c, extends: b}]", 1)))
	require.NoError(t, err)
	assert.Equal(t, map[string]any{"system.players": 2}, d.Axes[1].Levels[2].Set, "a variant may build on another of the same file")
}

func TestNullDropsAllInheritedVariants(t *testing.T) {
	d, err := extending(t, `extends: theirs/x
sweep:
  variant:
    - null
    - {name: c, extends: b, set: {system.loaded: null, system.layers.a.x: 1}}
    - {name: d, extends: c, set: {system.loaded: null, system.layers.a: null}}
`)
	require.NoError(t, err)
	smoke, err := d.AxesIn(Smoke)
	require.NoError(t, err)
	assert.Equal(t, []string{"c", "d"}, d.Axes[1].names())
	assert.Equal(t, []string{"c", "d"}, smoke[1].names())
	assert.Equal(t, map[string]any{"system.players": 2, "system.loaded": nil, "system.layers.a": nil}, d.Axes[1].Levels[1].Set)

	for _, set := range []string{"{system.loaded: }", "{system.wire: {codec: null}}"} {
		_, err = extending(t, "extends: theirs/x\nsweep: {variant: [{name: c, set: "+set+"}]}")
		assert.ErrorContains(t, err, "no value", set)
	}
}

func TestInheritedFiguresGoWithTheirMeasures(t *testing.T) {
	root := toy.Repository(t, map[string]string{
		"dice/wait.yaml": toy.Definition, "mine/x.yaml": "extends: dice/wait\nmeasure: [total]",
		"mine/y.yaml":   "extends: dice/wait\nmeasure: [wait, total]",
		"mine/own.yaml": "extends: mine/x\nfigures: {name: f, x: sides, y: wait}",
	})
	d, err := Read(root, "experiments/mine/x.yaml")
	require.NoError(t, err)
	require.Len(t, d.Figures, 1)
	assert.Equal(t, "total", d.Figures[0].Name)
	assert.Empty(t, d.Tables)
	require.Len(t, d.LeftOut(), 3)
	assert.Equal(t, "The inherited table wait is skipped because it needs wait, which is not in the measure list.", d.LeftOut()[2])
	for file, figures := range map[string]int{"y": 3, "own": 1} {
		d, err = Read(root, "experiments/mine/"+file+".yaml")
		require.NoError(t, err)
		assert.Len(t, d.Figures, figures)
		assert.Empty(t, d.LeftOut())
	}
}

func TestNamesSelectVariantsThatSetTheParameterOfTheirAxis(t *testing.T) {
	theirs := strings.Replace(original, "  sides: [2, 4]", "  sides: [2, 4]\n  preset: [{name: lan, set: {system.preset: lan, system.players: 9}}]", 1)
	variant, value := map[string]any{"system.preset": "lan", "system.players": 9}, map[string]any{"system.preset": "lan"}
	for list, want := range map[string]map[string]any{"[lan]": variant, "[null, lan]": variant, "[lan, wan]": value} {
		root := toy.Repository(t, map[string]string{"theirs/x.yaml": theirs, "mine/x.yaml": "extends: theirs/x\nsweep: {preset: " + list + "}"})
		d, err := Read(root, "experiments/mine/x.yaml")
		require.NoError(t, err)
		assert.Equal(t, want, d.Axes[1].Levels[0].Set, list)
	}
}

func TestMistakesInExtendingAreBlamed(t *testing.T) {
	for text, want := range map[string]string{
		"extends: theirs/xy\n":                                                    `x.yaml:1: extends: unknown experiment "theirs/xy" (did you mean theirs/x?)`,
		"extends: ../../x\n":                                                      `x.yaml:1: extends: "../../x" is not valid; expected an experiment`,
		"extends: mine/loop\n":                                                    "loop.yaml:1: extends: extending mine/x creates a cycle",
		"extends: theirs/x\ntitel: Mine\n":                                        "x.yaml:2: titel: unknown key (did you mean title?)",
		"extends: theirs/x\ntitle: A\ntitle: B\n":                                 `x.yaml:3: key "title" is given twice`,
		"extends: theirs/x\nsystem:\n":                                            "x.yaml:2: system: no value",
		"extends: theirs/x\nsystem: {player: null}\n":                             "x.yaml:2: system.player: no value",
		"title: A\nextends: theirs/x\nsweep: {sides: null}":                       "x.yaml:2: figures.0.where",
		"extends: theirs/x\nsweep: {variant: [a, bb]}":                            `x.yaml:2: sweep.variant.1: unknown variant "bb" (did you mean b?); expected one of a, b`,
		"extends: theirs/x\nsweep: {variant: [{name: c, extends: d}, {name: d}]}": `x.yaml:2: sweep.variant.0.extends: unknown variant "d"; expected one of a, b`,
	} {
		_, err := extending(t, text)
		assert.ErrorContains(t, err, want)
	}
}

func TestALooseFileNeverPassesForItsOriginal(t *testing.T) {
	dir := t.TempDir()
	require.NoError(t, os.WriteFile(filepath.Join(dir, "copy.yaml"), []byte("id: theirs/x\n"+original), 0o644))
	d, err := ReadLoose(dir, "copy.yaml")
	require.NoError(t, err)
	assert.Equal(t, "file/copy", d.ID)
	assert.Equal(t, filepath.Join(dir, "copy.yaml"), d.Argument(), "commands don't accept that ID")
}

func TestNullRemovesTheLastInheritedAxis(t *testing.T) {
	d, err := extending(t, "extends: theirs/x\nsweep: {sides: null, variant: null}\nfigures: null")
	require.NoError(t, err)
	assert.Empty(t, d.Axes)

	d, err = extending(t, "extends: theirs/x\nprofiles: {smoke: {sweep: {variant: null}}}")
	require.NoError(t, err)
	assert.Empty(t, d.Profiles)

	for _, text := range []string{"sweep: {}", "trials: {smoke: null, standard: null, full: null}"} {
		_, err = extending(t, "extends: theirs/x\n"+text)
		assert.ErrorContains(t, err, "the section is empty; add a value, or remove an inherited section by setting it to null")
	}
}

func TestVariantOfAnotherProtocolOverlaysItsParent(t *testing.T) {
	for _, c := range []struct {
		protocol, parent, own string
		want                  map[string]any
	}{
		{"vivaldi", "faults.0: {at: 9s, join: 1}", "faults.0: {join: 2}", map[string]any{"faults.0": map[string]any{"join": 2}}},
		{"heartbeat", "system.lifeguard.buddy: false, system.lifeguard.alpha: 3", "system.lifeguard: true",
			map[string]any{"system.lifeguard": true, "system.lifeguard.alpha": 3}},
	} {
		variants := "[{name: a, set: {" + c.parent + "}}, {name: b, extends: a, set: {" + c.own + "}}]"
		d, err := extending(t, "extends: theirs/x\nsystem: {protocol: "+c.protocol+"}\nsweep: {variant: "+variants+"}")
		require.NoError(t, err)
		assert.Equal(t, c.want, d.Axes[1].Levels[1].Set, c.protocol)
	}
}
