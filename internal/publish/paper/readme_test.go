package paper

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/internal/lab/judge"
)

// A ratio of two published numbers is the paper's claim, and so is its failure.
func TestOnlyExpectedClaimsCountAsOurOwn(t *testing.T) {
	claims := []judge.Claim{
		{Known: "read", Verdict: judge.Reproduced},
		{Known: "derived", Verdict: judge.NotReproduced},
		{Known: "expected", Verdict: judge.Reproduced},
		{Known: "expected", Verdict: judge.Undecided},
	}
	assert.Equal(t, "Of 2 published claims: 1 reproduced, 1 not reproduced, 0 inconclusive, 0 not run. Of 2 claims that we added: 1 reproduced.", ByOrigin(claims, ""))
}
