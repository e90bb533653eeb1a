package judge

import (
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/trial"
)

// A sample can be empty for two reasons. If its event never came, that is evidence against a claim. If there was nothing to
// measure, as with the time to detect a crash when members only leave, it isn't. This file tells the two apart.

// doubtEmpty rejects the failure of a claim that read a metric with nothing to measure, unless its other values refute it.
func (q *question) doubtEmpty() ruling {
	readings := q.listCoveredReadings()
	at := slices.IndexFunc(readings, reading.isOfNothing)
	if at < 0 || q.verdict != NotReproduced {
		return ruling{}
	}
	if !q.claim.Share.Given { // Each seed has one result for the whole condition.
		others, _, err := q.results.evaluateClaim(q.claim, true)
		if err == nil && others.Verdict == NotReproduced {
			return ruling{reason: others.Reason}
		}
	}
	return doubt(readings[at].sample.explainEmpty())
}

// isOfNothing reports whether the reading says something about values, although there was nothing to measure. The number
// of values is still right.
func (r reading) isOfNothing() bool {
	isEmpty, _ := once(r.sample, "has nothing", func() (bool, error) { return r.sample.hasNothingToMeasure(), nil })
	return isEmpty && r.statistic.name != "trials" && !r.isPlainCount()
}

func (s *sample) hasNothingToMeasure() bool {
	hasValues := func(cell int) bool {
		return slices.ContainsFunc(s.eval.results.Trials[cell], func(seen trial.Observations) bool {
			return len(seen.Samples[s.measure])+len(seen.Series[s.measure].X) > 0
		})
	}
	traits := s.traits()
	switch {
	case s.eval.results.Need(s.cells) != nil, slices.ContainsFunc(s.cells, hasValues), s.lacksEvents():
		return false
	case s.isUnmeasured(), s.findUnmet() != "":
		return true
	}
	// A count would be 0 if there had been something to count, and a waiting time would lack an event.
	return !traits.IsCustom && (traits.CountsEvents || traits.IsWaitingTime && !traits.IsOptional)
}

// findUnmet returns a prerequisite of the metric if each of the sample's configurations lacks one, and otherwise "".
func (s *sample) findUnmet() (text string) {
	for _, cell := range s.cells {
		metric, spec := s.describeIn(cell)
		at := slices.IndexFunc(metric.Requires, func(p trial.Prerequisite) bool { return !p.IsMet(spec) })
		if at < 0 {
			return ""
		}
		text = metric.Requires[at].Text
	}
	return text
}

func (s *sample) explainEmpty() string {
	lack := s.measure + " has nothing to measure"
	if plan := s.eval.results.Plan; len(plan.Cells) > 1 {
		lack += " in " + plan.Name(plan.Cells[s.cells[0]])
	}
	if needed := s.findUnmet(); needed != "" {
		lack += " (it needs " + needed + ")"
	}
	advice := ", so choose another metric for that case from `repro measures`"
	if s.traits().IsWaitingTime && strings.Contains(s.traits().MissingNote, "crashes") {
		advice += ", such as infection_max for a graceful leave"
	}
	return lack + advice
}
