package measure_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

func TestTheOnlySurvivorGivesEachCrashItsVerdict(t *testing.T) {
	events := []scenario.Event{
		schedule(5*s, scenario.Crashed, 1), schedule(5*s, scenario.Crashed, 2), schedule(5*s, scenario.Crashed, 3),
		event(30*s, 0, scenario.Faulty, 1), event(31*s, 0, scenario.Faulty, 2), event(32*s, 0, scenario.Faulty, 3),
	}
	assert.Equal(t, []float64{25, 26, 27}, observe(t, 4, 4, events, "verdict_s")["verdict_s"])
	assert.Equal(t, map[string]int{"verdict_s": 2}, observeTrial(4, 4, events[:4], "verdict_s").Omitted)
}

func TestAMemberThatRestartsAtOnceIsRightlyListed(t *testing.T) {
	seen := observeTrial(4, 4, []scenario.Event{
		schedule(5*s, scenario.Crashed, 1), schedule(6*s, scenario.Started, 1), event(40*s, 0, scenario.Faulty, 1),
	}, "unremoved", "healthy_removal_s", "first_verdict_s")
	assert.Equal(t, map[string][]float64{"unremoved": {}, "healthy_removal_s": {}, "first_verdict_s": {}}, seen.Samples)
	assert.Empty(t, seen.Omitted)
}

func TestARestartEndsTheWatchOfACrash(t *testing.T) {
	events := []scenario.Event{
		schedule(5*s, scenario.Crashed, 1), event(6*s, 0, scenario.ProbeFailed, 1), event(8*s, 0, scenario.Faulty, 1),
		event(9*s, 2, scenario.Faulty, 1), event(9*s, 3, scenario.Faulty, 1), schedule(12*s, scenario.Started, 1),
		schedule(20*s, scenario.Crashed, 2), event(21*s, 0, scenario.ProbeFailed, 2), schedule(22*s, scenario.Started, 2),
		schedule(30*s, scenario.Crashed, 3), // It never returns, so it's omitted instead.
	}
	seen := observeTrial(4, 4, events, "first_detection", "verdict_s", "removal", "unremoved_anywhere", "undetected")
	assert.Equal(t, map[string]trial.Waits{
		"first_detection": {Missing: []float64{15}, Room: []int{3, 1}}, "verdict_s": {Missing: []float64{2, 30}, Closed: 1, Room: []int{7}},
		"removal": {Missing: []float64{1, 15}, Closed: 1, Room: []int{3}},
	}, seen.Waits)
	assert.Equal(t, map[string]int{"first_detection": 1, "verdict_s": 1, "removal": 1}, seen.Omitted)
	assert.Zero(t, observeTrial(4, 4, events[:5], "verdict_s").Waits["verdict_s"].CountMissing())
}

func TestARestartIsNotTooSoonIfNobodyWasLeftToWatch(t *testing.T) {
	seen := observeTrial(3, 3, []scenario.Event{
		schedule(2*s, scenario.FaultBegan, 1), schedule(2*s, scenario.FaultBegan, 2),
		schedule(5*s, scenario.Crashed, 0), schedule(50*s, scenario.Started, 0),
	}, "healthy_removal_s", "unremoved_anywhere")
	assert.Equal(t, map[string]trial.Waits{"healthy_removal_s": {}}, seen.Waits)
	assert.Empty(t, seen.Omitted)
}

func TestARestartOfTheWholeClusterIsNotTooSoon(t *testing.T) {
	stops := []scenario.Event{schedule(5*s, scenario.Crashed, 0), schedule(5*s, scenario.Crashed, 1)}
	starts := []scenario.Event{schedule(60*s, scenario.Started, 0), schedule(60*s, scenario.Started, 1)}
	names := []string{"first_detection", "first_verdict_s", "verdict_s", "removal"}
	whole := observeTrial(2, 2, append(stops, starts...), names...)
	assert.Empty(t, whole.Omitted)
	leaverFirst := slices.Concat(stops, []scenario.Event{schedule(5*s, scenario.Stopped, 2), schedule(9*s, scenario.Started, 2)}, starts)
	afterLeaver := observeTrial(3, 3, leaverFirst, names...)
	withSurvivor := observeTrial(3, 3, append(stops, starts...), names...)
	for _, name := range names {
		assert.Zero(t, whole.Waits[name].CountMissing(), name)
		assert.Zero(t, afterLeaver.Waits[name].CountMissing(), "%s: the first member to start needn't have crashed", name)
		assert.Equal(t, 2, withSurvivor.Waits[name].CountMissing(), name)
	}
}

func TestOnlyUnremovedAnywhereChecksARecoveredMembersList(t *testing.T) {
	events := []scenario.Event{
		schedule(2*s, scenario.FaultBegan, 2), schedule(4*s, scenario.FaultEnded, 2), schedule(10*s, scenario.Crashed, 0),
		event(20*s, 1, scenario.Faulty, 0), event(30*s, 2, scenario.Faulty, 0),
	}
	assert.Equal(t, map[string][]float64{"unremoved": {0}, "unremoved_anywhere": {1}}, observe(t, 3, 3, events[:4], "unremoved", "unremoved_anywhere"))
	assert.Equal(t, []float64{0}, observe(t, 3, 3, events, "unremoved_anywhere")["unremoved_anywhere"])
}

func TestRemovalCountsTheMembersOfItsOwnTime(t *testing.T) {
	type events = []scenario.Event
	removes := event(24*s, 2, scenario.Faulty, 0)
	for name, c := range map[string]struct {
		then events // after member 0 crashed at 10 s, and member 1 removed it at 20 s
		want []float64
	}{
		"the last one restarts later": {events{removes, schedule(30*s, scenario.Stopped, 2), schedule(31*s, scenario.Started, 2)}, []float64{14}},
		"all are targeted later":      {events{removes, schedule(30*s, scenario.FaultBegan, 1), schedule(30*s, scenario.FaultBegan, 2)}, []float64{14}},
		"the last one stops first":    {events{schedule(22*s, scenario.Stopped, 2)}, []float64{12}},
		"all are targeted first":      {events{schedule(22*s, scenario.FaultBegan, 2), schedule(22*s, scenario.FaultBegan, 1)}, []float64{}},
		"it comes back as a zombie":   {events{removes, event(30*s, 1, scenario.Joined, 0), event(40*s, 1, scenario.Faulty, 0)}, []float64{30}},
	} {
		assert.Equal(t, c.want, observe(t, 3, 3, append(c.then, crash[:3]...), "healthy_removal_s")["healthy_removal_s"], name)
	}
}
