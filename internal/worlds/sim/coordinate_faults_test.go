package sim

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/swim"
	"github.com/swimlab/swimlab/vivaldi"
)

const sixWithCoordinates = `
system: {protocol: swim, preset: lan, members: 6, coordinates: {preset: serf}}
network: {latency: 5ms}
run: {duration: 300s}`

func TestEveryCoordinateMetricDeclaresWhatItNeeds(t *testing.T) {
	for _, m := range coordinateMeasures(nil) {
		assert.NotZero(t, m.Needs, "set Needs in the entry of %s", m.Name)
	}
}

func TestTrueRTTIncludesTheRulesInForce(t *testing.T) {
	for rule, wantMs := range map[string]float64{
		`faults: [{at: 30s, rule: {delay: 20ms}}]`:           50,
		`faults: [{at: 30s, rule: {delay: 20ms, for: 20s}}]`: 10,
		`network: {rules: [{delay: 20ms}]}`:                  50,
	} {
		const metrics = `{measure: [coordinate_error, dedicated_error, messages_distance_ms], run: {warmup: 60s}}`
		got := mustRun(t, specOf(t, 1, sixWithCoordinates, kept, rule, metrics)).Samples
		assert.Equal(t, []float64{wantMs}, got["messages_distance_ms"], rule)
		onDataset := runOnPlain(t, kept, rule, metrics, `system: {members: 16, ping_timeout: 900ms}`).Samples
		for _, name := range []string{"coordinate_error", "dedicated_error"} {
			assert.Less(t, got[name][0], 0.05, "%s with %s", name, rule)
			assert.Less(t, onDataset[name][0], 0.1, "%s on a dataset with %s", name, rule)
		}
	}
}

func TestBaselineHasRunningNeighborsAfterChurn(t *testing.T) {
	got := runOnPlain(t, kept, `
system: {members: 12}
faults: [{at: 1s, churn: {rate: 1, down: 100ms, leaves: 100%, for: 200s}}]
run: {duration: 600s}
measure: [dedicated_error]`).Samples
	assert.Less(t, got["dedicated_error"][0], 0.05)
}

const restartAtTheEnd = `faults: [{at: 299s, restart: {ids: [3], down: 999ms, same_name: true}}]`

func TestRestartResetsCoordinateState(t *testing.T) {
	addCoordinateLayer(t, "idle", func(*vivaldi.Env) vivaldi.Layer { return vivaldi.Layer{Forget: func(int) {}} })
	c := newChronicle(t, specOf(t, 1, sixWithCoordinates, restartAtTheEnd, `system: {layers: [idle]}`))
	initial, baseline := c.tracker.nodes[3].Coordinate(), c.tracker.double()
	require.NoError(t, c.run(t.Context()))
	for _, nodes := range [][]*vivaldi.Member[uint32]{c.tracker.nodes, baseline.nodes} {
		assert.Equal(t, initial, nodes[3].Coordinate())
		assert.Equal(t, 1.5, nodes[3].ErrorEstimate())
		assert.NotEqual(t, initial, nodes[2].Coordinate())
	}
	assert.Equal(t, initial, c.tracker.stacks[3].Reply(vivaldi.Asker{}, 0).Coordinate)
	_, known := c.predict(3, 2)
	assert.False(t, known, "the new process has heard no coordinate")
	_, known = c.predict(2, 3)
	assert.True(t, known, "its peers don't know that it restarted")
}

func TestRestartResetsTheCoordinateInEncodedAcks(t *testing.T) {
	c := newChronicle(t, specOf(t, 1, restartAtTheEnd, `
system: {protocol: swim, preset: lan, members: 6, wire: {codec: memberlist, contents: serf, compress: true}}
network: {latency: 5ms}
run: {duration: 300s}`))
	c.sizeOfMessages()
	require.NoError(t, c.run(t.Context()))
	assert.Zero(t, c.wireTracker.onWire(3).Vec)
	assert.NotZero(t, c.wireTracker.onWire(2).Vec)
}

func TestRestartEndsAPendingPushPull(t *testing.T) {
	c := newChronicle(t, specOf(t, 1, sixWithCoordinates, `
faults: [{at: 2ms, restart: {ids: [3], down: 2ms, same_name: true}}]
run: {duration: 11ms}`))
	var senders []uint32
	c.log.OnMessage(scenario.Written, func(_ time.Duration, m *scenario.Message) {
		if said(m).Kind == swim.PushPull {
			senders = append(senders, m.From)
		}
	})
	c.connect(2, 0)
	c.connect(3, 0)
	require.NoError(t, c.run(t.Context()))
	assert.Equal(t, []uint32{2}, senders)
}

func TestMembersTimeSamplesWithTheirOwnClockAndTimeout(t *testing.T) {
	fast := mustRun(t, specOf(t, 1, sixWithCoordinates, `{faults: [{at: 0s, clock: {members: 6, speed: 1.5}}], measure: [coordinate_error]}`))
	assert.InDelta(t, 0.5, fast.Samples["coordinate_error"][0], 0.02)

	c := play(t, specOf(t, 1, sixWithCoordinates, `system: {ping_timeout: 8ms, mixed: [{members: 6, ping_timeout: 12ms}]}`))
	assert.Greater(t, c.coordinateSamples()[0], 290.0)
}

func TestLoneMemberHasNoCoordinateError(t *testing.T) {
	o := mustRun(t, specOf(t, 1, sixWithCoordinates, `
faults: [{at: 3500ms, crash: {members: 5}}]
measure: [coordinate_error, dedicated_error_ms, coordinate_error_over_time]`))
	assert.Equal(t, map[string][]float64{"coordinate_error": {}, "dedicated_error_ms": {}}, o.Samples)
	assert.Equal(t, []float64{1, 2, 3, 3.499}, o.Series["coordinate_error_over_time"].X)
}

func TestCoordinateSamplesIgnoreMembersThatNeverStart(t *testing.T) {
	c := play(t, specOf(t, 1, sixWithCoordinates, `faults: [{at: 1s, join: {members: 6, every: 1000s}}]`))
	assert.InDelta(t, 299, c.coordinateSamples()[0], 2)
}

func TestProbeMetricsAfterARollingRestart(t *testing.T) {
	sameNames := mustRun(t, specOf(t, 1, sixWithCoordinates, `
faults: [{at: 140s, restart: {members: 6, down: 500ms, every: 3s, same_name: true}}]
measure: [messages_per_probe]`))
	assert.InDelta(t, 2, sameNames.Samples["messages_per_probe"][0], 0.1, "a ping and an ack")

	newNames := mustRun(t, specOf(t, 1, sixWithCoordinates, `
faults: [{at: 5s, restart: {members: 6, down: 500ms, every: 3s}}]
run: {warmup: 100s}
measure: [chosen]`))
	assert.InDelta(t, 0.672, newNames.Samples["chosen"][0], 0.04, "1-(1-1/5)^5")

	shortLives := mustRun(t, specOf(t, 1, sixWithCoordinates, `
faults: [{at: 3s, restart: {members: 6, down: 10ms, every: 50ms, same_name: true}}]
run: {duration: 5s}
measure: [probe_gap_max]`))
	assert.LessOrEqual(t, shortLives.Samples["probe_gap_max"][0], 1.0, "no old process repeats a target, and a new one probes twice")
}
