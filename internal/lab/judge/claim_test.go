package judge

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/internal/lab/define"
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

func TestAnExplanationHasOneNameForEachOutcome(t *testing.T) {
	for stored, want := range map[string]string{
		"ratio 1.0: agrees":                          "ratio 1.0: reproduced within sampling error",
		"all 8 values agree":                         "all 8 values are reproduced within sampling error",
		"ratio 2: undecided, as it is wide; and 1":   "ratio 2: inconclusive, as it is wide; and 1",
		"ratio 4: differs. The paper's load differs": "ratio 4: not reproduced within sampling error. The paper's load differs",
	} {
		assert.Equal(t, want, Claim{Kind: define.Agrees, Reason: stored}.Explanation())
	}
}
