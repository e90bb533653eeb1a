package scorecard

import (
	"fmt"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/toy"
)

func TestFindingLimitsTheOutcomeOfMatchingNumbers(t *testing.T) {
	d := experiment(t, "wait", "  - {item: Table I, effect: [longer, loaded_never_waits], numbers: six, setup: same}\n")
	for name, c := range map[string]struct {
		first, second judge.Verdict
		control       judge.Outcome
		want          string
	}{
		"holds":                          {yes, yes, judge.Fails, outcomeReproduced},
		"fails":                          {no, no, judge.Fails, outcomeNot},
		"fails, or is inconclusive":      {no, open, judge.Fails, outcomeNot},
		"fails, but holds under control": {no, no, judge.Survives, outcomeNot},
		"partly holds":                   {yes, no, judge.Fails, outcomePartly},
		"is inconclusive":                {yes, open, judge.Fails, outcomePartly},
		"also holds under control":       {yes, yes, judge.Survives, outcomePartly},
		"hasn't run":                     {yes, judge.NotRunVerdict, judge.Fails, outcomeNotRun},
	} {
		line := Of([]*define.Definition{d}, judged(d, c.first, c.second, c.control, yes))[0]
		assert.Equal(t, c.want, line.Summary.Outcome, name)
		if c.want != outcomeNotRun {
			assert.Equal(t, c.want == outcomeReproduced, line.FindingHolds().Word == "Yes", name)
			assert.Equal(t, "Yes", line.NumbersMatch().Word, name)
		}
	}
}

func TestSharedItemIsNotReproducedIfOneDefinitionsFindingFails(t *testing.T) {
	const entry = "  - {item: Table I, effect: [longer, loaded_never_waits], numbers: six, setup: same}\n"
	a, b := experiment(t, "a", entry), experiment(t, "b", entry)
	for second, want := range map[judge.Verdict]string{no: outcomeNot, yes: outcomePartly} {
		claims := append(judged(a, yes, yes, judge.Fails, yes), judged(b, no, second, judge.Fails, yes)...)
		assert.Equal(t, want, Of([]*define.Definition{a, b}, claims)[0].Summary.Outcome)
	}
}

func TestFindingNeverRaisesAnOutcome(t *testing.T) {
	line := measured(t, waiting, 60, [2]float64{6, 60})[0]
	line.Effect = Undecided
	grade, limitedBy := line.grade()
	assert.Equal(t, []string{NotAtAll, ""}, []string{grade, limitedBy})
}

func TestMissedHeadlineGivesAtMostPartly(t *testing.T) {
	const claim = "  - {id: extra, statement: Extra, location: p. 1, known: read, measured: mean(wait), %s}\ncontrols:"
	for _, c := range []struct {
		keys   string
		marked bool
		ours   float64
		want   string
	}{
		{"kind: exact, published: 10", true, 12.5, outcomeReproduced},
		{"kind: exact, published: 10", true, 12.6, outcomePartly},
		{"kind: exact, published: 10", false, 12.6, outcomeReproduced},
		{"kind: exact, published: 0", true, 0, outcomeReproduced},
		{"kind: exact, published: 0", true, 1, outcomePartly},
		{"kind: exact, published: -10", true, -11, outcomeReproduced},
		{"kind: exact, published: -10", true, 10, outcomePartly},
		{"kind: at_most, published: 10", true, 1, outcomeReproduced},
		{"kind: at_most, published: 10", true, 13, outcomePartly},
		{"kind: at_least, published: 10", true, 7, outcomePartly},
		{"kind: at_most, expect: '9', published: 1 to 2 %", true, 2.4, outcomeReproduced},
		{"kind: at_most, expect: '9', published: 1 to 2 %", true, 2.6, outcomePartly},
		{"kind: at_most, expect: '9', published: 1 to 2 %", true, 0.7, outcomePartly},
	} {
		entry := fmt.Sprintf("  - {item: Table I, effect: longer, numbers: six, setup: same, quantities: [{name: Extra, claim: extra, headline: %t}]}\n", c.marked)
		d := experimentWith(t, "wait", entry, "controls:", fmt.Sprintf(claim, c.keys))
		claims := judged(d, yes, yes, judge.Fails, yes)
		if c.marked {
			assert.Equal(t, outcomeNotRun, Of([]*define.Definition{d}, claims[:4])[0].Summary.Outcome, "the headline is unmeasured")
		}
		claims[4].Verdict, claims[4].Measured = no, c.ours
		assert.Equal(t, c.want, Of([]*define.Definition{d}, claims)[0].Summary.Outcome, c)
		if c.marked {
			claims[4].Verdict, claims[4].Measured = open, nil
			assert.Equal(t, outcomePartly, Of([]*define.Definition{d}, claims)[0].Summary.Outcome, "the headline is undefined")
		}
	}
}

func TestPublishedHalvesRoundUp(t *testing.T) {
	assert.Equal(t, []string{"31.2", "5.1", "2.36", "-0.2", "0"}, []string{shown(31.15, new(1)), shown(5.05, new(1)), shown(2.355, nil), shown(-0.15, new(1)), shown(0, nil)})
}

func TestInvalidEntriesNameTheKeyAndTheFix(t *testing.T) {
	const claim = "  - {id: six, statement: Six, location: p. 1, published: 6, known: read, measured: mean(wait), kind: agrees, repetitions: 1}\n"
	for keys, want := range map[string]string{
		"item: Height, name: Two Words":                                                   "name: \"Two Words\" is not valid",
		"item: Height, name: table4":                                                      "no figure or table number",
		"item: Table I, name: waits":                                                      "already runs as table1",
		"item: A, counted_elsewhere: longer":                                              "longer is not one of the claims under `numbers`",
		"item: A, library: {cannot_test: it is lost}":                                     "library.name: missing",
		"item: A, library: {name: ivory}":                                                 "library.experiment: missing",
		"item: A, library: {name: ivory, cannot_test: lost, experiment: a/b}":             "has no values",
		"item: A, library: {name: i, experiment: a/b, claims: [{ours: sixx, theirs: b}]}": "did you mean six",
		"item: A, table: {rows: [{name: B, claim: six, printed: [6, 7]}]}":                "has 2 values; expected 1",
		"item: A, table: {rows: [{name: B, claim: six, scale: 10, printed: 6}]}":          "differs by more than 1%",
	} {
		_, err := define.Parse("experiments/dice/wait.yaml", []byte(toy.Definition+claim+"scorecard: [{numbers: six, setup: same, "+keys+"}]\n"))
		assert.ErrorContains(t, err, want)
	}
}

func TestNumbersWithoutEvidenceGetNoGrade(t *testing.T) {
	d := experiment(t, "wait", "  - {item: Table I, effect: [longer, loaded_never_waits], numbers: six, setup: same}\n")
	for finding, want := range map[judge.Verdict]string{yes: outcomeInconclusive, no: outcomeNot} {
		claims := judged(d, finding, finding, judge.Fails, open)
		claims[3].Doubt = "it rests on one trial, so set trials to 10 or more"
		line := Of([]*define.Definition{d}, claims)[0]
		assert.Empty(t, line.Reproduced)
		assert.Equal(t, want, line.Summary.Outcome)
		assert.Contains(t, line.Explain(), "set trials to 10 or more")
	}
}

func TestValueThatWasNeverObservedIsAMiss(t *testing.T) {
	const claim = "  - {id: extra, statement: Extra, location: p. 1, known: read, measured: mean(wait), kind: agrees, repetitions: 1, published: [2, 0]}\ncontrols:"
	d := experimentWith(t, "wait", "  - {item: Table I, effect: longer, numbers: [six, extra], setup: same}\n", "controls:", claim)
	claims := judged(d, yes, yes, judge.Fails, yes)
	assert.Equal(t, 1, Of([]*define.Definition{d}, claims)[0].Bands.Compared, "a claim that hasn't run is no miss")

	claims[4].Verdict = no
	line := Of([]*define.Definition{d}, claims)[0]
	assert.Equal(t, "Partly", line.NumbersMatch().Word)
	assert.Equal(t, Bands{Within10: 1, Within25: 1, WithinFactor: 1, Compared: 2}, line.Bands)
	assert.Equal(t, []Pair{{Published: "0", Ours: noValue}}, line.Grids()[0].Rows[2].Pairs, "no value isn't 0")
	assert.NotContains(t, line.Details(), "both values are 0")
}
