// Package frontier finds the best result that a set of baseline settings achieves within a latency and traffic budget.
//
// It interpolates between the settings. Otherwise, anyone could beat the baseline by choosing a setting that is
// slightly faster than a stored one, and so being compared with the next, much worse one.
package frontier

import (
	"cmp"
	"slices"
)

// Point is a setting's result. All three values are logarithms, and lower is better.
type Point struct{ Delay, Cost, Count float64 }

// Match is the baseline for one budget.
type Match struct {
	Count float64
	// Setting is the index of the setting that contributes most to Count.
	Setting int
	// OverBudget is true if no setting or interpolation fits the budget, so that a larger budget was used.
	OverBudget bool
	// NearEdge is true if something fits the budget, but so narrowly that a larger budget was used.
	NearEdge bool
}

// blend is a weighted average of settings.
type blend struct {
	Point
	setting int
	weight  float64 // of that setting
}

// slack is the logarithm of 1.25.
const slack = 0.22314355131420976

// Best returns the lowest count of any weighted average of the settings whose delay and cost are within the limits.
//
// At the edge of what the settings can reach, the baseline is one extreme setting that further tuning easily beats.
// Best therefore raises both limits until something fits them with 25% to spare, after first raising them as far as
// needed for anything to fit. The result is continuous in the limits, which resampled confidence intervals need.
func Best(settings []Point, delay, cost float64) Match {
	blends := make([]blend, len(settings))
	for i, p := range settings {
		blends[i] = blend{p, i, 1}
	}
	best, delayLimit, costLimit := findBest(blends, delay, cost)
	overBudget := delayLimit > delay || costLimit > cost
	extra := slack - measureHeadroom(blends, delayLimit, costLimit)
	if extra > 0 {
		best, _, _ = findBest(blends, delayLimit+extra, costLimit+extra)
	}
	return Match{best.Count, best.setting, overBudget, extra > 0 && !overBudget}
}

// measureHeadroom returns by how much both limits could be lowered together before nothing fits them.
func measureHeadroom(blends []blend, delay, cost float64) (headroom float64) {
	// The last one to fit is either a setting, or an average that is equally far from both limits.
	balanced, _ := clip(blends, delay-cost, func(p Point) float64 { return p.Delay - p.Cost })
	for _, b := range append(balanced, blends...) {
		headroom = max(headroom, min(delay-b.Delay, cost-b.Cost))
	}
	return headroom
}

// findBest raises the limit on the delay, and then the one on the cost, as little as needed. It returns the limits that it used.
func findBest(blends []blend, delay, cost float64) (best blend, delayLimit, costLimit float64) {
	blends, delayLimit = clip(blends, delay, func(p Point) float64 { return p.Delay })
	blends, costLimit = clip(dropDominated(blends), cost, func(p Point) float64 { return p.Cost })
	return slices.MinFunc(blends, func(a, b blend) int { return cmp.Compare(a.Count, b.Count) }), delayLimit, costLimit
}

// clip returns the blends that are within a limit, and the points where lines from them to the others reach it.
func clip(blends []blend, limit float64, of func(Point) float64) (within []blend, used float64) {
	lowest := of(slices.MinFunc(blends, func(a, b blend) int { return cmp.Compare(of(a.Point), of(b.Point)) }).Point)
	limit = max(limit, lowest)
	for _, a := range blends {
		if of(a.Point) > limit {
			continue
		}
		within = append(within, a)
		for _, b := range blends {
			if of(b.Point) > limit {
				within = append(within, interpolate(a, b, (limit-of(a.Point))/(of(b.Point)-of(a.Point))))
			}
		}
	}
	return within, limit
}

// dropDominated removes each blend that another beats in both cost and count. This only saves time.
func dropDominated(blends []blend) (kept []blend) {
	slices.SortStableFunc(blends, func(a, b blend) int { return cmp.Compare(a.Cost, b.Cost) })
	for _, b := range blends {
		if len(kept) == 0 || b.Count < kept[len(kept)-1].Count {
			kept = append(kept, b)
		}
	}
	return kept
}

func interpolate(a, b blend, towardB float64) blend {
	mix := func(x, y float64) float64 { return x + float64(towardB*(y-x)) } // the conversion prevents a fused multiply-add
	p := Point{mix(a.Delay, b.Delay), mix(a.Cost, b.Cost), mix(a.Count, b.Count)}
	ofA, ofB := mix(a.weight, 0), mix(0, b.weight)
	if ofA >= ofB {
		return blend{p, a.setting, ofA}
	}
	return blend{p, b.setting, ofB}
}
