package judge

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"
)

// omittedPrefix starts each sentence that counts what a statistic leaves out.
const omittedPrefix = "Statistics of "

// describeGaps returns a sentence for each of the sample's omissions that applies to an event in the given configurations.
// The sentence also names the worst configuration.
func (s *sample) describeGaps(cells []int) (sentences []string) {
	r := s.eval.results
	for _, o := range s.omissions() {
		var lacking, all, worst, worstLacking, worstAll int
		for _, cell := range cells {
			here, of := s.count(o, cell)
			if here > 0 && (lacking == 0 || here*worstAll > worstLacking*of) {
				worst, worstLacking, worstAll = cell, here, of
			}
			lacking, all = lacking+here, all+of
		}
		if lacking == 0 {
			continue
		}
		text := omittedPrefix + s.subject() + " " + fmt.Sprintf(o.Words, lacking, all)
		if len(cells) > 1 {
			text += fmt.Sprintf(" (at worst %d of %d, in %s)", worstLacking, worstAll, r.Plan.Name(r.Plan.Cells[worst]))
		}
		sentences = append(sentences, text+".")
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
// still undetected when the trial ended. It returns a sentence for each reason.
func (r *Evidence) DescribeGaps(metric string) []string {
	return newSample(&Evaluation{results: r}, metric, nil).describeGaps(r.Plan.All())
}

// DescribeOmitted is [Evidence.DescribeGaps] for the metrics and configurations that the evaluations read, as one text.
func (r *Evidence) DescribeOmitted(evaluations ...*Evaluation) string {
	var samples []*sample
	for _, e := range evaluations {
		samples = append(samples, e.listCovered()...)
	}
	return strings.Join(r.describeSamples(samples), " ")
}

// describeSamples counts each event once, even if several samples cover it.
func (r *Evidence) describeSamples(samples []*sample) (sentences []string) {
	first, cells := map[string]*sample{}, map[string][]int{}
	for _, s := range samples {
		subject := s.subject()
		first[subject], cells[subject] = s, append(cells[subject], s.cells...)
	}
	place := func(subject string) int { return slices.Index(r.Plan.Definition.Measure, first[subject].measure) }
	inOrder := func(a, b string) int { return cmp.Or(place(a)-place(b), strings.Compare(a, b)) }
	for _, subject := range slices.SortedFunc(maps.Keys(first), inOrder) {
		sentences = append(sentences, first[subject].describeGaps(slices.Compact(slices.Sorted(slices.Values(cells[subject]))))...)
	}
	return sentences
}

// listCovered returns the samples whose statistics the evaluation took, in no order. Those of absent trials are left out.
func (e *Evaluation) listCovered() []*sample {
	samples := slices.DeleteFunc(slices.Clone(e.reduced), func(s *sample) bool { return !s.isScenario })
	for _, r := range e.covered {
		if !r.isComplete && e.results.Need(r.sample.cells) == nil {
			samples = append(samples, r.sample)
		}
	}
	return samples
}

// LeavesOutEvents reports whether the evaluation read a waiting time that has no value for some event that never came.
func (e *Evaluation) LeavesOutEvents() bool {
	return slices.ContainsFunc(e.listCovered(), func(s *sample) bool {
		missing, _ := s.countMissing()
		return missing > 0 && !s.hasCaps()
	})
}

// noteOmitted adds to a claim's reason that its statistics cover only some of the events, if they do.
func (c *Claim) noteOmitted(e *Evaluation) {
	note := e.results.DescribeOmitted(e)
	if note != "" && c.Reason != "" {
		c.Reason = strings.TrimSuffix(c.Reason, ".") + ". "
	}
	c.Reason += strings.TrimSuffix(note, ".")
}

// FindOmitted returns the part of a claim's or value's reason that counts what its statistics leave out, or "" if there
// is none. The reason is all that the lockfile keeps of this.
func FindOmitted(reason string) string {
	if at := strings.Index(reason, omittedPrefix); at >= 0 {
		return reason[at:]
	}
	return ""
}
