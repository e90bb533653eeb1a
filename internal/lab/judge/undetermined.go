package judge

import "slices"

// A quantile that lies among the events that never came is only the time for which they were watched. One such bound
// limits a number. Two that pull in opposite directions say nothing: their difference is 0, whatever the true one is.

const errUndetermined = NoValue("it compares two quantiles that both lie among the events that never came, so lengthen the " +
	"trial (run.duration), or use a lower quantile")

// checkDetermined returns a [NoValue] if one of an expression's numbers rises with one such quantile, and falls with another.
// Call it after the expression was evaluated.
func (e *Evaluation) checkDetermined(x *Expression) error {
	if !e.LeavesOutEvents() {
		return nil
	}
	evaluate := func() ([]float64, error) {
		l, err := e.numbers(x)
		return l.values, err
	}
	bounds := slices.DeleteFunc(e.listUnknowns(evaluate), func(u unknown) bool { return !u.isQuantile })
	if len(bounds) < 2 {
		return nil
	}
	for _, highest := range e.findCorners(evaluate, bounds, len(e.evaluateWith(evaluate, reading.value))) {
		if highest.isUnbounded(bounds, 1) && highest.isUnbounded(bounds, -1) {
			return errUndetermined
		}
	}
	return nil
}

// estimateDetermined is [Evaluation.estimates] for numbers that are only printed, and decide no claim.
func (e *Evaluation) estimateDetermined(x *Expression) ([]Estimate, error) {
	estimates, err := e.estimates(x)
	if err == nil {
		err = e.checkDetermined(x)
	}
	if err != nil {
		return nil, err
	}
	return estimates, nil
}

// hideUndetermined takes the values from a claim that fails [Evaluation.checkDetermined]. Its interval has decided its outcome.
func (c *draft) hideUndetermined(e *Evaluation) {
	measured, _ := Compile(c.Spec.Measured, e.results.Plan.Definition.Names()) // It has just been evaluated.
	if e.checkDetermined(measured) != nil {
		c.hideValues()
	}
}
