package coordinates

import (
	"testing"
	"time"

	"github.com/stretchr/testify/assert"
)

func TestALinkIsNormalOnlyAfterItsLastFault(t *testing.T) {
	first := event{At: time.Second, Slow: &slowEvent{Factor: 10, For: 2 * time.Second}}
	second := event{At: 2 * time.Second, Slow: &slowEvent{Factor: 2, For: 5 * time.Second}}
	elsewhere := event{Slow: &slowEvent{Stub: 1, Factor: 2}}
	all := []event{first, second, elsewhere}
	assert.Contains(t, first.describeEnd(all), "still slowed")
	assert.Equal(t, "returns to normal", second.describeEnd(all))
}
