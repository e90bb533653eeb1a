package judge

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// wording says what a sentence calls metrics and configurations.
type wording int

const (
	byNames  wording = iota // as the author types them
	byLabels                // for a paper's readers
)

// describeGaps returns a sentence for each way in which the sample leaves out events of the given configurations.
func (s *sample) describeGaps(cells []int, w wording) (sentences []string) {
	plan, subject := s.eval.results.Plan, s.subject()
	name := func(cell int) string { return "in " + plan.Name(plan.Cells[cell]) }
	if d := plan.Definition; w == byLabels {
		subject = strings.Replace(subject, s.measure, cmp.Or(d.Labels[s.measure], s.measure), 1)
		name = func(cell int) string { return "for " + d.DescribeLevels(plan.Axes, plan.Cells[cell].Levels) }
	}
	describe := func(words string, count func(cell int) (omitted, all int)) {
		var lacking, all, worst, worstLacking, worstAll int
		for _, cell := range cells {
			here, of := count(cell)
			if here > 0 && (lacking == 0 || here*worstAll > worstLacking*of) {
				worst, worstLacking, worstAll = cell, here, of
			}
			lacking, all = lacking+here, all+of
		}
		text := "Statistics of " + subject + " " + fmt.Sprintf(words, lacking, all)
		if len(cells) > 1 {
			text += fmt.Sprintf(" (at worst %d of %d, %s)", worstLacking, worstAll, name(worst))
		}
		if lacking > 0 {
			sentences = append(sentences, text+".")
		}
	}
	words := cmp.Or(s.traits().MissingNote, "lack the times of %d of %d events, which hadn't come by the trial's end")
	if c := s.crossing(); c != nil {
		words = c.describeMissing()
	}
	describe(words, func(cell int) (int, int) { w := s.watchesIn(cell); return w.missingCount, w.allCount })
	describe("leave out %d of %d events, which could no longer happen, because no running member listed the one that had stopped",
		func(cell int) (int, int) { w := s.watchesIn(cell); return w.mootCount, w.allCount + w.mootCount })
	if words := s.traits().UnobservedNote; words != "" {
		describe(words, func(cell int) (omitted, all int) {
			for _, seen := range s.eval.results.Trials[cell] {
				omitted, all = omitted+seen.Omitted[s.measure], all+seen.Omitted[s.measure]+len(seen.Samples[s.measure])
			}
			return omitted, all
		})
	}
	return sentences
}

// subject is the metric's name, or the call that turns its curves into times.
func (s *sample) subject() string {
	if c := s.crossing(); c != nil {
		return c.describe(s.measure)
	}
	return s.measure
}

// DescribeGaps counts the events that a metric's statistics leave out in any configuration, such as the crashes that were
// still undetected when the trial ended. It returns a note for each reason.
func (r *Evidence) DescribeGaps(metric string) []string {
	s := newSample(&Evaluation{results: r}, metric, r.Plan.All())
	return s.describeGaps(s.cells, byNames)
}

// DescribeOmitted is [Evidence.DescribeGaps] for the metrics and configurations that the evaluations read, as one text.
func (r *Evidence) DescribeOmitted(evaluations ...*Evaluation) string {
	return r.describeOmitted(evaluations, byNames)
}

// WriteFootnote is [Evidence.DescribeOmitted] with the labels of metrics, axes and variants.
func (r *Evidence) WriteFootnote(evaluations ...*Evaluation) string {
	return r.describeOmitted(evaluations, byLabels)
}

func (r *Evidence) describeOmitted(evaluations []*Evaluation, w wording) string {
	var samples []*sample
	for _, e := range evaluations {
		samples = append(samples, e.listCovered()...)
	}
	sentences := r.describeSamples(samples, w)
	if slices.ContainsFunc(evaluations, func(e *Evaluation) bool { return e.undetermined != "" }) {
		sentences = append(sentences, "Values that compare two quantiles among those missing times are left out.")
	}
	return strings.Join(sentences, " ")
}

// describeSamples counts each event once, even if several samples cover it.
func (r *Evidence) describeSamples(samples []*sample, w wording) (sentences []string) {
	first, cells := map[string]*sample{}, map[string][]int{}
	for _, s := range samples {
		subject := s.subject()
		first[subject], cells[subject] = s, append(cells[subject], s.cells...)
	}
	place := func(subject string) int { return slices.Index(r.Plan.Definition.Measure, first[subject].measure) }
	inOrder := func(a, b string) int { return cmp.Or(place(a)-place(b), strings.Compare(a, b)) }
	for _, subject := range slices.SortedFunc(maps.Keys(first), inOrder) {
		sentences = append(sentences, first[subject].describeGaps(slices.Compact(slices.Sorted(slices.Values(cells[subject]))), w)...)
	}
	return sentences
}

// listCovered returns the samples whose statistics the evaluation took, in no order. Those of absent trials are left out.
func (e *Evaluation) listCovered() []*sample {
	var samples []*sample
	for _, r := range e.covered {
		if !r.isComplete && e.results.Need(r.sample.cells) == nil {
			samples = append(samples, r.sample)
		}
	}
	return samples
}

// LeavesOutEvents reports whether the evaluation read a waiting time that has no value for some event that never came.
func (e *Evaluation) LeavesOutEvents() bool {
	return slices.ContainsFunc(e.listCovered(), (*sample).lacksEvents)
}

// noteOmitted adds to a claim's reason that its statistics cover only some of the events, if they do.
func (c *Claim) noteOmitted(e *Evaluation) {
	note := e.results.DescribeOmitted(e)
	if note != "" && c.Reason != "" {
		c.Reason = strings.TrimSuffix(c.Reason, ".") + ". "
	}
	c.Omitted = strings.TrimSuffix(note, ".")
	c.Reason += c.Omitted
}
