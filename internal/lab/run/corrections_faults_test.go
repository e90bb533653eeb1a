package run

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
	"go.yaml.in/yaml/v3"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/sweep"
	"github.com/swimlab/swimlab/internal/trial"
)

func TestFaultCorrectionsAreNamedOnlyWhereTheyApply(t *testing.T) {
	withoutCorrectionsOfSWIMsRules(t)
	explain := func(faults string) []string {
		spec := trial.Spec{World: "simulation", System: map[string]any{"protocol": "swim", "preset": "lan"}, Run: map[string]any{"duration": "99s"}}
		require.NoError(t, yaml.Unmarshal([]byte(`{sites: [{name: a, members: 8}, {name: b, members: 8}], duplicate: 1%}`), &spec.Network))
		require.NoError(t, yaml.Unmarshal([]byte(faults), &spec.Faults))
		p := &Plan{Grid: sweep.Grid{Definition: &define.Definition{}}, Cells: []Cell{{Configuration: sweep.Configuration{Spec: spec}}}}
		return p.NameCorrections(release74e73ccc.time)
	}
	const restart, churn = `{at: 5s, restart: {ids: [1], down: 5s, same_name: true}}`, `{at: 5s, churn: {rate: 0.1}}`
	for want, faults := range map[string]string{
		"initial members of a site": `[{at: 5s, join: {members: 1}}, {at: 9s, crash: {site: a}}]`,
		"escape a network fault":    `[` + restart + `, {at: 9s, partition: {site: a}}]`,
		"toward a `fraction`":       `[{at: 5s, leave: {members: 1}}, {at: 9s, crash: {fraction: 25%}}]`,
		"out of churn":              `[{at: 5s, join: {members: 1}}, ` + churn + `]`,
		"beside a member":           `[` + restart + `, ` + churn + `]`,
		"let a restart undo":        `[` + restart + `, {at: 9s, crash: {members: 1}}]`,
		"stay slow":                 `[` + restart + `, {at: 1s, slow: {members: 1, blocked: 1s, normal: 1s, for: 9s}}]`,
		"both_ways":                 `[{at: 5s, rule: {from: {site: a}, to: {site: a}, both_ways: true, delay: 1s}}]`,
		"duplicate":                 `[{at: 5s, rule: {duplicate: 5%}}]`,
	} {
		assert.Contains(t, JoinCorrections(explain(faults)), want, faults)
	}
	for _, faults := range []string{
		`[` + restart + `]`, `[` + churn + `]`,
		`[{at: 5s, crash: {members: 1}}, {at: 9s, partition: {site: a}}, {at: 9s, crash: {fraction: 10%}}]`,
		`[{at: 5s, rule: {from: {site: a}, to: {site: b}, both_ways: true, delay: 1s}}]`,
	} {
		assert.Empty(t, explain(faults), faults)
	}
}

func TestNewAddressCorrectionIsNamedOnlyForNewAddresses(t *testing.T) {
	withoutCorrectionsOfSWIMsRules(t)
	explain := func(version string, moves bool) string {
		restart := map[string]any{"at": "9s", "restart": map[string]any{"members": 1, "down": "5s", "same_name": true, "new_address": moves}}
		cell := Cell{Configuration: sweep.Configuration{Spec: swimSpec(map[string]any{"preset": "lan"}, restart)}}
		return JoinCorrections((&Plan{Grid: sweep.Grid{Definition: &define.Definition{}}, Cells: []Cell{cell}}).NameCorrections(version))
	}
	assert.Contains(t, explain(release87774b7d.time, true), "Releases up to 87774b7d ignored a restarted member's new address")
	assert.Empty(t, explain(release87774b7d.time, false))
	assert.Empty(t, explain("20270101000000", true))
}
