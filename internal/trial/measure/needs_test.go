package measure

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
)

// Otherwise, a world that can't observe a metric would offer it, and report 0.
func TestEveryMetricDeclaresWhatItNeeds(t *testing.T) {
	for _, m := range every {
		assert.NotZero(t, m.Needs, "set Needs in the entry of %s", m.Name)
	}
}

// Otherwise, a figure would neither name the unit of the curve's x axis, nor convert the times of faults to it.
func TestEveryCurveOverTimeDeclaresItsAxis(t *testing.T) {
	overDistance := []string{"bytes_by_distance", "messages_by_distance"}
	for _, m := range every {
		assert.Equal(t, m.Curve != nil && !slices.Contains(overDistance, m.Name), m.TimeAxis != nil, "check TimeAxis in the entry of %s", m.Name)
	}
}
