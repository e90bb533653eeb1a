package paper

import (
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/labtest"
	"github.com/swimlab/swimlab/internal/lab/lockfile"
	"github.com/swimlab/swimlab/internal/lab/scorecard"
)

func TestBuiltInExperimentHasTheSameSummaryInAWorkspace(t *testing.T) {
	l := labtest.New(t, t.TempDir(), func(c *labtest.Options) { c.Swimlab = "../../.." })
	all, err := l.BuiltInScored()
	require.NoError(t, err)
	lock, err := lockfile.Read(l.Swimlab)
	require.NoError(t, err)
	const id = "swim2002/fig3b" // Another experiment tests its cause.
	want := scorecard.Of(all, lock.Claims(scorecard.Scored(all))).OfExperiments(id)[0].Summary
	require.Contains(t, want.Explanation, "tested in")

	ran, err := lab.Match(all, id)
	require.NoError(t, err)
	card := ScorecardOf(l.Project, define.Standard, ran, lock.Claims(scorecard.Scored(ran)))
	require.Len(t, card, 1)
	assert.Equal(t, want, card[0].Summary)
}
