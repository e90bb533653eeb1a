package worlds

import (
	"runtime"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/trial"
)

func liveHeap() float64 {
	var stats runtime.MemStats
	runtime.GC()
	runtime.ReadMemStats(&stats)
	return float64(stats.HeapAlloc)
}

func TestMemoryEstimateCountsCoordinates(t *testing.T) {
	type keys = map[string]any
	w := NewSimulation(nil)
	for name, system := range map[string]keys{
		"serf":         {"coordinates": keys{"preset": "serf"}},
		"recommended":  {"coordinates": keys{"preset": "recommended"}},
		"long filter":  {"coordinates": keys{"filter_window": 32}},
		"decay":        {"coordinates": keys{"decay_neighbours": 256}},
		"encoded acks": {"wire": keys{"codec": "memberlist", "contents": "serf"}},
	} {
		system["protocol"], system["preset"], system["members"] = "swim", "lan", 250
		// A latency filter grows with each new peer, so the trial lasts until every member has probed all others.
		spec := trial.Spec{System: system, Network: keys{"latency": "1ms"}, Run: keys{"duration": "260s"}, Measure: []string{"bytes_sent"}}
		before := liveHeap()
		session, err := w.Session(spec)
		require.NoError(t, err, name)
		session.Sizes()
		_, err = session.Run(t.Context())
		require.NoError(t, err, name)
		assert.InEpsilon(t, liveHeap()-before, w.Memory(spec), 0.25, name)
		runtime.KeepAlive(session)
	}
}

func TestMemoryEstimateCountsMembersThatJoin(t *testing.T) {
	type keys = map[string]any
	estimate := func(system keys, faults ...any) int64 {
		system["protocol"], system["preset"] = "swim", "lan"
		return NewSimulation(nil).Memory(trial.Spec{System: system, Network: keys{"latency": "1ms"}, Faults: faults, Run: keys{"duration": "60s"}})
	}
	join := func(members int) any { return keys{"at": "1s", "join": keys{"members": members, "every": "1ms"}} }
	together := estimate(keys{"members": 3000})
	require.Greater(t, together, int64(100e6))
	assert.Equal(t, together, estimate(keys{"members": 1}, join(2999)))
	assert.Equal(t, together, estimate(keys{"members": 1000}, join(1000), join(1000)))
	assert.InEpsilon(t, together, estimate(keys{"members": 1, "table": "roster"}, join(2999)), 0.01, "a roster has only the initial members")
	assert.Less(t, estimate(keys{"members": 10_000}, join(10)), int64(10e6))
}
