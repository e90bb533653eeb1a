package tune

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

func TestCandidatesLeaveTimeForIndirectProbes(t *testing.T) {
	for latency, want := range map[string]time.Duration{
		"30ms":  250 * time.Millisecond,
		"35ms":  500 * time.Millisecond, // 125 ms + 2 × 70 ms exceeds 250 ms, although three round trips don't
		"70ms":  time.Second,
		"150ms": time.Second, // the current setting is always tried
	} {
		q := question(32, time.Second, 0)
		q.Spec.Network["latency"] = latency
		own, err := q.read()
		require.NoError(t, err)
		shortest := time.Hour
		for _, s := range append(q.candidates(own), q.fastest(own)...) {
			shortest = min(shortest, s.ProbeInterval)
		}
		assert.Equal(t, want, shortest, latency)
	}
}

// With a long interval, memberlist's indirect probers run out of time before the interval does.
func TestCandidatesRespectTheIndirectProbersTimeout(t *testing.T) {
	for preset, want := range map[string][]time.Duration{"lan": {1, 2, 4}, "memberlist": {1, 2}} {
		q := question(32, time.Second, 0)
		q.Spec.System["preset"], q.Spec.Network["latency"] = preset, "70ms"
		_, err := q.read()
		require.NoError(t, err)
		assert.Equal(t, want, q.speedups(Setting{4 * time.Second, 500 * time.Millisecond, 4}), preset)
	}
}

func TestAnswerSaysThatMemberlistsIndirectProbersGiveUp(t *testing.T) {
	q := question(4, 12*time.Second, 0)
	q.Spec.System["preset"] = "memberlist"
	assert.True(t, ask(t, q).ShortRelay)
}
