package judge

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"github.com/swimlab/swimlab/internal/lab/judge/frontier"
	"github.com/swimlab/swimlab/internal/trial/portable"
)

// This file scores a comparison that has a budget: the baseline must match a variant's traffic as well as its latency.

const errTooCostly = NoValue("it costs more than every baseline setting")

// Budgeted is the part of a [Standing] that only a comparison with a budget has.
type Budgeted struct {
	// MeanDelay is the ratio to the default, and AtEqualMean is VersusRival for the mean delay instead of the tail.
	MeanDelay   *Estimate
	AtEqualMean map[string]Estimate
	// OutOfRange is true if no baseline setting is both as fast and as cheap, so that the baseline got a larger budget.
	// NearEdge is true if it got one because the variant is only just inside the range.
	OutOfRange, NearEdge bool
	// Worst has the scenario with the highest ratio to the baseline in any count, and then the one for the tail.
	Worst []WorstScenario
}

// WorstScenario compares a variant with its closest baseline setting in one scenario and metric.
type WorstScenario struct {
	Scenario, Measure, Setting string
	Own, Baseline              float64
}

func (c *contest) place(count, variant string) (frontier.Point, error) {
	places, err := c.placeVariants(count, variant)
	if err != nil {
		return frontier.Point{}, err
	}
	cost, err := c.compareWithDefault(c.Budget, variant)
	return frontier.Point{Delay: places[0].delay, Cost: cost, Count: places[0].count}, err
}

// placeBaseline returns the results of the baseline's settings. Every confidence interval uses the same resamples,
// so their results are computed only once.
func (c *contest) placeBaseline(count string) ([]frontier.Point, error) {
	compute := func() (points []frontier.Point, err error) {
		for _, setting := range c.Rival {
			p, other := c.place(count, setting)
			points, err = append(points, p), cmp.Or(err, other)
		}
		return points, err
	}
	if c.eval.weights == nil || c.eval.paper != nil {
		return compute()
	}
	return c.eval.results.resampledBaselines.Get(fmt.Sprint(count, c.byMean, c.eval.weights), compute)
}

// matchBaseline finds the best baseline within a variant's delay and cost, and returns the logarithm of the ratio to it.
func (c *contest) matchBaseline(count, variant string) (ratio float64, match frontier.Match, err error) {
	if c.eval.weights == nil {
		if err := c.checkBaseline(); err != nil {
			return 0, match, err
		}
	}
	own, err := c.place(count, variant)
	settings, other := c.placeBaseline(count)
	if err := cmp.Or(err, other); err != nil {
		return 0, match, err
	}
	switch {
	case c.eval.weights != nil: // only the whole sample decides whether there is a ratio
	case !slices.ContainsFunc(settings, func(p frontier.Point) bool { return p.Delay >= own.Delay }):
		return 0, match, errTooSlow
	case !slices.ContainsFunc(settings, func(p frontier.Point) bool { return p.Cost >= own.Cost }):
		return 0, match, errTooCostly
	}
	match = frontier.Best(settings, own.Delay, own.Cost)
	return own.Count - match.Count, match, nil
}

// judgeWithinBudget decides an outcome. A gain or loss counts only if it holds at both equal tail and equal mean delay.
func (c *contest) judgeWithinBudget(s *Standing) {
	byMean := *c
	byMean.byMean = true
	if ratio, err := byMean.compareWithDefault(c.Delay, s.Name); err == nil {
		s.MeanDelay = &Estimate{Value: portable.Exp(ratio)}
	}
	s.AtEqualMean, s.VetoedIn = map[string]Estimate{}, c.findVetoingFamilies(s.Name)
	for _, count := range c.Scored() {
		tail, err := c.eval.estimateRatio(func() (float64, error) { return c.compareWithRival(count, s.Name) })
		mean, other := c.eval.estimateRatio(func() (float64, error) { return byMean.compareWithRival(count, s.Name) })
		if obstacle := cmp.Or(err, other); obstacle != nil {
			c.decideOutcome(s, obstacle, false, false)
			return
		}
		s.VersusRival[count], s.AtEqualMean[count] = tail, mean
		switch {
		case c.eval.results.Plan.Trials < leastJudgedSeeds:
		case slices.Contains(c.Guards, count): // noise must not excuse a loss here, so the intervals don't count
			if c.isClearLoss(Estimate{Value: min(tail.Value, mean.Value)}) {
				s.WorseIn = append(s.WorseIn, count)
			}
		case c.isClearLoss(tail) && c.isClearLoss(mean):
			s.WorseIn = append(s.WorseIn, count)
		case c.isClearGain(tail) && c.isClearGain(mean):
			s.BetterIn = append(s.BetterIn, count)
		}
	}
	_, atTail, err := c.matchBaseline(c.Counts[0], s.Name)
	_, atMean, other := byMean.matchBaseline(c.Counts[0], s.Name)
	s.OutOfRange, s.NearEdge = atTail.OverBudget || atMean.OverBudget, atTail.NearEdge || atMean.NearEdge
	closest := c.Rival[atTail.Setting]
	s.Worst = []WorstScenario{c.findWorstScenario(s.Name, closest, c.Counts...), c.findWorstScenario(s.Name, closest, c.Delay)}
	c.decideOutcome(s, errors.Join(err, other), s.BetterIn != nil, s.WorseIn != nil)
}

func (c *contest) isClearGain(ratio Estimate) bool {
	_, high := ratio.Ends()
	return high < 1 && ratio.Value < 1-c.MinGain
}

func (c *contest) isClearLoss(ratio Estimate) bool {
	low, _ := ratio.Ends()
	return low > 1 && ratio.Value > 1/(1-c.MinGain)
}

func (c *contest) findWorstScenario(variant, setting string, measures ...string) (worst WorstScenario) {
	p, highest := c.eval.results.Plan, 0.0
	axis, _ := p.Axes.Find(c.Families) // newContest has found it
	for _, measure := range measures {
		own, _ := c.reduce(measure, variant) // the ratios have reported any error
		baseline, _ := c.reduce(measure, setting)
		for i := range min(len(own), len(baseline)) {
			ratio := (1 + own[i]) / (1 + baseline[i])
			if measure == c.Delay {
				ratio = own[i] / baseline[i]
			}
			if ratio > highest {
				cell := p.Cells[c.samples[[2]string{measure, variant}][i].cells[0]]
				highest, worst = ratio, WorstScenario{cell.Levels[axis].Label, measure, setting, own[i], baseline[i]}
			}
		}
	}
	return worst
}

// listBudgetedSettings returns the baseline's settings, fastest first. Tuned is the best count within each one's
// delay and the default's cost, or 0 if the baseline would get a larger budget there.
func (c *contest) listBudgetedSettings() (settings []Setting) {
	points, err := c.placeBaseline(c.Counts[0])
	if err != nil {
		return nil // each idea's Why has the error
	}
	for _, p := range points {
		s := Setting{Delay: portable.Exp(p.Delay), Count: portable.Exp(p.Count)}
		if best := frontier.Best(points, p.Delay, 0); !best.OverBudget && !best.NearEdge {
			s.Tuned = portable.Exp(best.Count)
		}
		settings = append(settings, s)
	}
	slices.SortStableFunc(settings, func(a, b Setting) int { return cmp.Compare(a.Delay, b.Delay) })
	return settings
}
