package measure_test

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/measure"
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

func TestEveryRemovalOfARunningMemberCounts(t *testing.T) {
	dead, left, back := event(10*s, 0, scenario.Faulty, 1), event(10*s, 0, scenario.Left, 1), event(30*s, 0, scenario.Joined, 1)
	quits := schedule(60*s, scenario.Crashed, 1)
	quits.Words = scenario.CrashedByLayer
	names := []string{"false_removals", "evictions", "absence_s"}
	for name, c := range map[string]struct {
		events []scenario.Event
		want   []float64 // in a cluster of 4, after 100 s
	}{
		"declared dead":         {[]scenario.Event{dead, back}, []float64{1, 0.25, 20.0 / 4}},
		"marked as left":        {[]scenario.Event{left, back}, []float64{1, 0.25, 20.0 / 4}},
		"both in a row":         {[]scenario.Event{dead, left, back}, []float64{1, 0.25, 20.0 / 4}},
		"never readmitted":      {[]scenario.Event{dead}, []float64{1, 0.25, 90.0 / 4}},
		"targeted by a fault":   {[]scenario.Event{schedule(s, scenario.FaultBegan, 1), dead, back}, []float64{0, 0.25, 20.0 / 4}},
		"told to leave":         {[]scenario.Event{schedule(s, scenario.Leaving, 1), left, schedule(11*s, scenario.Stopped, 1)}, []float64{0, 0, 0}},
		"crashes later":         {[]scenario.Event{dead, schedule(50*s, scenario.Crashed, 1)}, []float64{1, 0.25, 40.0 / 4}},
		"restarts, adds nobody": {[]scenario.Event{schedule(s, scenario.Crashed, 1), dead, schedule(22*s, scenario.Started, 1), back}, []float64{0, 0, (8.0 + 3*78) / 4}},
		"shuts itself down":     {[]scenario.Event{quits, event(80*s, 0, scenario.Faulty, 1)}, []float64{3, 1, (3*40.0 + 20) / 4}},
	} {
		log := scenario.NewLog(4, 4)
		write := measure.Observe(&measure.Source{Log: log, Now: func() time.Duration { return 100 * s }}, names)
		for _, e := range c.events {
			log.Add(e)
		}
		var seen trial.Observations
		write(&seen)
		for i, metric := range names {
			assert.Equal(t, c.want[i:i+1], seen.Samples[metric], "%s: %s", name, metric)
		}
	}
}
