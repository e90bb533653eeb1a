package sim

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/trial"
)

const (
	sixteenWithCodec = `system: {members: 16, wire: {codec: memberlist}}`
	trafficAndTotals = `measure: [messages_over_time, bytes_over_time, messages_sent, bytes_sent]`
)

func TestTrafficOverTimeAddsUpToTheTotals(t *testing.T) {
	for name, c := range map[string]struct {
		section       string
		xs            []float64
		memberSeconds []float64
	}{
		"quiet":            {`run: {duration: 3s}`, []float64{1, 2, 3}, []float64{16, 16, 16}},
		"warm-up":          {`run: {warmup: 1500ms, duration: 3500ms}`, []float64{2.5, 3.5}, []float64{16, 16}},
		"part of a second": {`run: {duration: 2250ms}`, []float64{1, 2.25}, []float64{16, 20}},
		"under a second":   {`run: {duration: 500ms}`, []float64{0.5}, []float64{8}},
		"crash":            {`{run: {duration: 3s}, faults: [{at: 1500ms, crash: {members: 8}}]}`, []float64{1, 2, 3}, []float64{16, 12, 8}},
		"join":             {`{run: {duration: 3s}, faults: [{at: 1s, join: {members: 4}}]}`, []float64{1, 2, 3}, []float64{16, 20, 20}},
		"nobody left":      {`{run: {duration: 3s}, faults: [{at: 1500ms, crash: {members: 16}}]}`, []float64{1, 2, 3}, []float64{16, 8, 0}},
	} {
		o := mustRun(t, specOf(t, 1, lan, sixteenWithCodec, trafficAndTotals, c.section))
		for _, unit := range []string{"messages", "bytes"} {
			curve, total := o.Series[unit+"_over_time"], 0.0
			require.Equal(t, c.xs, curve.X, name)
			for i, rate := range curve.Y {
				total += rate * c.memberSeconds[i]
			}
			assert.Positive(t, total, name)
			assert.InDelta(t, o.Samples[unit+"_sent"][0], total, 1e-6, "%s: %s", name, unit)
		}
	}
}

func TestTrafficDoesNotChangeBeforeACrash(t *testing.T) {
	curveWith := func(faults string) []float64 {
		return mustRun(t, specOf(t, 1, lan, sixteenWithCodec, trafficAndTotals, `run: {duration: 20s}`, faults)).Series["bytes_over_time"].Y
	}
	quiet, crash := curveWith(`faults: [{at: 19s, crash: {members: 8}}]`), curveWith(`faults: [{at: 10s, crash: {members: 8}}]`)
	assert.Equal(t, quiet[:10], crash[:10], "the points up to 10 s")
	assert.Greater(t, mean(crash[10:19]), mean(quiet[10:19]), "suspicions and gossip")
}

func TestTrafficOverTimeOnlyListens(t *testing.T) {
	run := func(measure string) trial.Observations {
		return mustRun(t, specOf(t, 1, lan, sixteenWithCodec, `faults: [{at: 1s, crash: {members: 1}}]`, measure))
	}
	with, without := run(trafficAndTotals), run(`measure: [messages_sent, bytes_sent]`)
	assert.Equal(t, without.Samples, with.Samples)
	assert.Equal(t, without.Events, with.Events)
}

func TestBytesOverTimeNeedsACodec(t *testing.T) {
	o := mustRun(t, specOf(t, 1, lan, trafficAndTotals))
	assert.Empty(t, o.Series["bytes_over_time"].X)
	assert.NotEmpty(t, o.Series["messages_over_time"].X)
}
