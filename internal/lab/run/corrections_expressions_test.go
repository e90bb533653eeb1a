package run

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/sweep"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/worlds"
)

func TestCorrectionOfPercentagesIsNamedWhereTheAxisIsAList(t *testing.T) {
	isNamed := func(version, values, output string) bool {
		head := "title: t\nsystem: {protocol: swim}\ntrials: 1\nmeasure: [flaps]\nsweep: {system.members: [4, 8], network.loss: " + values + "}\n"
		d, err := define.Parse("x.yaml", []byte(head+output))
		require.NoError(t, err)
		plan := &Plan{Grid: sweep.Grid{Definition: d, Profile: define.Standard, Axes: d.Axes}}
		return strings.Contains(JoinCorrections(plan.NameCorrections(version)), "axis of percentages")
	}
	const largest = `values: [{id: a, value: max(loss)}]`
	for output, want := range map[string]bool{
		largest:                                  true,
		`values: [{id: a, value: max(members)}]`: false,
		`values: [{id: a, value: 'max(mean(by(flaps, "loss")))'}]`:                                          false,
		`values: [{id: a, value: 'mean(where(flaps, {loss: "5%"}))'}]`:                                      false,
		`tables: [{name: a, rows: [members], columns: [{label: A, value: max(loss)}]}]`:                     true,
		`tables: [{name: a, rows: [loss], columns: [{label: A, value: loss}]}]`:                             false,
		`figures: [{name: a, x: loss, series: [members], y: flaps}]`:                                        false,
		`figures: [{name: a, x: loss, series: [members], y: flaps, reference: [{label: R, y: max(loss)}]}]`: true,
	} {
		assert.Equal(t, want, isNamed("", "[0%, 5%]", output), output)
	}
	assert.False(t, isNamed("", "[0, 0.05]", largest), "plain numbers were always right")
	assert.True(t, isNamed("v0.0.0-"+release74e73ccc.time+"-74e73ccc", "[0%, 5%]", largest))
	assert.False(t, isNamed("v0.0.0-20270101000000-0123456789ab", "[0%, 5%]", largest))
}

func TestCorrectionsOfOutcomesAndIntervalsApplyOnlyWhereTheyCan(t *testing.T) {
	for source, want := range map[string]bool{
		"100 * (mean(a) / mean(b) - 1)": true, "(mean(a) - mean(b)) / mean(b)": true, "1 - fraction(a > 0)": true, "mean(a) - 1": true,
		"mean(a) - mean(b)": false, "mean(a) / mean(where(b, {variant: no-loss}))": false,
	} {
		d := &define.Definition{Values: []define.ValueSpec{{Value: source}}}
		assert.Equal(t, want, hasBoundedSum(&Plan{Grid: sweep.Grid{Definition: d}}), source)
	}
	hasClaim := func(trials int, c define.ClaimSpec) bool {
		return hasClaimOfOneTrial(&Plan{Grid: sweep.Grid{Definition: &define.Definition{Claims: []define.ClaimSpec{c}}, Trials: trials}})
	}
	assert.True(t, hasClaim(1, define.ClaimSpec{}))
	assert.False(t, hasClaim(2, define.ClaimSpec{}))
	assert.False(t, hasClaim(1, define.ClaimSpec{Required: true}))
}

func TestCorrectionsOfInventedNumbersAreNamed(t *testing.T) {
	name := func(d define.Definition) string {
		return JoinCorrections((&Plan{Grid: sweep.Grid{Definition: &d}}).NameCorrections(release396d272c.time))
	}
	value := func(source string) define.Definition {
		return define.Definition{Values: []define.ValueSpec{{Value: source}}}
	}
	assert.Contains(t, name(value("mean(at(a, 9))")), "past the end")
	assert.Contains(t, name(value("median(a)")), "median's confidence interval")
	assert.Contains(t, name(value("quantile(a, 0.5)")), "median's confidence interval")
	assert.Contains(t, name(define.Definition{Claims: []define.ClaimSpec{{}}}), "tied trials")
	assert.NotContains(t, name(value("quantile(median_error, 0.95)")), "median's")
	for _, c := range corrections {
		assert.NotContains(t, c.describe(c.metrics), ",.")
	}
}

func TestTheLikeliestCorrectionIsListedFirstOnItsOwnLine(t *testing.T) {
	d := &define.Definition{Scorecard: []define.LineSpec{{}}, Claims: []define.ClaimSpec{{Kind: define.Agrees, Measured: `max(mean(by(v, "n")))`}}}
	p := &Plan{Grid: sweep.Grid{Definition: d}}
	lines := strings.Split(JoinCorrections(p.NameCorrections(releaseCe915750.time)), "\n- ")
	require.Len(t, lines, 7)
	for i, want := range []string{"largest or smallest", "`agrees`", "a few trials", "never observed", "without an event", "nothing to measure"} {
		assert.Contains(t, lines[i+1], want)
	}
	assert.Empty(t, p.NameCorrections("20270104170000"))

	p.Cells = []Cell{{Configuration: sweep.Configuration{Spec: trial.Spec{World: "simulation", System: map[string]any{"protocol": "gossip"}}}}}
	older := p.NameCorrections(release11e964b9.time)
	assert.Contains(t, older[0], "gossiped the counters")
	assert.Contains(t, older[1], "largest or smallest", "it precedes the older corrections that match every scorecard")
}

// planOfClaim has one simulated configuration with the given faults.
func planOfClaim(claim define.ClaimSpec, faults ...any) *Plan {
	d := &define.Definition{Measure: []string{"agreement", "flaps", "verdict_s"}, Claims: []define.ClaimSpec{claim}}
	spec := trial.Spec{World: "simulation", System: map[string]any{"protocol": "swim", "preset": "lan", "members": 8}, Faults: faults}
	return &Plan{Grid: sweep.Grid{Definition: d}, Cells: []Cell{{Configuration: sweep.Configuration{World: worlds.NewSimulation(nil), Spec: spec}}}}
}

func TestCorrectionsOfMissingAndRareEventsAreNamed(t *testing.T) {
	for source, want := range map[string][2]bool{
		"max(agreement)": {true, false}, "mean(agreement)": {}, "max(flaps)": {}, "mean(a) < mean(b)": {},
		"mean(20 > flaps)": {false, true}, "mean(where(flaps, {n: 8}) > 1/2)": {false, true},
		"fraction(verdict_s < 5)": {true, true}, "mean(flaps > 0)": {false, true}, "count(agreement) / trials(agreement)": {false, true},
	} {
		plan := planOfClaim(define.ClaimSpec{Measured: source})
		named := JoinCorrections(plan.NameCorrections("v0.0.0-" + release5a224b67.time + "-5a224b67"))
		assert.Equal(t, want, [2]bool{strings.Contains(named, "never came"), strings.Contains(named, "a fraction or a share")}, source)
	}
}

func TestCorrectionsOfTiesAndRestartsAreNamed(t *testing.T) {
	restart := func(sameName bool) any {
		return map[string]any{"at": "9s", "restart": map[string]any{"members": 1, "down": "5s", "same_name": sameName}}
	}
	name := func(claim define.ClaimSpec, faults ...any) string {
		return JoinCorrections(planOfClaim(claim, faults...).NameCorrections("v0.0.0-" + releaseBd7bd69c.time + "-bd7bd69c"))
	}
	bound := define.ClaimSpec{Kind: "at_most", Measured: "max(verdict_s)"}
	assert.Contains(t, name(bound, restart(true)), "a restart under the same name")
	assert.NotContains(t, name(bound, restart(false)), "restart")
	assert.NotContains(t, name(define.ClaimSpec{Kind: "at_most", Measured: "max(flaps)"}, restart(true)), "restart")
	assert.NotContains(t, name(bound), "tie")
	assert.Contains(t, name(bound), "nothing to measure")
	assert.Contains(t, name(define.ClaimSpec{Kind: "order", Measured: `mean(by(flaps, "n"))`}), "two values that tie")
	assert.Contains(t, name(define.ClaimSpec{Kind: "relative", Measured: "mean(flaps)"}), "one or two events")
	assert.Contains(t, name(define.ClaimSpec{Kind: define.Agrees, Measured: "mean(flaps)"}), "a few trials with another result")
}
