package main

import (
	"cmp"
	"math"
	"slices"

	"github.com/swimlab/swimlab/internal/lab/judge/frontier"
	"github.com/swimlab/swimlab/internal/trial/portable"
)

// The search looks for the best setting within each combination of these budgets, which are ratios to the default.
var (
	delayBudgets = []float64{0.4, 0.55, 0.75, 1, 1.4, 2, 3}
	costBudgets  = []float64{0.5, 0.7, 1, 1.5, 2.2}
)

// overrunPenalty makes exceeding a budget by 1% as bad as a 4% higher count.
const overrunPenalty = 4

// listLosses returns how badly a result does for each budget, metric, and kind of delay.
func (r result) listLosses() (losses []float64) {
	for _, maxDelay := range delayBudgets {
		for _, maxCost := range costBudgets {
			for _, delay := range r.delays {
				overrun := max(delay-portable.Log(maxDelay), 0) + max(r.cost-portable.Log(maxCost), 0)
				for _, count := range r.counts {
					losses = append(losses, count+float64(overrunPenalty*overrun))
				}
			}
		}
	}
	return losses
}

func dropVetoed(candidates []candidate) []candidate {
	return slices.DeleteFunc(slices.Clone(candidates), func(c candidate) bool { return c.vetoed })
}

// coverBudgets is the search's [chooser]. It repeatedly takes the candidate that most improves the best results
// for all budgets or, if none does, the one that comes closest for any budget. It returns them fastest first.
func coverBudgets(candidates []candidate, fixed, n int) (chosen []candidate) {
	best := result{}.listLosses() // the default is always available
	include := func(c candidate) {
		for i, loss := range c.listLosses() {
			best[i] = min(best[i], loss)
		}
	}
	change := func(c candidate) float64 {
		total, closest := 0.0, math.Inf(1)
		for i, loss := range c.listLosses() {
			total, closest = total+min(loss-best[i], 0), min(closest, loss-best[i])
		}
		return total + max(closest, 0)
	}
	for _, c := range dropVetoed(candidates[:fixed]) {
		include(c)
	}
	for left := dropVetoed(candidates[fixed:]); len(left) > 0 && len(chosen) < n; left = left[1:] {
		slices.SortStableFunc(left, func(a, b candidate) int { return cmp.Compare(change(a), change(b)) })
		chosen = append(chosen, left[0])
		include(left[0])
	}
	slices.SortStableFunc(chosen, func(a, b candidate) int { return cmp.Compare(a.delays[0], b.delays[0]) })
	return chosen
}

// beatFirst returns the challenge's [chooser], for which the first candidates are the stored baseline.
// It takes the candidates that come closest to winning the benchmark, best first.
func beatFirst(stored int) chooser {
	return func(candidates []candidate, fixed, n int) []candidate {
		baseline, left := candidates[:stored], dropVetoed(candidates[fixed:])
		slices.SortStableFunc(left, func(a, b candidate) int { return cmp.Compare(a.ratioTo(baseline), b.ratioTo(baseline)) })
		return left[:min(n, len(left))]
	}
}

// ratioTo returns the logarithm of the ratio that decides a win: that of the better metric, at the worse kind of delay.
func (r result) ratioTo(baseline []candidate) float64 {
	var ratios [2][2]float64
	for metric, count := range r.counts {
		for kind, delay := range r.delays {
			var points []frontier.Point
			slowest, costliest := true, true
			for _, c := range baseline {
				points = append(points, frontier.Point{Delay: c.delays[kind], Cost: c.cost, Count: c.counts[metric]})
				slowest, costliest = slowest && delay > c.delays[kind], costliest && r.cost > c.cost
			}
			if slowest || costliest {
				return math.Inf(1) // the benchmark wouldn't score it
			}
			ratios[metric][kind] = count - frontier.Best(points, delay, r.cost).Count
		}
	}
	return min(slices.Max(ratios[0][:]), slices.Max(ratios[1][:]))
}
