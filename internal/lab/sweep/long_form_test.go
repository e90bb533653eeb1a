package sweep_test

import (
	"encoding/json"
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/labtest"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/toy"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

type section = map[string]any

// setup is a model of what the manual says that paths do. It shares no code with the planner.
type setup struct {
	preset    string
	listed    []any   // the names in system.layers
	patience  section // its settings
	lifeguard section
	fault     section
}

// with returns the setup after a set of paths.
func (s setup) with(set section) setup {
	for _, path := range slices.Sorted(maps.Keys(set)) {
		value, key := set[path], path[strings.LastIndex(path, ".")+1:]
		switch path {
		case "system.preset":
			s.preset = value.(string)
		case "system.layers":
			s.listed, s.patience = value.([]any), nil
		case "system.layers.patience":
			s.patience = value.(section)
		case "system.layers.patience.for", "system.layers.patience.silence":
			s.patience = joinSections(s.patience, section{key: value})
		case "system.lifeguard":
			s.lifeguard = section{"buddy": value, "lha_probe": value, "lha_suspicion": value}
		case "system.lifeguard.buddy":
			s.lifeguard = joinSections(s.lifeguard, section{key: value})
		case "faults":
			s.fault = value.([]any)[0].(section)
		case "faults.0":
			s.fault = value.(section)
		case "faults.0.at":
			s.fault = joinSections(s.fault, section{key: value})
		}
	}
	return s
}

func joinSections(sections ...section) section {
	joined := section{}
	for _, s := range sections {
		maps.Copy(joined, s)
	}
	return joined
}

func (s setup) runsPatience() bool {
	return s.preset == "patient" || s.patience != nil || slices.Contains(s.listed, "patience")
}

// spellOut returns the setup with every layer that it runs in the list.
func (s setup) spellOut() trial.Spec {
	layers := slices.Clone(s.listed)
	switch {
	case slices.Contains(layers, "patience"):
	case s.preset == "patient":
		layers = slices.Insert(layers, 0, "patience")
	case s.patience != nil:
		layers = append(layers, "patience")
	}
	if s.patience != nil {
		layers[slices.Index(layers, "patience")] = section{"patience": s.patience}
	}
	return trial.Spec{System: section{"preset": s.preset, "layers": layers, "lifeguard": s.lifeguard}, Faults: []any{s.fault}}
}

// describeSetup returns the same text for all ways to write a setup.
func describeSetup(spec trial.Spec) string {
	layers := scenario.ExpandLayers(spec, "system.layers")
	if _, isList := layers.([]any); !isList && layers != nil {
		layers = []any{layers}
	} else if layers == nil {
		layers = []any(nil)
	}
	return inJSON([]any{spec.System["preset"], layers, spec.System["lifeguard"], spec.Faults})
}

func inJSON(value any) string {
	text, _ := json.Marshal(value)
	return string(text)
}

var (
	lossy   = section{"at": "1s", "rule": section{"lose": "50%"}}
	delayed = section{"at": "2s", "rule": section{"delay": "20ms"}}

	plainChanges = []section{
		{"system.lifeguard": true}, {"system.lifeguard": false}, {"system.lifeguard.buddy": false},
		{"faults": []any{delayed}}, {"faults.0": lossy}, {"faults.0": delayed}, {"faults.0.at": "7s"},
	}
	layerChoices = []section{
		{"system.preset": "patient"}, {"system.layers": []any{"patience"}}, {"system.layers": []any{"rollcall", "patience"}},
	}
	layerSettings = []section{
		{"system.layers.patience.for": "50s"}, {"system.layers.patience.silence": "9s"}, {"system.layers.patience": section{"for": "2m"}},
	}
	anyChanges = slices.Concat(plainChanges, layerChoices, layerSettings, []section{{"system.layers": []any{"rollcall"}}})
)

type setupGenerator struct{ *rand.Rand }

// pick joins up to n of the changes.
func (g setupGenerator) pick(n int, changes []section) section {
	set := section{}
	for range n {
		maps.Copy(set, changes[g.IntN(len(changes))])
	}
	return set
}

// draw returns a setup, and an experiment definition that has it.
func (g setupGenerator) draw() (setup, section) {
	s := setup{preset: []string{"lan", "lan", "patient"}[g.IntN(3)], fault: lossy}.with(section{"system.lifeguard": g.IntN(2) == 0})
	system := section{"protocol": "swim", "preset": s.preset, "lifeguard": s.lifeguard["buddy"]}
	if g.IntN(3) > 0 {
		s.listed = []any{"rollcall"}
		system["layers"] = s.listed
	}
	return s, section{
		"version": 1, "title": "T", "question": "Q?", "method": "M.", "worlds": []any{"toy"},
		"system": system, "faults": []any{s.fault}, "trials": 2, "measure": []any{"wait"},
	}
}

// outlineLast plans the last of a chain of experiment definitions, each of which extends the one before.
func outlineLast(t *testing.T, chain []section, sets ...string) *run.Plan {
	t.Helper()
	files := map[string]string{}
	for i, d := range chain {
		if i > 0 {
			d = joinSections(d, section{"extends": fmt.Sprint("dice/e", i-1)})
		}
		files[fmt.Sprintf("dice/e%d.yaml", i)] = inJSON(d)
	}
	c := labtest.Options{
		Config:  run.Config{Root: toy.Repository(t, files), Worlds: []trial.World{groupWorld{}}, Sources: run.Sources(toy.NewCode())},
		Request: run.Request{Profile: define.Standard},
	}
	d, err := define.Read(c.Root, fmt.Sprintf("experiments/dice/e%d.yaml", len(chain)-1))
	require.NoError(t, err, files)
	for _, text := range sets {
		o, err := define.ParseOverride(text)
		require.NoError(t, err)
		c.Overrides = append(c.Overrides, o)
	}
	p, err := labtest.Open(c).Outline(d)
	require.NoError(t, err, "%v %v", files, sets)
	return p
}

func asFlags(set section) (flags []string) {
	for _, path := range slices.Sorted(maps.Keys(set)) {
		flags = append(flags, path+"="+define.InYAML(set[path]))
	}
	return flags
}

func TestShorthandEqualsItsLongForm(t *testing.T) {
	for name, check := range map[string]func(*testing.T, setupGenerator){
		"extends": checkExtendedVariant, "profile and --set": checkProfileAndFlags, "added axis": checkAddedAxis,
	} {
		t.Run(name, func(t *testing.T) {
			for seed := range uint64(250) {
				check(t, setupGenerator{rand.New(rand.NewPCG(seed, 1))})
			}
		})
	}
}

// checkExtendedVariant applies a parent's set and then its child's, which may undo a path, and may be selected by its name.
func checkExtendedVariant(t *testing.T, g setupGenerator) {
	base, d := g.draw()
	parent, own := g.pick(3, anyChanges), g.pick(2, anyChanges)
	kept, written := maps.Clone(parent), maps.Clone(own)
	undone := slices.Sorted(maps.Keys(parent))[g.IntN(len(parent))]
	isBelow := func(path string, _ any) bool { return strings.HasPrefix(path+".", undone+".") }
	if g.IntN(3) == 0 && undone != "system.lifeguard.buddy" { // That path would also undo a third of system.lifeguard.
		maps.DeleteFunc(kept, isBelow)
		written = section{undone: nil}
		own = nil
	}
	if silence := "system.layers.patience.silence"; own["system.layers.patience"] != nil && parent[silence] != nil && own[silence] == nil {
		written[silence] = nil // A section must say what it drops.
	}
	d["sweep"] = section{"preset": []any{section{"name": "parent", "set": parent}, section{"name": "child", "extends": "parent", "set": written}}}
	chain := []section{d, {"sweep": section{"preset": []any{"child"}}}}[:1+g.IntN(2)]
	p := outlineLast(t, chain)
	assert.Equal(t, describeSetup(base.with(kept).with(own).spellOut()), describeSetup(p.Cells[len(p.Cells)-1].Spec), inJSON(chain))
}

// checkProfileAndFlags changes a comparison of a baseline with a candidate that runs Patience.
func checkProfileAndFlags(t *testing.T, g setupGenerator) {
	base, d := g.draw()
	candidate := joinSections(g.pick(1, layerChoices), g.pick(1, plainChanges))
	change, setting := g.pick(1, plainChanges[:3]), g.pick(1, layerSettings)
	d["sweep"] = section{"rule": []any{section{"name": "baseline"}, section{"name": "candidate", "set": candidate}}}
	var flags []string
	if g.IntN(2) == 0 {
		flags = asFlags(joinSections(change, setting))
	} else {
		d["profiles"] = section{"standard": section{"set": joinSections(change, setting)}}
	}
	p := outlineLast(t, []section{d}, flags...)
	for i, want := range []setup{base.with(change), base.with(change).with(candidate)} {
		if want.runsPatience() {
			want = want.with(setting)
		}
		assert.Equal(t, describeSetup(want.spellOut()), describeSetup(p.Cells[i].Spec), "%s %v", inJSON(d), flags)
	}
}

// checkAddedAxis compares presets with --set. Each runs as it would alone, with a warning if that gives lan the layer.
func checkAddedAxis(t *testing.T, g setupGenerator) {
	base, d := g.draw()
	change, flags := g.pick(1, slices.Concat(plainChanges[:3], layerSettings[:2])), []string{`system.preset="lan","patient"`}
	switch path := slices.Collect(maps.Keys(change))[0]; g.IntN(3) {
	case 0:
		flags = append(flags, asFlags(change)...)
	case 1:
		d["profiles"] = section{"standard": section{"set": change}}
	default:
		d["sweep"] = section{path: []any{change[path]}}
	}
	p := outlineLast(t, []section{d}, flags...)
	for i, preset := range []string{"lan", "patient"} {
		want := base.with(section{"system.preset": preset}).with(change)
		assert.Equal(t, describeSetup(want.spellOut()), describeSetup(p.Cells[i].Spec), "%s %v", inJSON(d), flags)
	}
	isWarned := strings.Contains(strings.Join(p.Warnings(), ""), "also adds the layer `patience`")
	assert.Equal(t, base.with(change).patience != nil, isWarned, "%s %v", inJSON(d), flags)
}
