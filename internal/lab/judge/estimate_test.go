package judge

import (
	"encoding/json"
	"math"
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/trial"
)

// alsoMissing gives each trial more events that were watched in vain.
func alsoMissing(trials []trial.Observations, watches ...float64) []trial.Observations {
	for i := range trials {
		trials[i].AddWaits("verdict_s", trial.Waits{Missing: watches})
	}
	return trials
}

// counted makes a trial for each value.
func counted(metric string, values ...float64) (trials []trial.Observations) {
	for _, v := range values {
		trials = append(trials, trial.Observations{Samples: metrics{metric: {v}}})
	}
	return trials
}

func withMembers(members int, cells ...[]trial.Observations) *Evidence {
	r := observed(cells...)
	for i := range cells {
		r.Plan.Cells[i].Spec.System["members"] = members
	}
	return r
}

func withRestarts(r *Evidence) *Evidence {
	for i := range r.Plan.Cells {
		r.Plan.Cells[i].Spec.Faults = []any{map[string]any{"restart": map[string]any{"members": 1}}}
	}
	return r
}

// The events that come take from 1 to 2 s.
func TestAClaimOnAWaitingTimeLiesBetweenItsExtremes(t *testing.T) {
	const w, a, b = "verdict_s", "where(verdict_s, {n: 10})", "where(verdict_s, {n: 20})"
	came := func() []trial.Observations { return waited(w, 20, 0) }
	share := func(source string) define.ClaimSpec {
		return define.ClaimSpec{Kind: "order", Measured: source, Share: tolerance(t, "60%")}
	}
	short, long := observed(watchedFor(0.5, w, 0, 20)), observed(waited(w, 0, 20))
	half, quick := observed(watchedFor(3, w, 10, 10)), withRestarts(observed(alsoMissing(came(), 0.1, 0.1)))
	for i, c := range []struct {
		results *Evidence
		spec    define.ClaimSpec
		want    Verdict
	}{
		{observed(came()), bounded("at_most", "mean(verdict_s)", 2), Reproduced},
		{short, bounded("at_most", "max(verdict_s)", 20), Undecided},
		{short, bounded("at_most", "max(verdict_s)", 0.4), NotReproduced},
		{short, share("max(verdict_s) < 20"), Undecided},
		{short, share("max(verdict_s) > 1 and max(verdict_s) < 20"), Undecided},
		{short, bounded(define.Agrees, "mean(verdict_s)", 1.5), Undecided},
		{long, bounded("at_most", "mean(verdict_s)", 20), NotReproduced},
		{long, bounded("at_least", "median(verdict_s)", 20), Reproduced},
		{long, share("max(verdict_s) < 20"), NotReproduced},
		{long, bounded(define.Agrees, "mean(verdict_s)", 1.5), NotReproduced},
		{observed(waited(w, 0, 3)), bounded("at_most", "median(verdict_s)", 20), NotReproduced},
		{half, bounded("at_most", "mean(verdict_s)", 5), Undecided},
		{half, bounded("at_most", "mean(verdict_s)", 1.6), NotReproduced},
		{half, bounded("at_least", "abs(mean(verdict_s) - 5)", 1), Undecided},
		{half, bounded("at_most", "fraction((verdict_s - 6) ** 2 < 1)", 0.3), Undecided},
		{half, bounded("at_most", "sd(verdict_s)", 5), Undecided},
		{quick, bounded("at_most", "max(verdict_s)", 3), Reproduced},
		{quick, bounded(define.Agrees, "mean(verdict_s)", 1.5), Reproduced},
		{observed(alsoMissing(came(), 1.5)), bounded("at_most", "mean(verdict_s)", 2.5), Reproduced},
		{observed(came(), waited(w, 0, 20)), condition("mean(" + a + ") < mean(" + b + ")"), Reproduced},
		{observed(came(), waited(w, 0, 20)), bounded("at_least", `slope(verdict_s, "n")`, 1), Reproduced},
		{observed(came(), waited(w, 0, 20)), bounded("at_most", `slope(verdict_s, "n")`, 100), Undecided},
		{observed(waited(w, 10, 10), waited(w, 19, 1)), condition("mean(" + b + ") < mean(" + a + ")"), Undecided},
	} {
		got := judgedOn(t, c.results, c.spec)
		assert.Equal(t, c.want, got.Verdict, "%d: %s: %s", i, c.spec.Measured, got.Reason)
	}
	assert.Nil(t, judgedOn(t, long, bounded("at_most", "mean(verdict_s)", 20)).Measured, "a watch is no measurement")
}

func TestARequiredBoundFailsIfAnEventWasWatchedForThatLong(t *testing.T) {
	spec := bounded("at_most", "max(verdict_s)", 7)
	spec.Required = true
	assert.Equal(t, NotReproduced, judgedOn(t, observed(alsoMissing(waited("verdict_s", 2, 0), 7)), spec).Verdict)
}

func TestThirtyEventsWithRoomShowThatAMissingOneWasCutShort(t *testing.T) {
	for room, want := range map[int]Verdict{5: Undecided, 6: Reproduced} {
		trials := watchedFor(3, "verdict_s", 30, 1)
		trials[0].AddWaits("verdict_s", trial.Waits{Room: slices.Repeat([]int{room}, 30)})
		assert.Equal(t, want, judgedOn(t, observed(trials), bounded("at_most", "mean(verdict_s)", 3)).Verdict, room)
	}
}

func TestOldCountsOfRestartsStillCount(t *testing.T) {
	for restarts, want := range map[trial.Restarts]Verdict{{}: Reproduced, {TooSoon: 4}: Reproduced, {TooSoon: 1, Measured: 1}: Undecided} {
		trials := waited("verdict_s", 20, 0)
		for i := range trials {
			trials[i].Restarts = map[string]trial.Restarts{"verdict_s": restarts}
		}
		assert.Equal(t, want, judgedOn(t, withRestarts(observed(trials)), bounded("at_most", "max(verdict_s)", 5)).Verdict, restarts)
	}
}

func TestAnUnboundedEndIsPrintedAsSuch(t *testing.T) {
	got := judgedOn(t, observed(watchedFor(3, "verdict_s", 10, 10)), bounded("at_most", "mean(verdict_s)", 5))
	assert.Equal(t, "≥ 2.225 [1.796, ∞)", got.StoredMeasurement())
	text, err := json.Marshal(got)
	require.NoError(t, err)
	assert.Contains(t, string(text), `"high":null,"bounds":"95 % interval","bounds_kind":"missing"`)
}

func TestARatioAgreesWithItsInverse(t *testing.T) {
	const a, b = "mean(where(flaps, {n: 10}))", "mean(where(flaps, {n: 20}))"
	common := counted("flaps", 9, 30, 12, 2, 17, 40, 8, 11, 25, 6)
	for events, rare := range map[int][]float64{0: nil, 1: {1}, 7: {1, 4, 1, 2, 9, 1, 3}} {
		r := observed(common, counted("flaps", padded(10, 0, rare...)...))
		got, inverse := judgedOn(t, r, bounded("at_least", a+" / "+b, 1)), intervalOf(t, r, b+" / "+a)
		var ratio Interval
		ratio.Low, _ = got.Low.(float64)
		ratio.High, _ = got.High.(float64)
		assert.InDeltaSlice(t, []float64{inverse.Low, inverse.High}, []float64{1 / ratio.High, 1 / ratio.Low}, 1e-9, events)
		assert.Equal(t, events < 2, math.IsInf(ratio.High, 1), events)
		assert.Greater(t, ratio.Low, 1.0, events)
	}
}

func TestACountThatSpreadsAllowsForBursts(t *testing.T) {
	const m, ours = "false_positives", "mean(where(false_positives, {n: 10}))"
	quiet, noisy := counted(m, padded(10, 0)...), counted(m, 22, 31, 25, 28, 19, 26, 30, 24, 27, 28)
	assert.InDelta(t, 9.3, intervalOf(t, withMembers(32, quiet), ours).High, 1e-9)

	few := judgedOn(t, withMembers(32, counted(m, padded(10, 0, 1, 2, 1)...)), bounded("at_most", ours, 2))
	assert.Contains(t, few.Reason, "may have missed a burst, so it needs about 70 trials")
	enough := slices.Repeat(counted(m, padded(10, 0, 1, 2, 1)...), 6)
	assert.Equal(t, Reproduced, judgedOn(t, withMembers(32, enough), bounded("at_most", ours, 2)).Verdict)

	fiveTimes := bounded("at_least", "mean(where(false_positives, {n: 20})) / "+ours, 5)
	assert.Equal(t, Reproduced, judgedOn(t, withMembers(128, quiet, noisy), fiveTimes).Verdict, "the peer's mistakes didn't spread")
	elsewhere := withMembers(128, quiet, noisy)
	elsewhere.Plan.Cells[1].Spec.Network = map[string]any{"loss": 0.1}
	assert.Equal(t, Undecided, judgedOn(t, elsewhere, fiveTimes).Verdict, "another network says nothing about these")

	inSites := withMembers(32, quiet)
	delete(inSites.Plan.Cells[0].Spec.System, "members")
	inSites.Plan.Cells[0].Spec.Network = map[string]any{"sites": []any{map[string]any{"name": "a", "members": 20}, map[string]any{"name": "b", "members": 12}}}
	assert.InDelta(t, 9.3, intervalOf(t, inSites, ours).High, 1e-9, "the sites give the cluster's size")

	alone := withMembers(32, quiet)
	alone.Plan.Cells[0].Spec.System["protocol"] = "heartbeat"
	assert.InDelta(t, 0.3, intervalOf(t, alone, ours).High, 1e-9)
	assert.Equal(t, Reproduced, judgedOn(t, withMembers(32, quiet), bounded("exact", "sum(false_positives)", 0)).Verdict)
}

func TestPoolingPeersThatShareSeedsNarrowsNoInterval(t *testing.T) {
	for _, m := range []string{"false_positives", "flaps"} {
		for _, statistic := range []string{"mean(" + m + ")", "fraction(" + m + " > 0)"} {
			quiet := counted(m, padded(10, 0)...)
			alone, twins, apart := withMembers(32, quiet), withMembers(32, quiet, quiet, quiet), withMembers(32, quiet, quiet)
			apart.Plan.Cells[1].Spec.Network = map[string]any{"loss": 0.1}
			want := intervalOf(t, alone, statistic).High
			assert.InEpsilon(t, want, intervalOf(t, twins, statistic).High, 0.05, statistic)
			assert.LessOrEqual(t, intervalOf(t, apart, statistic).High, want, statistic)
		}
	}
}

func TestAMeanOfZeroIsBoundedOnlyByAPeer(t *testing.T) {
	const m, ours = "absence_s", "mean(where(absence_s, {n: 10}))"
	none := counted(m, padded(30, 0)...)
	assert.Equal(t, couldBeAny, judgedOn(t, observed(none), bounded("at_most", ours, 100)).Doubt)
	assert.Equal(t, Reproduced, judgedOn(t, observed(none), bounded("at_most", ours, 0)).Verdict)
	assert.InDelta(t, 0.5, intervalOf(t, observed(none, counted(m, padded(30, 3, 5)...)), ours).High, 1e-9)
}

func TestTrialsThatAgreeOnManyEventsShowNoEffect(t *testing.T) {
	same := counted("flaps", padded(30, 0, 1, 3, 1, 2, 1)...)
	assert.Equal(t, Reproduced, judgedOn(t, observed(same, same), condition("mean(where(flaps, {n: 10})) == mean(where(flaps, {n: 20}))")).Verdict)
}

func TestConfigurationsDoNotMakeUpForTooFewSeeds(t *testing.T) {
	one, many := counted("verdict_s", 1, 2, 3), make([]trial.Observations, 3)
	for i := range many {
		many[i].Samples = metrics{"verdict_s": {1, 1.5, 2 + float64(i)/10, 2.5, 3}}
	}
	spec := bounded("at_most", "median(verdict_s)", 20)
	assert.Equal(t, Undecided, judgedOn(t, observed(one, one, one, one), spec).Verdict)
	assert.Equal(t, Reproduced, judgedOn(t, observed(many, many), spec).Verdict)
}

func TestACountOfMembersLiesBetweenItsPoints(t *testing.T) {
	curve := trial.Series{X: []float64{0, 1, 2, 3}, Y: []float64{1, 1, 9, 9}}
	r := observed(slices.Repeat([]trial.Observations{{Samples: metrics{"infected": nil}, Series: map[string]trial.Series{"infected": curve}}}, 10))
	r.Plan.Curves = map[string]bool{"infected": true}
	for source, want := range map[string]*Interval{
		"mean(crossing(infected, 5))": {Low: 1, High: 2}, "mean(at(infected, 1.5))": {Low: 1, High: 9},
		"mean(at(infected, 1))": nil, "mean(at(infected, 2.5))": nil,
	} {
		assert.Equal(t, want, intervalOf(t, r, source), source)
	}
	assert.Equal(t, dependsOnGap, judgedOn(t, r, bounded("at_most", "mean(crossing(infected, 5))", 1.6)).Doubt)
	assert.Equal(t, NotReproduced, judgedOn(t, r, bounded("at_most", "mean(crossing(infected, 20))", 2)).Verdict)
}

func TestASignSaysWhichWayMissingEventsMoveTheEstimate(t *testing.T) {
	evidence := observed(watchedFor(3, "verdict_s", 10, 10), watchedFor(3, "verdict_s", 10, 10), waited("verdict_s", 20, 0))
	names := strings.NewReplacer("A", "mean(where(verdict_s, {n: 10}))", "B", "mean(where(verdict_s, {n: 20}))", "C", "mean(where(verdict_s, {n: 30}))")
	for source, want := range map[string]string{
		"A": "≥ ", "A + B": "≥ ", "A / C": "≥ ", "100 * (A / C - 1)": "≥ ", "C - A": "≤ ", "100 * (1 - A / C)": "≤ ",
		"C": "", "C / A": "", "A - B": "", "A / B": "", "100 * (1 - A / B)": "", "100 * (B / A - 1)": "", "abs(A - 10)": "",
		"mean(20 - verdict_s)": "≤ ", "-mean(20 - verdict_s)": "≥ ", `slope(where(verdict_s, {n: [10, 30]}), "n")`: "≤ ", `slope(where(verdict_s, {n: [10, 20]}), "n")`: "",
	} {
		assert.Equal(t, want, judgedOn(t, evidence, bounded("at_most", names.Replace(source), 5)).Sign, source)
	}
}
