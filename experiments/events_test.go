package experiments_test

import (
	"slices"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/experiments"
	"github.com/swimlab/swimlab/internal/trial/quantile"
	"github.com/swimlab/swimlab/swim"
)

const (
	everMembers  = 12                            // in TestEventsRebuildEveryMembershipList
	listInterval = 333_333_337 * time.Nanosecond // never coincides with a fault
)

// trueLists reads the members' own lists. Each sample has the state of every pair, or 0 if it isn't listed.
func trueLists(_ *struct{}, t experiments.Trial) func() []float64 {
	var states []float64
	t.Every(listInterval, func(time.Duration) {
		var sample [everMembers * everMembers]float64
		for _, member := range t.Running() {
			for subject := range swim.ID(everMembers) {
				if state := t.Node(member).Lookup(subject).State; subject != member && state.InGroup() {
					sample[member*everMembers+subject] = float64(state)
				}
			}
		}
		states = append(states, sample[:]...)
	})
	return func() []float64 { return states }
}

// rebuiltLists computes the same samples as trueLists by following docs/events.md.
func rebuiltLists(events []experiments.Event, initial int) (states []float64) {
	listed := map[string]swim.State{"alive": swim.Alive, "suspect": swim.Suspect}
	var sample [everMembers * everMembers]float64
	var next time.Duration
	running := map[int]bool{}
	for _, e := range events {
		for ; next.Seconds() < e.Time; next += listInterval {
			states = append(states, sample[:]...)
		}
		list := sample[max(e.Member, 0)*everMembers:][:everMembers]
		switch {
		case e.Kind == "process_start":
			running[e.Member] = true
			for subject := range initial {
				if e.Reason == "initial" && subject != e.Member {
					list[subject] = float64(swim.Alive)
				}
			}
		case e.Kind == "process_stop":
			running[e.Member] = false
			clear(list)
		case e.State != "" && running[e.Member]:
			list[e.Subject] = float64(listed[e.State])
		}
	}
	return states
}

func TestEventsRebuildEveryMembershipList(t *testing.T) {
	results, err := experiments.Run(`
title: Many faults
system: {protocol: swim, members: 9}
network: {latency: 1ms, loss: 10%}
faults:
  - {at: 2s, join: {members: 2, every: 9s}}
  - {at: 3s, restart: {ids: [1], down: 20s, same_name: true}}
  - {at: 4s, restart: {ids: [2], down: 3s}}
  - {at: 5s, leave: {ids: [3]}}
  - {at: 6s, pause: {ids: [4], for: 20s}}
  - {at: 7s, partition: {ids: [5, 6], for: 30s}}
run: {duration: 80s}
sweep: {system.preset: [deployed, lan, recommended]}
trials: {standard: 5}
measure: [true_lists]`, experiments.Measure("true_lists", "1", "Every list.", struct{}{}, trueLists))
	require.NoError(t, err)
	require.Len(t, results.Trials(), 15)
	for _, trial := range results.Trials() {
		events, err := trial.Events()
		require.NoError(t, err)
		assert.True(t, slices.Equal(trial.Values["true_lists"], rebuiltLists(events, 9)), "%v, seed %d", trial.Parameters, trial.Seed)
	}
}

func TestCoordinateEventsReproduceTheErrorMetric(t *testing.T) {
	for metric, setup := range map[string]string{
		"error_over_time_ms":  "system: {protocol: vivaldi}\nnetwork: {grid: {nodes: 36, spacing: 10ms}}\nrun: {duration: 30s}",
		"coordinate_error_ms": "system: {protocol: swim, members: 8, coordinates: {preset: serf}}\nnetwork: {latency: 5ms}\nrun: {duration: 60s}",
	} {
		results, err := experiments.Run("title: Errors\ntrials: {standard: 2}\nmeasure: [" + metric + "]\n" + setup)
		require.NoError(t, err)
		trial := results.Trials()[1]
		events, err := trial.Events()
		require.NoError(t, err)
		var final []float64
		for _, e := range events {
			if e.Kind == "coordinate" && e.Time == events[len(events)-1].Time {
				final = append(final, e.ErrorMs)
			}
		}
		measured := append(trial.Values[metric], trial.Curves[metric].Y...)
		assert.InEpsilon(t, measured[len(measured)-1], quantile.Median(final), 1e-6, metric)
	}
}

func TestEventsRerunTheTrialsLayers(t *testing.T) {
	quitter := experiments.Layer("quitter", struct{}{}, func(_ *struct{}, env *swim.Env) (swim.Layer, error) {
		return swim.Layer{Event: func(e swim.Event) {
			env.Emit("heard", e.Member, 2.5)
			env.Crash()
		}}, nil
	})
	results, err := experiments.Run(`
title: A layer that crashes its member
system: {protocol: swim, members: 2, layers: [quitter]}
network: {latency: 1ms}
faults: [{at: 5s, crash: {ids: [1]}}]
run: {duration: 20s}
trials: {standard: 1}
measure: [processes_end]`, quitter)
	require.NoError(t, err)
	events, err := results.Trials()[0].EventsWithMessages()
	require.NoError(t, err)
	last := map[string]experiments.Event{}
	for _, e := range events {
		last[e.Kind] = e
	}
	assert.Equal(t, "layer_crash", last["process_stop"].Reason)
	assert.Equal(t, 2.5, last["emit"].Value)
	assert.Equal(t, 1, last["message_drop"].Receiver)
}
