package curves

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/viper"
	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/worlds"
	"github.com/swimlab/swimlab/internal/worlds/settings"
)

var world = worlds.NewSimulation(func(name string) (trial.RTTs, error) { return datasets.Computed().Open(name) })

const (
	lan         = "system: {protocol: swim, preset: lan, members: 16}\nnetwork: {latency: 1ms}\n"
	weakGossip  = "system: {protocol: swim, preset: lan, members: 32, retransmit_mult: 1}\nnetwork: {latency: 1ms}\n"
	slowGossip  = "system: {protocol: swim, preset: paper, members: 32}\nnetwork: {latency: 1ms}\n"
	coordinates = "system: {protocol: swim, preset: lan, members: 12, coordinates: {preset: paper}}\nnetwork: {dataset: 'synthetic-internet:32'}\n"
	vivaldi     = "system: {protocol: vivaldi, pattern: random}\nnetwork: {dataset: 'synthetic-internet:32'}\n"
	errorCurve  = "coordinate_error_over_time"
)

// simulate runs one trial, and returns the first metric's curve and the values of the others.
func simulate(t *testing.T, seed uint64, setup, faults, run string, metrics ...string) (Curve, map[string][]float64) {
	t.Helper()
	v := viper.New()
	v.SetConfigType("yaml")
	require.NoError(t, v.ReadConfig(strings.NewReader(fmt.Sprintf("%sfaults: [%s]\nrun: {%s}", setup, faults, run))))
	spec := trial.Spec{
		Seed: seed, System: v.GetStringMap("system"), Network: v.GetStringMap("network"), Run: v.GetStringMap("run"),
		Faults: v.Get("faults").([]any), Measure: metrics,
	}
	seen, err := world.Run(t.Context(), spec)
	require.NoError(t, err)
	return NewReader(world, settings.NewSetup(spec), metrics[0]).Read(seen), seen.Samples
}

func valueAt(t *testing.T, c Curve, x float64) float64 {
	t.Helper()
	y, ok := c.At(x)
	require.True(t, ok, "no value at %v", x)
	return y
}

func TestAtGivesTheValueOfItsOwnTimeOrNone(t *testing.T) {
	const (
		none     = -1
		crash    = "{at: 10300ms, crash: {ids: [1]}}"
		join     = "{at: 10s, join: {members: 4}}"
		leave    = "{at: 10s, leave: {members: 1}}"
		lateJoin = "{at: 40s, join: {members: 4}}"
		removed  = "duration: 60s, stop_when: removed"
	)
	for name, c := range map[string]struct {
		setup, faults, run, metric string
		x, want                    float64
	}{
		"a count after the removal":         {lan, crash, removed, "group_size", 50, 15},
		"a count at the configured end":     {lan, crash, removed, "group_size", 60, 15},
		"a count after the configured end":  {lan, crash, removed, "group_size", 61, none},
		"a count before a later fault":      {lan, crash + ", " + lateJoin, removed, "group_size", 39, 15},
		"a count after a later fault":       {lan, crash + ", " + lateJoin, removed, "group_size", 50, none},
		"a count under churn":               {lan, crash + ", {at: 1s, churn: {rate: 0.001, down: 5s}}", removed, "group_size", 50, none},
		"a count under a lasting fault":     {lan, crash + ", {at: 1s, rule: {delay: 1ms}}", removed, "group_size", 50, none},
		"a count after an earlier fault":    {lan, crash + ", {at: 1s, pause: {ids: [2], for: 1s}}", removed, "group_size", 50, 15},
		"a count after a random crash":      {lan, "{at: {uniform: [1s, 59s]}, crash: {ids: [1]}}", "duration: 99s, stop_when: removed", "group_size", 90, 15},
		"a count after the detection":       {lan, crash, "duration: 60s, stop_when: detected", "group_size", 50, none},
		"a count before the trial":          {lan, crash, removed, "group_size", -1, none},
		"a count in a last part of seconds": {lan, crash, "duration: 10500ms", "processes", 10.5, 15},
		"a count isn't interpolated":        {lan, crash, "duration: 20s", "processes", 10.2, 16},
		"a crash on a whole second":         {lan, "{at: 10s, crash: {ids: [1]}}", "duration: 20s", "processes", 10, 15},
		"lists at a start":                  {lan, join, "duration: 20s", "group_size", 10.5, 16},
		"lists after a start":               {lan, join, "duration: 20s", "group_size", 15, 20},
		"processes at a start":              {lan, join, "duration: 20s", "processes", 10, 20},
		"a queue after the stop":            {lan, crash, removed, "queue_length", 50, none},
		"a queue during the warm-up":        {lan, "", "duration: 20s, warmup: 5s", "queue_length", 2, none},
		"a queue in a last part of seconds": {lan, "", "duration: 10500ms", "queue_length", 10.5, 0},
		"traffic after the stop":            {lan, crash, removed, "messages_over_time", 50, none},
		"a finished update":                 {lan, leave, "duration: 60s", "infected", 45, 16},
		"a finished update after the stop":  {lan, crash, removed, "infected", 40, 15},
		"an update after the end":           {lan, leave, "duration: 60s", "infected", 55, none},
		"an update that was cut off":        {slowGossip, leave, "duration: 11s", "infected", 5, none},
		"an update at its detection":        {lan, crash, "duration: 60s, stop_when: detected", "infected", 5, none},
		"a finished join":                   {lan, join, "duration: 200s", "joins_open", 150, 0},
		"a join after the end":              {weakGossip, join, "duration: 20s", "joins_open", 90, none},
		"an error before its first point":   {coordinates, "", "duration: 20s", errorCurve, 0.5, none},
		"an error after the stop":           {coordinates, crash, removed, errorCurve, 50, none},
		"an error while nobody runs":        {coordinates, "{at: 20s, restart: {members: 12, down: 20s}}", "duration: 60s", errorCurve, 30, none},
		"newcomers before they join":        {vivaldi, "{at: 50s, join: {nodes: 8}}", "duration: 99s", "new_error_over_time_ms", 40, none},
		"a distribution past its end":       {vivaldi, "", "samples: 5", "triangle_ratio_cdf", 50, 1},
		"a rank past the last":              {vivaldi, "", "samples: 5", "direction_share", 25, none},
	} {
		t.Run(name, func(t *testing.T) {
			curve, _ := simulate(t, 1, c.setup, c.faults, c.run, c.metric)
			y, ok := curve.At(c.x)
			if assert.Equal(t, c.want != none, ok) && ok {
				assert.InDelta(t, c.want, y, 0.01)
			}
		})
	}
}

func TestTrafficHasTheRateOfTheSecondThatContainsX(t *testing.T) {
	c, _ := simulate(t, 1, lan, "{at: 10s, leave: {members: 1}}", "duration: 20s", "messages_over_time")
	assert.Greater(t, valueAt(t, c, 11), 2*valueAt(t, c, 10))
	assert.InDelta(t, valueAt(t, c, 11), valueAt(t, c, 10.5), 0)
}

func TestInfectedGoesOnUntilTheLastArrival(t *testing.T) {
	longest := 0.0
	for seed := range uint64(5) {
		c, values := simulate(t, seed, weakGossip, "{at: 10s, leave: {members: 1}}", "duration: 200s", "infected", "infection_missed")
		assert.InDelta(t, 32-values["infection_missed"][0], valueAt(t, c, 189), 0)
		longest = max(longest, slices.Max(c.X))
	}
	assert.Greater(t, longest, 12.0)
	quick, _ := simulate(t, 1, lan, "{at: 10s, leave: {members: 1}}", "duration: 15s", "infected")
	assert.Len(t, quick.X, 49, "a quick update has the usual points")
}

func TestErrorsMatchATrialThatEndsThere(t *testing.T) {
	for fault, xs := range map[string][]float64{
		"{at: 330s, rule: {from: {fraction: 50%}, delay: 100ms, for: 25s}}": {331, 332, 345, 355, 356, 420},
		"{at: 380500ms, restart: {members: 5, down: 10s}}":                  {390.5, 391.5, 420},
		"{at: {uniform: [300s, 320s]}, join: {members: 6}}":                 {321, 322},
	} {
		c, _ := simulate(t, 1, coordinates, fault, "duration: 420s", errorCurve)
		for _, x := range xs {
			_, values := simulate(t, 1, coordinates, fault, fmt.Sprintf("duration: %vs", x), errorCurve, "coordinate_error")
			assert.InDelta(t, values["coordinate_error"][0], valueAt(t, c, x), 1e-9, "%s at %v", fault, x)
		}
	}
}

func TestErrorsAreInterpolatedButNotAcrossAFault(t *testing.T) {
	calm, _ := simulate(t, 1, coordinates, "", "duration: 20s", errorCurve)
	assert.Equal(t, []float64{1, 2, 3, 4, 5, 6, 7, 8, 10, 12, 15, 18, 20}, calm.X)
	assert.InDelta(t, (valueAt(t, calm, 8)+valueAt(t, calm, 10))/2, valueAt(t, calm, 9), 1e-9)

	c, _ := simulate(t, 1, coordinates, "{at: 330s, rule: {delay: 300ms}}", "duration: 400s", errorCurve)
	assert.Less(t, valueAt(t, c, 329.9995), valueAt(t, c, 330)/2)
}

func TestAnErrorLiesBetweenItsNeighborsOnlyWhereAFaultIsRandom(t *testing.T) {
	c, _ := simulate(t, 1, coordinates, "{at: {uniform: [100s, 400s]}, rule: {delay: 300ms}}", "duration: 450s", errorCurve)
	before, after := c.Neighbors(101)
	assert.Equal(t, []float64{valueAt(t, c, 100), valueAt(t, c, 103)}, []float64{before, after})
	before, after = c.Neighbors(9)
	assert.Equal(t, []float64{valueAt(t, c, 9), valueAt(t, c, 9)}, []float64{before, after})
}

func TestVivaldiSeesAJoinAndWhatCameBefore(t *testing.T) {
	const join = "{at: 205s, join: {nodes: 12}}"
	read := func(metric, every string) Curve {
		c, _ := simulate(t, 1, vivaldi, join, "duration: 300s, every: "+every, metric)
		return c
	}
	old, exact := read("old_error_over_time_ms", "20s"), read("old_error_over_time_ms", "1s")
	assert.InDelta(t, valueAt(t, read("error_over_time_ms", "20s"), 180), valueAt(t, old, 180), 0)
	for _, x := range []float64{205, 206, 208, 215, 300} {
		assert.InDelta(t, valueAt(t, exact, x), valueAt(t, old, x), 0, x)
	}
	assert.InDelta(t, valueAt(t, old, 205), valueAt(t, old, 205.5), 0)
	assert.Subset(t, old.X, []float64{200, 220, 240}, "the regular points stay")
}

func TestTrialsShareTheirPoints(t *testing.T) {
	for _, c := range []struct{ metric, fault string }{
		{errorCurve, "{at: 20s, churn: {rate: 0.1, down: {exponential: 2s}}}"},
		{errorCurve, "{at: {normal: [50s, 3s]}, partition: {members: 3, for: {uniform: [10s, 30s]}}}"},
		{errorCurve, "{at: 20s, restart: {members: 3, down: 3s, every: 20s}}"},
		{"joins_open", "{at: {uniform: [60s, 110s]}, join: {members: 1}}"},
	} {
		first, _ := simulate(t, 1, coordinates, c.fault, "duration: 120s", c.metric)
		second, _ := simulate(t, 2, coordinates, c.fault, "duration: 120s", c.metric)
		assert.Equal(t, first.X, second.X, c.fault)
		assert.Greater(t, len(first.X), 30, c.fault)
	}
}
