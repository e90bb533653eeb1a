package figure

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestTooltipHasTheUnitAndTellsAnIntervalsEndsApart(t *testing.T) {
	assert.Equal(t, "1.58% of SWIM [1.23, 2.78]", Estimate{1.5838, 1.2293, 2.7834}.tooltipText(Axis{Unit: "% of SWIM"}.unitSuffix()))
	assert.Equal(t, "123457 bytes", Estimate{Value: 123456.7}.tooltipText(Axis{Unit: "bytes"}.unitSuffix()))
	assert.Equal(t, "1.001 [1, 1.002]", Estimate{1.0012, 1.0004, 1.0021}.tooltipText(Axis{Unit: "1"}.unitSuffix()))
}
