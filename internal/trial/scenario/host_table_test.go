package scenario

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/trial"
)

// decodeJoinsAndRestart has four members. Three more join at 10, 12 and 14 s, and then one is restarted under a new name.
func decodeJoinsAndRestart(t *testing.T) *Scenario {
	s, err := Decode(trial.Spec{
		System: map[string]any{"protocol": "swim", "members": 4},
		Faults: []any{
			map[string]any{"at": "10s", "join": map[string]any{"members": 3, "every": "2s"}},
			map[string]any{"at": "20s", "restart": map[string]any{"members": 1, "down": "1s"}},
		},
		Run: map[string]any{"duration": "30s"},
	})
	require.NoError(t, err)
	return s
}

// A restart at the very moment of a join can hit the new host, so it must reserve a member number for it.
func TestAJoinCountsFromItsOwnMoment(t *testing.T) {
	s := decodeJoinsAndRestart(t)
	for at, want := range map[time.Duration]int{
		10*time.Second - 1: 0, 10 * time.Second: 1, 12*time.Second - 1: 1, 12 * time.Second: 2, 14 * time.Second: 3, time.Hour: 3,
	} {
		assert.Equal(t, want, s.joinsBy(at), "by %v", at)
	}
}

func TestAReplacementTakesOverItsPredecessorsHost(t *testing.T) {
	const old, replacement = 2, 7
	table := newHostTable(decodeJoinsAndRestart(t))
	table.recordStop(old, &Cause{Kind: "restart"})
	table.recordStart(replacement, old)

	h := table.hostOfMember(replacement)
	assert.Same(t, table.hostOfMember(old), h)
	assert.Equal(t, process{member: replacement}, h.current)
	assert.Nil(t, h.keptDownBy)
}

// A member that is leaving can still run after its replacement has started, and a fault at its site then hits it too.
// Stopping it says nothing about the new process.
func TestOnlyStoppingTheCurrentMemberKeepsItsHostDown(t *testing.T) {
	const old, replacement = 2, 7
	table := newHostTable(decodeJoinsAndRestart(t))
	table.recordStart(replacement, old)
	h := table.hostOfMember(replacement)

	table.recordStop(old, &Cause{Kind: "crash"})
	assert.Nil(t, h.keptDownBy)

	table.recordStop(replacement, &Cause{Kind: "churn"})
	table.recordStop(old, &Cause{Kind: "crash"})
	assert.True(t, h.isKeptDownBy("churn"))
}
