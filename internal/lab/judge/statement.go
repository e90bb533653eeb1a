package judge

import (
	"cmp"
	"fmt"
	"math"
	"slices"
	"strings"
)

// statement is one of the things that must hold for a claim to: a value within bounds.
type statement struct {
	is    string // "measured 3 is ", before the bounds' words
	value float64
	sure  *Interval // of the value
	bounds
	empty bool   // It compares 0 with 0, or lacks a number, so it says nothing.
	doubt string // why the trials can't decide it, whatever its interval says
	caveat
}

// bounds are the numbers that fulfil a claim, from low to high.
type bounds struct {
	low, high float64
	words     string // "at most 7"
}

// judge says whether a statement holds. It is undecided where the interval lies on both
// sides of a bound, and where there was nothing to judge.
func (s statement) judge() (holds bool, verdict Verdict) {
	in := s.allows
	holds, verdict = in(s.value), NotReproduced
	if holds {
		verdict = Reproduced
	}
	if i := s.sure; s.empty || i != nil && (holds && !(in(i.Low) && in(i.High)) || !holds && i.Low <= s.high && s.low <= i.High) {
		verdict = Undecided
	}
	return holds, verdict
}

// weigh returns the worst verdict of the statements. One with a doubt is undecided.
func weigh(statements []statement) Verdict {
	worst := Reproduced
	for _, s := range statements {
		if _, verdict := s.judge(); s.doubt != "" || verdict == Undecided {
			worst = Undecided
		} else if verdict == NotReproduced {
			return NotReproduced
		}
	}
	return worst
}

// weighNumber gives a statement about a number of e.last its interval, and applies the rules.
func (e *Evaluation) weighNumber(q question) statement {
	q.Evaluation = e
	q.s.empty = q.s.empty || e.skipsEmpty && slices.ContainsFunc([]float64{q.s.value, q.s.low, q.s.high}, math.IsNaN)
	if q.scatter != nil {
		q.scatter = q.scatter.shifted(-q.s.value)
	}
	if ends := e.last.extremes[q.at]; ends != nil {
		return q.weighBetween(ends)
	}
	return q.weighValue()
}

// weighValue is [Evaluation.weighNumber] for a number whose events all have times.
func (q question) weighValue() statement {
	q.s.sure = cmp.Or(q.scatter.shifted(q.s.value), q.last.sampled[q.at].shifted(q.offset))
	limits := q.last.limits[q.at]
	q.limits = span{limits.least + q.offset, limits.most + q.offset}
	return q.weighStatement(aNumber, q.listAllowances())
}

func (i *Interval) shifted(by float64) *Interval {
	if i == nil {
		return nil
	}
	return &Interval{Low: i.Low + by, High: i.High + by, Runs: i.Runs}
}

// weighStatement returns the statement as the rules leave it, with the allowances unless an event refutes it. It notes in
// the evaluation how surely the statement fails.
func (q question) weighStatement(about topic, allowances []allowance) statement {
	s, r := q.s, q.decide(about)
	if s.doubt = r.doubt; r.dropsInterval {
		s.sure = nil
	}
	if !r.isFinal && r.doubt == "" {
		s.caveat = q.explain(s, allowances)
		for _, a := range allowances {
			s.sure = widenTo(s.sure, s.value, []float64{a.valueOf(q.last, q.at) + q.offset})
		}
	}
	_, verdict := s.judge()
	q.hasCounterexample = q.hasCounterexample || r.isCounterexample
	q.failsWithoutRange = q.failsWithoutRange || q.isRefutable && verdict == NotReproduced && s.doubt == "" && !q.edge
	return s
}

// doubtParts passes on the doubt about a statement if the claim's outcome rests on that statement.
func (q *question) doubtParts() ruling {
	if at := slices.IndexFunc(q.parts, func(s statement) bool { return s.doubt != "" }); at >= 0 && q.isDecidedByIntervals() {
		return doubt(q.parts[at].doubt).when(weigh(q.parts) == Undecided)
	}
	return doubt(q.doubtOfPart)
}

// isDecidedByIntervals is false if the claim is inconclusive even without any doubt.
func (q *question) isDecidedByIntervals() bool {
	isAny := func(wanted Verdict) bool {
		return slices.ContainsFunc(q.parts, func(s statement) bool { _, verdict := s.judge(); return verdict == wanted })
	}
	return isAny(NotReproduced) || !isAny(Undecided)
}

// conclude gives the claim the worst verdict that its statements' intervals give, and those statements as its reason.
// The text all is the reason instead if there are several statements, and they all hold.
func (c *draft) conclude(statements []statement, all string) {
	reasons, why, isRefuted := map[Verdict][]string{}, caveat{}, weigh(statements) == NotReproduced
	endsEmpty := false // The reason then says why already.
	for _, s := range statements {
		if isRefuted && s.doubt != "" { // It isn't among the reasons.
			continue
		}
		holds, verdict := s.judge()
		if verdict == Undecided {
			endsEmpty = s.empty
		}
		if verdict == Undecided && !s.empty {
			why = caveat{cmp.Or(why.cause, s.cause), cmp.Or(why.because, s.because), max(why.trialsNeeded, s.trialsNeeded)}
		}
		if !holds {
			s.is += "not "
		}
		reasons[verdict] = append(reasons[verdict], s.is+s.words)
	}
	c.concludeFrom(reasons)
	if c.parts = statements; c.Verdict == Undecided && !endsEmpty {
		if c.cause, c.unlessDoubted = why.cause, "; other seeds could say otherwise"+why.because; why.trialsNeeded > 0 {
			c.unlessDoubted += ", so " + why.adviseTrials()
		}
	} else if c.Verdict == Reproduced && len(statements) > 1 {
		c.Reason = all
	}
}

// concludeFrom gives the claim the worst verdict that has reasons, and the first three of those.
func (c *Claim) concludeFrom(reasons map[Verdict][]string) {
	for _, c.Verdict = range []Verdict{NotReproduced, Undecided, Reproduced} {
		if reasons[c.Verdict] != nil {
			break
		}
	}
	told := reasons[c.Verdict]
	if more := len(told) - 3; more > 0 {
		told = append(told[:3], fmt.Sprintf("and %d more", more))
	}
	c.Reason = strings.Join(told, "; ")
}

// nothing explains a comparison of 0 with 0.
const nothing = ", because both are 0: nothing happened that could be compared"

// What is above zero, and what is below.
var (
	positive = bounds{math.SmallestNonzeroFloat64, math.Inf(1), "rising"}
	negative = bounds{math.Inf(-1), -math.SmallestNonzeroFloat64, "falling"}
)
