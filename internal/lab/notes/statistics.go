package notes

import (
	"fmt"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/trial/measure"
)

// describeGaps counts the events and the trials that each metric's statistics leave out.
func describeGaps(r *judge.Evidence, _ []judge.Claim) (notes []Note) {
	for _, metric := range r.Plan.Definition.Measure {
		gaps := r.DescribeGaps(metric)
		if gaps == nil {
			gaps = []string{describeEmptyTrials(r.Results, metric)}
		}
		for _, n := range at(Routine, gaps...) {
			n.Metric = metric
			notes = append(notes, n)
		}
	}
	return notes
}

// describeEmptyTrials counts the trials that a metric's statistics skip because they have no value. It says nothing
// if they're all in configurations without any value, since a table already shows a dash for those.
func describeEmptyTrials(r *run.Results, metric string) string {
	var empty, total, all int
	var affected []run.Cell
	hidden := false
	for cell, trials := range r.Trials {
		n := 0
		all += len(trials)
		for _, seen := range trials {
			if len(seen.Samples[metric]) == 0 {
				n++
			}
		}
		if n > 0 {
			hidden = hidden || n < len(trials)
			empty, total, affected = empty+n, total+len(trials), append(affected, r.Plan.Cells[cell])
		}
	}
	where := ""
	switch {
	case !hidden:
		return ""
	case len(affected) > 1:
		where = fmt.Sprintf(" in %d configurations (such as %s)", len(affected), r.Plan.Name(affected[0]))
	case len(r.Trials) > 1:
		where = " in " + r.Plan.Name(affected[0])
	}
	if metric == "anomaly_detection" || metric == "anomaly_dissemination" {
		return fmt.Sprintf("%s leaves out stalls that weren't detected, as is normal for short ones. It has values from %d of %d trials.",
			metric, all-empty, all)
	}
	return fmt.Sprintf("Statistics of %s leave out %d of %d trials%s, which ended without a value. For the metric's definition, run `repro measures`.",
		metric, empty, total, where)
}

// describeUntouched names the metrics that leave out whom a fault has touched, if that is most members.
func describeUntouched(r *judge.Evidence, _ []judge.Claim) []Note {
	measured := r.Plan.Definition.Measure
	metrics := slices.DeleteFunc(slices.Clone(measured), func(name string) bool { return !slices.Contains(measure.NamesOfHealthy(), name) })
	if len(metrics) == 0 || !slices.ContainsFunc(r.Plan.All(), func(cell int) bool { return leavesOutMost(r.Results, cell) }) {
		return nil
	}
	n, subject := Note{Metric: metrics[0]}, metrics[0]
	if len(metrics) > 1 {
		n.Metric, subject = "", subject+" (like "+strings.Join(metrics[1:], " and ")+")"
	}
	n.Fact = subject + " excludes members affected by a fault, which in some trials is more than half of them. " +
		"A value of 0 therefore doesn't mean that the cluster was stable, and – means that every member was excluded."
	switch {
	case slices.Contains(measured, "evictions"):
		n.Fact += " The evictions metric counts all running members."
	case slices.Contains(measured, "flaps"): // another list of measures would find no stored results
		n.Fact += " The flaps metric counts all members that came back, and off_lists also covers those that didn't."
	default:
		n.Advice = "To count all members, add evictions to the definition's measure list."
	}
	return []Note{n}
}

func reviewCurves(r *judge.Evidence, _ []judge.Claim) []Note { return at(Routine, r.ReviewCurves()...) }

func warnOfPooling(_ *judge.Evidence, claims []judge.Claim) []Note {
	i := slices.IndexFunc(claims, func(c judge.Claim) bool { return c.PooledOver != nil })
	if i < 0 {
		return nil
	}
	return []Note{{
		Level:  Warning,
		Fact:   "the claims are pooled over all values of " + strings.Join(claims[i].PooledOver, " and ") + ".",
		Advice: "To evaluate them for one value, give --set only that value.",
	}}
}

func describeIdleAxes(r *judge.Evidence, _ []judge.Claim) (notes []Note) {
	for _, i := range r.Idle() {
		axis := r.Plan.Axes[i]
		notes = append(notes, Note{Fact: fmt.Sprintf("%s had no effect on the metrics: all values from %s to %s gave identical results.",
			axis.Name, axis.Levels[0].Name, axis.Levels[len(axis.Levels)-1].Name)})
	}
	return notes
}
