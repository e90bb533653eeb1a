package paper

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/scorecard"
)

func TestFullScorecardHasNotesAndEachFailedClaimOnce(t *testing.T) {
	claims := []judge.Claim{
		{
			ID: "dice/wait.throws", Statement: "Throws until a six", Known: "read", Kind: define.Agrees, Verdict: judge.NotReproduced,
			Spec: define.ClaimSpec{Unit: "throws", Finding: "Our dice are loaded."},
			Comparisons: []judge.Comparison{
				{Label: "dice=1", Published: 6, Measured: 12, Ratio: []float64{2, 1.5, 2.5}, Verdict: judge.NotReproduced},
				{Label: "dice=2", Published: 3, Measured: 3, Ratio: []float64{1, 0.9, 1.1}, Verdict: judge.Reproduced},
				{Label: "dice=3", Published: 2, Measured: 6, Ratio: []float64{3, 2.5, 3.5}, Verdict: judge.NotReproduced},
			},
		},
		{ID: "dice/wait.short", Statement: "The wait is short", Known: "read", Kind: "at_most", Verdict: judge.NotReproduced, Reason: "it is long"},
	}
	card := scorecard.Card{{Paper: "pascal1654", Item: "Table I", Effect: scorecard.Holds, Note: "We miss the published gain."}}
	file, err := claimsFile(claims, card)
	require.NoError(t, err)
	for _, want := range []string{
		"| dice/wait.throws dice=1 | 6 | 12 throws | 2.00 ",
		"| dice/wait.throws dice=3 | 2 | 6 throws | 3.00 ",
		"- **dice/wait.throws**: Throws until a six. Our dice are loaded.\n",
		"- **dice/wait.short**: The wait is short. It is long\n",
		"**dice/wait.throws**",
		"We miss the published gain.",
	} {
		assert.Equal(t, 1, strings.Count(string(file), want), "%s in\n%s", want, file)
	}
	assert.NotContains(t, string(file), "dice=2")

	file, err = claimsFile(claims[1:], card)
	require.NoError(t, err)
	assert.NotContains(t, string(file), "Values beyond sampling error")
}
