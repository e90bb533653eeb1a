package vivaldi

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"
)

// With InSpring, a spring of 100 ms between the places and 5 + 15 ms of adjustments is at rest at 120 ms.
func TestASpringFeelsBothAdjustments(t *testing.T) {
	m := newMember(t, MemberConfig{Config: Paper(Euclidean(1)), Adjustment: AdjustmentConfig{Window: 4, InSpring: true}})
	own, peer := at(0, 0), at(0, 100)
	own.Adjustment, peer.Adjustment = 0.005, 0.015
	require.NoError(t, m.Restore(own, 1))

	require.NoError(t, m.Update(0, 1, &peer, 1, 120*ms))

	assert.InDelta(t, 0, m.Coordinate().Vec[0], 1e-12)
}

// What predictions fell short by at one place says nothing of another.
func TestRestoreEmptiesTheAdjustmentsWindow(t *testing.T) {
	m := newMember(t, MemberConfig{Config: Paper(Euclidean(1)), Adjustment: AdjustmentConfig{Window: 4}})
	peer := at(0, 100)
	require.NoError(t, m.Update(0, 1, &peer, 1, 500*ms))

	require.NoError(t, m.Restore(at(0, 0), 1))
	require.NoError(t, m.Update(0, 1, &peer, 1, 100*ms)) // a spring at rest

	assert.InDelta(t, 0, m.Coordinate().Adjustment, 1e-12)
}
