package judge

import (
	"errors"
	"fmt"
	"slices"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/trial/portable"
)

// leastJudgedSeeds is how many trials a comparison needs before its intervals decide an outcome.
const leastJudgedSeeds = 5

// Standings are the answer of a definition's comparison.
type Standings struct {
	Default Standing
	Ideas   []Standing
	// Settings are the rival's, the fastest first. There are none unless all of them have results.
	Settings []Setting
	// Rows are the criteria of a comparison by family, which has no Settings.
	Rows []Row
	// Scenarios is how many a comparison with a budget has, including those that didn't run.
	Scenarios int
	// SuiteChanges names what the run changes in a benchmark suite that has a budget. If there is any, no idea wins outright.
	SuiteChanges []string
}

// Setting is a setting of the rival, in ratios to the default: its delay, its first count, and the tuned rival's at that delay.
type Setting struct{ Delay, Count, Tuned float64 }

// Standing is how one variant did. The maps are by measure, and lack the ratios that cannot be had.
type Standing struct {
	define.Level
	VersusDefault, VersusRival map[string]Estimate
	Failures, Of               float64 // the sum of the measure that vetoes, and the number of its values
	// Outcome is "wins", "mixed", "loses", "unclear", "vetoed", "too slow", "too costly" or "not judged". Why explains the last.
	// By family it can also be "ties", or "wins in part" if some criteria did not run.
	Outcome, Why string
	// The labels of the families or criteria that veto it, in which it is better or worse than the default, in which it is
	// better than every setting, and that did not run. At equal delay there are only the first, and with a budget
	// BetterIn and WorseIn name metrics.
	VetoedIn, BetterIn, WorseIn, BestIn, NotRun []string
	Budgeted
}

// CompareIdeas answers the definition's comparison. It returns a *run.NotRun if variants, measures or trials are missing.
func (r *Evidence) CompareIdeas() (all Standings, err error) {
	c, err := newContest(r.Evaluate(r.Plan.All(), nil), false)
	if err != nil {
		return all, err
	}
	if c.IsByFamily() {
		return c.compareByFamily()
	}
	all.SuiteChanges = listSuiteChanges(r.Plan)
	if c.Budget != "" {
		all.Scenarios = len(c.listCriteria())
	}
	isPartial := all.SuiteChanges != nil || len(c.listLevels(c.Families)) < all.Scenarios
	for _, variant := range c.variants {
		s := Standing{Level: variant.Level, VersusDefault: map[string]Estimate{}, VersusRival: map[string]Estimate{}}
		s.Failures, s.Of = c.countFailures(s.Name)
		if s.Name == c.Rival[0] {
			all.Default = s
		} else if !slices.Contains(c.Rival, s.Name) {
			if err := c.judgeIdea(&s); err != nil {
				return all, err
			}
			if s.Outcome == "wins" && isPartial {
				s.Outcome = "wins in part"
			}
			all.Ideas = append(all.Ideas, s)
		}
	}
	if c.Budget != "" {
		all.Settings = c.listBudgetedSettings()
		return all, nil
	}
	settings, _ := c.placeVariants(c.Counts[0], c.Rival...) // each idea's Why has the error
	slices.SortStableFunc(settings, compareDelays)
	for _, s := range settings {
		tuned := tuneRival(settings, s.delay)
		all.Settings = append(all.Settings, Setting{portable.Exp(s.delay), portable.Exp(s.count), portable.Exp(tuned)})
	}
	return all, nil
}

func (c *contest) judgeIdea(s *Standing) error {
	for _, measure := range slices.Concat(c.Scored(), c.AllCosts(), []string{c.Delay}) {
		ratio, err := c.eval.estimateRatio(func() (float64, error) { return c.compareWithDefault(measure, s.Name) })
		if err == nil {
			s.VersusDefault[measure] = ratio
		} else if !excusable(err) {
			return err
		}
	}
	if c.Budget != "" {
		c.judgeWithinBudget(s)
		return nil
	}
	var obstacle error
	var better, worse bool
	for _, count := range c.Counts {
		ratio, err := c.eval.estimateRatio(func() (float64, error) { return c.compareWithRival(count, s.Name) })
		if err != nil {
			obstacle = err
			continue
		}
		s.VersusRival[count] = ratio
		low, high := ratio.Ends()
		better, worse = better || high < 1, worse || low > 1
	}
	s.VetoedIn = c.findVetoingFamilies(s.Name)
	c.decideOutcome(s, obstacle, better, worse)
	return nil
}

func (c *contest) decideOutcome(s *Standing, obstacle error, better, worse bool) {
	switch {
	case errors.Is(obstacle, errVetoed):
		s.Outcome = "vetoed"
	case errors.Is(obstacle, errTooSlow):
		s.Outcome = "too slow"
	case errors.Is(obstacle, errTooCostly):
		s.Outcome = "too costly"
	case obstacle != nil:
		s.Outcome, s.Why = "not judged", obstacle.Error()
	case c.eval.results.Plan.Trials < leastJudgedSeeds:
		s.Outcome, s.Why = "not judged", fmt.Sprintf("an outcome needs at least %d trials", leastJudgedSeeds)
	case better && worse:
		s.Outcome = "mixed"
	case better:
		s.Outcome = "wins"
	case worse:
		s.Outcome = "loses"
	default:
		s.Outcome = "unclear"
	}
}

// Ends are those of the interval. Without one, both are the value.
func (e Estimate) Ends() (low, high float64) {
	if e.Interval == nil {
		return e.Value, e.Value
	}
	return e.Interval.Low, e.Interval.High
}
