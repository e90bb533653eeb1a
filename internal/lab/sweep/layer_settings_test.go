package sweep_test

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/swimlab/swimlab/internal/lab/run"
)

// outlineTexts is [outlineLast] for YAML texts. The first only needs what differs from a healthy cluster of the lan preset.
func outlineTexts(t *testing.T, texts []string, sets ...string) *run.Plan {
	t.Helper()
	chain := make([]section, len(texts))
	chain[0] = section{"version": 1, "title": "T", "question": "Q?", "method": "M.", "worlds": []any{"toy"}, "trials": 2, "measure": []any{"wait"},
		"system": section{"protocol": "swim", "preset": "lan"}}
	for i, text := range texts {
		require.NoError(t, yaml.Unmarshal([]byte(text), &chain[i]), text)
	}
	return outlineLast(t, chain, sets...)
}

// listLayers returns each configuration's system.layers in JSON, without quotes.
func listLayers(p *run.Plan) (all []string) {
	for _, c := range p.Cells {
		all = append(all, strings.ReplaceAll(inJSON(c.Spec.System["layers"]), `"`, ""))
	}
	return all
}

const tuningProfile = "\nprofiles: {standard: {set: {system.layers.patience.for: 2m}}}"

func TestProfilesSettingOfALayerYieldsToVariantsAndFlags(t *testing.T) {
	const rule = `sweep: {rule: [{name: plain}, {name: listed, set: {system.layers: [{patience: {for: 5s}}]}},
		{name: other, set: {system.layers: [patience], system.layers.patience.silence: 9s}},
		{name: undone, set: {system.layers: [patience], system.layers.patience.for: null}}]}`
	want := []string{"null", "[{patience:{for:5s}}]", "[{patience:{for:2m,silence:9s}}]", "[patience]"}
	for _, profile := range []string{tuningProfile, "\nprofiles: {standard: {set: {system.layers.patience: {for: 2m}}}}"} {
		text := strings.ReplaceAll(rule, "\n\t\t", " ") + profile
		assert.Equal(t, want, listLayers(outlineTexts(t, []string{text})), profile)
	}
	text := []string{"sweep: {" + listsLayer + "}" + tuningProfile}
	assert.Equal(t, []string{"null", "[{patience:{for:3s}}]"}, listLayers(outlineTexts(t, text, "system.layers.patience.for=3s")))
	assert.Equal(t, []string{"null", "[patience]"}, listLayers(outlineTexts(t, text, "system.layers.patience.for=null")))
}

func TestProfileKeepsALayerFromABaselineThatRunsAlone(t *testing.T) {
	both := "sweep: {" + listsLayer + "}" + tuningProfile
	assert.Equal(t, []string{"null"}, listLayers(outlineTexts(t, []string{both}, "rule=plain")))
	assert.Equal(t, []string{"null"}, listLayers(outlineTexts(t, []string{both, "sweep: {rule: [plain]}"})))
	assert.Equal(t, []string{"{patience:{for:2m}}"}, listLayers(outlineTexts(t, []string{tuningProfile})), "no axis places the layer")
}

func TestPresetsLayerStaysFirstWhicheverAxisComesFirst(t *testing.T) {
	// The definitions are JSON, whose keys are sorted, so a_wait comes before preset, and z_wait after it.
	for _, wait := range []string{"a_wait", "z_wait"} {
		p := outlineTexts(t, []string{"system: {protocol: swim, layers: [rollcall]}\nsweep: {preset: [patient], " + wait + ": [{name: usual}, " + waitsLong + "]}"})
		assert.Equal(t, []string{"[rollcall]", "[{patience:{for:40s}},rollcall]"}, listLayers(p), wait)
	}
}

func TestSetWarnsIfItGivesABaselineTheLayer(t *testing.T) {
	const setting = "system.layers.patience.for=2m"
	for _, c := range []struct{ text, set, gainer string }{
		{"title: T", "system.layers=[patience],[rollcall]", "layers=[rollcall]"},
		{"sweep: {" + listsLayer + "}", "rule=plain", "rule=plain"},
		{"sweep: {" + listsLayer + "}", "system.members=8,9", ""},
		{"title: T", "system.members=8,9", ""},
	} {
		warnings := strings.Join(outlineTexts(t, []string{c.text}, c.set, setting).Warnings(), "\n")
		assert.Equal(t, c.gainer != "", strings.Contains(warnings, "also adds the layer `patience` to "+c.gainer), "%s: %s", c.set, warnings)
	}
}

func TestNullInsideAVariantsSectionStillEditsItsParents(t *testing.T) {
	p := outlineTexts(t, []string{"faults: [{at: 9s}]\nsweep: {trouble: [{name: a, set: {faults.0: {at: 1s, rule: {lose: 50%}}}}, " +
		"{name: b, extends: a, set: {faults.0: {rule: {lose: null, delay: 2ms}}}}]}"})
	assert.Equal(t, []any{section{"at": "1s", "rule": section{"delay": "2ms"}}}, p.Cells[1].Spec.Faults)
}

func TestNullRemovesAKeyThatTheParentSetsByItsPath(t *testing.T) {
	const parent = "{name: a, set: {faults.0: {at: 1s, pause: {for: 2s}}, faults.0.pause.members: 3}}"
	p := outlineTexts(t, []string{"sweep: {trouble: [" + parent + ", {name: b, extends: a, set: {faults.0: {pause: {for: null, site: x}, at: 5s}}}]}"})
	assert.JSONEq(t, `[{"at":"5s","pause":{"members":3,"site":"x"}}]`, inJSON(p.Cells[1].Spec.Faults))
}
