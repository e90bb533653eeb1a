package measure_test

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// The trials of these tests end at 60 s.
func TestEachWaitingTimeRecordsHowLongItWatched(t *testing.T) {
	crashed, stalled := schedule(10*s, scenario.Crashed, 0), []scenario.Event{schedule(20*s, scenario.FaultBegan, 1), schedule(20*s, scenario.Blocked, 1)}
	noticed := []scenario.Event{crashed, event(12*s, 1, scenario.Faulty, 0)}
	joined := []scenario.Event{schedule(30*s, scenario.Started, 4), event(31*s, 0, scenario.Joined, 4)}
	for _, c := range []struct {
		metric string
		events []scenario.Event
		values []float64
		want   trial.Waits
	}{
		{"first_detection", noticed, []float64{}, trial.Waits{Missing: []float64{25}}},
		{"first_verdict_s", noticed, []float64{2}, trial.Waits{Room: []int{50}}},
		{"verdict_s", []scenario.Event{crashed, schedule(17*s, scenario.Started, 0)}, []float64{}, trial.Waits{Missing: []float64{7}, Closed: 1}},
		{"healthy_removal_s", noticed, []float64{50}, trial.Waits{Missing: []float64{50}, AreValues: true}},
		{"agreement", noticed, []float64{}, trial.Waits{Missing: []float64{50}}},
		{"infection_latency", noticed, []float64{}, trial.Waits{Missing: []float64{24, 24}}},
		{"infection_median", noticed, []float64{}, trial.Waits{Missing: []float64{24}}},
		{"infection_max", noticed, []float64{}, trial.Waits{Missing: []float64{24}}},
		{"join_latency", joined, []float64{1}, trial.Waits{Missing: []float64{30, 30, 30}}},
		{"join_complete", joined, []float64{}, trial.Waits{Missing: []float64{30}}},
		{"anomaly_detection", stalled, []float64{}, trial.Waits{Missing: []float64{40}}},
		{"stall_known_s", stalled, []float64{}, trial.Waits{Missing: []float64{40}}},
		{"anomaly_detection", append(stalled[:2:2], schedule(22*s, scenario.FaultEnded, 1)), []float64{}, trial.Waits{}},
	} {
		seen := observeTrial(4, 5, c.events, c.metric)
		assert.Equal(t, c.values, seen.Samples[c.metric], c.metric)
		assert.Equal(t, map[string]trial.Waits{c.metric: c.want}, seen.Waits, c.metric)
	}
}

func TestAnEventThatCanNoLongerHappenIsNotLate(t *testing.T) {
	byEach := func(at time.Duration, kind scenario.Kind, subject uint32, observers ...uint32) (events []scenario.Event) {
		for _, observer := range observers {
			events = append(events, event(at, observer, kind, subject))
		}
		return events
	}
	then := func(at time.Duration, kind scenario.Kind, members ...uint32) (events []scenario.Event) {
		for _, member := range members {
			events = append(events, schedule(at, kind, member))
		}
		return events
	}
	crashed, joined := then(10*s, scenario.Crashed, 0), append(then(30*s, scenario.Started, 4), event(31*s, 0, scenario.Joined, 4))
	stalled := slices.Concat(then(20*s, scenario.FaultBegan, 0), then(20*s, scenario.Blocked, 0))
	var (
		suspected  = slices.Concat(crashed, byEach(14*s, scenario.Faulty, 0, 1, 2, 3))
		dead       = slices.Concat(byEach(5*s, scenario.Faulty, 0, 1, 2, 3), crashed)
		partlyDead = slices.Concat(byEach(5*s, scenario.Faulty, 0, 1, 2), crashed)
		unheardOf  = slices.Concat(then(30*s, scenario.Started, 4), then(31*s, scenario.Crashed, 4))
		blackout   = then(10*s, scenario.Crashed, 0, 1, 2, 3)
		deserted   = slices.Concat(crashed, then(18*s, scenario.Crashed, 1, 2, 3))
		none       = []float64{}
		endedEarly = trial.Waits{Missing: []float64{9, 9, 9}, Closed: 3}
	)
	for name, c := range map[string]struct {
		metric string
		events []scenario.Event
		values []float64
		want   trial.Waits
	}{
		"removed without a probe":  {"removal", suspected, []float64{2}, trial.Waits{Room: []int{25}}},
		"removed before the crash": {"removal", dead, []float64{0}, trial.Waits{Room: []int{25}}},
		"still on one list":        {"removal", partlyDead, none, trial.Waits{Missing: []float64{25}}},
		"nothing left to probe":    {"first_detection_s", suspected, none, trial.Waits{Moot: 1}},
		"one member could probe":   {"first_detection_s", partlyDead, none, trial.Waits{Missing: []float64{50}}},
		"removed, so not missed":   {"undetected", suspected, []float64{0}, trial.Waits{}},
		"listed, so missed":        {"undetected", partlyDead, []float64{1}, trial.Waits{}},
		"nobody listed it":         {"verdict_s", unheardOf, none, trial.Waits{Moot: 1}},
		"declared dead before":     {"verdict_s", dead, []float64{0}, trial.Waits{Room: []int{50}}},
		"nobody left to declare":   {"first_verdict_s", blackout, none, trial.Waits{Moot: 4}},
		"nobody left to remove":    {"departure_removal_s", blackout, none, trial.Waits{Moot: 4}},
		"the others crash later":   {"verdict_s", deserted, none, trial.Waits{Missing: []float64{8}, Closed: 1, Moot: 3}},
		"a joiner crashes":         {"join_latency", slices.Concat(joined, then(39*s, scenario.Crashed, 4)), []float64{1}, endedEarly},
		"a joiner leaves":          {"join_latency", slices.Concat(joined, then(39*s, scenario.Leaving, 4)), []float64{1}, endedEarly},
		"a leaver crashes": {
			"infection_latency", slices.Concat(then(8*s, scenario.Leaving, 0), suspected), none, trial.Waits{Missing: []float64{1, 1, 1}, Closed: 3},
		},
		"gossip misses a leave": {
			"infection_max", slices.Concat(then(8*s, scenario.Leaving, 0), then(9*s, scenario.Stopped, 0), suspected[1:]), none, trial.Waits{Missing: []float64{26}},
		},
		"a stalled dead member": {"anomaly_detection", slices.Concat(dead[:3], stalled), none, trial.Waits{Room: []int{40}}},
		"the last list drops it": {
			"anomaly_dissemination", slices.Concat(dead[:2], stalled, byEach(26*s, scenario.Faulty, 0, 3)), []float64{6}, trial.Waits{Room: []int{40}},
		},
		"listed again in its stall": {
			"stall_known_s", slices.Concat(dead[:3], stalled, byEach(26*s, scenario.Joined, 0, 3)), none, trial.Waits{Missing: []float64{40}},
		},
	} {
		seen := observeTrial(4, 5, c.events, c.metric)
		assert.Equal(t, c.values, seen.Samples[c.metric], name)
		assert.Equal(t, c.want, seen.Waits[c.metric], name)
	}
}
