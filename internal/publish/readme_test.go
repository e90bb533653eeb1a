package publish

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
	assert.Equal(t, "Of 2 published claims, 1 reproduce, 1 do not, 0 are undecided, and 0 not run. Of 2 claims that we added, 1 hold.", byOrigin(claims, ""))
}
