package judge

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/worlds"
)

type metrics = map[string][]float64

// observed makes the simulator's results over the axis n, with the values 10, 20, and so on, from each configuration's trials.
func observed(cells ...[]trial.Observations) *Evidence {
	levels, values := make([]float64, len(cells)), make([][][]float64, len(cells))
	for i := range cells {
		levels[i], values[i] = float64(10*(i+1)), make([][]float64, len(cells[i]))
	}
	r := resultsOf(levels, values)
	r.Trials, r.Plan.Definition.Measure = cells, nil
	for i := range cells {
		r.Plan.Cells[i].World, r.Plan.Cells[i].Spec.System = worlds.NewSimulation(nil), map[string]any{"protocol": "swim"}
	}
	for name := range cells[0][0].Samples {
		r.Plan.Definition.Measure = append(r.Plan.Definition.Measure, name)
	}
	slices.Sort(r.Plan.Definition.Measure)
	return r
}

func repeated(n int, samples metrics) []trial.Observations {
	return slices.Repeat([]trial.Observations{{Samples: samples}}, n)
}

// waited makes trials whose times rise from 1 to 2, followed by some in which the crash was watched for 30 s in vain.
func waited(metric string, came, missing int) []trial.Observations {
	return watchedFor(30, metric, came, missing)
}

func watchedFor(watch float64, metric string, came, missing int) (trials []trial.Observations) {
	for i := range came {
		trials = append(trials, trial.Observations{Samples: metrics{metric: {1 + float64(i)/float64(came)}}})
	}
	never := trial.Observations{Samples: metrics{metric: {}}}
	if watch > 0 { // Otherwise, it is an old trial without counts.
		never.AddWaits(metric, trial.Waits{Missing: []float64{watch}})
	}
	return append(trials, slices.Repeat([]trial.Observations{never}, missing)...)
}

func bounded(kind, measured string, bound float64) define.ClaimSpec {
	return define.ClaimSpec{Kind: kind, Measured: measured, Published: numbers(bound)}
}

func condition(measured string) define.ClaimSpec {
	return define.ClaimSpec{Kind: "order", Measured: measured}
}

func TestMissingEventsDecideOnlyClaimsThatTheyCouldChange(t *testing.T) {
	for _, c := range []struct {
		spec                  define.ClaimSpec
		none, few, most       Verdict // with 0, 3, and 60 of 100 events missing
		isRightDespiteMissing bool
	}{
		{bounded("at_most", "max(verdict_s)", 5), Reproduced, Undecided, Undecided, false},
		{bounded("at_most", "max(verdict_s)", 1.5), NotReproduced, NotReproduced, NotReproduced, false},
		{bounded("at_least", "max(verdict_s)", 0.5), Reproduced, Reproduced, Reproduced, false},
		{bounded("at_least", "max(verdict_s)", 50), NotReproduced, Undecided, Undecided, false},
		{bounded("at_least", "min(5 - verdict_s)", 0), Reproduced, Undecided, Undecided, false},
		{bounded("at_most", "min(verdict_s)", 5), Reproduced, Reproduced, Reproduced, false},
		{bounded("at_most", "median(verdict_s)", 5), Reproduced, Reproduced, Undecided, false},
		{bounded("at_most", "quantile(verdict_s, 0.95)", 5), Reproduced, Undecided, Undecided, false},
		{bounded("at_most", "mean(verdict_s)", 5), Reproduced, Undecided, Undecided, false},
		{bounded("at_least", "fraction(verdict_s < 5)", 0.8), Reproduced, Reproduced, Undecided, false},
		{bounded("at_least", "100 * fraction(verdict_s < 5)", 100), Reproduced, Undecided, Undecided, false},
		{bounded("at_least", "mean(verdict_s < 5)", 1), Reproduced, Undecided, Undecided, false},
		{bounded("exact", "count(verdict_s > 5)", 0), Reproduced, Undecided, Undecided, false},
		{condition("count(verdict_s < 5) == count(verdict_s)"), Reproduced, Undecided, Undecided, false},
		{condition("max(verdict_s) < 5 or mean(verdict_s) > 9"), Reproduced, Undecided, Undecided, false},
		{define.ClaimSpec{Kind: "exact", Measured: "count(verdict_s < 5)", Expect: "count(verdict_s)"}, Reproduced, Undecided, Undecided, false},
		{bounded("at_least", `sum(count(by(verdict_s, "n") < 5)) / count(verdict_s)`, 1), Reproduced, Undecided, Undecided, false},
		{bounded("at_least", "count(verdict_s < 2.5) / count(verdict_s < 3)", 1), Reproduced, Reproduced, Reproduced, true},
		{condition("count(verdict_s) == trials(verdict_s)"), Reproduced, NotReproduced, NotReproduced, true},
		{bounded("at_least", "count(verdict_s < 5) / trials(verdict_s)", 0.8), Reproduced, Reproduced, Undecided, false},
		{bounded("at_least", "count(verdict_s < 3) / trials(verdict_s)", 0.8), Reproduced, Reproduced, NotReproduced, true},
		{bounded("at_least", "count(verdict_s < 3) / trials(verdict_s)", 1), Reproduced, NotReproduced, NotReproduced, true},
	} {
		for missing, want := range map[int]Verdict{0: c.none, 3: c.few, 60: c.most} {
			got := judgedOn(t, observed(watchedFor(3, "verdict_s", 100-missing, missing)), c.spec)
			assert.Equal(t, want, got.Verdict, "%s with %d missing: %s", c.spec.Measured, missing, got.Reason)
			assert.Equal(t, missing > 0 && !c.isRightDespiteMissing, got.Omitted != "", got.Reason)
			if want == Undecided {
				assert.Contains(t, got.Doubt, "lengthen the trial", c.spec.Measured)
			}
		}
	}
}

func TestARequiredClaimDoesNotPassOnMissingEvents(t *testing.T) {
	spec := bounded("at_most", "max(verdict_s)", 5)
	spec.Required = true
	assert.Equal(t, Reproduced, judgedOn(t, observed(waited("verdict_s", 3, 0)), spec).Verdict)
	assert.Equal(t, Undecided, judgedOn(t, observed(watchedFor(3, "verdict_s", 3, 1)), spec).Verdict)
}

func TestAPooledConfigurationThatNeverConvergesIsCounted(t *testing.T) {
	r := observed(waited("agreement", 30, 0), watchedFor(0, "agreement", 0, 30))
	got := judgedOn(t, r, bounded("at_most", "max(agreement)", 30))
	assert.Equal(t, Undecided, got.Verdict)
	assert.Contains(t, got.Reason, "agreement lack the times of 30 of 60 runs")
	assert.Contains(t, got.Reason, "at worst 30 of 30")

	got = judgedOn(t, r, bounded("at_most", "max(where(agreement, {n: 10}))", 30))
	assert.Equal(t, Reproduced, got.Verdict)
	assert.Empty(t, got.Omitted)
}

func TestMissingEventsThatOnlyStrengthenAClaimLeaveItReproduced(t *testing.T) {
	const fast, slow = "where(verdict_s, {n: 10})", "where(verdict_s, {n: 20})"
	r := observed(waited("verdict_s", 12, 0), waited("verdict_s", 0, 12))
	assert.Equal(t, Reproduced, judgedOn(t, r, condition("count("+slow+") < count("+fast+" < 20)")).Verdict)

	r = observed(repeated(12, metrics{"healthy_removal_s": {3}, "unremoved": {0}}), repeated(12, metrics{"healthy_removal_s": {6}, "unremoved": {1}}))
	spec := define.ClaimSpec{Kind: "at_most", Measured: "median(where(healthy_removal_s, {n: 10}))", Expect: "median(where(healthy_removal_s, {n: 20}))"}
	assert.Equal(t, Reproduced, judgedOn(t, r, spec).Verdict)
}

func TestEachRunOfAPoolIsCounted(t *testing.T) {
	r := observed(waited("agreement", 30, 0))
	r.Plan.Cells[0].Spec.Run = map[string]any{"pool": 10}
	assert.Contains(t, r.DescribeGaps("agreement")[0], "270 of 300 runs")
}

func TestWhatDoesNotApplyIsNotMissing(t *testing.T) {
	withoutCrash := observed(waited("verdict_s", 30, 0), repeated(30, metrics{"verdict_s": {}}))
	otherProtocol := observed(waited("agreement", 30, 0), repeated(30, metrics{}))
	otherProtocol.Plan.Cells[1].Spec.Measure = []string{"flaps"}
	shortStalls := observed(watchedFor(0, "anomaly_detection", 30, 30))
	for _, r := range []*Evidence{withoutCrash, otherProtocol, shortStalls} {
		got := judgedOn(t, r, bounded("at_most", "max("+r.Plan.Definition.Measure[0]+")", 5))
		assert.Equal(t, Reproduced, got.Verdict, got.Reason)
		assert.Empty(t, got.Omitted)
	}
}

func TestOldTrialsCountTheirMissingEventsInASecondMetric(t *testing.T) {
	for _, c := range []struct {
		metric, companion string
		values, counts    []float64
		note              string
	}{
		{"healthy_removal_s", "unremoved", []float64{2, 4}, []float64{0, 1}, "are too low, because 20 of 40 crashes"},
		{"join_latency", "join_missed", []float64{1, 2, 3}, []float64{2}, "lack the times of 40 of 100 pairs"},
		{"infection_latency", "infection_missed", []float64{1, 2, 3}, []float64{0, 2}, "lack the times of 40 of 100 pairs"},
		{"join_complete", "join_missed", []float64{1}, []float64{0, 5}, "lack the times of 20 of 40 joins"},
		{"infection_max", "infection_missed", []float64{1}, []float64{0, 5}, "lack the times of 20 of 40 updates"},
		{"join_complete", "join_missed", []float64{1}, []float64{0, 1}, "lack the times of 20 of 40 joins"}, // The news misses exactly one member.
		{"infection_max", "infection_missed", []float64{1}, []float64{0, 1}, "lack the times of 20 of 40 updates"},
		{"infection_latency", "infection_missed", []float64{1, 2, 3}, []float64{1}, "lack the times of 20 of 80 pairs"},
	} {
		spec := bounded("at_most", "max("+c.metric+")", 5)
		got := judgedOn(t, observed(repeated(20, metrics{c.metric: c.values, c.companion: c.counts})), spec)
		assert.Equal(t, Undecided, got.Verdict, got.Reason)
		assert.Contains(t, got.Reason, c.note)

		complete := observed(repeated(20, metrics{c.metric: c.values, c.companion: make([]float64, len(c.counts))}))
		assert.Equal(t, Reproduced, judgedOn(t, complete, spec).Verdict, c.metric)
		alone := observed(repeated(20, metrics{c.metric: c.values}))
		assert.Equal(t, Reproduced, judgedOn(t, alone, spec).Verdict, c.metric)
	}
}

func TestACrashThatNobodyCouldWatchChangesNoOutcome(t *testing.T) {
	trials := repeated(20, metrics{"healthy_removal_s": {2}, "unremoved": {0}})
	trials[0].Omit("healthy_removal_s", 1)
	got := judgedOn(t, observed(trials), bounded("at_most", "max(healthy_removal_s)", 5))
	assert.Equal(t, Reproduced, got.Verdict)
	assert.Contains(t, got.Reason, "1 of 21 crashes, after which no healthy member was left")
}

// The 20 events that came took 1 to 1.95 s, and 10 more were watched in vain.
func TestAnEstimateAgreesWithItsLateEvents(t *testing.T) {
	for source, want := range map[string][2]float64{ // after a watch of 30 s, and of 0.5 s
		"median(verdict_s)": {1.725, 1.475}, "mean(verdict_s)": {(29.5 + 300) / 30, 1.475}, "max(verdict_s)": {30, 1.95},
		"min(verdict_s)": {1, 1}, "sum(verdict_s)": {29.5, 29.5}, "count(verdict_s)": {20, 20}, "median(-verdict_s)": {-1.725, -1.475},
		"max(verdict_s) - median(verdict_s)": {28.275, 0.475},
	} {
		for i, watch := range []float64{30, 0.5} {
			r := observed(watchedFor(watch, "verdict_s", 20, 10))
			x, err := Compile(source, r.Plan.Definition.Names())
			require.NoError(t, err)
			for _, withInterval := range []bool{false, true} {
				got, err := r.Evaluate(r.Plan.All(), nil).Estimate(x, withInterval)
				require.NoError(t, err)
				assert.InDelta(t, want[i], got.Value, 1e-6, "%s after %v s", source, watch)
			}
		}
	}
}

func TestATimeThatEndsWithTheTrialKeepsItsEstimate(t *testing.T) {
	trials := waited("healthy_removal_s", 1, 0)
	trials[0].Samples["healthy_removal_s"] = []float64{1, 30}
	trials[0].AddWaits("healthy_removal_s", trial.Waits{Missing: []float64{30}, AreValues: true})
	assert.Equal(t, 15.5, judgedOn(t, observed(trials), bounded("at_most", "mean(healthy_removal_s)", 5)).Measured)
}

func TestAValueCountsItsLateEvents(t *testing.T) {
	r := observed(waited("verdict_s", 20, 20))
	r.Plan.Definition.Values = []define.ValueSpec{{ID: "v", Value: "max(verdict_s)"}}
	values, err := r.Numbers()
	require.NoError(t, err)
	assert.Equal(t, "Statistics of verdict_s lack the times of 20 of 40 crashes, which had no value by the trial's end or the member's restart", values[0].Reason)
}
