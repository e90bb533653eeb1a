package measure_test

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

func TestEntriesAreAveragedOverTime(t *testing.T) {
	seen := observe(t, 3, 4, []scenario.Event{
		schedule(10*s, scenario.Crashed, 0), // 2 of 4 entries are stale
		event(20*s, 1, scenario.Faulty, 0),  // 1 of 3
		event(26*s, 2, scenario.Faulty, 0),
		schedule(40*s, scenario.Started, 3),                                    // 4 of 6 are missing
		event(43*s, 3, scenario.Joined, 1), event(43*s, 1, scenario.Joined, 3), // 2 of 6
		event(49*s, 3, scenario.Joined, 2), event(49*s, 2, scenario.Joined, 3),
	}, "stale_entries", "wrong_entries")
	assert.InDeltaSlice(t, []float64{(5.0 + 2) / 60}, seen["stale_entries"], 1e-12)
	assert.InDeltaSlice(t, []float64{(5.0 + 2 + 2 + 2) / 60}, seen["wrong_entries"], 1e-12)
	assert.Equal(t, map[string][]float64{"stale_entries": {}, "wrong_entries": {}}, observe(t, 1, 1, nil, "stale_entries", "wrong_entries"))
}

func TestADepartureIsTimedUntilItsLastRemoval(t *testing.T) {
	type events = []scenario.Event
	crashes, leaves := schedule(10*s, scenario.Crashed, 0), schedule(10*s, scenario.Leaving, 0)
	first, last := event(12*s, 1, scenario.Left, 0), event(15*s, 2, scenario.Faulty, 0)
	for name, c := range map[string]struct {
		events          events
		values, watched []float64
	}{
		"a crash":                        {events{crashes, first, last}, []float64{5}, nil},
		"a leave that outlasts its news": {events{leaves, first, last, schedule(30*s, scenario.Stopped, 0)}, []float64{5}, nil},
		"a crash while leaving":          {events{leaves, schedule(11*s, scenario.Crashed, 0), first, last}, []float64{5}, nil},
		"still listed at the end":        {events{leaves, first}, nil, []float64{50}},
		"listed again":                   {events{leaves, first, last, event(20*s, 1, scenario.Joined, 0)}, nil, []float64{50}},
		"already off every list":         {events{first, last, schedule(20*s, scenario.Crashed, 0)}, []float64{0}, nil},
		"the last lister leaves":         {events{crashes, first, schedule(14*s, scenario.Leaving, 2)}, []float64{4}, []float64{46}},
		"back under its name too soon":   {events{leaves, first, schedule(13*s, scenario.Stopped, 0), schedule(14*s, scenario.Started, 0)}, nil, []float64{4}},
		"back, and gone again": {
			events{leaves, first, last, schedule(20*s, scenario.Started, 0), event(21*s, 1, scenario.Joined, 0), schedule(30*s, scenario.Crashed, 0)},
			[]float64{5}, []float64{30},
		},
	} {
		seen := observeTrial(3, 3, c.events, "departure_removal_s")
		assert.True(t, slices.Equal(c.values, seen.Samples["departure_removal_s"]), "%s: %v", name, seen.Samples)
		assert.Equal(t, c.watched, seen.Waits["departure_removal_s"].Missing, name)
	}
	all := observeTrial(2, 2, events{leaves, schedule(10*s, scenario.Leaving, 1)}, "departure_removal_s")
	assert.Equal(t, trial.Waits{Moot: 2}, all.Waits["departure_removal_s"], "nobody remains")
}
