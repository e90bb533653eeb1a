package publish

import (
	"fmt"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/internal/lab"
	"github.com/swimlab/swimlab/internal/lab/define"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/lab/sweep"
)

// OriginNotes say how many trials were computed on this machine and how many were read, followed by the
// [StoredResultsNotes].
func OriginNotes(l *lab.Lab, plans []*run.Plan) (notes []string) {
	if origin := OriginOfTrials(plans); origin != "" {
		notes = append(notes, origin)
	}
	return append(notes, StoredResultsNotes(l, plans)...)
}

// StoredResultsNotes warn about stored results that are unchecked or incomplete.
func StoredResultsNotes(l *lab.Lab, plans []*run.Plan) (notes []string) {
	if unchecked := DescribeUnchecked(l, plans); unchecked != "" {
		notes = append(notes, unchecked)
	}
	if lacking := LackingReference(plans); len(lacking) > 0 && l.Publishes() {
		notes = append(notes, "some trials are not stored (run `repro reference` to store them): "+InShort(lacking))
	}
	return notes
}

// LackingReference lists the experiments that use stored results, but have trials that aren't stored.
func LackingReference(plans []*run.Plan) (addresses []string) {
	for _, p := range plans {
		if p.LacksReference() {
			addresses = append(addresses, p.Definition.Address())
		}
	}
	return addresses
}

// ExperimentNotes returns a run's warnings about individual experiments, such as overridden values, claims that also hold in
// their controls, and trials that were skipped or read from recordings.
func ExperimentNotes(l *lab.Lab, plans []*run.Plan, claims []judge.Claim) ([]string, error) {
	notes, err := NotesWhere(l, plans, claims, func(*run.Plan, string) bool { return true })
	return append(run.WarningsOf(lab.Experiments(plans)), notes...), err
}

// AffectsAnswer reports whether a warning belongs in the short output of a
// run. It is false only if that output is the scorecard's summary, and the
// warning is about a metric that none of the summary's claims use.
func AffectsAnswer(p *run.Plan, note string) bool {
	d, metric := p.Definition, metricOfNote.FindStringSubmatch(note)
	if metric == nil || p.Overridden || d.Superseded() {
		return true
	}
	var ids []string
	for _, line := range d.Scorecard {
		ids = slices.Concat(ids, line.Effect, line.Numbers)
		for _, q := range line.Quantities {
			ids = append(ids, q.Claim)
		}
	}
	return len(ids) == 0 || slices.ContainsFunc(d.ClaimsNamed(ids), func(c define.ClaimSpec) bool {
		return strings.Contains(c.Measured+" "+c.Expect, metric[1])
	})
}

var metricOfNote = regexp.MustCompile(`^(?:Statistics of )?(\w+) (?:leaves? out|excludes?|are too low,) `)

const noEvidence = "no evidence: "

// CondenseNotes replaces the routine [ExperimentNotes] of a large run with their count. It keeps those that put a result
// in doubt, such as a fault that wasn't injected.
func CondenseNotes(notes []string) []string {
	kept := slices.DeleteFunc(slices.Clone(notes), func(note string) bool {
		return !strings.HasPrefix(note, noEvidence) && !strings.Contains(note, "Warning: ")
	})
	if hidden := len(notes) - len(kept); hidden > 1 {
		return append(kept, fmt.Sprintf("To see %d notes on individual experiments, add --verbose.", hidden))
	}
	return notes
}

// NotesWhere is [ExperimentNotes] without the warnings that are known before any trial runs. It includes a warning about an
// experiment's results only if keep returns true for it.
func NotesWhere(l *lab.Lab, plans []*run.Plan, claims []judge.Claim, keep func(*run.Plan, string) bool) (notes []string, err error) {
	for _, c := range judge.Survivors(claims) {
		notes = append(notes, noEvidence+c.ID+" also holds in its control experiment, where it should fail")
	}
	drawn := map[string][]string{}  // experiments by the world that was recorded
	warned := map[string][]string{} // experiments by warning
	for _, p := range lab.Experiments(plans) {
		warnings, err := l.Notes(p)
		if err != nil {
			return nil, err
		}
		for _, w := range warnings {
			if keep(p, w) && !slices.Contains(warned[w], p.Definition.Address()) {
				warned[w] = append(warned[w], p.Definition.Address())
			}
		}
		for _, r := range p.Recordings() {
			if !l.HasRecorded {
				drawn[r.World] = append(drawn[r.World], p.Definition.Argument())
			}
		}
		if l.World != "" {
			continue // With --world, the trials ran in that world and need no recording.
		}
		for _, world := range p.Unrecorded() {
			if !l.LacksTrials(p, world) {
				continue
			}
			notes = append(notes, fmt.Sprintf("not run: %s is not recorded in world %s; %s", p.Definition.Address(), world, p.HowToMeasure(world)))
		}
	}
	for _, world := range slices.Sorted(maps.Keys(drawn)) {
		note := fmt.Sprintf("drawn from recordings of world %s, not run: %s", world, InShort(drawn[world]))
		if len(drawn[world]) == 1 {
			arguments := slices.Concat(drawn[world], listSetFlags(l), []string{sweep.SpotCheckFlags(world)})
			note += fmt.Sprintf(". To measure a sample again, run `repro run %s`.", strings.Join(arguments, " "))
		}
		notes = append(notes, note)
	}
	for _, why := range l.Missing(plans) {
		notes = append(notes, "not run: "+why)
	}
	for _, warning := range slices.Sorted(maps.Keys(warned)) {
		notes = append(notes, InShort(warned[warning])+": "+warning)
	}
	return notes, nil
}
