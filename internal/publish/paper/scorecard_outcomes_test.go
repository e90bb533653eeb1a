package paper

import (
	"slices"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/lockfile"
	"github.com/swimlab/swimlab/internal/lab/scorecard"
	"github.com/swimlab/swimlab/internal/lab/toy"
)

// matchingClaims returns the committed claims, changed so that every number is exactly the published one.
func matchingClaims(lock *lockfile.Lock, definitions []*define.Definition) []judge.Claim {
	claims := lock.Claims(scorecard.Scored(definitions))
	for i, c := range claims {
		if len(c.Spec.Published.Numbers) > 0 {
			claims[i].Measured = c.Spec.Published.Numbers
		}
		if c.Comparisons == nil {
			continue
		}
		claims[i].Comparisons = nil
		for _, published := range c.Spec.Published.Numbers {
			claims[i].Comparisons = append(claims[i].Comparisons, judge.Comparison{Published: published, Measured: published, Ratio: []float64{1}, Verdict: judge.Reproduced})
		}
	}
	return claims
}

// Each of the ten results is given perfect numbers, and then the claims that its controls measure without the mechanism.
func TestEachResultIsNotReproducedWithoutItsFinding(t *testing.T) {
	l, definitions, card := committedScorecard(t)
	lock, err := l.Lock()
	require.NoError(t, err)
	main, _ := card.Split()
	require.Len(t, main.Counted(), 10)
	for _, line := range main.Counted() {
		t.Run(line.RunName(), func(t *testing.T) {
			outcomeOf := func(claims []judge.Claim) string {
				return scorecard.Of(definitions, claims).Where(func(other scorecard.Line) bool { return other.RunName() == line.RunName() })[0].Summary.Outcome
			}
			assert.True(t, slices.ContainsFunc(line.Quantities, func(q scorecard.Quantity) bool { return q.Headline }), "it marks no headline")
			claims := matchingClaims(lock, definitions)
			require.Equal(t, "Reproduced", outcomeOf(claims))
			require.NotEmpty(t, line.Checks)
			for _, check := range line.Checks {
				c := &claims[slices.IndexFunc(claims, func(c judge.Claim) bool { return c.ID == check.Claim })]
				require.NotEmpty(t, c.Controls, c.ID)
				c.Measured, c.Verdict = c.Controls[0].Changed.Measured, c.Controls[0].Changed.Verdict
			}
			assert.Equal(t, "Not reproduced", outcomeOf(claims))
		})
	}
}

func TestPublishedTablesHaveThePapersDigitsAndTheLibrarysValues(t *testing.T) {
	_, _, card := committedScorecard(t)
	lines := map[string]scorecard.Line{}
	for _, line := range card.Counted() {
		lines[line.RunName()] = line
	}
	for name, want := range map[string]string{
		"lifeguard2018/table4": `(?s)SWIM +339,002 +[\d,]+ +[\d,]+ +1326 .*Lifeguard +5193 .* 1\.53 +[\d.]+ +[\d.]+ +1\.89`,
		"lifeguard2018/table6": `SWIM +435\.33 +[\d.]+ +149\.15 `,
		"lifeguard2018/table7": `(?s)α = 5, β = 6.* 31\.15 `,
	} {
		require.Len(t, lines[name].Grids(), 1, name)
		assert.Regexp(t, want, lines[name].Grids()[0].Text(300))
	}
	assert.Len(t, lines["lifeguard2018/table7"].Grids()[0].Columns, 9)
	assert.Equal(t, 64, lines["lifeguard2018/table7"].Bands.Compared, "Tables IV and V score the ninth setting")
	assert.Regexp(t, `Table IV.*\| 1.53% \| [\d.]+% \| [\d.]+% \|`, OverviewTable(card))
	assert.Contains(t, lines["lifeguard2018/table6"].Explain(), "can't test this result on memberlist")
}

func TestEachVivaldiFindingHasItsOwnNameNumbersAndPlot(t *testing.T) {
	l, definitions, card := committedScorecard(t)
	findings := card.Where(func(line scorecard.Line) bool {
		return line.Paper == "vivaldi2004" && len(line.Checks) > 0 && !line.IsScored()
	})
	require.Len(t, findings, 10)
	for _, line := range findings {
		result, found := define.FindPublished(define.PublishedResults(definitions), line.RunName())
		require.True(t, found, line.Item)
		assert.Equal(t, line.Item, result.Item)
		assert.Regexp(t, `\d`, line.Summary.Ours, line.Item)
		chosen, err := l.ChooseExperiments(definitions, []string{line.RunName()})
		require.NoError(t, err)
		assert.NotEmpty(t, PlotPrefixes(chosen[0])[line.Item], line.Item)
	}
}

func TestVerifyNamesAnOutcomeThatAnOlderVersionGradedDifferently(t *testing.T) {
	w := newPaperWorkspace(t)
	w.write(diceFile, toy.Definition+`  - {id: six, statement: Six throws, location: p. 1, published: 6, known: read, measured: 6 + 0 * mean(wait), kind: agrees, repetitions: 1}
  - {id: far, statement: Many throws, location: p. 1, published: 600, known: read, measured: mean(wait), kind: agrees, repetitions: 1}
scorecard: [{item: Table I, numbers: six, setup: same, quantities: [{name: Throws, claim: far}]}]
`)
	w.publish("old")
	assert.Empty(t, w.verify("new").Different)

	w.edit(diceFile, "claim: far", "claim: far, headline: true") // The old version graded as if it weren't marked.
	v := w.verify("new")
	assert.Contains(t, v.Different, FileProblem{"Table I of pascal1654", "is now scored differently (finding holds: not checked; numbers match: partly)"})
	assert.Contains(t, v.Cause, "Corrected results")
	assert.Empty(t, w.verify("old").Cause, "an edit within one version is no upgrade")
	assert.Equal(t, 1, strings.Count(w.publish("new"), "is now scored differently"))
}
