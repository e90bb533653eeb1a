package judge

import (
	"slices"
	"strings"

	"github.com/expr-lang/expr/ast"
)

// A number without a confidence interval normally counts as certain, because all resamples agree on it. This file has the
// cases in which a comparison of two statistics can lack one by chance.

// contrast says how an expression compares two statistics.
type contrast int

const (
	noContrast   contrast = iota
	byDifference          // or by any other operator but "/"
	byRatio
)

// leastEventfulSeeds is how many seeds must see an event before none in another configuration is more than luck. Two
// identical configurations split that way in at most 2% of experiments.
const leastEventfulSeeds = 4

// findContrast looks for an operator with a statistic on each side in a compiled expression.
func findContrast(node ast.Node) (found contrast) {
	ast.Find(node, func(n ast.Node) bool {
		call, isCall := n.(*ast.CallNode)
		if isCall && call.Callee.String() == "operate" && isObserved(call.Arguments[2]) && isObserved(call.Arguments[1]) {
			found = max(found, byDifference)
			if call.Arguments[0].(*ast.StringNode).Value == "/" {
				found = byRatio
			}
		}
		return false
	})
	return found
}

// isObserved reports whether an expression takes a statistic other than trials(), which the definition fixes.
func isObserved(node ast.Node) bool {
	return nil != ast.Find(node, func(n ast.Node) bool {
		call, isCall := n.(*ast.CallNode)
		if !isCall {
			return false
		}
		name := strings.TrimPrefix(call.Callee.String(), callPrefix)
		return statistics[name].of != nil && name != "trials"
	})
}

// doubtContrast rejects a comparison that may lack an interval only by chance.
func (q *question) doubtContrast() ruling {
	switch random, trials := q.listRandom(), q.results.Plan.Trials; {
	case q.hasInterval() || q.compares == noContrast || len(random) == 0:
	case q.compares == byRatio && q.hasDivided && trials > 1 && !slices.ContainsFunc(random, (*sample).hasEnoughEvents):
		return doubt(hasRareDivisor) // A denominator such as mean(b) + 1 drops no resample.
	case q.s.value == 0: // Trials with the same seed are often identical.
	case trials == 2: // Counts that vary can still have the same difference twice.
		return doubt("only 2 trials were compared and they tie, so " + q.adviseMoreTrials(trials))
	case q.skippedGrid:
		return doubt("resample can't compare extreme values or single combinations, so " + q.adviseMoreTrials(trials))
	}
	return ruling{}
}

// hasEnoughEvents reports whether all seeds saw an event, or at least [leastEventfulSeeds] did.
func (s *sample) hasEnoughEvents() bool {
	m, _ := s.moments() // The sample has been read without an error.
	eventful := 0
	for seed, n := range m.n {
		if n > 0 && (s.isCounted && !s.isTruth() || float64(n*m.centre)+m.sum[seed] != 0) {
			eventful++
		}
	}
	return eventful >= min(leastEventfulSeeds, len(m.n))
}
