package figures

import (
	"fmt"
	"maps"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab"
	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/added"
	"github.com/swimlab/swimlab/internal/worlds"
	"github.com/swimlab/swimlab/swim"
)

// sharedLab has the stored results and the datasets' checksums that earlier tests have read. No test changes those.
var sharedLab *lab.Lab

// planStandardTrial plans an extension of one of swimlab's own definitions, which reads its stored results. Each call gets
// an empty trial cache.
func planStandardTrial(t *testing.T, world, text string) (*lab.Lab, *run.Plan) {
	t.Helper()
	const root = "../../.."
	if sharedLab == nil {
		store, err := datasets.Default()
		require.NoError(t, err)
		store = store.WithoutFetching()
		open := func(name string) (trial.RTTs, error) { return store.Open(name) }
		sharedLab = newLab(t, root, func(c *run.Config) {
			c.Worlds, c.Datasets = worlds.All(root, open), store
			c.Sources = run.SourcesOf("github.com/swimlab/swimlab", swimlab.Source)
		})
	}
	l := sharedLab.Unchanged()
	l.World, l.Results = world, t.TempDir()
	l.Store = run.OpenStore(l.Results)
	d, err := define.ParseQuestion([]byte("title: A test\n"+text), root)
	require.NoError(t, err)
	p, err := l.Plan(d)
	require.NoError(t, err)
	return l, p
}

func runStandardTrial(t *testing.T, text string) (outcomes map[string]string, o *Outcome) {
	t.Helper()
	l, p := planStandardTrial(t, "", text)
	runAll(t, l, p)
	results, err := l.Load(p)
	require.NoError(t, err)
	o, err = OutcomeOf(results)
	require.NoError(t, err)
	outcomes = map[string]string{}
	if standings, err := judge.EvidenceOf(results).CompareIdeas(); err == nil {
		for _, idea := range standings.Ideas {
			outcomes[idea.Name] = idea.Outcome
		}
	}
	return outcomes, o
}

func TestWaitingLongerDoesNotWinTheStandardTrial(t *testing.T) {
	outcomes, o := runStandardTrial(t, "extends: witness/rival@1")
	assert.Contains(t, []string{"unclear", "loses"}, outcomes["beta30"])
	assert.Contains(t, []string{"unclear", "loses"}, outcomes["alpha8"])

	summary, err := o.Tables[0].What.TextIn(100)
	require.NoError(t, err)
	assert.Less(t, strings.Count(summary, "\n"), 20, "witnesses and three ideas fit a screen:\n%s", summary)
	assert.Len(t, o.Figures, 1)
}

func TestVariantThatChangesTheScenarioIsNotScored(t *testing.T) {
	outcomes, _ := runStandardTrial(t, `extends: ideas/standard@2
sweep:
  family: [rack]
  config: [{name: calm, set: {faults: [{at: 40s, crash: {members: 2}}]}}, {name: late, set: {run.warmup: 230s}}]
trials: {standard: 5}`)
	assert.Equal(t, "not judged", outcomes["calm"])
	assert.Equal(t, "not judged", outcomes["late"])
	assert.NotEqual(t, "not judged", outcomes["witness"])
}

func TestALayerThatNeverDeclaresOddMembersIsVetoed(t *testing.T) {
	odd := added.Layer("odd", struct{}{}, func(*struct{}, *swim.Env) (swim.Layer, error) {
		return swim.Layer{Timeout: func(kind swim.TimeoutKind, peer swim.ID, d time.Duration) time.Duration {
			if kind == swim.SuspicionTimeout && peer%2 == 1 {
				return time.Hour
			}
			return d
		}}, nil
	})
	remove, err := added.Register([]added.Addition{odd}, "", nil)
	require.NoError(t, err)
	defer remove()
	outcomes, _ := runStandardTrial(t, `extends: ideas/standard@2
sweep: {family: [rack, mtu], config: [{name: odd, set: {system.layers: [odd]}}]}
trials: {standard: 5}`)
	assert.Equal(t, "vetoed", outcomes["odd"])
	assert.NotEqual(t, "vetoed", outcomes["witness"])
}

func TestIgnoringTheCrashesOfOneSmallFamilyIsVetoed(t *testing.T) {
	l, p := planStandardTrial(t, "", "extends: ideas/standard@2")
	runAll(t, l, p)
	results, err := l.Load(p)
	require.NoError(t, err)
	small := results.Trials[p.Match(p.All(), map[string][]string{"family": {"small"}, "config": {"witness"}})[0]]
	for i := range small {
		small[i].Samples = maps.Clone(small[i].Samples)
		small[i].Samples["unremoved"] = []float64{1}
	}
	standings, err := judge.EvidenceOf(results).CompareIdeas()
	require.NoError(t, err)
	idea := standings.Ideas[0]
	assert.Less(t, idea.Failures/idea.Of, p.Definition.Comparison.Margin, "the share of all crashes is no veto")
	assert.Equal(t, "vetoed", idea.Outcome)
	assert.Equal(t, []string{"1 of 5 hears nothing"}, idea.VetoedIn)
}

func TestOneMoreListedCrashDoesNotVetoAFamily(t *testing.T) {
	for trials, usual := range map[int]int{1: 0, 5: 3} {
		l, p := planStandardTrial(t, "", fmt.Sprintf(`extends: ideas/standard@2
sweep: {family: [small], config: [lifeguard, witness]}
trials: {standard: %d}`, trials))
		runAll(t, l, p)
		results, err := l.Load(p)
		require.NoError(t, err)
		for variant, listed := range []int{usual, usual + 1} {
			for i := range trials {
				seen := &results.Trials[variant][i]
				seen.Samples = maps.Clone(seen.Samples)
				seen.Samples["unremoved"] = []float64{0}
				if i < listed {
					seen.Samples["unremoved"][0] = 1
				}
			}
		}
		standings, err := judge.EvidenceOf(results).CompareIdeas()
		require.NoError(t, err)
		assert.Empty(t, standings.Ideas[0].VetoedIn, "%d trials", trials)
	}
}

func TestNobodyWinsAgainstAPartOfTheRival(t *testing.T) {
	outcomes, o := runStandardTrial(t, "extends: ideas/standard@2\nsweep: {family: [rack], config: [lifeguard, a40b6, witness]}")
	assert.Equal(t, "not judged", outcomes["witness"])
	assert.Contains(t, o.Tables[0].What.Caption, "All ratios are to the default")
}

func TestVersionOneOfTheStandardTrialStillRuns(t *testing.T) {
	_, o := runStandardTrial(t, "extends: ideas/standard@1")
	assert.Len(t, o.Tables[0].What.Rows, 2*28)
	assert.Zero(t, o.Plan.Origins().Computed)
}

func TestRealProcessesGetTheFamiliesThatTheyCanRun(t *testing.T) {
	for _, suite := range []string{"ideas/standard@2", "ideas/detectors"} {
		_, p := planStandardTrial(t, "loopback", "extends: "+suite+"\nsweep: {family: [rack, fast_clocks]}")
		require.Len(t, p.Cells, 2, suite)
		assert.Equal(t, "family=rack config=witness", p.Name(p.Cells[1]))
		assert.Contains(t, strings.Join(p.Narrowed, " "), "fast_clocks (clock)")
	}
}
