package measure_test

import (
	"testing"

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
		{"verdict_s", []scenario.Event{crashed, schedule(17*s, scenario.Started, 0)}, []float64{}, trial.Waits{Missing: []float64{7}}},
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
