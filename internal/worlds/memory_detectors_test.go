package worlds

import (
	"runtime"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/trial"
)

func TestMemoryEstimateCountsWhatMonitorsKeep(t *testing.T) {
	type keys = map[string]any
	w := NewSimulation(nil)
	for _, layout := range []string{"next", "tree", "random"} {
		system := keys{"protocol": "heartbeat", "members": 800, "monitors": keys{layout: 3}}
		spec := trial.Spec{System: system, Network: keys{"latency": "1ms"}, Run: keys{"duration": "4s"}}
		before := liveHeap()
		session, err := w.Session(spec)
		require.NoError(t, err, layout)
		_, err = session.Run(t.Context())
		require.NoError(t, err, layout)
		assert.InEpsilon(t, liveHeap()-before, w.Memory(spec), 0.25, layout)
		runtime.KeepAlive(session)
	}
}
