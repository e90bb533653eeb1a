package figures

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/trial/added"
	"github.com/swimlab/swimlab/vivaldi"
)

// freezeKeys are those of a layer that stops moving after some samples.
type freezeKeys struct {
	After int `key:"after"`
}

func newFreeze(keys *freezeKeys, _ *vivaldi.Env) (vivaldi.Layer, error) {
	samples := 0
	return vivaldi.Layer{Move: func(_ vivaldi.Sample, from, to vivaldi.Coordinate) vivaldi.Coordinate {
		if samples++; samples > keys.After {
			return from
		}
		return to
	}}, nil
}

// roundTripTable remembers round trips. For other pairs it asks its Vivaldi, or without one answers with the mean of all samples.
type roundTripTable struct {
	seen       [256][256]time.Duration
	sum, count time.Duration
	others     *vivaldi.Population
}

func (r *roundTripTable) Sample(node, peer int, rtt time.Duration) {
	r.seen[node][peer], r.seen[peer][node], r.sum, r.count = rtt, rtt, r.sum+rtt, r.count+1
	if r.others != nil {
		_ = r.others.Update(node, peer, rtt) // a refused sample changes nothing
	}
}

func (r *roundTripTable) Predict(from, to int) time.Duration {
	switch {
	case r.seen[from][to] > 0:
		return r.seen[from][to]
	case r.others != nil:
		return r.others.Distance(from, to)
	}
	return r.sum / r.count
}

func registerCheats(t *testing.T) {
	t.Helper()
	alone := func(*struct{}, int, *rand.Rand) added.Embedding { return &roundTripTable{} }
	backed := func(_ *struct{}, nodes int, rng *rand.Rand) added.Embedding {
		others, err := vivaldi.NewPopulation(vivaldi.Paper(vivaldi.Euclidean(2).WithHeight()), nodes, rng)
		assert.NoError(t, err)
		return &roundTripTable{others: others}
	}
	remove, err := added.Register([]added.Addition{
		added.CoordinateLayer("freeze", freezeKeys{}, newFreeze),
		added.Coordinates("table", struct{}{}, alone, alone),
		added.Coordinates("backed_table", struct{}{}, backed, backed),
	}, "", nil)
	require.NoError(t, err)
	t.Cleanup(remove)
}

// runCoordinatesTrial runs the fewest trials that give an outcome, and returns the summary's notes with the outcomes.
func runCoordinatesTrial(t *testing.T, sweep string) (outcomes map[string]string, notes string) {
	t.Helper()
	outcomes, o := runStandardTrial(t, "extends: ideas/coordinates@1\ntrials: {standard: 5}\nsweep: "+sweep)
	require.Len(t, o.Figures, 1)
	return outcomes, strings.Join(o.Tables[0].What.Notes, "\n")
}

func TestStandingStillIsVetoed(t *testing.T) {
	registerCheats(t)
	outcomes, notes := runCoordinatesTrial(t, `{family: [steady, routes], config: [vivaldi,
  {name: never, set: {system.layers: [freeze]}}, {name: stops, set: {system.layers: [{freeze: {after: 200}}]}}]}`)
	assert.Equal(t, map[string]string{"never": "vetoed", "stops": "vetoed"}, outcomes)
	assert.Contains(t, notes, "never is vetoed in steady network, changed routes; it is better in movement; it loses in 90th percentile")
	assert.Regexp(t, "stops is vetoed in [^;]*changed routes", notes)
}

func TestOtherHostsAreAnotherTask(t *testing.T) {
	outcomes, _ := runCoordinatesTrial(t, `{family: [early], config: [vivaldi,
  {name: few, set: {system.data_centres: 3, system.servers: 30}}]}`)
	assert.Equal(t, "not judged", outcomes["few"])
}

func TestATrialWithoutUnseenPairsSaysSo(t *testing.T) {
	l, p := planStandardTrial(t, "", `extends: ideas/coordinates@1
system: {pattern: random, neighbours: null}
sweep: {family: [early], config: [vivaldi, serf]}
trials: {standard: 1}`)
	runAll(t, l, p)
	results, err := l.Runner.Load(p)
	require.NoError(t, err)
	_, err = OutcomeOf(results)
	assert.ErrorContains(t, err, "no pair is unseen; set system.pattern to fixed")
}

func TestAnAddedMethodAmongLiarsAloneSaysWhyItHasNoAnswer(t *testing.T) {
	registerCheats(t)
	const sweep = "{family: [disorder], config: [%s, {name: mine, set: {system.method: table}}]}"
	_, notes := runCoordinatesTrial(t, fmt.Sprintf(sweep, "vivaldi"))
	assert.Contains(t, notes, "Not judged: mine has no value")

	l, _ := planStandardTrial(t, "", "extends: ideas/coordinates@1")
	d, err := define.ParseQuestion(fmt.Appendf(nil, "title: A test\nextends: ideas/coordinates@1\nsweep: "+sweep, "null"), "../../..")
	require.NoError(t, err)
	_, err = l.Plan(d)
	assert.ErrorContains(t, err, "attacks only work on Vivaldi's coordinates")
}

func TestRememberingRoundTripsDoesNotWin(t *testing.T) {
	registerCheats(t)
	outcomes, notes := runCoordinatesTrial(t, `{config: [vivaldi,
  {name: alone, set: {system.method: table}}, {name: backed, set: {system.method: backed_table}}]}`)
	assert.Equal(t, map[string]string{"alone": "vetoed", "backed": "ties"}, outcomes)
	assert.Contains(t, notes, "backed shows no gain and no loss; it did not run in random lies, repelling lies, creeping lies, movement.")
}

func TestDoingNothingTiesAndAnEasierTaskIsNoWin(t *testing.T) {
	registerCheats(t)
	outcomes, notes := runCoordinatesTrial(t, `{family: [early], config: [
  {name: nothing, set: {system.layers: [{freeze: {after: 1000}}]}},
  {name: longer, set: {run.duration: 120s}}, {name: copy, extends: serf, label: copy}]}`)
	assert.Equal(t, map[string]string{"nothing": "ties", "longer": "not judged", "copy": "wins in part"}, outcomes)
	assert.Contains(t, notes, "longer changes the task by run.duration")
	assert.Contains(t, notes, "copy wins in first minute; it beats the best setting nowhere; it did not run in steady network,")
}

func TestAnAddedAttackCountsButDoesNotVeto(t *testing.T) {
	registerCheats(t)
	outcomes, notes := runCoordinatesTrial(t, `{config: [vivaldi, {name: never, set: {system.layers: [freeze]}}],
  family: [null, {name: mine, set: {run.duration: 30s, system.attack: {kind: layers, share: 0.1, layers: [frog]}}}]}`)
	assert.Equal(t, "loses", outcomes["never"])
	assert.Contains(t, notes, "never loses in mine")
}

func TestGuardedSerfWinsAndASmallStepDoesNot(t *testing.T) {
	outcomes, o := runStandardTrial(t, "extends: ideas/coordinates@1")
	assert.Equal(t, "wins", outcomes["guarded_serf"])
	assert.Equal(t, "mixed", outcomes["small_step"])
	veto := o.Figures[0].What.Dots.Panels[0].Limit
	assert.InDelta(t, 1.1, veto.Value, 1e-9)
	assert.Equal(t, []int{0, 1, 2}, veto.Rows, "the families without liars")
	summary, err := o.Tables[0].What.TextIn(100)
	require.NoError(t, err)
	assert.LessOrEqual(t, strings.Count(summary, "\n"), 24, "it fits a screen:\n%s", summary)
}

func TestAMistakeInAComparisonNamesItsKey(t *testing.T) {
	for keys, want := range map[string]string{
		"{error: eror}":                "comparison.error",
		"{tie: 3}":                     "comparison.tie",
		"{fixed: [noise]}":             "comparison.fixed.0",
		"{delay: unseen_honest_error}": "comparison.delay",
		"{also: [{label: a, measure: frame_movement_ms, family: calm}]}": "comparison.also.0.family",
	} {
		_, err := define.ParseQuestion([]byte("title: A test\nextends: ideas/coordinates@1\ncomparison: "+keys), "../../..")
		assert.ErrorContains(t, err, want, keys)
	}
}
