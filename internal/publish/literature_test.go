package publish

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/judge"
)

func TestTheLiteratureCountsNoControlAsAClaim(t *testing.T) {
	lock := lab.Lock{Experiments: []lab.LockedExperiment{
		{ID: "dice/six", Claims: []lab.LockedOutcome{{ID: "waits", Verdict: judge.Reproduced}}},
		{ID: "dice/six~loaded", Claims: []lab.LockedOutcome{{ID: "waits", Verdict: judge.NotReproduced}, {ID: "waits~intact", Verdict: judge.Reproduced}}},
	}}
	assert.Equal(t, "claims: 1 reproduced, 0 not, 0 inconclusive", countClaims(lock.Verdicts(), "dice"))
}
