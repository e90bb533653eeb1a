package notes

import (
	"cmp"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/run/reference"

	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/trial"
	"github.com/swimlab/swimlab/internal/trial/scenario"
	"github.com/swimlab/swimlab/internal/worlds/settings"
)

// refutableLoss is the packet loss below which a member refutes any suspicion in time.
const refutableLoss = 0.05

var (
	// deathsOfHealthy are the metrics that count running members that were declared dead, except for the targets of faults.
	deathsOfHealthy = []string{"false_positives", "false_positives_at_healthy", "false_removals", "flaps_of_healthy"}
	// deathsOfTargets are the metrics that show whether a fault's running targets were declared dead. flaps doesn't
	// unless it counts one, because it leaves out those that never return.
	deathsOfTargets = []string{
		"evictions", "off_lists", "absence_s", "verdicts_on_impaired", "wrong_verdicts", "standing", "standing_end",
		"anomaly_detected", "anomaly_detection", "anomaly_dissemination", "wrong_entries", "wrong_entries_over_time",
	}
)

// warnOfUncountedTargets warns if a fault disturbs running members without any false positive, and no metric shows whether
// those members themselves were declared dead.
func warnOfUncountedTargets(runner *run.Runner, r *run.Results) []Note {
	p := r.Plan
	isMeasured := func(metric string) bool { return slices.Contains(p.Definition.Measure, metric) }
	i := slices.IndexFunc(deathsOfHealthy, isMeasured)
	if i < 0 || slices.ContainsFunc(deathsOfTargets, isMeasured) || isUnchangedBuiltIn(p) {
		return nil
	}
	metric := deathsOfHealthy[i]
	first, fault := findHarmlessFault(r, metric)
	if fault == "" {
		return nil
	}
	whose := "that fault's"
	if len(findDisturbances(first.Setup())) > 1 {
		whose = "those faults'"
	}
	fact := fmt.Sprintf("%s is 0 in every trial with %s, but it leaves out %s targets, even if they were declared dead while running.", metric, fault, whose)
	offersEvictions := trial.DescribeMeasure(first.World, first.Spec, "evictions").Name != ""
	if !offersEvictions || editWouldOrphan(runner, p, first) {
		return at(Routine, fact+" Only metrics such as evictions count those members.")
	}
	return []Note{{Level: Warning, Fact: fact, Advice: "For a statement about all running members, add evictions to the definition's measure list, and use that."}}
}

// editWouldOrphan reports whether a new key or metric would separate a definition from its recording or stored results.
// An extension can do without the built-in stored results of configurations other than the one that needs the edit.
func editWouldOrphan(runner *run.Runner, p *run.Plan, needsEdit run.Cell) bool {
	isSaved := func(c run.Cell) bool {
		return c.Source == run.Recorded || c.Source == run.Referenced && !c.Reference().Foreign
	}
	if needsEdit.Source == run.Referenced || slices.ContainsFunc(p.Cells, isSaved) {
		return true
	}
	skipsStoredResults := p.Profile != define.Standard || p.Request.NoReference
	if p.Overridden { // A user can't edit a built-in definition, only extend it.
		skipsStoredResults = !p.IsBuiltIn
	}
	_, err := os.Stat(filepath.Join(runner.RootOf(p.Definition), reference.PathOf(p.Definition.Home())))
	return skipsStoredResults && err == nil
}

// findHarmlessFault returns the keys of the disturbances with which a metric is 0 in every trial, and the first configuration
// that has them. The keys are "" if there are none.
func findHarmlessFault(r *run.Results, metric string) (run.Cell, string) {
	faults, highest := make([]string, len(r.Trials)), map[string]float64{}
	for i, trials := range r.Trials {
		if leavesOutMost(r, i) { // That has its own note.
			return run.Cell{}, ""
		}
		fault := strings.Join(findDisturbances(r.Plan.Cells[i].Setup()), " and ")
		for _, seen := range trials {
			if values := seen.Samples[metric]; len(values) > 0 {
				faults[i], highest[fault] = fault, max(highest[fault], slices.Max(slices.Concat(values, seen.Samples["flaps"])))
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

// leavesOutMost reports whether the metrics of healthy members left out most members that ran, in a configuration's trials.
// A trial's own flag also counts the targets that crashed or left, which nobody can declare dead by mistake.
func leavesOutMost(r *run.Results, cell int) bool {
	if !slices.ContainsFunc(r.Trials[cell], func(seen trial.Observations) bool { return seen.MostTouched }) {
		return false
	}
	s := r.Plan.Cells[cell].Setup().Scenario()
	running, staying := 0, s.System.Members
	for _, f := range s.Faults {
		for _, t := range f.Targets() {
			count := cmp.Or(t.Named()+t.Count(s.System.Members), s.System.Members) // A site's size varies.
			if f.Crash != nil || f.Leave != nil {
				staying -= count
			} else if f.Churn == nil && (f.Restart == nil || f.Restart.SameName) {
				running += count
			}
		}
	}
	return running > 0 && 2*running > staying
}

// findDisturbances returns the keys of the faults that can get their targets declared dead while they run.
func findDisturbances(setup *settings.Setup) (found []string) {
	s, events := setup.Scenario(), setup.Faults()
	for i, f := range s.Faults {
		if endangersTargets(s, f) {
			found = append(found, events[i].Key+"."+events[i].Kind)
		}
	}
	return found
}

// endangersTargets reports whether a fault impairs running members, which then no longer count as healthy, badly enough
// that they could be declared dead.
func endangersTargets(s *scenario.Scenario, f scenario.Fault) bool {
	isEmpty := func(t scenario.Target) bool { return t.Site == "" && t.Named()+t.Count(s.Capacity()) == 0 }
	// Only SWIM has a ping timeout. Other protocols are assumed to tolerate 5% of their period.
	timeout := cmp.Or(s.System.PingTimeout, s.System.ProtocolPeriod/20)
	isHeavy := func(loss scenario.Fraction) bool { return loss >= refutableLoss || loss > 0 && !s.System.Suspicion }
	switch {
	case len(f.Targets()) == 0 || slices.ContainsFunc(f.Targets(), isEmpty):
		return false
	case f.Pause != nil:
		return f.Pause.For >= timeout
	case f.Slow != nil:
		return f.Slow.Blocked >= timeout || f.Slow.PerMessage > 0 || f.Slow.Backlog > 0
	case f.Loss != nil:
		return isHeavy(f.Loss.Rate)
	case f.Rule != nil: // A delay applies to several messages per probe, and may have a long tail.
		return f.Rule.Block != "" || isHeavy(f.Rule.Lose) || f.Rule.Delay.Mean() >= timeout/10 || f.Rule.Reorder > 0
	case f.Clock != nil: // SWIM answers pings without a timer.
		return s.System.Protocol != "swim"
	case f.Behave != nil:
		return f.Behave.Healthy == nil || !*f.Behave.Healthy
	}
	return f.CPU != nil || f.Partition != nil || f.OneWay != nil
}
