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

// Serf's coordinate/config.go has GravityRho = 150, and its gravity pulls by (distance/ρ)² seconds.
func TestSerfsGravityPullsByTheSquareOfTheDistanceOver150Seconds(t *testing.T) {
	c := Serf()
	m := newMember(t, c)
	own := m.Coordinate()
	peer := own
	own.Vec[0], peer.Vec[0] = 15, 14
	require.NoError(t, m.Restore(own, 1))

	require.NoError(t, m.Update(0, 1, &peer, 1, time.Second+2*c.HeightFloor)) // a spring at rest

	assert.InDelta(t, 15-0.1*0.1, m.Coordinate().Vec[0], 1e-6)
}

// Every radius is either rejected, or lets two members at the same point move apart.
func TestEveryValidSphereSeparatesCoincidentMembers(t *testing.T) {
	for radius := time.Duration(1); radius < 30*time.Second; radius *= 10 {
		config := MemberConfig{Config: Paper(Sphere(radius))}
		if radius < time.Microsecond {
			require.ErrorContains(t, config.Validate(), "expected a radius of at least 1µs")
			continue
		}
		m := newMember(t, config)
		start := m.Coordinate()
		require.NoError(t, m.Update(0, 1, &start, 1, radius))
		assert.NotEqual(t, start.Vec, m.Coordinate().Vec, radius)
	}
}
