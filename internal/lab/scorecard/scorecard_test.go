package scorecard

import (
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/assert"
	"github.com/stretchr/testify/require"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/toy"
)

// experiment has the checks longer and loaded_never_waits, the number six, and these lines.
func experiment(t *testing.T, name, lines string) *define.Definition {
	t.Helper()
	return experimentWith(t, name, lines, "", "")
}

// experimentWith is [experiment] with one replacement in its text.
func experimentWith(t *testing.T, name, lines, old, replacement string) *define.Definition {
	t.Helper()
	text := strings.Replace(toy.Definition, "dice/wait", "dice/"+name, 1) + `  - {id: six, statement: Six throws, location: p. 1, published: 6, known: second-hand, measured: mean(wait), kind: agrees, repetitions: 1}
controls:
  - {name: loaded, change: loaded dice, set: {system.loaded: true}, trials: 3, fails: [longer, loaded_never_waits]}
scorecard:
` + lines
	d, err := define.Parse("experiments/dice/"+name+".yaml", []byte(strings.Replace(text, old, replacement, 1)))
	require.NoError(t, err)
	return d
}

const yes, no, open = judge.Reproduced, judge.NotReproduced, judge.Undecided

// judged gives the two checks their verdicts and their control's outcome, and the number its comparisons.
func judged(d *define.Definition, first, second judge.Verdict, control judge.Outcome, numbers ...judge.Verdict) []judge.Claim {
	claims := judge.Unjudged(d)
	for i, verdict := range []judge.Verdict{first, second} {
		claims[1+i].Verdict, claims[1+i].Controls = verdict, []judge.Control{{Outcome: control}}
	}
	for i, verdict := range numbers {
		claims[3].Verdict = verdict
		claims[3].Comparisons = append(claims[3].Comparisons, judge.Comparison{Published: 6, Measured: 6, Ratio: []float64{1 + float64(i)}, Verdict: verdict})
	}
	return claims
}

func TestTheAnswersOfALine(t *testing.T) {
	d := experiment(t, "wait", "  - {item: Table I, shows: Dice wait, effect: [longer, loaded_never_waits], numbers: six, setup: same}\n")
	for want, claims := range map[string][]judge.Claim{
		"holds, agree, fails":               judged(d, yes, yes, judge.Fails, yes, yes, open),
		"holds, partly agree, inconclusive": judged(d, yes, yes, judge.Inconclusive, yes, open),
		"partly holds, partly agree, fails": judged(d, yes, no, judge.Fails, yes, no, no),
		"does not hold, differ, fails":      judged(d, no, open, judge.Fails, yes, no, no, no),
		"undecided, not comparable, fails":  judged(d, yes, open, judge.Fails, open),
		"no evidence, agree, survives":      judged(d, yes, yes, judge.Survives, yes),
		"holds, not run, not run":           judged(d, yes, yes, judge.ControlNotRun),
		"not run, not run, not run":         nil,
	} {
		l := Of([]*define.Definition{d}, claims)[0]
		assert.Equal(t, want, l.Effect+", "+l.Numbers+", "+l.Control)
		assert.Equal(t, "second-hand", l.Source)
	}
}

func TestDefinitionsShareALine(t *testing.T) {
	a := experiment(t, "a", "  - {item: Table IX, shows: Dice wait, effect: longer, numbers: six, setup: same}\n  - {item: Figure 10, missing: A photograph.}\n")
	b := experiment(t, "b", "  - {item: Table IX, numbers: six, setup: fitted}\n  - {item: Table V, shows: Again, effect: longer, setup: same}\n")
	card := Of([]*define.Definition{a, b}, append(judged(a, yes, yes, judge.Fails, yes), judged(b, yes, yes, judge.Fails, no, no)...))
	var lines []string
	for _, l := range card {
		lines = append(lines, fmt.Sprint(l.Item, "|", l.Numbers, "|", l.Counts(), "|", l.Ratios(), "|", l.Setup, "|", l.Command))
	}
	assert.Equal(t, []string{
		"Table V|not comparable|||the paper's|repro run dice/b",
		"Table IX|partly agree|1 / 2 / 0|1.000 to 2.00|fitted|repro run dice/a dice/b",
		"Figure 10|not scored|||none|",
	}, lines)
	assert.Equal(t, "Of 2 results, the effect holds in 2. The numbers partly agree in 1 and cannot be compared in 1. One rests on a fitted model.", card.Papers()[0].Tally())
}

func TestThePapersOwnDataReplaceOthers(t *testing.T) {
	other := experiment(t, "other", "  - {item: Height, shows: It helps, effect: longer, setup: other_data}\n")
	own := experiment(t, "own", "  - {item: Height, shows: It helps, effect: longer, setup: changed}\n")
	both, onOther := []*define.Definition{other, own}, judged(other, yes, yes, judge.Fails)
	before, after := Of(both, onOther)[0], Of(both, append(onOther, judged(own, no, no, judge.Fails)...))[0]
	assert.Equal(t, "holds on other data", before.Effect+" on "+before.Setup)
	assert.Equal(t, "does not hold on changed", after.Effect+" on "+after.Setup)
}

func TestEitherDatasetsDefinitionCanStateTheFinding(t *testing.T) {
	const stated = "shows: It helps, "
	for _, shows := range [][2]string{{stated, ""}, {"", stated}} {
		other := experiment(t, "other", "  - {item: Height, "+shows[0]+"effect: longer, setup: other_data}\n")
		own := experiment(t, "own", "  - {item: Height, "+shows[1]+"effect: longer, setup: changed}\n")
		for _, ran := range []*define.Definition{other, own} {
			assert.Equal(t, "It helps", Of([]*define.Definition{other, own}, judged(ran, yes, yes, judge.Fails))[0].Shows, ran.ID)
		}
	}
}
