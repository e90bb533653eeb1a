package judge

import "slices"

// A quantile that lies among the events that never came is only the time for which they were watched. One such bound
// limits a number. Two that pull in opposite directions say nothing: their difference is 0, whatever the true one is.

const errUndetermined = NoValue("it compares two quantiles that both lie among the events that never came, so lengthen the " +
	"trial (run.duration), or use a lower quantile")

// Undetermined says why a number that the evaluation estimated had no value, if that was the reason. Otherwise it's empty.
func (e *Evaluation) Undetermined() string { return e.undetermined }

// checkDetermined returns a [NoValue] if an expression rises with one such quantile, and falls with another. A list can't
// have gaps, so it fails only if all its numbers do. Call it after the expression was evaluated.
func (e *Evaluation) checkDetermined(x *Expression) error {
	if !e.LeavesOutEvents() {
		return nil
	}
	evaluate := func() ([]float64, error) {
		l, err := e.numbers(x)
		return l.values, err
	}
	bounds := slices.DeleteFunc(e.listUnknowns(evaluate), func(u unknown) bool { return !u.isQuantile || !u.isEndless() })
	if len(bounds) < 2 || 2*len(bounds) < len(e.listReadings(evaluate)) { // An average of mostly known statistics still says something.
		return nil
	}
	corners, reverses := e.findCorners(evaluate, bounds, len(e.evaluateWith(evaluate, reading.value)))
	isLimited := len(corners) == 0
	for i, highest := range corners {
		isLimited = isLimited || !reverses[i] && (!highest.isUnbounded(bounds, 1) || !highest.isUnbounded(bounds, -1))
	}
	if isLimited {
		return nil
	}
	e.undetermined = errUndetermined.Error()
	return errUndetermined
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

// hideUndetermined takes the values from an inconclusive claim that fails [Evaluation.checkDetermined].
func (c *draft) hideUndetermined(e *Evaluation) {
	measured, _ := Compile(c.Spec.Measured, e.results.Plan.Definition.Names()) // It has just been evaluated.
	if err := e.checkDetermined(measured); err != nil {
		c.hideValues()
		c.Reason = "the claim can't be decided, because " + err.Error()
	}
}
