package judge

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"regexp"
	"slices"
	"testing"

	"github.com/stretchr/testify/assert"

	"github.com/swimlab/swimlab/internal/lab/define"
)

// To print every combination's counts with more sets of trials, run: go test -run NoTie -v -sets 100
var matrixSets = flag.Int("sets", 40, "how many sets of trials each combination of the matrix is evaluated on, for each size")

// mostWrong is the fraction of the sets in which a combination may refute its true claim, or reproduce its false one.
const mostWrong = 0.1

// rightInLastRelease is how many claims 0.9.0 decides rightly in 40 sets of ten trials.
const rightInLastRelease = 13016

// knownLimits are the combinations that are wrong more often, by their names. They are the manual's limits of sampling.
var knownLimits = []string{
	// Equal means other than 0 could be true constants.
	`^ceiling, falling: mean\(x\) (a <= b|a != b|at_most expect)`,
	// A claim of none or all, and its negation, describe only the trials that ran.
	`^rare 5%: happens at all|^95%: max can exceed`,
}

// outcomeCounts say how the sets of one size turned out.
type outcomeCounts struct{ trueRefuted, falseReproduced, trueReproduced, falseRefuted int }

func (c *outcomeCounts) add(right, wrong Verdict) {
	c.trueRefuted += int(truth(right == NotReproduced))
	c.falseReproduced += int(truth(wrong == Reproduced))
	c.trueReproduced += int(truth(right == Reproduced))
	c.falseRefuted += int(truth(wrong == NotReproduced))
}

// countOutcomes evaluates each row on sets of so many trials.
func (p matrixPart) countOutcomes(t *testing.T, trials int) []outcomeCounts {
	random, counts := rand.New(rand.NewPCG(uint64(len(p.name)), uint64(trials))), make([]outcomeCounts, len(p.rows))
	known := map[string][][2]Verdict{} // Sets that tie come up again and again.
	for range *matrixSets {
		e, text := p.sample(random, trials)
		outcomeOf := func(claim define.ClaimSpec) Verdict {
			if claim.Kind == "" {
				return NotRunVerdict
			}
			return judgedOn(t, e, claim).Verdict
		}
		for i, row := range p.rows {
			if i == len(known[text]) {
				known[text] = append(known[text], [2]Verdict{outcomeOf(row.right), outcomeOf(row.wrong)})
			}
			counts[i].add(known[text][i][0], known[text][i][1])
		}
	}
	return counts
}

func TestNoTieOrMissingValueDecidesAClaimWrongly(t *testing.T) {
	if testing.Short() {
		t.Skip("evaluates tens of thousands of claims")
	}
	var bad []string
	decided, all, rightWithTen := 0, 0, 0
	for _, part := range slices.Concat(listMatrix(t), listNearParts(t)) {
		bad = append(bad, part.listMisses(t)...)
		bySize := [][]outcomeCounts{part.countOutcomes(t, 10), part.countOutcomes(t, 30)}
		for i, row := range part.rows {
			name, counts := part.name+": "+row.name, []outcomeCounts{bySize[0][i], bySize[1][i]}
			t.Log(name, counts)
			if slices.ContainsFunc(counts, func(c outcomeCounts) bool {
				return float64(max(c.trueRefuted, c.falseReproduced)) > mostWrong*float64(*matrixSets)
			}) {
				bad = append(bad, fmt.Sprintf("%s %+v", name, counts))
			}
			decided, all = decided+counts[1].falseRefuted, all+*matrixSets
			rightWithTen += counts[0].trueReproduced + counts[0].falseRefuted
		}
	}
	t.Log(len(bad), "combinations are wrong; ten trials decide", rightWithTen, "claims rightly")
	assert.LessOrEqual(t, len(bad), 5)
	assert.GreaterOrEqual(t, rightWithTen, rightInLastRelease**matrixSets/40, "power counts as much as coverage")
	for _, limit := range knownLimits {
		before := len(bad)
		bad = slices.DeleteFunc(bad, regexp.MustCompile(limit).MatchString)
		assert.Less(t, len(bad), before, "%s is no longer a limit, so remove it here and in the manual", limit)
	}
	for _, combination := range bad {
		t.Error("wrong too often with 10 or 30 trials:", combination)
	}
	assert.Greater(t, decided, all/2, "calling everything inconclusive is no solution")
}
