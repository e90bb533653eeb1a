package run

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/sweep"
	"github.com/swimlab/swimlab/internal/trial"
)

func TestCorrectionsOfTrialsAreNamedOnlyWithTheirSettings(t *testing.T) {
	name := func(version string, system, network map[string]any) string {
		spec := trial.Spec{World: "simulation", System: system, Network: network, Run: map[string]any{"duration": "9s"}}
		p := &Plan{Grid: sweep.Grid{Definition: &define.Definition{}}, Cells: []Cell{{Configuration: sweep.Configuration{Spec: spec}}}}
		return JoinCorrections(p.NameCorrections(version))
	}
	type section = map[string]any
	for mistake, c := range map[string]struct{ system, network section }{
		"let monitors take over":   {system: section{"protocol": "heartbeat", "monitors": section{"next": 3}}},
		"Chen's detector":          {system: section{"protocol": "heartbeat", "margin": "1s"}},
		"counters of dead members": {system: section{"protocol": "gossip"}},
		"estimated RTTs":           {section{"protocol": "vivaldi"}, section{"unmeasured": trial.ByShortestPath}},
		"neighbour_choice":         {section{"protocol": "vivaldi"}, section{"frames": 3}},
	} {
		assert.Contains(t, name(release11e964b9.time, c.system, c.network), mistake)
		assert.Empty(t, name("20270103000000", c.system, c.network), "a later version has the correction")
	}
	assert.Empty(t, name(release11e964b9.time, section{"protocol": "heartbeat"}, nil))
	assert.Empty(t, name(release11e964b9.time, section{"protocol": "vivaldi"}, nil))
}

func TestCorrectionsOfPlansAreNamedOnlyWithTheirShorthands(t *testing.T) {
	name := func(text string) string {
		d, err := define.Parse("x.yaml", []byte("title: t\nsystem: {protocol: swim}\ntrials: 1\nmeasure: [flaps]\n"+text))
		require.NoError(t, err)
		return JoinCorrections((&Plan{Grid: sweep.Grid{Definition: d, Profile: define.Standard, Axes: d.Axes}}).NameCorrections(release11e964b9.time))
	}
	for mistake, text := range map[string]string{
		"variant that it extends": `sweep: {v: [{name: a, set: {system.members: 4}}, {name: b, extends: a}]}`,
		"preset's layer":          `sweep: {v: [{name: a}, {name: b, set: {system.layers.patience.limit: 9s}}]}`,
		"axis of durations":       "sweep: {run.duration: [1s, 9s]}\nvalues: [{id: a, value: max(duration)}]",
	} {
		assert.Contains(t, name(text), mistake)
	}
	assert.Empty(t, name(`sweep: {system.members: [4, 8]}`))
}

// withoutCorrectionsOfSWIMsRules hides two corrections that apply to nearly every trial with a fault, so that a test can
// check that no other one does.
func withoutCorrectionsOfSWIMsRules(t *testing.T) {
	all := corrections
	t.Cleanup(func() { corrections = all })
	corrections = slices.DeleteFunc(slices.Clone(all), func(c correction) bool {
		return strings.Contains(c.mistake, "let a welcome") || strings.Contains(c.mistake, "dropped queued updates")
	})
}

func TestCorrectionsOfSWIMsRulesAreNamedForJoinsAndReconnects(t *testing.T) {
	name := func(preset, fault string) string {
		spec := swimSpec(map[string]any{"preset": preset}, map[string]any{"at": "9s", fault: map[string]any{"members": 1}})
		p := &Plan{Grid: sweep.Grid{Definition: &define.Definition{}}, Cells: []Cell{{Configuration: sweep.Configuration{Spec: spec}}}}
		return JoinCorrections(p.NameCorrections(release11e964b9.time))
	}
	assert.Contains(t, name("paper", "join"), "let a welcome")
	assert.Contains(t, name("lan", "crash"), "long-dead")
	assert.Empty(t, name("paper", "crash"))
}
