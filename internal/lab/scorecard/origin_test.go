package scorecard

import (
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
)

func TestAClaimThatTheLockHasAsNotRunIsNoCommittedResult(t *testing.T) {
	here := judge.Claim{Verdict: judge.Reproduced}
	for verdict, isCommitted := range map[judge.Verdict]bool{judge.NotRunVerdict: false, judge.NotReproduced: true} {
		locked := judge.Claim{Verdict: verdict, Locked: true}
		line := lineOf("pascal1654", "Table I", []part{{LineSpec: define.LineSpec{Setup: "same"}, experiment: "dice/six", effect: []judge.Claim{here, locked}}})
		committed, judged := Card{line}.ExperimentsByOrigin()
		assert.Equal(t, isCommitted, len(committed) == 1, verdict)
		assert.Equal(t, !isCommitted, len(judged) == 1, verdict)
	}
}
