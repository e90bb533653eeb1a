package judge

import (
	"errors"
	"fmt"
	"slices"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/sweep"
)

// leastJudgedSeeds is how many trials a comparison needs before its intervals decide an outcome.
const leastJudgedSeeds = 5

// Standings are the results of a definition's comparison section. Ideas are the extensions under test.
type Standings struct {
	Default Standing
	Ideas   []Standing
	Rows    []Row
}

// Standing is one variant's result.
type Standing struct {
	define.Level
	// Outcome is "wins", "mixed", "loses", "ties", "unclear", "vetoed", "wins in part" if some criteria did not run, or
	// "not judged". Why explains the last.
	Outcome, Why string
	// These hold the labels of the scenarios or criteria in which the variant is vetoed, beats the default, loses to it,
	// beats every baseline setting, or didn't run.
	VetoedIn, BetterIn, WorseIn, BestIn, NotRun []string
}

// contest evaluates a definition's comparison section, which scores variants against a baseline (the "rival") in
// several scenarios ("families"). Rival lists the baseline's settings, starting with its default.
type contest struct {
	*define.ComparisonSpec
	eval     *Evaluation
	variants []sweep.Part
}

// CompareIdeas scores each extension against the baseline, as the definition's comparison section specifies. It
// returns a *run.NotRun if variants, metrics, or trials are missing.
func (r *Evidence) CompareIdeas() (Standings, error) {
	p := r.Plan
	c := &contest{ComparisonSpec: p.Definition.Comparison, eval: r.Evaluate(p.All(), nil)}
	at, err := p.Axes.Find(c.Variants)
	if _, other := p.Axes.Find(c.Families); err != nil || other != nil {
		return Standings{}, &run.NotRun{Reason: fmt.Sprintf("the comparison needs the axes %s and %s", c.Variants, c.Families)}
	}
	for _, axis := range p.Axes {
		if axis.Name != c.Variants && axis.Name != c.Families && len(axis.Levels) > 1 {
			return Standings{}, &run.NotRun{Reason: fmt.Sprintf("the comparison would mix the values of %s; make each value a variant of %s",
				axis.Name, c.Variants)}
		}
	}
	c.variants = p.Split(p.All(), at)
	if !slices.ContainsFunc(c.variants, func(v sweep.Part) bool { return v.Name == c.Rival[0] }) {
		return Standings{}, &run.NotRun{Reason: "the comparison needs the variant " + c.Rival[0]}
	}
	if !slices.Contains(p.Definition.Measure, c.Error) {
		return Standings{}, &run.NotRun{Reason: "the comparison needs the measure " + c.Error}
	}
	if err := r.Need(p.All()); err != nil {
		return Standings{}, err
	}
	return c.compareByFamily()
}

const errVetoed = NoValue("it is vetoed")

// decideOutcome sets a variant's overall result in a benchmark suite. better
// and worse say whether it beat or lost to the baseline on any criterion.
// obstacle, if not nil, is why it can't be scored.
func (c *contest) decideOutcome(s *Standing, obstacle error, better, worse bool) {
	switch {
	case errors.Is(obstacle, errVetoed):
		s.Outcome = "vetoed"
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
