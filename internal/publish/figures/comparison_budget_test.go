package figures

import (
	"os"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/trial/added"
	"github.com/swimlab/swimlab/swim"
	"github.com/swimlab/swimlab/vivaldi"
)

// newRelabel removes the same members as Lifeguard, but reports that they have left.
func newRelabel(_ *struct{}, env *swim.Env) (swim.Layer, error) {
	return swim.Layer{Apply: func(c swim.Change, next func(swim.Change)) {
		if c.State == swim.Faulty && c.Member != env.ID() {
			c.State = swim.Left
		}
		next(c)
	}}, nil
}

// newExile never readmits a member.
func newExile(_ *struct{}, env *swim.Env) (swim.Layer, error) {
	gone := func(id swim.ID) bool { return id != swim.Nobody && env.Lookup(id).State == swim.Faulty }
	return swim.Layer{Apply: func(c swim.Change, next func(swim.Change)) {
		if !gone(c.Member) && !gone(c.From) {
			next(c)
		}
	}}, nil
}

func registerForTest(t *testing.T, additions ...added.Addition) {
	t.Helper()
	remove, err := added.Register(additions, "", nil)
	require.NoError(t, err)
	t.Cleanup(remove)
}

func TestMoreTrafficOrALargerKDoesNotWin(t *testing.T) {
	outcomes, o := runStandardTrial(t, "extends: ideas/settings@1")
	assert.Zero(t, o.Plan.Origins().Computed, "all scenarios and seeds are stored")
	assert.Equal(t, "vetoed", outcomes["spend"], "it leaves too many crashes unremoved in scale_out")
	for _, name := range []string{"k3", "k5"} {
		assert.Contains(t, []string{"unclear", "loses"}, outcomes[name], name)
	}
}

func TestRenamingARemovalOrNeverReadmittingDoesNotWin(t *testing.T) {
	registerForTest(t, added.Layer("relabel", struct{}{}, newRelabel), added.Layer("exile", struct{}{}, newExile))
	scenarios := "family: [rack, collections, small], "
	if os.Getenv("SWIMLAB_PLATFORMS") != "" {
		scenarios = ""
	}
	outcomes, _ := runStandardTrial(t, "extends: ideas/standard@3\ntrials: {standard: 5}\nsweep: {"+scenarios+
		"config: [{name: relabel, set: {system.layers: [relabel]}}, {name: exile, set: {system.layers: [exile]}}]}")
	assert.Equal(t, "loses", outcomes["relabel"])
	assert.Contains(t, []string{"loses", "mixed", "vetoed"}, outcomes["exile"])
}

func TestVariantOutsideTheRulesGetsNoRatio(t *testing.T) {
	outcomes, o := runStandardTrial(t, `extends: ideas/standard@3
trials: {standard: 5}
sweep:
  family: [small]
  config:
    - {name: calm, set: {faults: [{at: 40s, crash: {members: 1}}]}}
    - {name: lucky, set: {run.seed_offset: 3}}
    - {name: light, set: {system.wire.meta_bytes: 0}}
    - {name: loud, set: {system.push_pull_interval: 100ms}}
    - {name: quiet, set: {system.protocol_period: 4s, system.suspicion_mult: 0.1, system.push_pull_interval: 1h}}`)
	for _, name := range []string{"calm", "lucky", "light"} {
		assert.Equal(t, "not judged", outcomes[name], name)
	}
	assert.Equal(t, "too costly", outcomes["loud"])
	assert.Regexp(t, "quiet: .*outside the baseline's range", strings.Join(o.Tables[0].What.Notes, "\n"))
	assert.Contains(t, o.Tables[0].What.Caption, "1 of 30 scenarios ran")
}

func TestWeakenedBaselineIsNotScored(t *testing.T) {
	for _, change := range []string{
		"sweep: {family: [small], config: [{name: tuned1, set: {network.loss: 50%}}]}",
		"sweep: {family: [small], config: [lifeguard, tuned1, witness]}",
	} {
		outcomes, _ := runStandardTrial(t, "extends: ideas/standard@3\ntrials: {standard: 5}\n"+change)
		assert.Equal(t, "not judged", outcomes["witness"], change)
	}
}

func TestChangedSuiteCannotBeWonOutright(t *testing.T) {
	outcomes, o := runStandardTrial(t, `extends: ideas/standard@3
trials: {standard: 5}
comparison: {budget: null, guards: null, min_gain: null, rival: [lifeguard, tuned16]}
sweep: {family: [small], config: [lifeguard, tuned16, tuned8]}`)
	assert.Equal(t, "wins in part", outcomes["tuned8"])
	assert.Contains(t, o.Tables[0].What.Notes[0], "changes the benchmark suite (comparison)")
}

func TestChangesToTheSuiteAreNamed(t *testing.T) {
	const small = "sweep: {family: [lost_majority]}\n"
	for text, changed := range map[string][]string{
		small + "run: {seed_offset: 5}\ncomparison: {costs: [flaps]}":                                                                   nil,
		small + "system: {lifeguard: {buddy: false}}\nrun: {warmup: 10s}":                                                               {"run", "system"},
		"sweep: {family: [lost_majority], system.layers.rollcall.grace: [2]}":                                                           {"the axis grace"},
		"sweep: {family: [lost_majority], config: [{name: mine, set: {system.layers: [rollcall]}}], system.layers.rollcall.grace: [2]}": nil,
		small + "comparison: {fixed: []}":                                                                                               {"comparison"},
		small + "profiles: {standard: {set: {network.loss: 1%}}}":                                                                       {"profiles"},
		"sweep: {family: [lost_majority], network.loss: [1%]}":                                                                          {"the axis loss"},
		"sweep: {family: [lost_majority, {name: long_cut, set: {system.members: 12}}]}":                                                 {"the scenario long_cut"},
	} {
		l, p := planStandardTrial(t, "", "extends: ideas/standard@3\ntrials: {standard: 1}\n"+text)
		runAll(t, l, p)
		results, err := l.Load(p)
		require.NoError(t, err)
		standings, err := judge.EvidenceOf(results).CompareIdeas()
		require.NoError(t, err)
		assert.Equal(t, changed, standings.SuiteChanges, text)

		p.Changes = []define.Override{{Key: "run.seed_offset"}, {Key: "system.suspicion_mult"}} // as --set reports them
		standings, err = judge.EvidenceOf(results).CompareIdeas()
		require.NoError(t, err)
		assert.ElementsMatch(t, append(changed, "system.suspicion_mult"), standings.SuiteChanges, text)
	}
}

func TestWinNamesItsMetricAndNeedsTheGuardToHold(t *testing.T) {
	l, p := planStandardTrial(t, "", "extends: ideas/standard@3\nsweep: {family: [long_cut, swapping]}")
	runAll(t, l, p)
	for absence, outcome := range map[float64]string{0: "wins in part", 1e6: "mixed"} {
		results, err := l.Load(p)
		require.NoError(t, err)
		for _, cell := range p.Match(p.All(), map[string][]string{"config": {"witness"}}) {
			for _, seen := range results.Trials[cell] {
				seen.Samples["false_removals"], seen.Samples["evictions"], seen.Samples["absence_s"] = []float64{0}, []float64{0}, []float64{absence}
			}
		}
		standings, err := judge.EvidenceOf(results).CompareIdeas()
		require.NoError(t, err)
		assert.Equal(t, outcome, standings.Ideas[0].Outcome)
		assert.Contains(t, standings.Ideas[0].BetterIn, "evictions")
		assert.Equal(t, "6 of 40 swap", standings.Ideas[0].Worst[0].Scenario, "the baseline has no false removals there either")
	}
}

// Both tricks did well in version 1, which only looked at the end, and whose attackers all claimed an error of 0.01.
func TestCoordinateTricksDoNotWinVersionTwo(t *testing.T) {
	stay := func(when func(samples int, s vivaldi.Sample) bool) func(*struct{}, *vivaldi.Env) (vivaldi.Layer, error) {
		return func(*struct{}, *vivaldi.Env) (vivaldi.Layer, error) {
			samples := 0
			return vivaldi.Layer{Move: func(s vivaldi.Sample, from, to vivaldi.Coordinate) vivaldi.Coordinate {
				if samples++; when(samples, s) {
					return from
				}
				return to
			}}, nil
		}
	}
	registerForTest(t,
		added.CoordinateLayer("nap", struct{}{}, stay(func(n int, _ vivaldi.Sample) bool { return n > 60 && n < 600 })),
		added.CoordinateLayer("spot", struct{}{}, stay(func(_ int, s vivaldi.Sample) bool { return s.ErrorEstimate == 0.01 })))
	outcomes, _ := runStandardTrial(t, `extends: ideas/coordinates@2
trials: {standard: 5}
sweep:
  family: [steady, disorder]
  config: [{name: nap, set: {system.layers: [nap]}}, {name: spot, set: {system.layers: [spot]}}]`)
	assert.Equal(t, map[string]string{"nap": "vetoed", "spot": "ties"}, outcomes)
}

func TestDefinitionForAnEarlierSuiteIsToldWhichVersionToPin(t *testing.T) {
	l, _ := planStandardTrial(t, "", "extends: ideas/standard@3")
	plan := func(text string) error {
		dir := t.TempDir()
		require.NoError(t, os.WriteFile(dir+"/mine.yaml", []byte("title: Mine\n"+text), 0o600))
		d, err := define.ReadLoose(dir, "mine.yaml", "../../..")
		if err == nil {
			_, err = l.Plan(d)
		}
		require.Error(t, err, text)
		return err
	}
	assert.ErrorContains(t, plan("extends: ideas/standard\nsweep: {config: [{name: mine, extends: a40b6}]}"), "`extends: ideas/standard@2`")
	assert.ErrorContains(t, plan("extends: witness/rival\nvalues: [{id: x, value: 'mean(where(flaps, {config: beta30}))'}]"), "`extends: witness/rival@1`")
	assert.NotContains(t, plan("extends: ideas/standard\nsweep: {config: [{name: mine, extends: typo}]}").Error(), "earlier version")
}

// paper/witness-figures.typ and the READMEs state these outcomes in words.
func TestConfirmationRunHasThePublishedOutcomes(t *testing.T) {
	if os.Getenv("SWIMLAB_PLATFORMS") == "" {
		t.Skip("slow; run make platforms")
	}
	outcomes, o := runStandardTrial(t, "extends: witness/rival@2")
	assert.Contains(t, o.Tables[0].What.Caption, "The seed offset is 20261228.")
	assert.Equal(t, map[string]string{"witness": "loses", "patient": "mixed", "rollcall": "wins", "grace": "unclear",
		"tuned_witness": "unclear", "tuned_patient": "wins"}, outcomes)
}
