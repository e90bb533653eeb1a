package sim

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/trial/replay"
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

// A trial takes the same course however many watch it: it is the very trial that an
// experiment ran.
func TestWatchingChangesNothing(t *testing.T) {
	for name, variant := range chaosOf {
		t.Run(name, func(t *testing.T) {
			spec := specOf(t, 7, chaos, variant)
			k := play(t, spec)
			s, err := NewWorld(nil).Session(spec)
			require.NoError(t, err)
			s.Log.Keep(scenario.AllKinds)
			replay.Follow(s)
			if s.Health != nil {
				s.Health(100*time.Millisecond, func(time.Duration, uint32, int) {})
			}
			_, err = s.Run(t.Context())
			require.NoError(t, err)
			assert.Equal(t, k.now, s.Log.End)
			assert.Equal(t, k.log.Histories, s.Log.Histories)
			spec.Measure = []string{"false_positives", "refutations"}
			observed := mustRun(t, spec).Samples
			falsely, refuted := 0.0, 0.0
			for _, e := range s.Log.Events {
				switch {
				case e.Kind == scenario.Faulty && e.SubjectHealthy:
					falsely++
				case e.Kind == scenario.Refuted:
					refuted++
				}
			}
			assert.Equal(t, []float64{falsely}, observed["false_positives"])
			assert.Equal(t, []float64{refuted}, observed["refutations"])
		})
	}
}

func TestTheLogKnowsWhoRuns(t *testing.T) {
	k := play(t, specOf(t, 7, chaos))
	for id, h := range k.log.Histories {
		assert.Equal(t, k.isRunning(uint32(id)), h.Running(), "member %d", id)
	}
}
