package judge

import (
	"testing"

	"github.com/stretchr/testify/assert"
)

func TestAConditionIsNotShownAsANumber(t *testing.T) {
	bySeed := Claim{Kind: "order", Measured: 1.0}
	bySeed.Spec.Share.Given = true
	for want, c := range map[string]Claim{
		"condition met":                   {Kind: "order", Measured: true},
		"condition not met":               {Kind: "order", Measured: false},
		"condition met in 100 % of seeds": bySeed,
		"1":                               {Kind: "exact", Measured: 1.0},
	} {
		_, measured := c.Texts()
		assert.Equal(t, want, measured)
	}
	assert.Equal(t, "1", bySeed.StoredMeasurement())
}
