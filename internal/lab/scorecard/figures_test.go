package scorecard

import (
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
)

// withMatches is an experiment with one line, and so many numbers that are 20 % off and 30 % off.
type withMatches struct {
	name, line string
	near, far  int
}

func cardOf(t *testing.T, experiments ...withMatches) Card {
	t.Helper()
	var definitions []*define.Definition
	var claims []judge.Claim
	for _, e := range experiments {
		d := experiment(t, e.name, "  - {effect: longer, quantities: [{name: "+e.name+", claim: six}], "+e.line+"}\n")
		own := judged(d, yes, yes, judge.Fails)
		for _, ratio := range slices.Concat(slices.Repeat([]float64{1.2}, e.near), slices.Repeat([]float64{1.3}, e.far)) {
			own[3].Verdict = no
			own[3].Comparisons = append(own[3].Comparisons, judge.Comparison{Published: 1, Measured: ratio, Ratio: []float64{ratio}, Verdict: no})
		}
		definitions, claims = append(definitions, d), append(claims, own...)
	}
	return Of(definitions, claims)
}

func TestTheSummaryNamesFiguresByOneRule(t *testing.T) {
	card := cardOf(t,
		withMatches{"a", "item: Figure 1, topic: waits, numbers: six, setup: same", 9, 1},
		withMatches{"b", "item: Figure 2, topic: loads, numbers: six, setup: fitted", 8, 1},
		withMatches{"c", "item: Figure 3, numbers: six, setup: same", 1, 40},
		withMatches{"d", "item: Table I, topic: sums, numbers: six, setup: same", 0, 2},
		withMatches{"e", "item: Table II, setup: same", 0, 0},
		withMatches{"f", "item: Replica, against: a replica, numbers: six, setup: same", 5, 0})
	assert.Equal(t, "All 4 findings that we compared hold, but the numbers match for 1 of them, partly match for 2, and don't match for 1.", card.Lead())
	var outcomes []string
	for _, l := range card {
		outcomes = append(outcomes, l.Summary.Outcome+l.Summary.formatTags())
		assert.NotRegexp(t, "(?i)reproduced", l.Text(100), "only JSON has the combined outcome")
	}
	assert.Equal(t, []string{"Reproduced", "Partly reproduced (calibrated)", "Partly reproduced", "Not reproduced", "Reproduced qualitatively", "Not scored"}, outcomes)
}

func TestALineThatRepeatsAnotherCountsInNoTotal(t *testing.T) {
	first := withMatches{"a", "item: Table I, numbers: six, setup: same", 3, 1}
	alone, both := cardOf(t, first), cardOf(t, first, withMatches{"b", "item: Table I with real dice, repeats: Table I, setup: same", 1, 0})
	require.Len(t, both, 2)
	assert.Equal(t, alone.Lead(), both.Lead())
	assert.Equal(t, alone.Papers()[0].Findings(), both.Papers()[0].Findings())
	assert.Equal(t, alone.Papers()[0].Tally(), both.Papers()[0].Tally())
	assert.Equal(t, []string{"repeats Table I, so not counted again"}, both[1].Marks())

	both[1].Effect = DoesNotHold
	assert.Contains(t, both.Papers()[0].Findings(), "the finding of Table I with real dice is not reproduced")
	assert.Contains(t, both.Papers()[0].ListUncounted(), "Table I with real dice (we don't see this trend)")
}

func TestTopicsOfOneTableAreCountedApartAndGradedTogether(t *testing.T) {
	waits := withMatches{"a", "item: Table I, topic: waits, numbers: six, setup: same", 48, 0}
	card := cardOf(t, waits, withMatches{"b", "item: Table I, topic: loads, numbers: six, setup: same", 7, 9})
	assert.Contains(t, card.Named(InPart), "pascal1654's waits and loads (Table I)")
	assert.Regexp(t, "^Of 48 numbers on waits, .* 48 within 25 %. Of 16 numbers on loads, .* 7 within 25 %", card[0].Closeness())
	assert.Equal(t, []int{48, 7}, []int{card[0].BandsBeside(0).Within25, card[0].BandsBeside(1).Within25})
	assert.Regexp(t, `Table I: Waits and loads +Yes +Partly\n`, card.Brief(200, true))
	assert.Contains(t, card[0].Explain(), "We match 55 of 64 values")

	half := cardOf(t, waits, withMatches{"b", "item: Table I, numbers: six, setup: same", 0, 0})
	assert.Empty(t, half[0].Reproduced, "half of it has not run")
}
