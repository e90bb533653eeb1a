package scorecard

import (
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
)

func TestRowsAnswerBothQuestionsAndLeaveOutUncountedResults(t *testing.T) {
	card := cardOf(t,
		withMatches{"a", "item: Figure 1, topic: waits, shows: Dice are slow, numbers: six, setup: same", 9, 1},
		withMatches{"b", "item: Figure 2, shows: Dice are heavy, numbers: six, setup: fitted", 1, 1},
		withMatches{"c", "item: Figure 3, topic: sums, numbers: six, setup: same", 0, 2},
		withMatches{"d", "item: Table II, setup: same", 0, 0})
	card[0].Effect = DoesNotHold
	var rows [][]string
	for _, l := range card.Overview()[0].Lines {
		rows = append(rows, []string{l.Statement(), l.FindingHolds().Word, l.NumbersMatch().Word + l.Footnotes(), l.BothAnswers()})
	}
	assert.Equal(t, [][]string{
		{"Dice are slow", "No", "Yes", "The finding doesn't hold, but the numbers match."},
		{"Dice are heavy", "Yes", "Partly†", "The finding holds, but the numbers only partly match."},
		{"Sums", "Yes", "No", "The finding holds, but the numbers don't match."},
	}, rows)
	assert.NotRegexp(t, `\d of \d|argest miss`, card.Brief(100, true))
	assert.Equal(t, "† "+CalibratedLegend, card.FootnoteLegend())
}

func TestLifeguardsMainResultComesFirst(t *testing.T) {
	card := Card{
		{Paper: "swim2002", Item: "Table IV"}, {Paper: "lifeguard2018", Item: "Figure 1"}, {Paper: "lifeguard2018", Item: "Table IV"},
		{Paper: "lifeguard2018", Item: "Table V"}, {Paper: "vivaldi2004", Item: "Height"},
	}
	assert.Equal(t, Card{card[2], card[3], card[1], card[0], card[4]}, card.MainFirst())
}

func TestMainMissIsTheWorstNamedValueOrElseTheWorstOfAll(t *testing.T) {
	assert.Empty(t, measured(t, waiting, 6, [2]float64{6, 6})[0].MainMiss())
	assert.Equal(t, "Ours is 50% higher.", measured(t, waiting, 9, [2]float64{6, 9}, [2]float64{1, 100})[0].MainMiss())
	assert.Equal(t, "Most values match, but not the headline value.", measured(t, waiting, 9, [2]float64{6, 9}, [2]float64{1, 1}, [2]float64{2, 2})[0].MainMiss())
	assert.Equal(t, "Six throws: paper 1, ours 100.", measured(t, waiting, 6, [2]float64{6, 6}, [2]float64{1, 100})[0].MainMiss())
}

func TestCountsIncludeAMissedHeadline(t *testing.T) {
	card := measured(t, waiting, 9, [2]float64{1, 1}, [2]float64{2, 2})
	assert.Contains(t, card[0].Explain(), "We match 2 of 3 values within 25% (calibrated). However, we miss the headline value (50% higher).")
	assert.Contains(t, card[0].Summary.Explanation, "2 of 3 values")
	assert.Equal(t, 2, card[0].Bands.Compared, "JSON counts only the scored values")
}

func TestFailuresOnOtherDataAreNamedAndChangeNoOutcome(t *testing.T) {
	d := experiment(t, "wait", "  - {item: Waits, topic: waits, effect: longer, setup: other_data, also_on: [{data: loaded dice, claim: loaded_never_waits}]}\n")
	for verdict, want := range map[judge.Verdict]string{no: "fails on loaded dice.", open: "is inconclusive on loaded dice.", yes: ""} {
		card := Of([]*define.Definition{d}, judged(d, yes, verdict, judge.Fails))
		assert.Equal(t, outcomeQualitative, card[0].Summary.Outcome)
		counted := Paper{Lines: Card{card[0]}}
		counted.Lines[0].Reproduced = Wholly
		paper := card.Papers()[0]
		for _, text := range []string{card[0].ExplainBriefly(), paper.BriefUncounted(), paper.ListUncounted(), counted.BriefUncounted(), counted.ListUncounted()} {
			assert.Contains(t, text, want)
			assert.Equal(t, want != "", strings.Contains(text, "loaded dice"), text)
		}
		assert.Equal(t, want != "", strings.HasSuffix(paper.UncountedWithoutTallies(), ", but not in every further test."))
		if paper.Lines = (Card{card[0], card[0]}); verdict == no {
			assert.Contains(t, paper.BriefUncounted(), "all 2 conclusions that we tested hold. In further tests, 2 of them fail on loaded dice.")
		}
	}
}

func TestLibraryValueWithAWideIntervalIsInconclusive(t *testing.T) {
	d := experiment(t, "wait", waiting+"    library: {name: ivory, experiment: dice/real, claims: [{ours: six, theirs: six}]}\n")
	for _, c := range []struct {
		low, high float64
		verdict   judge.Verdict
		want      string
	}{{0.1, 80, open, "inconclusive"}, {0, 4, open, "inconclusive"}, {1.3, 4.4, open, "3.9"}, {0.1, 80, yes, "3.9"}} {
		library := judge.Claim{ID: "dice/real.six", Verdict: c.verdict, Measured: 3.9, Low: c.low, High: c.high}
		line := Of([]*define.Definition{d}, append(judged(d, yes, yes, judge.Fails, yes), library))[0]
		assert.Equal(t, c.want, line.LibraryCell())
		assert.Equal(t, "3.9", line.Summary.Library)
		assert.Equal(t, c.want != "3.9", strings.Contains(line.HeadlineText(), "ivory 3.9 (inconclusive)"))
		assert.Equal(t, c.want != "3.9", strings.Contains(line.Grids()[0].Text(100), "3.9?"))
	}
}

func TestLargestMissIsTheFurthestValueThatDoesNotMatch(t *testing.T) {
	for want, ours := range map[string][]float64{
		"": {7.5, 12.5},
		"Largest miss (28% higher): Six throws: paper 10, ours 12.8.":  {7.6, 12.8}, // 7.6 is off by a larger factor, but matches.
		"Largest miss (30% lower): Six throws: paper 10, ours 7.":      {7, 11},
		"Largest miss (3× higher): Six throws: paper 10, ours 30.":     {4, 30},
		"Largest miss (100× lower): Six throws: paper 10, ours 0.1.":   {0.1, 30},
		"Largest miss: Six throws: paper 10, ours 0.":                  {0, 3000},
		"Largest miss (opposite sign): Six throws: paper 10, ours -1.": {-1, 30},
	} {
		rows := measured(t, waiting, 6, [2]float64{10, ours[0]}, [2]float64{10, ours[1]}).Counted()
		require.Len(t, rows, 1)
		assert.Equal(t, want, rows[0].LargestMiss(), ours)
	}
}

func TestLeadCountsFindingsAndMatchesApart(t *testing.T) {
	card := cardOf(t,
		withMatches{"a", "item: Figure 1, numbers: six, setup: same", 0, 1},
		withMatches{"b", "item: Figure 2, numbers: six, setup: same", 1, 0},
		withMatches{"c", "item: Figure 3, setup: same", 0, 0})
	const numbers = "the numbers match for 1 of them and don't match for 1."
	assert.Equal(t, "All 2 findings that we compared hold, but "+numbers, card.Lead())

	card[1].Effect = DoesNotHold
	assert.Equal(t, "Of the 2 findings that we compared, 1 holds, and "+numbers, card.Lead())

	card[0].Effect, card[1].Effect = NotChecked, NotChecked
	assert.Equal(t, "We haven't checked the findings of the 2 results, and "+numbers, card.Lead())

	card[0].Paper = "swim2002"
	assert.Contains(t, card.Lead(), "after seeing results", "only swimlab's own scorecard has this disclosure")
}

func TestUncheckedRowHasAFootnote(t *testing.T) {
	d := experiment(t, "wait", waiting)
	claims := judged(d, yes, yes, judge.Fails, yes)
	claims[1].Unchecked = true
	card := Of([]*define.Definition{d}, claims)
	assert.Equal(t, "†‡", card[0].Footnotes())
	assert.Contains(t, card.FootnoteLegend(), "‡ Unchecked")
}

func TestGridMarksMissesThatTheScoreLeavesOut(t *testing.T) {
	line := measured(t, waiting, 6, [2]float64{6, 6}, [2]float64{6, 9}, [2]float64{0, 5}, [2]float64{0, 0})[0]
	assert.Regexp(t, `6 +6\n.* 6 +9 ✗\n.* 0 +5 \(✗\)\n.* 0 +0\n`, line.Grids()[0].Text(100))
	assert.Contains(t, line.GridLegend(), "2 values published as 0")
}

func TestCaveatsNameEachControlThatDidNotPass(t *testing.T) {
	d := experiment(t, "wait", "  - {item: Table I, shows: Dice wait, effect: longer, setup: same}\n")
	for control, want := range map[judge.Outcome][]string{
		judge.Fails: nil, judge.Inconclusive: {"Table I: control inconclusive."}, judge.Survives: {"Table I: control failed."},
	} {
		assert.Equal(t, want, Of([]*define.Definition{d}, judged(d, yes, yes, control)).Papers()[0].Caveats())
	}
}
