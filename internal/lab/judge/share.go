package judge

import (
	"cmp"
	"errors"
	"fmt"
	"math"
	"slices"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/trial/portable"
)

// judgeShare evaluates a claim that a condition holds in some share of the seeds.
func (c *draft) judgeShare(e *Evaluation, x *Expression) error {
	holds, surely, possibly, err := e.testEachSeed(x)
	if err != nil {
		_, _ = e.Run(x) // Single seeds cover no reading, which the rule for empty samples needs.
		return err
	}
	share, least := e.estimateShare(holds), e.estimateShare(surely)
	percent := define.Tolerance{Relative: true, Value: math.Round(1000*share.Value) / 1000}
	st := statement{
		is: fmt.Sprintf("holds in %s of %d seeds, which is ", percent, len(holds)), value: least.Value, sure: least.Interval,
		bounds: bounds{c.Spec.Share.Value, 1, "the " + c.Spec.Share.String() + " that was asked for"},
	}
	e.isUnanimous = slices.Equal(surely, possibly) && (least.Value == 0 || least.Value == 1)
	st = question{Evaluation: e, s: st, limits: span{math.Inf(-1), 1}}.weighStatement(aShareOfSeeds, nil)
	share.Interval = least.Interval
	if !slices.Equal(surely, possibly) {
		_, most := e.estimateShare(possibly).Ends()
		share.Interval, st.sure = widenTo(least.Interval, least.Value, []float64{most}), widenTo(st.sure, st.value, []float64{most})
		share.Interval.IsMissing, st.caveat = slices.ContainsFunc(e.reduced, (*sample).lacksEvents), caveat{cause: e.explainUnknown()}
	}
	share.Interval = widenTo(share.Interval, share.Value, []float64{share.Value})
	c.show([]Estimate{share})
	c.conclude([]statement{st}, "")
	c.parts = nil // The share's interval already allows for a condition that other seeds could change.
	// A seed with 0/0 counts as failing the condition, so the claim can't fail for those seeds alone.
	if unknown := float64(len(e.undefinedSeeds)) / float64(len(holds)); c.Verdict == NotReproduced && unknown > 0 {
		_, high := share.Ends()
		e.undefined = high+unknown >= c.Spec.Share.Value
	}
	pooled, err := e.comparisons(x)
	e.fewestRuns = 0 // The share decides the claim, and no range of runs does.
	if c.Verdict == Reproduced && slices.ContainsFunc(pooled, func(s statement) bool { return s.empty }) {
		c.Verdict, c.Reason = Undecided, c.Reason+nothing
	}
	return err
}

// testEachSeed has a 1 for each seed that fulfills a condition: with the events that came, at every time of the missing ones,
// and at some time. A seed that lacks a value doesn't, and it is an error if all of them lack one.
func (e *Evaluation) testEachSeed(x *Expression) (holds, surely, possibly []float64, problem error) {
	var lack error
	lacking := 0
	test := func() ([]float64, error) {
		value, err := e.Run(x)
		return []float64{truth(value == true)}, err
	}
	all := e.eachAlone(1, 3, func() ([]float64, error) {
		fulfilled, err := test()
		between := e.findBetween(test, e.listUnknowns(test), 1)[0]
		if between.least > between.most { // Nothing is missing.
			between = span{fulfilled[0], fulfilled[0]}
			lacking += int(truth(err != nil))
		}
		if errors.As(err, new(NoValue)) {
			lack = cmp.Or(lack, err)
		} else {
			problem = cmp.Or(problem, err)
		}
		if errors.As(err, new(undecidable)) {
			e.noteUndefined()
		}
		return []float64{fulfilled[0], between.least, between.most}, nil
	})
	if problem == nil && lacking == len(all[0]) {
		problem = lack
	}
	return all[0], all[1], all[2], problem
}

// estimateShare returns the share of the seeds that have a 1.
func (e *Evaluation) estimateShare(holds []float64) Estimate {
	found, _ := e.estimate(&Expression{span: aShare, signedSpan: aShare}, func() ([]float64, error) {
		sum, n := 0.0, 0.0
		for t, h := range holds {
			sum += float64(e.weight(t) * h)
			n += e.weight(t)
		}
		return []float64{sum / n}, nil
	})
	if e.doubtsZeros() && len(e.listRandom()) > 0 {
		found[0].Interval = clopperPearson(portable.Sum(holds), float64(len(holds)))
	}
	return found[0]
}
