package paper

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/scorecard"
)

// A definition must name a control for each claim of a finding. This test demands that the control also works.
func TestEachFindingThatHoldsFailsInAControl(t *testing.T) {
	_, _, card := committedScorecard(t)
	holding := card.Where(func(line scorecard.Line) bool { return line.Effect == scorecard.Holds })
	require.NotEmpty(t, holding)
	for _, line := range holding {
		assert.Equal(t, string(judge.Fails), line.Control, "%s: %+v", line.Heading(), line.Checks)
	}
}

func TestFindingsThatWereOnceScoredWrongly(t *testing.T) {
	_, _, card := committedScorecard(t)
	effects := map[string]string{}
	for _, line := range card {
		effects[line.Paper+" "+line.Item] = line.Effect
	}
	assert.Subset(t, effects, map[string]string{
		"ledlie2006 Abstract":         scorecard.Holds,
		"ledlie2007 Table 1":          scorecard.Holds,
		"vivaldi2004 Adaptive steps":  scorecard.NoEvidence,
		"vivaldi2004 Joining hosts":   scorecard.Holds,
		"vivaldi2004 Network changes": scorecard.Holds,
		"zhu2017 Figure 9":            scorecard.DoesNotHold,
	})
}

func TestMissesThatNotesReportAreRefuted(t *testing.T) {
	l, definitions, _ := committedScorecard(t)
	lock, err := l.Lock()
	require.NoError(t, err)
	verdicts := map[string]judge.Verdict{}
	for _, c := range lock.Claims(scorecard.Scored(definitions)) {
		verdicts[c.ID] = c.Verdict
	}
	for _, id := range []string{"decay.passing-hurts", "filters.accuracy", "gravity.drift-stopped", "gravity.stronger-helps"} {
		assert.Equal(t, judge.NotReproduced, verdicts["ledlie2007/"+id], id)
	}
}
