package notes

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/swimlab/swimlab/datasets"
	"github.com/swimlab/swimlab/internal/lab/judge"
	"github.com/swimlab/swimlab/internal/lab/run"
	"github.com/swimlab/swimlab/internal/text/number"
	"github.com/swimlab/swimlab/internal/worlds/coordinates"
)

// OfReadings says how the import of each of a plan's datasets interpreted its files.
func OfReadings(runner *run.Runner, p *run.Plan) (notes []Note) {
	store, opens := runner.Datasets.(*datasets.Store)
	if !opens {
		return nil
	}
	used := map[string]string{}
	for _, c := range p.Cells {
		maps.Copy(used, c.Spec.Datasets)
	}
	for _, name := range slices.Sorted(maps.Keys(used)) {
		if set, err := store.Dataset(name); err == nil && set.Reading != nil { // the plan reports a set that does not open
			n := Note{Fact: set.Reading.Describe(set.Name)}
			if len(set.Reading.Warnings) > 0 {
				n.Level = Doubt
			}
			notes = append(notes, n)
		}
	}
	return slices.Compact(notes)
}

// warnOfDatasets warns about sites that match no node in a dataset, and about node pairs that it has no latency for.
func warnOfDatasets(_ *run.Runner, r *run.Results) (notes []Note) {
	for i, trials := range r.Trials {
		dataset := r.Plan.Cells[i].Setup().Dataset
		for _, seen := range trials {
			if len(seen.Unplaced) > 0 {
				notes = append(notes, Note{
					Level: Warning,
					Fact: fmt.Sprintf("%s has no node called %s. Members at an unmatched site run on random nodes, which can be far apart.",
						dataset, strings.Join(seen.Unplaced, " or ")),
					Advice: "Name each site after a node from `repro datasets show " + dataset + "`.",
				})
			}
			if seen.Unjudged > 0 {
				notes = append(notes, Note{
					Level: Warning,
					Fact: fmt.Sprintf("%s%% of the pairs of nodes were not measured in %s. "+
						"Prediction errors cover only the measured pairs, so they may look too low.", number.Rounded(100*seen.Unjudged, 3), dataset),
					Advice: "To reject such datasets, set network.unmeasured: refuse.",
				})
			}
		}
	}
	slices.SortFunc(notes, func(a, b Note) int { return strings.Compare(a.Fact, b.Fact) })
	return slices.Compact(notes)
}

// describeTimeouts has one note for all the datasets in which Vivaldi's trials found timeouts.
func describeTimeouts(_ *run.Runner, r *run.Results) []Note {
	counted, total := map[string]bool{}, 0
	for i, trials := range r.Trials {
		if dataset := r.Plan.Cells[i].Setup().Dataset; len(trials) > 0 && trials[0].Timeouts > 0 && !counted[dataset] {
			counted[dataset], total = true, total+trials[0].Timeouts
		}
	}
	names := slices.Sorted(maps.Keys(counted))
	switch len(names) {
	case 0:
		return nil
	case 1:
		return at(Routine, coordinates.DescribeTimeouts(total, names[0]))
	}
	return at(Routine, coordinates.DescribeTimeouts(total, fmt.Sprintf("%d datasets or slices (such as %s)", len(names), names[0])))
}

// describeEstimatedPairs says of each dataset whose gaps the network filled how many pairs of hosts that concerns.
func describeEstimatedPairs(r *judge.Evidence, _ []judge.Claim) (notes []Note) {
	most := map[string]float64{}
	for i, trials := range r.Trials {
		setup := r.Plan.Cells[i].Setup()
		by := "the shortest path over measured pairs"
		if setup.EstimatesByCoordinates() {
			by = "their coordinates"
		}
		for _, seen := range trials {
			if seen.Unmeasured > 0 {
				text := fmt.Sprintf("of the pairs of hosts were not measured in %s. Their latency is estimated by %s.", setup.Dataset, by)
				most[text] = max(most[text], seen.Unmeasured)
			}
		}
	}
	for _, text := range slices.Sorted(maps.Keys(most)) {
		notes = append(notes, Note{Fact: fmt.Sprintf("Up to %s%% %s", number.Rounded(100*most[text], 2), text)})
	}
	return notes
}
