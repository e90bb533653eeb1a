package lab_test

import (
	"context"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/labtest"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/toy"
)

const controlled = `controls:
  - name: loaded
    change: fair dice are loaded, too
    set: {system.loaded: true}
    where: {variant: fair}
    sweep: {sides: [2, 6]}
    trials: 30
    fails: [longer, loaded_never_waits]
  - {name: one-size, change: more players, set: {system.players: 5}, sweep: {sides: [6]}, trials: 30, fails: longer}
scorecard:
  - {item: Figure 1, shows: More sides take longer, effect: longer, setup: same}
`

func TestAControlIsJudgedOnItsOwnTrials(t *testing.T) {
	l := newLab(t, toy.Repository(t, map[string]string{"dice/wait.yaml": toy.Definition + controlled}), nil)
	definitions, err := l.Discover()
	require.NoError(t, err)
	wanted, err := lab.Match(definitions, "dice/wait")
	require.NoError(t, err)
	plans, err := run.Each(wanted, l.Plan)
	require.NoError(t, err)
	outcomes := func() map[string]judge.Outcome {
		claims, err := l.ClaimsOf(plans)
		require.NoError(t, err)
		require.Len(t, claims, 3, "a control adds no claim")
		found := map[string]judge.Outcome{}
		for _, c := range claims {
			for _, control := range c.Controls {
				found[control.ID+" "+c.Spec.ID] = control.Outcome
			}
		}
		return found
	}
	require.NoError(t, l.Runner.Run(context.Background(), plans[:1], &toy.Progress{}))
	assert.Equal(t, judge.ControlNotRun, outcomes()["dice/wait~one-size longer"], "what has not run has not failed")

	progress := &toy.Progress{}
	require.NoError(t, l.Runner.Run(context.Background(), plans[2:], progress))
	assert.Equal(t, progress.Total/2, progress.Cached, "the intact half is the experiment's own")
	assert.Equal(t, map[string]judge.Outcome{
		"dice/wait~loaded longer":             judge.Fails,
		"dice/wait~loaded loaded_never_waits": judge.Survives,
		"dice/wait~one-size longer":           judge.Inconclusive, // one size has no slope, changed or not
	}, outcomes())
}

// A control with few seeds leaves the intact check undecided, although the whole experiment refutes it.
func TestAControlOfACheckThatFailsAnywayIsInconclusive(t *testing.T) {
	control := judge.Control{Change: "loaded", Changed: judge.Claim{Verdict: judge.NotReproduced}, Intact: judge.Claim{Verdict: judge.Undecided}}
	for own, want := range map[judge.Verdict]string{
		judge.Reproduced:    "Control passed (loaded): the check fails with this change, as it must",
		judge.NotReproduced: "Control inconclusive (loaded): the check fails with this change and without it",
	} {
		claim := judge.Claim{Verdict: own, Controls: []judge.Control{control}}
		claim.WeighControls()
		assert.Equal(t, want, claim.Controls[0].Text())
	}
}

func TestMistakesInControlsAndLines(t *testing.T) {
	for _, c := range []struct{ old, new, message string }{
		{"fails: longer}", "fails: longr}", "controls.1.fails: no claim has the id longr (did you mean longer?)"},
		{"sweep: {sides: [6]}", "sweep: {side: [6]}", "the sweep has no axis side (did you mean sides?)"},
		{"sweep: {sides: [6]}", "sweep: {sides: [8]}", "sides has no value 8"},
		{"{system.players: 5}", "{players: 5}", "players cannot be set"},
		{"effect: longer", "effect: mean_of_six", "mean_of_six has no control"},
		{"effect: longer", "numbers: longer", "longer is of kind trend; expected claims of kind agrees"},
		{", setup: same", "", "scorecard.0.setup: missing"},
		{"setup: same", "setup: same, quantities: [{name: Slope, claim: longr}]", "scorecard.0.quantities.0.claim: no claim has the id longr"},
		{"setup: same", "setup: same, quantities: [{claim: longer}]", "scorecard.0.quantities.0.name: missing"},
		{"setup: same", "setup: same, quantities: [{name: Slope, claim: longer, scale: -1}]", "expected a factor above 0"},
		{"effect: longer", "against: a friend's dice, numbers: longer", "longer has no number to compare with"},
		{"kind: relative", "kind: agrees", "tolerance: not allowed with `kind: agrees`"},
		{"kind: relative\n    tolerance: 40%", "kind: agrees", "repetitions: missing or out of range; give the number of times that the paper ran each configuration"},
	} {
		_, err := parse(strings.Replace(toy.Definition+controlled, c.old, c.new, 1), map[string]bool{"total": true})
		assert.ErrorContains(t, err, c.message)
	}
}

func TestOnlyAChangedExperimentLosesItsControls(t *testing.T) {
	root := toy.Repository(t, map[string]string{"dice/wait.yaml": toy.Definition + controlled})
	for name, c := range map[string]struct {
		change      func(*labtest.Options)
		hasControls bool
	}{
		"its own world": {func(o *labtest.Options) { o.World = "toy" }, true},
		"a new value":   {func(o *labtest.Options) { o.Overrides = []define.Override{{Key: "players", Value: "2"}} }, false},
	} {
		l := newLab(t, root, c.change)
		definitions, err := l.Discover()
		require.NoError(t, err)
		plans, err := l.PlanAll(definitions, l.Request)
		require.NoError(t, err)
		claims, err := l.ClaimsOf(plans)
		require.NoError(t, err)
		assert.Equal(t, c.hasControls, slices.ContainsFunc(claims, func(c judge.Claim) bool { return c.Controls != nil }), name)
	}
}
