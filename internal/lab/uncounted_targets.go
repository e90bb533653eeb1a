package lab

import (
	"fmt"
	"slices"

	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/scenario"
)

var (
	// deathsOfHealthy are the metrics that count running members that were declared dead, except for the targets of faults.
	deathsOfHealthy = []string{"false_positives", "false_positives_at_healthy", "false_removals", "flaps_of_healthy"}
	// deathsOfTargets are the metrics that show whether a fault's running targets were declared dead.
	deathsOfTargets = []string{
		"flaps", "evictions", "off_lists", "absence_s", "verdicts_on_impaired", "wrong_verdicts", "standing", "standing_end",
		"anomaly_detected", "anomaly_detection", "anomaly_dissemination",
	}
)

// warnOfUncountedTargets warns if a fault disturbs running members without any false positive, and no metric shows whether
// those members themselves were declared dead.
func (l *Lab) warnOfUncountedTargets(r *run.Results) []string {
	p := r.Plan
	isMeasured := func(metric string) bool { return slices.Contains(p.Definition.Measure, metric) }
	at := slices.IndexFunc(deathsOfHealthy, isMeasured)
	if at < 0 || slices.ContainsFunc(deathsOfTargets, isMeasured) || isUnchangedBuiltIn(p) {
		return nil
	}
	metric := deathsOfHealthy[at]
	first, fault := findHarmlessFault(r, metric)
	if fault == "" {
		return nil
	}
	fact := fmt.Sprintf("%s is 0 in every trial with %s, but it leaves out that fault's targets, even if they were declared dead while running.", metric, fault)
	offersFlaps := trial.DescribeMeasure(first.World, first.Spec, "flaps").Name != ""
	if !offersFlaps || l.editWouldOrphan(p, first) {
		return []string{fact + " Only metrics such as flaps and evictions count those members."}
	}
	return []string{"Warning: " + fact +
		" For a statement about all running members, add flaps and evictions to the definition's measure list, and use those."}
}

// findHarmlessFault returns the key of a disturbance with which a metric is 0 in every trial, and the first configuration
// that has it. The key is "" if there is none.
func findHarmlessFault(r *run.Results, metric string) (run.Cell, string) {
	faults, highest := make([]string, len(r.Trials)), map[string]float64{}
	for i, trials := range r.Trials {
		fault := findDisturbance(r.Plan.Cells[i].Spec)
		for _, seen := range trials {
			if seen.MostTouched { // That has its own note.
				return run.Cell{}, ""
			}
			if values := seen.Samples[metric]; len(values) > 0 {
				faults[i], highest[fault] = fault, max(highest[fault], slices.Max(values))
			}
		}
	}
	for i, fault := range faults {
		if fault != "" && highest[fault] == 0 {
			return r.Plan.Cells[i], fault
		}
	}
	return run.Cell{}, ""
}

// findDisturbance returns the key of the first fault that can get its targets declared dead while they run, or "" if
// there is none.
func findDisturbance(spec trial.Spec) string {
	swim, _ := decodeSWIM(spec)
	for i, fault := range spec.Faults {
		keys, _ := fault.(map[string]any)
		for kind, value := range keys {
			section, _ := value.(map[string]any)
			if disturbsTargets(kind, section) && (swim == nil || canFailProbe(swim, swim.Faults[i])) {
				return fmt.Sprintf("faults.%d.%s", i, kind)
			}
		}
	}
	return ""
}

// disturbsTargets reports whether a fault impairs members that keep running, but no longer count as healthy.
func disturbsTargets(kind string, section map[string]any) bool {
	has := func(keys ...string) bool {
		return slices.ContainsFunc(keys, func(key string) bool { return section[key] != nil })
	}
	switch kind {
	case "pause", "slow", "cpu_exhaustion", "clock", "loss", "partition", "one_way":
		return true
	case "rule":
		return has("from", "to") && has("block", "lose", "delay", "reorder")
	case "behave":
		return section["healthy"] != true
	}
	return false
}

// canFailProbe is false for the faults whose targets still answer each of SWIM's pings in time.
func canFailProbe(s *scenario.Scenario, f scenario.Fault) bool {
	switch {
	case f.Pause != nil:
		return f.Pause.For >= s.System.PingTimeout
	case f.Slow != nil:
		return f.Slow.Blocked >= s.System.PingTimeout || f.Slow.PerMessage > 0 || f.Slow.Backlog > 0
	}
	return f.Clock == nil
}
