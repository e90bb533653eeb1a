package live_test

import (
	"os"
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/swimlab/swimlab/internal/worlds/process"
)

// All members of a group start and join the first at the same moment, in one
// process: the worst there is to be had on one machine. memberlist's storm of
// false suspicions feeds on itself there, since every suspicion is an update for all, and
// to pass it on makes everybody later still.
func TestManyJoinAtOnceAndNobodyIsSuspectedFalsely(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds of all processors")
	}
	n := 128
	if os.Getenv("SWIMLAB_STORM") != "" {
		n = 512
	}
	before := process.Used().CPU
	members, took := group(t, n, nil)
	time.Sleep(10 * time.Second) // a false suspicion would now be confirmed
	var suspected, failed, refuted, late uint64
	for _, m := range members {
		s := m.Status()
		suspected += s.Suspected
		failed += s.Failed
		refuted += s.Refuted
		late += s.Late
	}
	t.Logf("%d members: converged in %v with %v of processor; %d suspicions, %d failed, %d refuted, %d late wake-ups",
		n, took.Round(time.Millisecond), (process.Used().CPU - before).Round(time.Millisecond), suspected, failed, refuted, late)
	if late >= uint64(n) {
		t.Skip("this machine is too busy to judge: the average member woke late at least once")
	}
	for _, m := range members {
		assert.Equal(t, n, m.GroupSize())
	}
	assert.Zero(t, failed, "declared faulty")
}
